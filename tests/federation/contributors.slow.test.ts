// A hospital takes the size of a sum, its members and its share of the noise from its terms, whatever the server tells it.

import { describe, expect, it } from 'vitest';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { signAsMember } from '../../src-enclave/security/channel/membership.ts';
import {
  maskingOf,
  type DistributedDpSgd,
} from '../../src-enclave/federation/participants/secure-fedsgd-participant.ts';
import { SecureParticipant, summingOf } from '../../src-enclave/federation/participants/secure-participant.ts';
import { planNoise } from '../../src-enclave/security/privacy/plan-noise.ts';
import { privacyLossEpsilon } from '../../src-enclave/security/privacy/privacy-loss.ts';
import { minContributors, noiseShare, type SumTerms } from '../../src-enclave/common/schemas/study/contributors.ts';
import { hospitalWarnings } from '../../src-enclave/common/schemas/study/sum-cautions.ts';
import { termRows } from '../../src-enclave/common/schemas/study/term-rows.ts';
import { decodeFrame } from '../../src-enclave/common/wire/federation-messages.ts';
import { renderMessage } from '../../src-enclave/common/i18n/sentence.ts';
import { contextOf } from '../../src-enclave/security/secagg/sum-hospital.ts';
import { SecureSum } from '../../src-enclave/security/secagg/sum-server.ts';
import { invited } from '../security/secagg/step-views.ts';
import { sampleTerms } from '../support/federation/sample-terms.ts';
import { adapterOf, MaskedFederation, sumOf, ToyHospital, width } from './masked-federation.ts';
import { planHash } from './toy-federation.ts';
import { changedTerms } from '../support/federation/changed-terms.ts';

const named = ['ash', 'birch', 'cedar'];
const secure = { rule: 'mean', secure: true } as const;
const closed = {
  hospitals: named,
  minimumHospitals: 3,
  recipe: { federation: { aggregation: secure } },
} satisfies SumTerms;
const limited: SumTerms = { ...closed, recipe: { federation: { aggregation: { ...secure, mostRows: 40 } } } };
const open: SumTerms = { ...closed, mayAddHospitals: true };
const pair: SumTerms = { ...open, hospitals: ['ash', 'birch'], minimumHospitals: 2 };

/** Asks these hospitals for one step at weights of zero, so that their sum is only noise. */
async function step(
  terms: SumTerms,
  rows: Readonly<Record<string, number>>,
  noiseOf: (id: string) => DistributedDpSgd | null,
  termsOf = (_id: string) => terms,
  membershipOf = invited,
) {
  const hospitals = Object.entries(rows).map(([id, count]) => {
    const masking = maskingOf(termsOf(id), { membership: membershipOf(id), noise: noiseOf(id) });
    return new ToyHospital(id, count, expectDefined(masking, 'masking'));
  });
  const members = hospitals.map((hospital) => {
    const { message } = decodeFrame(hospital.join());
    return { id: hospital.id, ...expectDefined(message.kind === 'join' ? message.member : null, 'member') };
  });
  const federation = new MaskedFederation();
  const message = { ...federation.questionTo(federation.hospital(0)).message, part: 0, batch: 18, sum: { members } };
  const frames = await Promise.all(hospitals.map((hospital) => hospital.answer({ message, values: adapterOf(0) })));
  return { hospitals, sum: sumOf(frames) };
}

/** Takes the named hospitals through a round, until they have sent their masked updates. */
async function round(terms: SumTerms, parameters: { usual: number | null; mostRows: number }): Promise<void> {
  const parts = named.map((id) => {
    const { summing } = summingOf(terms, { journal: null, peersSecret: null, membership: invited(id) });
    return new SecureParticipant(expectDefined(summing, 'summing'), { participant: id, planHash });
  });
  for (const part of parts) part.keep(1, adapterOf(0), { adapter: adapterOf(1), examples: 100, loss: 1 });
  const place = { round: 1, attempt: 1 };
  const sum = new SecureSum({
    context: contextOf(planHash, place),
    hospitals: named,
    fewest: 3,
    length: 1,
    ...parameters,
  });
  async function askAll(): Promise<void> {
    for (const [at, id] of named.entries()) {
      const question = expectDefined(sum.questionFor(id), 'question');
      const { frame } = await expectDefined(parts[at], id).answer({ kind: 'sum-question', ...place, question });
      const { message } = decodeFrame(frame);
      if (message.kind === 'sum-answer') sum.take(id, message.answer, null);
    }
  }
  await askAll();
  sum.advance();
  await askAll();
  sum.advance();
  await askAll();
}

describe('a hospital’s share of the DP noise', () => {
  it.each([0, 1, 30])('keeps ε 3 when the server adds %i hospitals that add no noise', async (later) => {
    const schedule = { sampleRate: 0.25, steps: 120, clipNorm: 1 };
    const { noiseMultiplier } = planNoise(schedule, 3, 1e-5);
    const ids = [...named, ...Array.from({ length: later }, (_, at) => `new-${String(at).padStart(2, '0')}`)];
    const { sum } = await step(open, Object.fromEntries(ids.map((id) => [id, 100])), (id) => ({
      ...schedule,
      noiseMultiplier: named.includes(id) ? noiseMultiplier : 0,
      key: async () => Buffer.alloc(32, id),
      journal: null,
    }));
    const seen = Math.hypot(...sum) / Math.sqrt(width) / 2 ** 16;
    // Three shares of one half each. The deviation of 512 values has a standard error of 3%.
    expect(Math.abs(seen / noiseMultiplier / Math.sqrt(1.5) - 1)).toBeLessThan(0.1);
    expect(privacyLossEpsilon([{ ...schedule, noiseMultiplier: seen }], 1e-5)).toBeLessThan(3);
  });

  it('keeps ε 3 against the other of two hospitals, which can subtract its own noise', async () => {
    const schedule = { sampleRate: 0.25, steps: 120, clipNorm: 1 };
    const { noiseMultiplier } = planNoise(schedule, 3, 1e-5);
    const { sum } = await step(pair, { ash: 100, birch: 100 }, (id) => ({
      ...schedule,
      noiseMultiplier: id === 'ash' ? noiseMultiplier : 0,
      key: async () => Buffer.alloc(32, id),
      journal: null,
    }));
    expect(Math.abs(Math.hypot(...sum) / Math.sqrt(width) / 2 ** 16 / noiseMultiplier - 1)).toBeLessThan(0.1);
  });

  it.each([
    ['ash', named, 1 / 2],
    ['ash', [...named, 'x', 'y'], 1 / 2],
    ['x', [...named, 'x', 'y'], 1 / 4],
    ['ash', ['ash', 'birch', 'x'], 1],
    ['x', ['ash', 'x', 'y'], 1],
  ])('of %s among %j is %f', (hospital, members, share) => expect(noiseShare(open, hospital, members)).toBe(share));
});

describe('a hospital', () => {
  it('takes the minimum number of contributors to a sum from its terms', () => {
    const terms: SumTerms = { ...closed, counts: { results: 'pooled', validators: ['elm', 'fir'] } };
    expect((['training', 'results', 'validation'] as const).map((sum) => minContributors(terms, sum))).toEqual([
      3, 3, 2,
    ]);
    expect(minContributors({ ...closed, minimumHospitals: 1 }, 'training')).toBe(3);
    expect(
      minContributors(
        { ...closed, minimumHospitals: 2, recipe: { federation: { aggregation: 'fedavg' } } },
        'training',
      ),
    ).toBe(2);
  });

  it.each<[string, SumTerms, Record<string, number>]>([
    ['alone in a study of two', pair, { ash: 40 }],
    ['with one other in a larger study', { ...open, minimumHospitals: 2 }, { ash: 40, birch: 40 }],
    ['with one other on an unattested server', { ...pair, unattested: { serverKey: 'key' } }, { ash: 40, birch: 40 }],
    ['with one other on Flower', { ...pair, flower: { app: 'a'.repeat(64) } }, { ash: 40, birch: 40 }],
  ])('refuses a step %s', async (_name, terms, rows) => {
    await expect(step(terms, rows, () => null)).rejects.toThrow(/fewer hospitals than the terms require/);
  });

  it('refuses a step with a member that closed terms do not name', async () => {
    await expect(step(closed, { ash: 40, birch: 40, other: 40 }, () => null)).rejects.toThrow(
      /a hospital that is not in the terms/,
    );
  });

  it('keeps its share of a step beside a member that claims more rows than the terms allow', async () => {
    const rows = { ash: 40, birch: 40, cedar: 1e6 };
    const { hospitals } = await step(
      limited,
      rows,
      () => null,
      (id) => (id === 'cedar' ? closed : limited),
    );
    expect(hospitals[0]?.draws).toMatchObject([{ count: 6 }]);
  });

  it('refuses a round in which the server raises the terms’ limit on rows', async () => {
    await expect(round(limited, { usual: null, mostRows: 41 })).rejects.toThrow(/more rows than the terms permit/);
  });
});

describe('on an unattested server', () => {
  const unattested: SumTerms = { ...closed, unattested: { serverKey: 'key' } };

  it('a round has a fixed cap on rows and no clipping', async () => {
    await expect(round(unattested, { usual: null, mostRows: 100_000 })).resolves.toBeUndefined();
    for (const parameters of [
      { usual: null, mostRows: 99 },
      { usual: 0.01, mostRows: 100_000 },
    ])
      await expect(round(unattested, parameters)).rejects.toThrow(/chose its own limit/);
  });

  it('even the smallest hospitals add rows to a step', async () => {
    const rows = { ash: 20, birch: 20, cedar: 60, elm: 500, fir: 1000 };
    const contributors = async (terms: SumTerms): Promise<number> => {
      const { hospitals } = await step({ ...terms, hospitals: Object.keys(rows) }, rows, () => null);
      return hospitals.filter(({ draws }) => draws.length > 0).length;
    };
    expect([await contributors(closed), await contributors(unattested)]).toEqual([4, 5]);
  });
});

it('draws other rows once another hospital has replaced its key, and with it its sampling secret', async () => {
  const keyOf = (id: string): string => Buffer.from(signAsMember(invited(id), ''), 'base64').toString('base64', 0, 32);
  const drawOfAsh = async (lostByCedar: readonly string[]) => {
    const signers = new Map(named.map((id) => [id, [...(id === 'cedar' ? lostByCedar : []), keyOf(id)]]));
    const rows = { ash: 40, birch: 40, cedar: 40 };
    const { hospitals } = await step(
      closed,
      rows,
      () => null,
      undefined,
      (id) => ({ ...invited(id), signers }),
    );
    return hospitals[0]?.draws;
  };
  expect(await drawOfAsh([])).toEqual(await drawOfAsh([]));
  expect(await drawOfAsh([keyOf('lost')])).not.toEqual(await drawOfAsh([]));
});

describe('the terms shown to a hospital', () => {
  const pooled = sampleTerms({
    hospitals: named,
    minimumHospitals: 3,
    aggregation: secure,
    counts: { results: 'pooled', hidesSmallCounts: true },
  });
  const said = (...given: Parameters<typeof termRows>): string =>
    renderMessage(termRows(...given).map(({ says }) => says));
  const privacy = { epsilon: 3, delta: 1e-5 };

  it('say that ε does not hold against the office, which needs no accomplice if it issues the keys', () => {
    const recipe = { ...pooled.recipe, privacy, dpSgd: { sampleRate: 0.25, steps: 120, clipNorm: 1 } };
    const steps = { leastRows: 4, passes: 1, fitted: [], rates: {} };
    expect(said(changedTerms(pooled, { recipe, steps }))).toMatch(
      /read your contribution by itself, and your computer cannot detect this.*\(ε\) then does not hold/,
    );
  });

  it('say that hospitals’ own keys protect against the office only if they compare the code', () => {
    const text = said({ ...pooled, ownKeys: true });
    expect(text).toContain('Unless all hospitals compare and confirm that code');
    expect(text).not.toMatch(/issues the hospitals’ keys|Each later hospital/);
    expect(said({ ...pooled, ownKeys: true, mayAddHospitals: true })).toContain('Each later hospital changes the code');
  });

  it('say that one of two hospitals can work out the other’s update', () => {
    expect(said({ ...pooled, hospitals: pair.hospitals, minimumHospitals: 2 })).toContain('by subtracting its own');
    expect(said(pooled)).not.toContain('by subtracting its own');
  });

  it('say what histograms reveal, also if the terms are from an earlier release', () => {
    expect(said(pooled)).toContain('only the mean scores of groups of 5 or more');
    expect(said({ ...pooled, counts: { results: 'pooled' } })).toContain('nearly a list of the test rows');
  });

  it('say that a hospital’s own ε covers only the training, not the counts', () => {
    expect(said(pooled, privacy)).toContain('(ε) covers only the training');
    expect(said(pooled)).not.toContain('covers only the training');
  });

  it.each([
    [{}, []],
    [{ trainRows: 15 }, ['it has 15 training rows']],
    [
      { testRows: 4 },
      ['it has 4 test rows and needs at least 5. Pooled results need 3 hospitals, so without this one'],
    ],
    [
      { hospital: 'elm', validates: true, trainRows: 0, testRows: 9 },
      ['it has 9 test rows and needs at least 10. Add'],
    ],
    [{ hasOwnEpsilon: true }, ['(ε) covers only the training']],
  ] as const)('before training with %j is %j', (change, expected) => {
    const place = { hospital: 'ash', trainRows: 16, testRows: 5, hasOwnEpsilon: false, ...change };
    expect(hospitalWarnings(pooled, place).map(({ says }) => renderMessage(says))).toEqual(
      expected.map((part) => expect.stringContaining(part)),
    );
  });

  it('say that a small hospital’s study still has pooled results if there are enough others', () => {
    const place = { hospital: 'ash', trainRows: 16, testRows: 4, hasOwnEpsilon: false };
    const [warning] = hospitalWarnings({ ...pooled, hospitals: [...named, 'fir'] }, place);
    expect(warning && renderMessage(warning.says)).toContain('only if 3 other hospitals contribute');
  });
});
