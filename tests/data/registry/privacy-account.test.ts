// What is spent of a dataset's people, over all runs: counted once, before it is learned, and never forgotten.

import { describe, expect, it } from 'vitest';
import { openAuditChain } from '../../../src-enclave/security/ledger/audit-chain.ts';
import { openAuditLog, type AuditLog } from '../../../src-enclave/security/ledger/audit-log.ts';
import { privacyLossEpsilon } from '../../../src-enclave/security/privacy/privacy-loss.ts';
import { renyiEpsilon } from '../../../src-enclave/security/privacy/renyi.ts';
import type { PrivacySpend } from '../../../src-enclave/common/schemas/dp/dp-plan.ts';
import {
  expectBudgetFor,
  setPrivacyBudget,
  privacyAccount,
  spendPrivacy,
} from '../../../src-enclave/data/registry/privacy-account.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const dataset = 'letters';
const learning: PrivacySpend = {
  noiseMultiplier: 1.5,
  sampleRate: 0.1,
  steps: 50,
  party: 'train',
  sharesPeople: false,
};
const noise = ({ noiseMultiplier, sampleRate, steps }: PrivacySpend) => ({ noiseMultiplier, sampleRate, steps });
const other = { ...learning, noiseMultiplier: 3 };
const delta = 1e-5;

const newLog = (folder = temporaryFolder()): AuditLog => openAuditLog(folder, () => Date.parse('2026-12-22T09:00:00Z'));

describe('the privacy account of a dataset', () => {
  it('counts steps once, even if a run repeats them after a crash', async () => {
    const log = newLog();
    const run = { dataset, run: 'run-1' };
    await spendPrivacy(log, run, { ...learning, steps: 20 });
    await spendPrivacy(log, run, learning);
    await spendPrivacy(log, run, { ...learning, steps: 20 });
    const account = await privacyAccount(log, dataset);
    expect(account.runs).toMatchObject([{ run: 'run-1', steps: 50 }]);
    expect(account.epsilon).toBeCloseTo(privacyLossEpsilon([noise(learning)], delta), 4);
    expect((await privacyAccount(log, 'others')).epsilon).toBe(0);
  });

  it('charges only the steps that are left when a withdrawal has changed the rate', async () => {
    const log = newLog();
    const run = { dataset, run: 'run-1' };
    // Five rounds of ten steps; after the third, of eight.
    const fewer = { ...learning, sampleRate: 0.12, noiseMultiplier: 1.6, planned: 40 };
    await spendPrivacy(log, run, { ...learning, steps: 30, planned: 50 });
    for (const steps of [24, 32, 40]) await spendPrivacy(log, run, { ...fewer, steps });
    const taken = [noise({ ...learning, steps: 30 }), noise({ ...fewer, steps: 16 })];
    const { runs, epsilon } = await privacyAccount(log, dataset);
    expect(runs).toMatchObject([{ steps: 46 }]);
    expect(epsilon).toBeCloseTo(privacyLossEpsilon(taken, delta), 4);
  });

  it('enforces a budget that an earlier release stored as 0, and lets a steward replace it', async () => {
    const log = newLog();
    const run = { dataset, run: 'run-1' };
    await expect(setPrivacyBudget(log, dataset, { epsilon: 1e-7, delta })).rejects.toThrow(RangeError);
    const [object, counts] = [{ kind: 'dataset', id: dataset } as const, { epsilon: 0, delta: 0 }];
    await log.append({ action: 'privacy.limited', role: 'steward', outcome: 'done', object, counts });
    expect(await privacyAccount(log, dataset)).toMatchObject({ budget: 1e-6, delta: 1e-12 });
    await expect(spendPrivacy(log, run, learning)).rejects.toMatchObject({ code: 'not-permitted' });
    await setPrivacyBudget(log, dataset, { epsilon: 8, delta });
    await spendPrivacy(log, run, learning);
    expect(await privacyAccount(log, dataset)).toMatchObject({ budget: 8, runs: [{ steps: 50 }] });
  });

  it('composes runs with Rényi accounting, which holds for adaptively chosen runs', async () => {
    const log = newLog();
    await spendPrivacy(log, { dataset, run: 'run-1' }, learning);
    await spendPrivacy(log, { dataset, run: 'run-2' }, other);
    const { epsilon } = await privacyAccount(log, dataset);
    expect(epsilon).toBeCloseTo(renyiEpsilon([noise(learning), noise(other)], delta), 4);
  });

  it('charges the maximum over a run’s hospitals, or composes them if they may share patients', async () => {
    for (const sharesPeople of [false, true]) {
      const log = newLog();
      for (const party of ['ash', 'birch'])
        await spendPrivacy(log, { dataset, run: 'run-1' }, { ...learning, party, sharesPeople });
      const steps = sharesPeople ? 100 : 50;
      const wanted = privacyLossEpsilon([{ ...noise(learning), steps }], delta);
      expect((await privacyAccount(log, dataset)).epsilon).toBeCloseTo(wanted, 4);
    }
  });

  it('stops before the step that would exceed the budget, and refuses a run without differential privacy', async () => {
    const folder = temporaryFolder();
    const log = newLog(folder);
    const [half, whole] = [25, 50].map((steps) => privacyLossEpsilon([{ ...noise(learning), steps }], delta));
    await setPrivacyBudget(log, dataset, { epsilon: ((half ?? 0) + (whole ?? 0)) / 2, delta });
    const run = { dataset, run: 'run-1' };
    await expect(spendPrivacy(log, run, null)).rejects.toMatchObject({ code: 'not-permitted' });
    await expect(expectBudgetFor(log, run, null)).rejects.toThrow(/requires differential privacy/);
    await expect(expectBudgetFor(log, run, [learning])).rejects.toThrow(/would exceed the privacy budget/);
    await spendPrivacy(log, run, { ...learning, steps: 25 });
    await expect(spendPrivacy(log, run, learning)).rejects.toThrow(/not allowed to proceed/);
    // What was refused is not paid; and another process reads the same.
    const { runs, epsilon, budget } = await privacyAccount(newLog(folder), dataset);
    expect(runs).toMatchObject([{ steps: 25 }]);
    expect(epsilon).toBeLessThan(budget ?? 0);
  });

  it('exempts the log from retention from the first spending on, however old it is', async () => {
    for (const hasSpent of [false, true]) {
      const folder = temporaryFolder();
      if (hasSpent) await spendPrivacy(newLog(folder), { dataset, run: 'run-1' }, learning);
      const chain = await openAuditChain(folder, { nowMs: () => Date.parse('2030-01-01'), segmentBytes: 4096 });
      const event = { action: 'log.verified', role: 'auditor', outcome: 'done' } as const;
      await Promise.all(Array.from({ length: 40 }, async () => await chain.append(event)));
      const removed = await chain.retain({ beforeMs: Date.parse('2040-01-01') });
      expect(removed === null).toBe(hasSpent);
      await chain.close();
    }
  });
});
