// Training in rounds with a linear stage: hospitals that are online together, that take turns, that crash and that abstain.

import { describe, expect, it } from 'vitest';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { openLastingKey } from '../../src-enclave/federation/participants/lasting-key.ts';
import { fitLinearStage } from '../../src-enclave/ml/training/linear/fit-linear.ts';
import { LinearSite } from '../../src-enclave/ml/training/linear/text-site.ts';
import { initialAdapter, linearTask, toyEncoder } from '../support/linear-rows.ts';
import { deadlineMs, LinearRounds, shape } from './linear-rounds.ts';
import { memoryJournal } from './toy-federation.ts';

describe.each([
  ['with secure aggregation', true],
  ['without secure aggregation', false],
])('a study in rounds %s', (_, isSecure) => {
  it('fits the same linear model as a single site, continues from each average, and publishes complete models', async () => {
    const study = new LinearRounds({ isSecure, words: true });
    await study.together();
    const site = new LinearSite({ ...shape, train: study.hospitals.flatMap(({ rows }) => rows), encoder: toyEncoder });
    const { model, baseline } = await site.run(fitLinearStage(linearTask(shape), initialAdapter(shape), true));
    expect(study.hospital(0).trained).toMatchObject(
      [0, 1, 2].map((gain) => ({ gain: expect.closeTo(gain, 3), afterLinear: { hasRandomHead: false } })),
    );
    expect(study.models).toHaveLength(3);
    for (const published of study.models)
      expect(published).toMatchObject({
        fineTuning: 'kept',
        decision: { rows: 100 },
        baseline,
        linear: { words: model.words },
      });
  });

  it('scales the adapter’s mean update by the server’s learning rate', async () => {
    const study = new LinearRounds({ isSecure, maxServerRate: 1.5 });
    await study.together();
    expect(study.hospital(0).trained.map(({ gain }) => gain)).toEqual(
      [0, 1.5, 3].map((gain) => expect.closeTo(gain, 3)),
    );
  });

  it('needs few sums if the hospitals are never online together', async () => {
    const study = new LinearRounds({ isSecure, words: true });
    await study.inTurns();
    expect(study.hospital(0).sums).toBeLessThanOrEqual(25);
    expect(study.models.map(({ decision }) => decision?.rows)).toEqual([undefined, undefined, 100]);
    expect(study.models.at(-1)?.adapter.get('gain')?.values[0]).toBeCloseTo(3, 3);
    expect(study.models.at(-1)?.words?.terms.length).toBeGreaterThan(10);
  });

  it('needs few further sums if the hospitals begin to take turns online after the linear stage', async () => {
    const study = new LinearRounds({ isSecure });
    await study.together(() => study.stage === 'fitted');
    const before = study.hospital(0).sums;
    await study.inTurns();
    expect(study.hospital(0).sums - before).toBeLessThanOrEqual(8);
    expect(study.models.at(-1)?.decision?.rows).toBe(100);
  });

  it.each([1, 2, 3])('gives a bit-identical result after kills and restarts (seed %i)', async (seed) => {
    const [calm, study] = [new LinearRounds({ isSecure }), new LinearRounds({ isSecure })];
    await calm.together();
    const random = createRandom(seed, 'faults');
    for (let fault = 0; fault < 14; fault++) {
      let moves = 15 + random.integer(50);
      await study.together(() => moves-- === 0);
      if (fault % 5 === 4) study.restartServer();
      else study.hospital(random.integer(4)).disconnect();
    }
    await study.together();
    expect(study.coordinator.state.adapterHash).toBe(calm.coordinator.state.adapterHash);
  });

  it('resumes the choice of a round’s model without training that round again', async () => {
    const study = new LinearRounds({ isSecure });
    await study.together(() => study.stage === 'choosing');
    study.restartServer();
    await study.together();
    expect(study.hospital(0).trained.map(({ gain }) => Math.round(gain))).toEqual([0, 1, 2]);
  });

  it.each([
    [1, 75],
    [2, undefined],
  ])('requests no sums from %i hospitals that abstain', async (abstaining, validationRows) => {
    const study = new LinearRounds({ isSecure, abstaining });
    await study.together();
    expect([study.hospital(0).sums, study.hospital(0).trained.length]).toEqual([0, 3]);
    expect(study.models.at(-1)?.decision?.rows).toBe(validationRows);
    expect(study.hospital(3).warnings).toEqual(validationRows ? [] : ['linear-stage-abandoned']);
  });

  it.each([
    ['never joins', () => true, true],
    ['drops out of the linear stage', (study: LinearRounds) => study.hospital(3).sums === 2, false],
    ['drops out of a choice', (study: LinearRounds) => study.stage === 'choosing', true],
  ])('continues at the deadline without a hospital that %s', async (_what, hasGone, isComplete) => {
    const study = new LinearRounds({ isSecure });
    await study.together(() => hasGone(study));
    study.hospital(3).disconnect();
    const runOthers = () => study.together(() => false, study.hospitals.slice(0, 3));
    await runOthers();
    expect(study.coordinator.status()).toContain('waiting for h3');
    for (let waits = 0; waits < 5; waits++) {
      await study.wait(deadlineMs + 1);
      await runOthers();
    }
    expect(study.models.map((model) => model.isComplete)).toEqual([isComplete, isComplete, isComplete]);
  });
});

it('replaces a persistent key instead of masking a second, different response with the same masks', async () => {
  const journal = memoryJournal();
  const first = await openLastingKey(journal);
  await first.record('request', Uint32Array.of(1));
  const second = await openLastingKey(journal);
  expect(second.seed).toEqual(first.seed);
  await second.record('request', Uint32Array.of(1));
  await expect(second.record('request', Uint32Array.of(2))).rejects.toMatchObject({ code: 'transport-closed' });
  expect((await openLastingKey(journal)).seed).not.toEqual(first.seed);
});
