// The server's training in a split study: stopped anywhere, it goes on to the same bits.

import { expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import type { NamedTensors } from '../../../src-enclave/common/base/named-tensors.ts';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { adapterHash } from '../../../src-enclave/federation/shared/adapter-hash.ts';
import { floatTensor, readSafetensorsFile } from '../../../src-enclave/ml/model/weights/safetensors-file.ts';
import { studyFiles } from '../../../src-enclave/common/schemas/study/study.ts';
import type { CutExamples } from '../../../src-enclave/federation/server/hidden-states.ts';
import { openServerLayers } from '../../../src-enclave/workflows/runs/split/server-layers-training.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { makeStudyOnDisk } from '../../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { meanHead, tinyTexts } from '../../ml/training/tiny-models.ts';
import { classTarget } from '../../../src-enclave/ml/model/objectives/objective.ts';
import type { TrainingResult } from '../../../src-enclave/federation/participants/participant.ts';
import { countTerms, termKinds } from '../../../src-enclave/ml/model/heads/word-head.ts';
import { wordBagOf } from '../../../src-enclave/ml/model/heads/word-scopes.ts';
import type { SplitLinear } from '../../../src-enclave/common/schemas/recipe.ts';
import type { EncodedText } from '../../../src-enclave/ml/training/batching/encode.ts';
import { unpackModel } from '../../../src-enclave/ml/training/linear/published-model.ts';

const linear: SplitLinear = { words: true, revision: 2, epochs: 1, fitted: [] };

/** The first five rows with the label 1 have the word "rare". */
async function openStudy(hasLinearStage: boolean, { epochs = 1, rates = {} } = {}) {
  const folder = temporaryFolder();
  const split = { cut: 1, format: 'fp32', noise: 0, ...(hasLinearStage && { linear: { ...linear, epochs } }) } as const;
  const sparse = { ratio: 0.5, ranking: 'joint' } as const;
  const { terms, study } = await makeStudyOnDisk(folder, {
    rounds: 3,
    recipe: {
      ...sampleTerms().recipe,
      labels: ['false', 'true'],
      batch: 2,
      tuningPolicy: 3,
      ...rates,
      split,
      sparse,
      ...(hasLinearStage && { headFirst: { words: true }, epochs }),
    },
  });
  const file = readSafetensorsFile(`${study}/${studyFiles.initialAdapter}`);
  const initial: NamedTensors = new Map([...file.tensors.keys()].map((name) => [name, floatTensor(file, name)]));
  const texts: readonly EncodedText[] = tinyTexts(meanHead(), 50).map((text, row) => ({
    ...text,
    target: classTarget(row % 2),
    fold: row % 5,
    bags: [wordBagOf(row % 2 === 0 ? 'no fever' : row < 10 ? 'rare fever' : 'fever')],
  }));
  const states = texts.map((text, index) => {
    const random = createRandom(index, 'states');
    return Float32Array.from({ length: text.ids.length * 32 }, () => random.normal());
  });
  const examples: CutExamples = {
    counts: new Map([['ash', texts.length]]),
    texts,
    heldOut: texts.slice(0, 5),
    secret: new Uint8Array(32),
    states: {
      cut: split.cut,
      read: async (text) => await Promise.resolve(expectDefined(states[texts.indexOf(text)], 'states')),
    },
  };

  const restartRounds: number[] = [];
  /** Trains a round on each set of examples. In round 2, the process ends after each of the given steps. */
  const train = async (inRounds: readonly CutExamples[], stops: readonly number[] = []) => {
    const state = temporaryFolder();
    const open = async () => await openServerLayers(terms, { storeRoot: `${folder}/store`, threads: 1, folder: state });
    let server = await open();
    const results: TrainingResult[] = [];
    for (const [done, own] of inRounds.entries()) {
      const adapters = { published: results.at(-1)?.adapter ?? initial, initial };
      for (const stop of done === 1 ? stops : []) {
        for await (const { step } of server.train(own, 2, adapters)) if (step === stop) break;
        await server.close();
        server = await open();
      }
      const running = server.train(own, done + 1, adapters);
      let next = await running.next();
      for (; next.done !== true; next = await running.next()) if (next.value.isRestart) restartRounds.push(done + 1);
      results.push(next.value);
    }
    await server.close();
    return results;
  };
  return { examples, train, restartRounds };
}

it.each([false, true])(
  'has the same results whether it was stopped or not (linear stage: %s)',
  async (hasLinearStage) => {
    const { examples, train } = await openStudy(hasLinearStage);
    // Without validation rows, the fine-tuned adapter is always kept.
    const all = { ...examples, heldOut: [] };
    const resultsWith = async (stops: readonly number[]) =>
      (await train([all, all, all], stops)).map(({ adapter, loss }) => [adapterHash(adapter), loss]);
    const calm = await resultsWith([]);
    expect(new Set(calm.map(([hash]) => hash)).size).toBe(3);
    expect(await resultsWith([21, 24])).toEqual(calm);
  },
);

it('restarts after a collapse, and keeps the lower learning rates if it is stopped', async () => {
  const { examples, train, restartRounds } = await openStudy(true, {
    epochs: 3,
    rates: { learningRate: 10, headLearningRate: 10 },
  });
  const lossesWith = async (stops: readonly number[]) =>
    (await train([examples, examples, examples], stops)).map(({ loss }) => loss);
  const calm = await lossesWith([]);
  expect(restartRounds).toEqual([2, 2]);
  // Step 45 is reached only in the second attempt.
  expect(await lossesWith([70, 45])).toEqual(calm);
});

it('publishes no second word list after a withdrawal, even if it restarts or the rows change again', async () => {
  const { examples, train } = await openStudy(true);
  const without = (rows: number) => ({ ...examples, heldOut: [], texts: examples.texts.slice(0, -rows) });
  const results = await train([examples, without(1), without(2)], [3]);
  const [rare = 0] = countTerms('words', ['rare']).keys();
  const listed = results.map(({ adapter }) => {
    const { words, baseline, linear: replaced } = unpackModel(adapter, 2);
    return [words, baseline?.words, replaced?.words].flatMap((head) => head?.terms.includes(rare) ?? []);
  });
  expect(listed).toEqual([[true, true], [], []]);
});

it.each(termKinds)('counts the same %s in a bag of words as in its text', (kind) => {
  const pair = ['Fever, but no cough. Her mother had fever; 3.5 mg, fever again.', 'Übelkeit ohne Fieber 发烧'];
  for (const isScoped of [false, true])
    expect(countTerms(kind, pair.map(wordBagOf), { isScoped })).toEqual(countTerms(kind, pair, { isScoped }));
});
