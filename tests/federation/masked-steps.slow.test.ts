import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { DistributedDpSgd } from '../../src-enclave/federation/participants/secure-fedsgd-participant.ts';
import { encodeFrame } from '../../src-enclave/common/wire/federation-messages.ts';
import { adapterOf, cosine, MaskedFederation, sumOf, width, type ToyHospital } from './masked-federation.ts';
import { memoryJournal, planHash } from './toy-federation.ts';

const takenBy = ({ draws }: ToyHospital): number[] => draws.map((draw) => (draw.kind === 'rows' ? draw.count : 0));
const stepsOf = ({ events }: MaskedFederation): number => events.filter(({ kind }) => kind === 'step-completed').length;

describe('synchronous steps with secure aggregation', () => {
  it('reveal the total row count to the server, but no single hospital’s', async () => {
    const federation = new MaskedFederation({ rows: [100, 40, 12, 8] });
    await federation.finish();
    expect(federation.coordinator.state.stepping).toMatchObject({ shares: [], pool: { rows: 160, labels: [148, 12] } });
    expect(federation.coordinator.state.previous).toMatchObject({ hospitals: 4, examples: 160 });
    expect(federation.events.filter(({ kind }) => kind === 'contribution-accepted')).toEqual([]);
  });

  it.each([4, 20])(
    'of %i hospitals add up to the row-weighted mean, while a single message looks random',
    async (count) => {
      const federation = new MaskedFederation({ rows: Array.from({ length: count }, () => 40) });
      await federation.answer();
      const { hospitals } = federation;
      const frames = await Promise.all(hospitals.map((hospital) => hospital.answer(federation.questionTo(hospital))));
      const drawn = hospitals.filter(({ draws }) => draws.length > 0);
      expect(drawn.flatMap(takenBy).reduce((sum, rows) => sum + rows)).toBeGreaterThanOrEqual(15);
      const weight = Math.max(1 / count, 1 / 16);
      const sum = sumOf(frames);
      // The three largest take a row in every step; of hospitals that are alike, the first three.
      const weightOf = (hospital: ToyHospital): number => (hospitals.indexOf(hospital) < 3 ? 1 / count : weight);
      for (const at of [0, 100, width - 1])
        expect((sum[at] ?? 0) / 2 ** 25).toBeCloseTo(
          drawn.reduce((all, hospital) => all + weightOf(hospital) * (hospital.gradient[at] ?? 0), 0),
          6,
        );
      expect(Math.abs(cosine(sumOf(frames.slice(0, 1)), federation.hospital(0).gradient))).toBeLessThan(0.25);
    },
  );

  it('sample rows in proportion to each hospital’s size, and more where one hospital would dominate a step', async () => {
    const federation = new MaskedFederation({ rows: [1000, 500, 20, 20, 60] });
    await federation.finish();
    const taken = federation.hospitals.map((hospital) => takenBy(hospital).reduce((sum, rows) => sum + rows, 0));
    // The second hospital's share is 5 rows a step. It takes more, so that 8 rows of each step are outside the first.
    expect([taken[0], taken[1], taken[4]]).toEqual([80, 52, 8]);
    expect(taken[2]).toBe(Math.ceil((8 * 8 * 20) / 600));
  });

  it('continue without a hospital that misses the deadline, sample new rows, and readmit it later', async () => {
    const federation = new MaskedFederation();
    await federation.answer();
    const [ash, late] = [federation.hospital(0), federation.hospital(3)];
    await federation.answer(federation.hospitals.slice(0, 3));
    expect(federation.coordinator.status()).toMatch(/step 1 of 4; waiting for h03 /);
    federation.passDeadline();
    await federation.answer(federation.hospitals.slice(0, 3));
    expect(stepsOf(federation)).toBe(1);
    expect(federation.coordinator.status()).toMatch(/h03 is absent/);
    const [first, second] = ash.draws.map((draw) => draw.kind === 'rows' && draw.order);
    expect(first).not.toBe(second);
    await federation.answer([late]);
    await federation.finish();
    expect([stepsOf(federation), late.draws.length]).toEqual([8, 7]);
  });

  it('wait if too few hospitals have responded, and use nothing from a hospital that leaves', async () => {
    const federation = new MaskedFederation();
    await federation.answer();
    await federation.answer(federation.hospitals.slice(2));
    federation.passDeadline();
    expect(federation.coordinator.awaited()).toEqual(['h00', 'h01']);
    federation.send(federation.hospital(3), encodeFrame({ kind: 'leave', participant: 'h03', planHash }, null));
    await federation.finish(federation.hospitals.slice(0, 3));
    expect(federation.coordinator.state.previous?.hospitals).toBe(3);
    expect(federation.events.filter((event) => event.kind === 'part-counted' && event.participant === 'h03')).toEqual(
      [],
    );
  });
});

const noiseOf = (): ((id: string) => DistributedDpSgd) => (id) => ({
  noiseMultiplier: 2,
  clipNorm: 1,
  sampleRate: 0.25,
  steps: 8,
  key: async () => Buffer.alloc(32, id),
  journal: memoryJournal(),
});

it.each([
  ['without noise', {}],
  ['under noise', { noise: noiseOf() }],
])('give a bit-identical result after kills and restarts, %s', async (_, setting) => {
  const expected = await new MaskedFederation(setting).finish();
  const turn = fc.record({ what: fc.constantFrom('one', 'all', 'kill', 'restart'), who: fc.nat(3) });
  const property = fc.asyncProperty(fc.array(turn, { maxLength: 14 }), async (turns) => {
    const federation = new MaskedFederation(setting);
    for (const { what, who } of turns) {
      if (what === 'kill') federation.join(federation.hospital(who));
      else if (what === 'restart') federation.restartServer();
      else await federation.answer(what === 'all' ? federation.hospitals : [federation.hospital(who)]);
    }
    expect(await federation.finish()).toBe(expected);
  });
  await fc.assert(property, { seed: 1, numRuns: 4 });
});

describe('distributed DP noise', () => {
  it('has the full variance even without one hospital’s share', async () => {
    const federation = new MaskedFederation({ noise: noiseOf() });
    const squares: number[] = [];
    for (let part = 0; part < 8; part++) {
      const answers = federation.hospitals.map((hospital) =>
        hospital.answer({ message: { ...federation.questionTo(hospital).message, part }, values: adapterOf(0) }),
      );
      squares.push(...sumOf(await Promise.all(answers)).map((units) => (units / 2 ** 16) ** 2));
    }
    const variance = squares.reduce((sum, square) => sum + square) / squares.length;
    // Of 4,096 values: a standard error of 2.2 %.
    expect((variance * 3) / 4 / 2 ** 2).toBeCloseTo(1, 1);
  });

  it('counts a retried step against the planned number of steps', async () => {
    const federation = new MaskedFederation({ noise: noiseOf() });
    const three = federation.hospitals.slice(0, 3);
    await federation.answer(three);
    federation.passDeadline();
    await federation.finish(three);
    expect(stepsOf(federation)).toBe(7);
    expect(federation.coordinator.state.previous).toMatchObject({ examples: 0, loss: 0 });
  });

  it('takes only the planned number of steps after the server is restored from an older snapshot', async () => {
    const federation = new MaskedFederation({ noise: noiseOf() });
    const backup = federation.coordinator.snapshot();
    for (let step = 0; step < 3; step++) await federation.answer();
    federation.restartServer(backup);
    await federation.finish();
    expect(stepsOf(federation)).toBe(8);
  });

  it.each([
    [{ part: 8 }, /more training steps than the privacy budget covers/],
    [{ isHeadOnly: true }, /differential privacy does not cover/],
  ] as const)('refuses %j', async (lie, refusal) => {
    const federation = new MaskedFederation({ noise: noiseOf() });
    const { message, values } = federation.questionTo(federation.hospital(0));
    await expect(federation.hospital(0).answer({ message: { ...message, ...lie }, values })).rejects.toThrow(refusal);
    const sum = { ...expectDefined(message.sum, 'sum'), isCount: true } as const;
    await expect(federation.hospital(0).answer({ message: { ...message, sum }, values })).rejects.toThrow(
      /differential privacy does not cover/,
    );
  });
});
