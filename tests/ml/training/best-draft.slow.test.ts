// A flawed summary is replaced by a better draft. A scripted model stands in for a decoder, with one token for each word.

import { expect, it } from 'vitest';
import { ModelDefinition } from '../../../src-enclave/ml/model/model-definition.ts';
import { tokenizerFromJson } from '../../../src-enclave/ml/model/tokenizer/load.ts';
import { writtenLines } from '../../../src-enclave/common/i18n/generation-messages.ts';
import { shownAnswers } from '../../../src-enclave/workflows/runs/evaluation/generated-examples.ts';
import { noKnownResponses, scoreGeneration } from '../../../src-enclave/workflows/runs/evaluation/score-generation.ts';
import { streamAnswer, writeAnswers } from '../../../src-enclave/ml/training/generation/answers.ts';
import type { Writer } from '../../../src-enclave/ml/training/generation/drafts.ts';
import { greedy } from '../../../src-enclave/ml/training/generation/sampling.ts';
import { goldenJson } from '../../support/golden.ts';
import { openGolden } from '../../support/golden-models.ts';
import { languageModel, lora } from './tiny-models.ts';

const base = tokenizerFromJson(goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'), 'tiny', 1280);
const right = 'She takes ramipril 5 mg daily for her blood pressure.';
const wrong = right.replace('5', '40');
const redrafted = { answer: right, isRedrafted: true };
const letter = `${'We saw her in our clinic today. '.repeat(8)}${right} She takes atorvastatin 40 mg.`;

/** The model continues one of its responses. Where they part, it slightly prefers the first. */
function scripted(responses: readonly string[], decoding: Writer['decoding'], input = letter) {
  const checkpoint = openGolden('qwen2');
  const words = ['', ...new Set([input, ...responses].flatMap((text) => text.split(' ')))];
  const config = { ...checkpoint.config, maxPositions: 1000, vocabSize: words.length, eosTokenIds: [0] };
  checkpoint.close();
  const idsOf = (text: string): readonly number[] => text.split(' ').map((word) => words.indexOf(word));
  const prompt = idsOf(input);
  const logitsAfter = (written: readonly number[]): readonly number[] => {
    const fitting = responses.map(idsOf).filter((ids) => written.every((id, at) => ids[at] === id));
    const next = fitting.map((ids) => ids[written.length] ?? 0);
    return words.map((_, id) => (id === next[0] ? 100.1 : next.includes(id) ? 100 : 0));
  };
  const batchSizes: number[] = [];
  const generator: Writer['session']['generator'] = {
    async *generate(prompts, _parameters, { maxNewTokens }, _signal, choose) {
      batchSizes.push(prompts.length);
      const written = prompts.map((ids) => ids.slice(prompt.length));
      for (let step = 0; step < maxNewTokens; step++) {
        const next = await choose?.(Float32Array.from(written.flatMap(logitsAfter)));
        if (!next) return;
        for (const [row, id] of next.entries()) if (id !== null) written[row]?.push(id);
        yield next;
      }
    },
  };
  const writer: Writer = {
    session: {
      definition: new ModelDefinition(config, lora, languageModel),
      generator,
      predictor: () => () => Promise.reject(new Error('Generation does not predict.')),
    },
    tokenizer: {
      ...base,
      specialIds: [],
      chat: () => ({ ...base.chat(), endId: 0 }),
      decode: (ids) => ids.map((id) => words[id]).join(' '),
    },
    parameters: new Float32Array(),
    decoding,
  };
  const asked = { ids: prompt, typeIds: [], target: { kind: 'completion', start: prompt.length } } as const;
  const streamed = async (): Promise<readonly string[]> => {
    const pieces: string[] = [];
    for await (const piece of streamAnswer(writer, asked, { maxNewTokens: 200, sampling: greedy, seed: 7 }))
      pieces.push(piece);
    return pieces;
  };
  return {
    writer,
    reference: { ...asked, ids: [...prompt, ...idsOf(right)] },
    batchSizes,
    streamed,
    answers: async (count = 1) =>
      await writeAnswers(
        writer,
        Array.from({ length: count }, () => asked),
        200,
      ),
  };
}

it('replaces a summary with a wrong dose, in the same way alone, in a batch and in a stream', async () => {
  expect(await scripted([wrong, right], 'auto').answers()).toEqual([{ answer: wrong }]);
  const model = scripted([wrong, right], 'drafts');
  expect(await model.answers()).toEqual([redrafted]);
  expect(await model.answers(2)).toEqual([redrafted, redrafted]);
  expect(await model.streamed()).toEqual([right]);
});

it('counts a replaced summary in the scores, and labels it among the examples without generating it again', async () => {
  const { writer, reference, batchSizes } = scripted([wrong, right], 'drafts');
  const known = noKnownResponses();
  const scores = await scoreGeneration(writer, [reference], null, {}, [], known);
  expect(scores.unsupported).toMatchObject({ answers: 0, redrafted: 1 });
  const lines = writtenLines({ examples: 1, loss: 1, ...scores }, null, 'en');
  expect(lines.at(-1)).toMatch(/^1 of 1 responses replace a flawed first draft/);
  const shown = await shownAnswers(writer, [{ ...reference }], true, new AbortController().signal, known);
  expect(shown).toMatchObject([{ written: right, isRedrafted: true }]);
  expect(batchSizes).toEqual([1, 5]);
});

it('drafts nothing more for a supported summary', async () => {
  const model = scripted([right, wrong], 'drafts');
  expect(await model.answers()).toEqual([{ answer: right }]);
  expect(model.batchSizes).toEqual([1]);
});

it('replaces a summary that loops by one that ends', async () => {
  const loop = Array.from({ length: 15 }, () => right).join(' ');
  expect(await scripted([loop, right], 'drafts').answers()).toEqual([redrafted]);
});

it('streams an answer to a question word by word, and stops it at a loop without showing the repeats', async () => {
  const model = scripted([Array.from({ length: 15 }, () => right).join(' ')], 'drafts', 'What does she take?');
  const pieces = await model.streamed();
  expect([pieces.length, pieces.join('')]).toEqual([right.split(' ').length, right]);
  expect(await model.answers()).toEqual([{ answer: `${right}…`, unfinished: 'loop' }]);
});
