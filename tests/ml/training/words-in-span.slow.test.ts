// Texts worked out from what a hospital sends: it succeeds where docs/security.md says so, and is no better than a coin where secure
// aggregation or noise hide them. `node tests/bench/words-in-span.ts` has the figures of the built-in model.

import { describe, expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { flatParameters, splitParameters } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { readTotals, summandOf } from '../../../src-enclave/federation/shared/summand.ts';
import { planNoise } from '../../../src-enclave/security/privacy/plan-noise.ts';
import { trainsEmbeddings } from '../../../src-enclave/common/options/recorded.ts';
import type { EncodedText } from '../../../src-enclave/ml/training/batching/encode.ts';
import type { ModelSession } from '../../../src-enclave/ml/training/model-session.ts';
import { DpSgdGradients } from '../../../src-enclave/ml/training/dp/dp-sgd.ts';
import { StepGradients } from '../../../src-enclave/ml/training/federated/step-gradients.ts';
import { minRowsPerHospital } from '../../../src-enclave/ml/training/federated/stepping-plan.ts';
import { Trainer } from '../../../src-enclave/ml/training/trainer.ts';
import { stepViews } from '../../security/secagg/step-views.ts';
import { maskedView } from '../../security/secagg/summing.ts';
import { judgeWords, WordFinder, type FoundWords } from '../../support/words-in-span.ts';
import { classTarget } from '../../../src-enclave/ml/model/objectives/objective.ts';
import { lora, meanHead, someParameters, tinySession } from './tiny-models.ts';

const [places, words, hospitals] = [12, 140, 10];

/** As many as the terms want in a gradient, at least. */
const groups = Array.from({ length: hospitals }, (_, seed) => {
  const random = createRandom(seed, 'texts');
  return Array.from({ length: minRowsPerHospital }, (__, index): EncodedText => {
    const ids = Array.from({ length: 4 + random.integer(places - 3) }, () => 5 + random.integer(words));
    return { ids, typeIds: ids.map(() => 0), target: classTarget(index % 3) };
  });
});

type View = (texts: readonly EncodedText[], gradient: Float32Array, place: number) => Promise<Float32Array>;

/** What comes out of each hospital's texts by what somebody sees of its gradient. */
async function attack(
  rank: number,
  look: (session: ModelSession, parameters: Float32Array) => View,
): Promise<FoundWords> {
  const session = tinySession('bert', meanHead(), {
    ...lora,
    rank,
    alpha: 2 * rank,
    targets: ['query', 'value'],
  });
  const parameters = someParameters(session.definition);
  const view = look(session, parameters);
  const finder = await WordFinder.of(
    session,
    Array.from({ length: words }, (_, word) => 5 + word),
    places,
  );
  const scores = [];
  for (const [place, texts] of groups.entries()) {
    const source = new StepGradients({ texts, seed: 1, stream: place });
    const { gradients } = await source.of(session, { part: 0, batch: texts.length }, parameters);
    scores.push(finder.scores(await view(texts, gradients, place)));
  }
  return judgeWords(groups, scores);
}

/** From what a coin would be right about, in standard errors. */
const awayFromCoin = ({ right, error }: FoundWords): number => Math.abs(right - 0.5) / Math.max(error, 0.01);

describe('the words of four texts', () => {
  it('are revealed by an adapter that trains the word embeddings', async () => {
    const session = tinySession('bert', meanHead(), { ...lora, targets: ['word_embeddings'] });
    const { definition } = session;
    const texts = groups[0] ?? [];
    const rates = { learningRate: 0.01, headLearningRate: 0.01, weightDecay: 0, maxGradientNorm: 1 };
    const order = { seed: 1, stream: 0, epochs: 1, firstEpoch: 0, batchSize: 2, microBatchSize: 2 };
    const start = someParameters(definition);
    const schedule = { kind: 'linear', totalSteps: 4, warmupSteps: 0 } as const;
    const trainer = new Trainer(session, texts, { ...rates, ...order, schedule }, { initial: start });
    for await (const _ of trainer.run());
    const { offset, length } = expectDefined(
      definition.layout.entries.find(({ name }) => name.endsWith('lora_embedding_A')),
      'table',
    );
    const { vocabSize } = definition.config;
    const changed = Array.from({ length }, (_, index) => index).filter(
      (index) => trainer.parameters[offset + index] !== start[offset + index],
    );
    expect(new Set(changed.map((index) => index % vocabSize))).toEqual(new Set(texts.flatMap(({ ids }) => [...ids])));
    expect(trainsEmbeddings({ adapter: 'lora', targets: ['q', 'embeddings'] })).toBe(true);
  });

  it('are all recovered from a gradient with the rank of the texts, and partly from a low-rank one', async () => {
    const plain = (): View => async (_, gradient) => gradient;
    expect(await attack(24, plain)).toMatchObject({ found: 1, right: 1 });
    const { right, error } = await attack(2, plain);
    expect(right - 4 * error).toBeGreaterThan(0.5);
  });

  it('cannot be recovered from what a server sees under secure aggregation', async () => {
    const rounding = { hospitals: 3, mostRows: minRowsPerHospital };
    /** What the server reads where each part is one step along the gradient; masks hide it, or are left out. */
    const sumPart =
      (isMasked: boolean) =>
      ({ definition: { layout } }: ModelSession, parameters: Float32Array): View =>
      async (texts, gradient, place) => {
        const start = splitParameters(layout, parameters);
        const adapter = splitParameters(
          layout,
          parameters.map((value, index) => value - (gradient[index] ?? 0)),
        );
        const open = summandOf(start, { adapter, examples: texts.length, loss: 1 }, Infinity, rounding);
        const read = readTotals(start, isMasked ? maskedView(open, place) : open, 1, rounding);
        return flatParameters(layout, read.adapter).map((value, index) => value - (parameters[index] ?? 0));
      };
    expect((await attack(24, sumPart(false))).right).toBeGreaterThan(0.99);
    expect(awayFromCoin(await attack(24, sumPart(true)))).toBeLessThan(4);
  });

  it('cannot be recovered from one secure aggregation message of a step, but can from the sum', async () => {
    const seen = (what: 'message' | 'sum') => (): View => async (_, gradient) => {
      const nothing = new Float32Array(gradient.length);
      return stepViews([gradient, nothing, nothing])[what];
    };
    expect((await attack(24, seen('sum'))).right).toBeGreaterThan(0.99);
    // Masks are random, and the standard error is 0.025.
    expect((await attack(24, seen('message'))).right).toBeLessThan(0.65);
  });

  it('cannot be recovered from gradients with differential privacy at ε = 8', async () => {
    const noisy =
      (session: ModelSession, parameters: Float32Array): View =>
      async (texts, _, place) => {
        const privacy = { ...planNoise({ sampleRate: 1, steps: 1 }, 8, 1e-5), clipNorm: 1, key: Buffer.alloc(32, 1) };
        const personal = new DpSgdGradients(texts, privacy);
        return (await personal.of(session, `${place}`, parameters)).gradients.slice();
      };
    expect(awayFromCoin(await attack(24, noisy))).toBeLessThan(4);
  });
});
