// A response ends, reaches its own limit or is stopped as a loop. A scripted generator stands in for the model.

import { expect, it } from 'vitest';
import { ModelDefinition } from '../../../src-enclave/ml/model/model-definition.ts';
import { streamAnswer, writeAnswers } from '../../../src-enclave/ml/training/generation/answers.ts';
import type { Writer } from '../../../src-enclave/ml/training/generation/drafts.ts';
import { endsInLoop, responseLimit } from '../../../src-enclave/ml/training/generation/response-length.ts';
import { greedy } from '../../../src-enclave/ml/training/generation/sampling.ts';
import { tokenizerFromJson } from '../../../src-enclave/ml/model/tokenizer/load.ts';
import { goldenJson } from '../../support/golden.ts';
import { openGolden } from '../../support/golden-models.ts';
import { languageModel, lora } from './tiny-models.ts';

const tokenizer = tokenizerFromJson(goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'), 'tiny', 1280);
const positions = 1000;
/** A prompt's first token says how the model responds. */
const [endsAt700, neverEnds, loops] = [1, 2, 3];

function scriptedWriter(): Writer {
  const checkpoint = openGolden('qwen2');
  const definition = new ModelDefinition({ ...checkpoint.config, maxPositions: positions }, lora, languageModel);
  checkpoint.close();
  const tokenAt = (kind: number | undefined, position: number): number | null =>
    kind === loops ? position % 7 : kind === endsAt700 && position >= 700 ? null : position;
  const generator: Writer['session']['generator'] = {
    async *generate(prompts, _parameters, { maxNewTokens }) {
      expect(Math.max(...prompts.map(({ length }) => length)) + maxNewTokens).toBeLessThanOrEqual(positions);
      for (let step = 0; step < maxNewTokens; step++) yield prompts.map((ids) => tokenAt(ids[0], ids.length + step));
    },
  };
  return {
    session: {
      definition,
      generator,
      predictor: () => () => Promise.reject(new Error('Generation does not predict.')),
    },
    tokenizer: { ...tokenizer, decode: (ids) => ids.join(' ') },
    parameters: new Float32Array(),
  };
}

const prompt = (kind: number, length: number) =>
  ({ ids: Array<number>(length).fill(kind), typeIds: [], target: { kind: 'completion', start: length } }) as const;
const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, at) => from + at);

it('gives each response of a batch its own limit, and says why it is unfinished', async () => {
  const prompts = [prompt(endsAt700, 10), prompt(neverEnds, 950), prompt(neverEnds, 10), prompt(loops, 10)];
  expect(await writeAnswers(scriptedWriter(), prompts, 800)).toEqual([
    { answer: range(10, 700).join(' ') },
    { answer: `${range(950, positions).join(' ')}…`, unfinished: 'limit' },
    { answer: `${range(10, 810).join(' ')}…`, unfinished: 'limit' },
    {
      answer: `${range(10, 266)
        .map((at) => at % 7)
        .join(' ')}…`,
      unfinished: 'loop',
    },
  ]);
});

it.each([endsAt700, neverEnds, loops])('streams what a batch gives, for response %i', async (kind) => {
  const writer = scriptedWriter();
  const pieces = streamAnswer(writer, prompt(kind, 10), { maxNewTokens: 800, sampling: greedy, seed: 0 });
  let [text, piece] = ['', await pieces.next()];
  for (; !piece.done; piece = await pieces.next()) text += piece.value;
  const { response, unfinished } = piece.value;
  expect(response).toBe(text);
  const streamed = unfinished ? { answer: `${text}…`, unfinished } : { answer: text };
  expect([streamed]).toEqual(await writeAnswers(writer, [prompt(kind, 10)], 800));
});

it.each([
  ['one token, 128 times', 1, 128, true],
  ['one token, 127 times', 1, 127, false],
  ['a paragraph, three times', 90, 3, true],
  ['a paragraph, twice', 90, 2, false],
])('decides whether %s is a loop', (_, period, repeats, isLoop) => {
  const repeated = range(0, period * repeats).map((at) => at % period);
  expect([repeated, [...range(1000, 1200), ...repeated]].map(endsInLoop)).toEqual([isLoop, isLoop]);
});

it('allows responses as long as those that a model can have been trained on', () => {
  const limits = [64, 1000, 3456].map((maxTokens) => responseLimit({ task: 'chat', whole: true, maxTokens }));
  expect(limits).toEqual([256, 2000, 4096]);
  expect([responseLimit(null), responseLimit({ task: 'pretraining', whole: true, maxTokens: 1024 })]).toEqual([
    256, 256,
  ]);
});
