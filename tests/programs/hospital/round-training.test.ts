// A hospital's part of a round that a crash interrupts between the last step and what comes after it.

import { expect, it } from 'vitest';
import { openJournal } from '../../../src-enclave/common/base/journal.ts';
import { splitParameters } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { adapterHash } from '../../../src-enclave/federation/shared/adapter-hash.ts';
import { journalledRound, type RoundDraw } from '../../../src-enclave/programs/hospital/round-training.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { lora, meanHead, someParameters, tinySession, tinyTexts } from '../../ml/training/tiny-models.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';

it('evaluates its local model also if the previous process was killed just after training it', async () => {
  const head = meanHead();
  const session = tinySession('bert', head, lora);
  const { layout } = session.definition;
  const journal = await openJournal(temporaryFolder(), 'training');
  const schedule = { kind: 'linear', totalSteps: 4, warmupSteps: 0 } as const;
  const rates = { learningRate: 0.01, headLearningRate: 0.01, weightDecay: 0, maxGradientNorm: 1 };
  const options = { ...rates, schedule, seed: 1, stream: 0, epochs: 2, firstEpoch: 0, batchSize: 4, microBatchSize: 4 };
  const training = (isCrashing: boolean) =>
    journalledRound<string>(
      {
        layout,
        texts: tinyTexts(head, 8),
        inputsSha256: 'a'.repeat(64),
        journal,
        withSession: (work) => work(session),
      },
      {
        step: (_, { step }) => `step ${step}`,
        after: async function* () {
          if (isCrashing) throw new Error('killed here');
          yield await Promise.resolve('tried');
        },
      },
    );
  const adapter = splitParameters(layout, someParameters(session.definition));
  const told: string[] = [];
  const end = async (isCrashing: boolean) => {
    const running = training(isCrashing)({ round: 1, adapter, options });
    for (;;) {
      const next = await running.next();
      if (next.done === true) return expectDefined(next.value, 'trainer');
      told.push(next.value);
    }
  };
  await expect(end(true)).rejects.toThrow('killed here');
  const first = await end(false);
  expect(told).toEqual(['step 1', 'step 2', 'step 3', 'step 4', 'tried']);
  const again = await end(false);
  expect([again.parameters, again.meanLoss]).toEqual([first.parameters, first.meanLoss]);
});

it('gives only one update per round with differential privacy, however the round is requested again', async () => {
  const session = tinySession('bert', meanHead(), { kind: 'head' });
  const { layout } = session.definition;
  const journal = await openJournal(temporaryFolder(), 'training');
  const options = {
    learningRate: 0.01,
    headLearningRate: 0.01,
    weightDecay: 0,
    maxGradientNorm: 1,
    seed: 1,
    stream: 0,
    epochs: 1,
    firstEpoch: 0,
    batchSize: 4,
    microBatchSize: 4,
    schedule: { kind: 'constant' } as const,
    privacy: { noiseMultiplier: 1, sampleRate: 0.5, steps: 2, clipNorm: 1, key: new Uint8Array(32) },
  };
  const adapterOf = (seed: number) => splitParameters(layout, someParameters(session.definition, seed));
  const answer = async (round: number, seed: number, rows = 8): Promise<string | null> => {
    const running = journalledRound<null>(
      {
        layout,
        texts: tinyTexts(meanHead(), rows),
        inputsSha256: String(rows).repeat(64),
        journal,
        withSession: (work) => work(session),
      },
      { step: () => null, after: async function* () {} },
    )({ round, adapter: adapterOf(seed), options });
    for (;;) {
      const next = await running.next();
      if (next.done === true) return next.value && adapterHash(splitParameters(layout, next.value.parameters));
    }
  };
  const first = await answer(2, 1);
  expect(await answer(2, 1)).toBe(first);
  await expect(answer(2, 2)).rejects.toThrow('requested round 2 a second time');
  await expect(answer(1, 1)).rejects.toThrow('requested round 1 a second time');
  // A person has withdrawn since.
  expect(await answer(2, 1, 7)).toBeNull();
  expect(await answer(3, 2, 7)).not.toBeOneOf([null, adapterHash(adapterOf(2))]);
});

it('trains a round again when its rows are resampled, on rows that only the secret determines', async () => {
  const head = meanHead();
  const session = tinySession('bert', head, { kind: 'head' });
  const { layout } = session.definition;
  const rates = { learningRate: 0.01, headLearningRate: 0.01, weightDecay: 0, maxGradientNorm: 1 };
  // One batch holds all rows, so their order does not change the loss.
  const sizes = { epochs: 1, firstEpoch: 0, batchSize: 8, microBatchSize: 8 };
  const options = { ...rates, ...sizes, schedule: { kind: 'constant' } as const, seed: 1, stream: 0 };
  const adapter = splitParameters(layout, someParameters(session.definition));
  const lossOf = async (draw: RoundDraw | null, folder = temporaryFolder()) => {
    const rows = { layout, texts: tinyTexts(head, 8), inputsSha256: 'a'.repeat(64) };
    const journal = await openJournal(folder, 'training');
    const drawOfRound = async () => await Promise.resolve(draw);
    const training = journalledRound<null>(
      { ...rows, journal, drawOfRound, withSession: (work) => work(session) },
      { step: () => null },
    );
    const running = training({ round: 1, adapter, options });
    for (;;) {
      const next = await running.next();
      if (next.done === true) return expectDefined(next.value, 'trainer').meanLoss;
    }
  };
  const folder = temporaryFolder();
  const exact = await lossOf(null, folder);
  const resampled = await lossOf({ secret: 'one', isResampled: true }, folder);
  expect(resampled).not.toBeCloseTo(exact, 4);
  expect(await lossOf({ secret: 'one', isResampled: true })).toBe(resampled);
  expect(await lossOf({ secret: 'other', isResampled: true })).not.toBeCloseTo(resampled, 4);
});
