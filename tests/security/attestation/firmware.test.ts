// How old firmware is judged: by which of Intel's statements, for how long it is let pass, and what is never let pass.

import { describe, expect, it } from 'vitest';
import type { Policy } from '../../../src-enclave/security/attestation/context.ts';
import { AttestationError } from '../../../src-enclave/security/attestation/errors.ts';
import { judgeQuoteOf, makeQuote, upToDate } from '../../support/attestation/made-quotes.ts';

const refusal = (code: string): unknown => expect.objectContaining({ code });
/** Why evidence was refused; null where it was accepted. */
function codeOf(judge: () => unknown): string | null {
  try {
    judge();
    return null;
  } catch (error) {
    if (error instanceof AttestationError) return error.code;
    throw error;
  }
}
const old = (least: number, date: string, status = 'OutOfDate') => ({ least, date, status });

describe('the TCB evaluation data number', () => {
  it('proves the firmware only if the policy sets a minimum, because the server supplies the collateral', () => {
    const verdict = (policy: Policy) =>
      judgeQuoteOf(policy, { at: '2026-12-01' }).checks.find(({ id }) => id === 'firmware')?.verdict;
    expect(verdict({})).toBe('not-checked');
    expect(verdict({ minTcbEvaluationDataNumber: 22 })).toBe('proved');
    expect(() => judgeQuoteOf({ minTcbEvaluationDataNumber: 23 }, { at: '2026-12-01' })).toThrow(
      refusal('tcb-evaluation-too-old'),
    );
  });
});

describe('the grace period for outdated firmware', () => {
  const policy = { allowTcbStatus: ['UpToDate'], outOfDateGraceDays: 30 };
  const renewed = '2025-08-13';
  const platform = [upToDate(10, renewed), old(9, '2024-11-13')];
  const quotingEnclave = [upToDate(4, renewed)];

  it.each([
    ['on the day on which newer firmware comes out', '2025-08-13', true],
    ['30 days later', '2025-09-12', true],
    ['31 days later', '2025-09-13', false],
    ['in between, when only the early answer calls it old', '2026-05-01', false],
    ['when the standard answer begins to call it old, 52 weeks later', '2026-08-12', true],
    ['30 days after that', '2026-09-11', true],
    ['31 days after that', '2026-09-12', false],
  ])('%s (%s): %s', (_, at, isAccepted) => {
    expect(codeOf(() => judgeQuoteOf(policy, { at, platform, quotingEnclave }))).toBe(
      isAccepted ? null : 'tcb-status-not-allowed',
    );
    expect(codeOf(() => judgeQuoteOf({}, { at, platform, quotingEnclave }))).toBe('tcb-status-not-allowed');
  });

  it.each(['ConfigurationNeeded', 'SWHardeningNeeded', 'ConfigurationAndSWHardeningNeeded'])(
    'excuses only being out of date, not an additional %s',
    (status) => {
      const oldEnclave = [upToDate(5), old(4, '2026-05-01')];
      const at = '2026-12-01';
      const judged = (allowed: readonly string[]) => () =>
        judgeQuoteOf(
          { ...policy, allowTcbStatus: allowed },
          { at, platform: [old(9, '2026-11-20', status)], quotingEnclave: oldEnclave },
        );
      expect(judged(['UpToDate'])).toThrow(refusal('tcb-status-not-allowed'));
      expect(judged(['UpToDate', status])().facts['tcbStatus']).toMatch(/^OutOfDate/);
    },
  );

  it('does not excuse a configuration problem of outdated firmware', () => {
    const levels = [upToDate(10), old(9, '2026-05-01', 'OutOfDateConfigurationNeeded')];
    const judged = (allowTcbStatus: readonly string[]) => () =>
      judgeQuoteOf({ ...policy, allowTcbStatus }, { at: '2026-12-01', platform: levels });
    expect(judged(['UpToDate'])).toThrow(refusal('tcb-status-not-allowed'));
    expect(judged(['ConfigurationNeeded'])().facts['tcbStatus']).toBe('OutOfDateConfigurationNeeded');
  });
});

describe('a guest that is older than the firmware of its host', () => {
  const module = [upToDate(6), old(4, '2026-11-20')];
  const guest = (firmware: readonly number[]) => makeQuote({ startedWith: [4, 1, 9], later: { firmware } });
  const judged = (allowTcbStatus: readonly string[], firmware = [13, 1, 9]) =>
    judgeQuoteOf({ allowTcbStatus }, { at: '2026-12-01', module }, guest(firmware));

  it('needs a relaunch unless the policy allows its TCB status', () => {
    expect(() => judged(['UpToDate'])).toThrow(refusal('relaunch-needed'));
    expect(judged(['TDRelaunchAdvised']).facts['tcbStatus']).toBe('TDRelaunchAdvised');
    // A policy that takes firmware which is old still does.
    expect(judged(['OutOfDate']).facts['tcbStatus']).toBe('TDRelaunchAdvised');
  });

  it('is refused as out of date if the host’s firmware is not the newest either', () => {
    for (const firmware of [
      [4, 1, 9],
      [5, 1, 9],
      [13, 1, 8],
    ])
      expect(() => judged(['TDRelaunchAdvised'], firmware)).toThrow(refusal('tcb-status-not-allowed'));
  });
});

it('refuses a guest with a service TD unless the policy lists that TD', () => {
  const serviceTd = new Uint8Array(48).fill(0x38);
  const quote = makeQuote({ later: { firmware: [5, 0, 9], serviceTd } });
  const mrServiceTd = Buffer.from(serviceTd).toString('hex');
  const judged = (policy: Policy) => judgeQuoteOf(policy, { at: '2026-12-01' }, quote);
  expect(() => judged({})).toThrow(refusal('service-td-not-allowed'));
  expect(judged({ mrServiceTd: [mrServiceTd] }).facts).toMatchObject({ mrServiceTd });
  const alone = makeQuote({ later: { firmware: [5, 0, 9] } });
  expect(judgeQuoteOf({}, { at: '2026-12-01' }, alone).facts).toMatchObject({ mrServiceTd: '00'.repeat(48) });
});

it.each([729, 829])('reads an extended report, and checks its service TD at byte %i too', (offset) => {
  const judged = (extension: Uint8Array, policy: Policy = {}) =>
    codeOf(() => judgeQuoteOf(policy, { at: '2026-12-01' }, makeQuote({ later: { firmware: [5, 0, 9] }, extension })));
  const bound = new Uint8Array(237).fill(0x38, offset - 648, offset - 600);
  expect(judged(new Uint8Array(237))).toBeNull();
  expect(judged(bound)).toBe('service-td-not-allowed');
  expect(judged(bound, { mrServiceTd: ['38'.repeat(48)] })).toBeNull();
});
