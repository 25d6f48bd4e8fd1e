// Lower layers that stay as they are are computed once for each text, and change nothing.

import { expect, it, onTestFinished } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import type { Executor } from '../../../src-enclave/ml/engine/executor.ts';
import { EngineLender } from '../../../src-enclave/ml/engine/remote/engine-lender.ts';
import { ModelDefinition } from '../../../src-enclave/ml/model/model-definition.ts';
import { executorToLend, openSession } from '../../../src-enclave/ml/training/activations/activation-cache.ts';
import { borrow } from '../../support/borrow.ts';
import { makeExecutor, openGolden } from '../../support/golden-models.ts';
import { lora, meanHead, someParameters, tinyTexts } from './tiny-models.ts';

const kept = 1;
const dropout = { seed: 0, step: 0 };

function opened() {
  const checkpoint = openGolden('bert');
  const executor = makeExecutor('onnx', checkpoint);
  onTestFinished(async () => {
    await executor.dispose();
    checkpoint.close();
  });
  const layersToTransform = Array.from({ length: checkpoint.config.layers - kept }, (_, index) => kept + index);
  const config = { ...checkpoint.config, hiddenDropout: 0 };
  const definition = new ModelDefinition(config, { ...lora, layersToTransform }, meanHead());
  const ran: string[] = [];
  const counting: Executor = {
    ...executor,
    compile: async (program) => {
      const compiled = await executor.compile(program);
      const name = program.outputs.has('hidden') ? 'front' : 'back';
      return {
        ...compiled,
        run: async (...given) => {
          ran.push(name);
          return await compiled.run(...given);
        },
        dispose: async () => {
          ran.push(`${name} released`);
          await compiled.dispose();
        },
      };
    },
  };
  return { definition, executor: counting, parameters: someParameters(definition), ran };
}

it('gives the same loss and gradients as the full model, and computes the lower layers once', async () => {
  const { definition, executor, parameters, ran } = opened();
  const texts = tinyTexts(meanHead(), 6);
  const whole = openSession(definition, executor, 0, [texts]);
  const expected = await whole.step(texts, 8, texts.length, parameters, dropout);
  const gradients = expected.gradients.slice();
  ran.length = 0;
  const behind = openSession(definition, executor, kept, [texts]);
  const found = await behind.step(texts, 8, texts.length, parameters, dropout);
  expect(found.loss).toBeCloseTo(expected.loss, 5);
  for (const [index, value] of gradients.entries()) expect(found.gradients[index]).toBeCloseTo(value, 5);
  await behind.predict(texts.slice(2), 8, parameters);
  expect(ran).toEqual(['front', 'front released', 'back', 'back']);
  // A text that nobody spoke of is computed all the same.
  const [other] = tinyTexts(meanHead(), 1);
  await behind.predict([expectDefined(other, 'text')], 8, parameters);
  expect(ran.slice(4)).toEqual(['front', 'back']);
});

it('computes the lower layers for a whole group of texts at once', async () => {
  const { definition, executor, parameters, ran } = opened();
  const texts = tinyTexts(meanHead(), 6);
  const session = openSession(definition, executor, kept, [texts.slice(0, 3), texts.slice(3)]);
  for (const text of texts.slice(0, 3)) await session.predict([text], 8, parameters);
  expect(ran).toEqual(['front', 'back', 'back', 'back']);
  await session.predict(texts.slice(3), 8, parameters);
  expect(ran.filter((name) => name === 'front')).toHaveLength(2);
});

it('gives a text the same bits whatever was requested before it', async () => {
  const { definition, executor, parameters } = opened();
  const texts = tinyTexts(meanHead(), 9).map((text, index) =>
    index % 2 === 0 ? text : { ...text, ids: [...text.ids, ...text.ids, ...text.ids, ...text.ids], typeIds: [] },
  );
  const asked = texts.slice(3, 7);
  const [once, again] = [openSession(definition, executor, kept, [texts]), openSession(definition, executor, kept, [])];
  await once.predict(texts.toReversed(), 16, parameters);
  const [one, other] = [await once.predict(asked, 4, parameters), await again.predict(asked, 4, parameters)];
  expect(one.logits).toEqual(other.logits);
});

it('a borrower of the engine gets the same bits from the lender’s cache, which is computed once for both', async () => {
  const { definition, executor, parameters, ran } = opened();
  const texts = tinyTexts(meanHead(), 6);
  const own = openSession(definition, executor, kept, [texts]);
  const lent = borrow(new EngineLender(executorToLend(own, executor, kept, [texts])).lend());
  const borrower = openSession(definition, lent, kept, []);
  const found = await borrower.step(structuredClone(texts.slice(1)), 8, 5, parameters, dropout);
  expect(found).toEqual(await own.step(texts.slice(1), 8, 5, parameters, dropout));
  expect(ran).toEqual(['front', 'front released', 'back', 'back']);
  const others = tinyTexts(meanHead(), 2, 99);
  expect((await borrower.predict(others, 8, parameters)).logits).toEqual(
    (await own.predict(others, 8, parameters)).logits,
  );
});

it('applies the prefixes of frozen layers without training them', async () => {
  const {
    definition: { config },
    executor,
  } = opened();
  const texts = tinyTexts(meanHead(), 6);
  const stepWith = async (frozenLayers: number) => {
    const prefix = { kind: 'prefix', virtualTokens: 1, projectionSize: null, frozenLayers } as const;
    const definition = new ModelDefinition(config, prefix, meanHead());
    const session = openSession(definition, executor, frozenLayers, [texts]);
    const { loss, gradients } = await session.step(texts, 8, texts.length, someParameters(definition), dropout);
    return { loss, gradients: [...gradients] };
  };
  const [whole, frozen] = [await stepWith(0), await stepWith(kept)];
  const lower = 2 * kept * config.hiddenSize;
  expect(frozen.loss).toBeCloseTo(whole.loss, 5);
  expect(Math.hypot(...whole.gradients.slice(0, lower))).toBeGreaterThan(0);
  expect(Math.hypot(...frozen.gradients.slice(0, lower))).toBe(0);
  expect(frozen.gradients.slice(lower)).toEqual(
    whole.gradients.slice(lower).map((value): unknown => expect.closeTo(value, 5)),
  );
});
