// A generative model is evaluated only once on a text with the same parameters.

import { expect, it, vi } from 'vitest';
import { ModelDefinition } from '../../../src-enclave/ml/model/model-definition.ts';
import { evaluationBatch } from '../../../src-enclave/ml/training/evaluation/evaluation.ts';
import { KnownLosses } from '../../../src-enclave/ml/training/evaluation/known-losses.ts';
import { lossesByText } from '../../../src-enclave/ml/training/evaluation/memorisation.ts';
import { languageModel, someParameters, tinySession, tinyTexts } from './tiny-models.ts';

const texts = tinyTexts(languageModel, 6);

it('computes only the texts that are new, and gives the losses of a fresh session', async () => {
  const [session, fresh] = [tinySession('llama_tied', languageModel), tinySession('llama_tied', languageModel)];
  const parameters = someParameters(session.definition);
  const expected = await fresh.predict(texts.toReversed(), 8, parameters);
  const built = vi.spyOn(ModelDefinition.prototype, 'program');
  await session.predict(texts.slice(0, 3), 8, parameters);
  expect(await session.predict(texts.toReversed(), 8, parameters.slice())).toEqual(expected);
  await session.predict(texts, 8, parameters);
  // All six texts would need a batch of eight rows.
  expect(new Set(built.mock.calls.map(([{ batch }]) => batch))).toEqual(new Set([4]));
  built.mockRestore();
});

it('notices that the parameters have changed in place', async () => {
  const session = tinySession('llama_tied', languageModel);
  const parameters = someParameters(session.definition);
  const before = await session.predict(texts, 8, parameters);
  parameters.set(someParameters(session.definition, 2));
  expect((await session.predict(texts, 8, parameters)).rowLosses).not.toEqual(before.rowLosses);
});

it('identifies the parameters once for all batches of a predictor', async () => {
  const session = tinySession('llama_tied', languageModel);
  const identified = vi.spyOn(KnownLosses.prototype, 'at');
  const losses = await lossesByText(
    session,
    tinyTexts(languageModel, 2 * evaluationBatch),
    someParameters(session.definition),
    {},
  );
  expect(losses).toHaveLength(2 * evaluationBatch);
  expect(identified).toHaveBeenCalledOnce();
  identified.mockRestore();
});
