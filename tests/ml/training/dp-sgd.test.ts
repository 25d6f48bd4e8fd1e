import { describe, expect, it } from 'vitest';
import { gradientNorm } from '../../../src-enclave/ml/training/optimizer/clip.ts';
import {
  ClippedSums,
  DpSgdGradients,
  textsByPerson,
  type DpSgdOptions,
} from '../../../src-enclave/ml/training/dp/dp-sgd.ts';
import { noisyFixedPoint } from '../../../src-enclave/security/secagg/step-fixed-point.ts';
import { Trainer } from '../../../src-enclave/ml/training/trainer.ts';
import type { EncodedText } from '../../../src-enclave/ml/training/batching/encode.ts';
import type { ModelSession } from '../../../src-enclave/ml/training/model-session.ts';
import type { AdapterConfig } from '../../../src-enclave/ml/model/model-definition.ts';
import { largestDifference } from '../../support/golden-models.ts';
import { completionStart } from '../../../src-enclave/ml/model/objectives/next-token.ts';
import {
  languageModel,
  lora,
  meanHead,
  someParameters,
  tinySession,
  tinyTexts,
  type TinyModel,
} from './tiny-models.ts';

const dropout = { seed: 1, step: 1 };
const unbounded = { batchSize: 8, clipNorm: 1e9 };
const key = new Uint8Array(32).fill(7);
const privacy: DpSgdOptions = { noiseMultiplier: 1, sampleRate: 0.5, steps: 3, clipNorm: 0.1, key };

const settings: readonly { readonly name: string; readonly model: TinyModel; readonly adapter: AdapterConfig }[] = [
  { name: 'LoRA on an encoder', model: 'bert', adapter: lora },
  {
    name: 'a prefix on an encoder',
    model: 'bert',
    adapter: { kind: 'prefix', virtualTokens: 3, projectionSize: null },
  },
  { name: 'a prompt on an encoder', model: 'bert', adapter: { kind: 'prompt', virtualTokens: 3 } },
  { name: 'a head alone', model: 'bert', adapter: { kind: 'head' } },
  { name: 'LoRA on a decoder', model: 'llama_tied', adapter: lora },
];

const alone = async (session: ModelSession, text: EncodedText, parameters: Float32Array): Promise<Float32Array> => {
  const { head } = session.definition;
  const labels = head.kind === 'classification' ? 1 : text.ids.length - completionStart(text);
  return (await session.step([text], 8, labels, parameters, dropout)).gradients.slice();
};

describe.each(settings)('per-person gradients of $name', ({ model, adapter }) => {
  const head = model === 'bert' ? meanHead() : languageModel;

  it('are the mean of the gradients of a person’s texts, clipped to the norm limit', async () => {
    const session = tinySession(model, head, adapter);
    const texts = tinyTexts(head, 5);
    const parameters = someParameters(session.definition);
    const own: Float32Array[] = [];
    for (const text of texts) own.push(await alone(session, text, parameters));
    // Texts 1 and 3 are one person's.
    const people = [0, 1, 2, 1, 3];
    const ofPerson = [0, 1, 2, 3].map((person) => {
      const theirs = own.filter((_, text) => people[text] === person);
      return Float32Array.from(own[0] ?? [], (_, i) => theirs.reduce((sum, g) => sum + (g[i] ?? 0), 0) / theirs.length);
    });
    const lengths = ofPerson.map(gradientNorm);
    for (const clipNorm of [1e9, (Math.max(...lengths) + Math.min(...lengths)) / 2]) {
      const wanted = Float32Array.from(own[0] ?? [], (_, i) =>
        ofPerson.reduce((sum, g, person) => sum + (g[i] ?? 0) * Math.min(1, clipNorm / (lengths[person] ?? 1)), 0),
      );
      const { gradients } = await session.stepByPerson(texts, people, { batchSize: 8, clipNorm }, parameters);
      expect(largestDifference(gradients, wanted)).toBeLessThan(1e-4 * Math.max(...wanted.map(Math.abs)));
    }
  });
});

it('refuses an adapter whose gradients cannot be separated by text', async () => {
  const session = tinySession('bert', meanHead(), { ...lora, usesDora: true });
  const texts = tinyTexts(meanHead(), 2);
  const step = session.stepByPerson(texts, [0, 1], unbounded, someParameters(session.definition));
  await expect(step).rejects.toThrow('no rule for per-example gradients');
});

describe.each([
  ['LoRA', { ...lora, dropout: 0.3 }],
  ['a head on cached vectors', { kind: 'head' }],
] as const)('the clipped sum of %s', (_name, adapter) => {
  const sampling = { sampleRate: 1, clipNorm: 0.01, key };

  it('changes by at most one clipping norm when a person is added, whatever the model’s dropout', async () => {
    const session = tinySession('bert', meanHead(0.3), adapter, { modelDropout: 0.3 });
    const texts = tinyTexts(meanHead(), 20).map((text, row) => ({ ...text, person: `p${row % 10}` }));
    const parameters = someParameters(session.definition);
    const sumOf = async (some: readonly EncodedText[]) =>
      (await new ClippedSums(some, sampling).of(session, '1', parameters)).sum;
    const [all, fewer] = [await sumOf(texts), await sumOf(texts.filter(({ person }) => person !== 'p0'))];
    expect(gradientNorm(all.map((value, at) => value - (fewer[at] ?? 0))) / 0.01).toBeCloseTo(1, 2);
  });

  it('equals the sum that the engine computes', async () => {
    const session = tinySession('bert', meanHead(), adapter);
    const texts = tinyTexts(meanHead(), 6).map((text, row) => ({ ...text, person: `p${row >> 1}` }));
    const parameters = someParameters(session.definition);
    for (const clipNorm of [0.01, 1e9]) {
      const { sum, loss } = await new ClippedSums(texts, { ...sampling, clipNorm }).of(session, '1', parameters);
      const wanted = await session.stepByPerson(texts, [0, 0, 1, 1, 2, 2], { batchSize: 8, clipNorm }, parameters);
      expect(largestDifference(sum, wanted.gradients)).toBeLessThan(1e-4 * gradientNorm(sum));
      expect(loss).toBeCloseTo(wanted.loss, 3);
    }
  });
});

describe('the clipped sum of a decoder’s head, which has no bias,', () => {
  const head = { kind: 'classification', pooling: 'last', classes: 3, module: 'score', dropout: 0 } as const;
  const sampling = { sampleRate: 1, clipNorm: 0.01, key };

  it('equals the sum that the engine computes', async () => {
    const session = tinySession('llama_tied', head, { kind: 'head' });
    const [texts, parameters] = [tinyTexts(head, 3), someParameters(session.definition)];
    const { sum } = await new ClippedSums(texts, sampling).of(session, '1', parameters);
    const wanted = await session.stepByPerson(texts, [0, 1, 2], { batchSize: 8, clipNorm: 0.01 }, parameters);
    expect(largestDifference(sum, wanted.gradients)).toBeLessThan(1e-4 * gradientNorm(sum));
  });

  it('spends the clipping norm outside the shared direction, and never exceeds it', async () => {
    const session = tinySession('llama_tied', head, { kind: 'head' });
    const [texts, parameters] = [tinyTexts(head, 1), someParameters(session.definition)];
    const width = session.definition.config.hiddenSize;
    const sumWith = async (sharedDirection: number[]) =>
      (await new ClippedSums(texts, { ...sampling, sharedDirection }).of(session, '1', parameters)).sum;
    const sum = await sumWith([0.6, 0.8]);
    const plain = await sumWith([]);
    const along = ([first = 0, second = 0, other = 0]: Float32Array) => (0.6 * first + 0.8 * second) / other;
    for (const at of [0, width, 2 * width])
      expect(along(sum.subarray(at)) / along(plain.subarray(at))).toBeCloseTo(0.05, 4);
    expect(gradientNorm(sum)).toBeCloseTo(0.01, 6);
    expect(gradientNorm(await sumWith(Array.from({ length: 999 }, () => 1)))).toBeCloseTo(0.01, 6);
  });
});

it.each([0, 1])(
  'with label %i fixed, the other gets the whole clipping norm and noise on every value',
  async (fixedLabel) => {
    const head = { ...meanHead(), classes: 2 };
    const session = tinySession('bert', head, { kind: 'head' });
    const [texts, parameters] = [tinyTexts(head, 1), someParameters(session.definition)];
    const width = session.definition.config.hiddenSize;
    const isTrained = Array.from(
      parameters,
      (_, at) => (at < 2 * width ? Math.floor(at / width) : at % 2) !== fixedLabel,
    );
    const options = { ...privacy, sampleRate: 1, clipNorm: 0.01, fixedLabel };
    const { sum } = await new ClippedSums(texts, options).of(session, '1', parameters);
    expect(gradientNorm(sum)).toBeCloseTo(0.01, 6);
    const noise = await new DpSgdGradients(texts, { ...options, sampleRate: 1e-9 }).of(session, '1', parameters);
    const share = noisyFixedPoint(new Float32Array(sum.length), { ...options, share: 1 }, () => 1).subarray(0, -1);
    for (const values of [sum, noise.gradients, share])
      expect(Array.from(values, (value) => value !== 0)).toEqual(isTrained);
  },
);

describe('a DP-SGD step', () => {
  it('draws the same noise for the same request, and different noise for another', async () => {
    const session = tinySession('bert', meanHead(), { kind: 'head' });
    const texts = tinyTexts(meanHead(), 12);
    const parameters = someParameters(session.definition);
    const steps = new DpSgdGradients(texts, privacy);
    const ask = async (name: string, values = parameters) => (await steps.of(session, name, values)).gradients.slice();
    const first = await ask('1');
    expect(await ask('1')).toEqual(first);
    expect(largestDifference(await ask('2'), first)).toBeGreaterThan(0.001);
    // Where only the parameters differ, hardly any of the difference is the data's.
    const moved = await ask(
      '1',
      parameters.map((value) => value + 1e-6),
    );
    expect(largestDifference(moved, first)).toBeGreaterThan(0.001);
  });

  it('adds the requested amount of noise, also when nobody is sampled', async () => {
    const session = tinySession('bert', meanHead(), { kind: 'head' });
    const texts = tinyTexts(meanHead(), 10);
    const parameters = someParameters(session.definition);
    const rare = { ...privacy, sampleRate: 1e-9, clipNorm: 2, noiseMultiplier: 3 };
    const steps = new DpSgdGradients(texts, rare);
    const { gradients } = await steps.of(session, '1', parameters);
    const deviation = gradientNorm(gradients) / Math.sqrt(gradients.length);
    // 6 on a sum that is divided by the expected number of people.
    expect((deviation * 1e-8) / 6).toBeGreaterThan(0.8);
    expect((deviation * 1e-8) / 6).toBeLessThan(1.2);
  });

  it('is used by the trainer, which resumes from a snapshot with the same bits', async () => {
    const session = tinySession('bert', meanHead(), { kind: 'head' });
    const texts = tinyTexts(meanHead(), 12);
    const options = {
      seed: 1,
      stream: 0,
      epochs: 1,
      firstEpoch: 0,
      batchSize: 4,
      microBatchSize: 4,
      learningRate: 0.01,
      headLearningRate: 0.01,
      weightDecay: 0,
      maxGradientNorm: 1,
      schedule: { kind: 'constant' } as const,
      privacy,
    };
    const whole = new Trainer(session, texts, options, { initial: someParameters(session.definition) });
    const steps = whole.run();
    await steps.next();
    const { parameters, firstMoment, secondMoment, ...rest } = whole.snapshot();
    const snapshot = {
      ...rest,
      parameters: parameters.slice(),
      firstMoment: firstMoment.slice(),
      secondMoment: secondMoment.slice(),
    };
    let count = 1;
    for await (const _ of steps) count++;
    expect(count).toBe(privacy.steps);
    const continued = new Trainer(session, texts, options, { snapshot });
    for await (const _ of continued.run());
    expect(continued.parameters).toEqual(whole.parameters);
  });
});

it('treats each text without a person ID as a separate person', () => {
  expect(textsByPerson([{ person: 'a' }, {}, { person: 'a' }, {}])).toEqual([[0, 2], [1], [3]]);
});
