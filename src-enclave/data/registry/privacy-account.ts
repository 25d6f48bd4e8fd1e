// Tracks the total privacy loss (ε) of a dataset's people across all DP-SGD runs, and enforces its privacy budget. The account lives in the
// audit log, and the stored data has a copy, so losing either cannot reset it. Datasets about the same people share one account.
// Steps are recorded before they are taken.

import { z } from 'zod';
import type { Failure, Wording } from '../../common/base/failure.ts';
import { failureFor, quantity } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import type { AuditChain } from '../../security/ledger/audit-chain.ts';
import type { AuditLog } from '../../security/ledger/audit-log.ts';
import type { HistoryEntry } from '../../security/ledger/data-history.ts';
import type { NoisySteps } from '../../security/privacy/mechanism.ts';
import { gaussianAttackAccuracy } from '../../common/schemas/dp/gaussian-noise.ts';
import { privacyLossEpsilon, bestAttackAccuracy } from '../../security/privacy/privacy-loss.ts';
import { renyiEpsilon } from '../../security/privacy/renyi.ts';
import { auditScales, type ReadAuditEvent } from '../../common/schemas/datasets/audit-event.ts';
import {
  fallbackDelta,
  type PrivacySpend,
  type PrivacyAccount,
  type WantedPrivacy,
} from '../../common/schemas/dp/dp-plan.ts';
import type { Related } from './same-people.ts';
import { budgetCount } from '../../migrations/audit-log.ts';

/** The tolerance when comparing with a budget, because ε is shown to two decimal places. */
const rounding = 0.005;

const spentSchema = z.object({
  ids: z.object({ dataset: z.string(), party: z.string() }),
  counts: z.object({
    noise: z.int().positive(),
    rate: z.int().positive(),
    steps: z.int().positive(),
    shared: z.int(),
    planned: z.int().positive().optional(),
  }),
});
const budgetSchema = z.object({ counts: z.object({ epsilon: budgetCount, delta: budgetCount }) });

/**
 * A number of DP-SGD steps with the same noise multiplier and sampling rate. `planned` is the total number of steps that were planned at
 * the time, if the entry states it.
 */
type Phase = NoisySteps & { readonly planned?: number | undefined };
type Party = { readonly phases: Phase[]; readonly sharesPeople: boolean };

const datasetOf = ({ action, object, ids }: ReadAuditEvent): string | undefined =>
  action === 'privacy.limited' ? object?.id : ids?.['dataset'];

const stepsOf = (phases: readonly NoisySteps[]): number => phases.reduce((sum, { steps }) => sum + steps, 0);

class Spending {
  /** The recorded steps, by run and then by party. */
  readonly runs = new Map<string, Map<string, Party>>();
  /** The most recent budget of each dataset. */
  readonly #budgets = new Map<string, WantedPrivacy & { readonly atMs: number }>();
  /** The runs that may have trained without differential privacy. One that has spent ε did not. */
  readonly #learned = new Set<string>();
  /**
   * The runs that were resumed. A run that the privacy budget refused counts as not having trained only if it was never resumed, because
   * otherwise it may have trained before the refusal.
   */
  readonly #resumed = new Set<string>();
  /** A hospital may resume a study without the ε with which it had started. */
  readonly #resumedWithoutNoise = new Set<string>();
  readonly #dataset: string;
  readonly sharedWith: readonly string[];

  constructor(dataset: string, sharedWith: readonly string[]) {
    this.#dataset = dataset;
    this.sharedWith = sharedWith;
  }

  get budget(): WantedPrivacy | null {
    const budgets = [...this.#budgets.values()];
    if (budgets.length === 0) return null;
    const least = (of: keyof WantedPrivacy): number => Math.min(...budgets.map((budget) => budget[of]));
    return { epsilon: least('epsilon'), delta: least('delta') };
  }

  add({ event, at }: HistoryEntry): void {
    const { action, object, ids, outcome } = event;
    const dataset = datasetOf(event);
    if (object === undefined || dataset === undefined) return;
    if (dataset !== this.#dataset && !this.sharedWith.includes(dataset)) return;
    const run = dataset === this.#dataset ? object.id : `${object.id} (${dataset})`;
    if (action === 'privacy.spent' && outcome === 'refused' && !this.#resumed.has(run)) this.#learned.delete(run);
    if (outcome !== 'done') return;
    if (action === 'privacy.limited') {
      const { counts } = budgetSchema.parse(event);
      // A budget that was copied from another log does not replace one that was set later.
      const originAtMs = event.counts?.['originAtMs'];
      if (originAtMs !== undefined && originAtMs < (this.#budgets.get(dataset)?.atMs ?? 0)) return;
      this.#budgets.set(dataset, {
        atMs: originAtMs ?? Date.parse(at),
        epsilon: counts.epsilon / auditScales.epsilon,
        delta: counts.delta / auditScales.delta,
      });
    }
    const isPrivate = event.counts?.['isPrivate'];
    if (action === 'run.started' && ids?.['kind'] !== 'evaluate' && isPrivate !== 1) this.#learned.add(run);
    if (action === 'run.resumed' && isPrivate === 0) this.#resumedWithoutNoise.add(run);
    if (action === 'run.resumed') this.#resumed.add(run);
    if (action !== 'privacy.spent') return;
    const { counts, ids: of } = spentSchema.parse(event);
    const { noise, rate, steps, shared, planned } = counts;
    const phase = {
      noiseMultiplier: noise / auditScales.noise,
      sampleRate: Math.min(1, rate / auditScales.rate),
      steps,
      planned,
    };
    this.take(run, { party: of.party, sharesPeople: shared > 0 }, phase);
  }

  /**
   * Returns how many steps a party has already been charged, converted to the steps of its current plan. With fewer people, a round may
   * have fewer steps.
   */
  paidBy(run: string, party: string, now: Pick<Phase, 'sampleRate' | 'planned'>): number {
    const worth = ({ steps, planned, sampleRate }: Phase): number =>
      steps *
      (planned !== undefined && now.planned !== undefined ? now.planned / planned : sampleRate / now.sampleRate);
    const phases = this.runs.get(run)?.get(party)?.phases ?? [];
    return Math.floor(phases.reduce((sum, phase) => sum + worth(phase), 1e-6));
  }

  take(run: string, { party, sharesPeople }: Pick<PrivacySpend, 'party' | 'sharesPeople'>, phase: Phase): void {
    const parties = this.runs.get(run) ?? new Map<string, Party>();
    const own = parties.get(party) ?? { phases: [], sharesPeople };
    const same = own.phases.findIndex(
      ({ noiseMultiplier, sampleRate, planned }) =>
        noiseMultiplier === phase.noiseMultiplier && sampleRate === phase.sampleRate && planned === phase.planned,
    );
    const before = own.phases[same];
    if (before) own.phases[same] = { ...before, steps: before.steps + phase.steps };
    else own.phases.push(phase);
    this.runs.set(run, parties.set(party, own));
  }

  /**
   * Returns the steps of a run that apply to its most exposed people: those of all parties if they share people, and otherwise those of the
   * party with the largest ε.
   */
  ofRun(run: string, delta: number): readonly NoisySteps[] {
    const parties = [...(this.runs.get(run)?.values() ?? [])];
    if (parties.some(({ sharesPeople }) => sharesPeople)) return parties.flatMap(({ phases }) => phases);
    const exposed = parties.map(({ phases }) => ({ phases, epsilon: renyiEpsilon(phases, delta) }));
    return exposed.toSorted((one, other) => other.epsilon - one.epsilon)[0]?.phases ?? [];
  }

  /**
   * The total ε. A single run is fixed in advance, so the tight privacy loss accountant applies. Later runs may be chosen after seeing
   * earlier results, so several runs use the Rényi accountant, which also holds for adaptive choices.
   */
  get epsilon(): number {
    const delta = this.budget?.delta ?? fallbackDelta;
    const runs = [...this.runs.keys()].map((run) => this.ofRun(run, delta));
    return runs.length === 1 ? privacyLossEpsilon(runs.flat(), delta) : renyiEpsilon(runs.flat(), delta);
  }

  account(): PrivacyAccount {
    const { budget, epsilon } = this;
    const delta = budget?.delta ?? fallbackDelta;
    const runs = [...this.runs.keys()].map((run) => {
      const phases = this.ofRun(run, delta);
      return { run, steps: stepsOf(phases), epsilon: privacyLossEpsilon(phases, delta) };
    });
    const [only] = this.runs.keys();
    const neverCharged = [...this.#learned].filter((run) => !this.runs.has(run));
    return {
      budget: budget?.epsilon ?? null,
      delta,
      epsilon,
      rightGuesses:
        epsilon === 0
          ? 0.5
          : this.runs.size === 1 && only !== undefined
            ? bestAttackAccuracy(this.ofRun(only, delta))
            : gaussianAttackAccuracy(epsilon, delta),
      runs,
      withoutNoise: new Set([...neverCharged, ...this.#resumedWithoutNoise]).size,
      ...(this.sharedWith.length > 0 && { sharedWith: [...this.sharedWith] }),
    };
  }
}

type Chain = Pick<AuditChain, 'history'>;

/** Returns the budget and spending entries of all datasets, oldest first. */
async function accountEntries(chain: Chain): Promise<readonly HistoryEntry[]> {
  return (await chain.history()).filter(
    ({ event: { action, outcome } }) => action.startsWith('privacy.') && outcome === 'done',
  );
}

/** Returns the datasets that have a privacy budget or recorded spending. */
export async function datasetsWithAccount(chain: Chain): Promise<readonly string[]> {
  return [...new Set((await accountEntries(chain)).flatMap(({ event }) => datasetOf(event) ?? []))];
}

/** Returns true if the log records privacy spending for a run of this name. The log survives even if the stored data is lost. */
export async function hasSpentPrivacy(log: AuditLog, run: string): Promise<boolean> {
  return (await log.use(accountEntries)).some(({ event }) => event.object?.kind === 'run' && event.object.id === run);
}

const unrelated: Related = async () => await Promise.resolve([]);

async function withSpending<Result>(
  log: AuditLog,
  dataset: string,
  related: Related,
  work: (spending: Spending, chain: AuditChain) => Result | Promise<Result>,
): Promise<Result> {
  // Comparing datasets can take a while, so the log is not locked during it.
  const spending = new Spending(dataset, await related(dataset, await log.use(datasetsWithAccount)));
  return await log.use(async (chain) => {
    for (const entry of await chain.history()) spending.add(entry);
    return await work(spending, chain);
  });
}

export async function privacyAccount(log: AuditLog, dataset: string, related = unrelated): Promise<PrivacyAccount> {
  return await withSpending(log, dataset, related, (spending) => spending.account());
}

export async function hasBudget(log: AuditLog, { dataset, related = unrelated }: Learner): Promise<boolean> {
  return await withSpending(log, dataset, related, ({ budget }) => budget !== null);
}

/**
 * Sets a dataset's privacy budget: the limit on its total ε that applies from now on.
 * @throws Failure disk-full; RangeError if the audit log would store ε or δ as 0.
 */
export async function setPrivacyBudget(
  log: AuditLog,
  dataset: string,
  { epsilon, delta }: WantedPrivacy,
): Promise<void> {
  const counts = { epsilon: Math.round(epsilon * auditScales.epsilon), delta: Math.round(delta * auditScales.delta) };
  if (counts.epsilon === 0 || counts.delta === 0) throw new RangeError('the privacy budget is too small to be stored');
  await log.append({
    action: 'privacy.limited',
    role: 'steward',
    outcome: 'done',
    object: { kind: 'dataset', id: dataset },
    counts,
  });
}

export const formatEpsilon = (epsilon: number): string => String(Number(epsilon.toFixed(2)));

/**
 * Adds steps to the account and returns those not charged before, or null if there are none. A run is charged once for each step: after a
 * crash it repeats the same steps with the same noise, and after a withdrawal only the remainder is planned again.
 * @throws Failure not-permitted if the steps would exceed the budget.
 */
function take(spending: Spending, { dataset, run }: Learner, learning: PrivacySpend): Phase | null {
  const noiseMultiplier = Math.floor(learning.noiseMultiplier * auditScales.noise) / auditScales.noise;
  const sampleRate = Math.min(1, Math.ceil(learning.sampleRate * auditScales.rate) / auditScales.rate);
  const { party, steps, planned } = learning;
  const added = {
    noiseMultiplier,
    sampleRate,
    planned,
    steps: steps - spending.paidBy(run, party, { sampleRate, planned }),
  };
  if (added.steps <= 0) return null;
  const { budget } = spending;
  const spent = budget === null ? 0 : spending.epsilon;
  spending.take(run, learning, added);
  if (budget !== null && spending.epsilon > budget.epsilon + rounding)
    throw failureFor('not-permitted', 'budgetExceeded', {
      dataset: named(dataset, spending),
      spent: quantity(formatEpsilon(spent)),
      budget: quantity(formatEpsilon(budget.epsilon)),
      total: quantity(formatEpsilon(spending.epsilon)),
    });
  return added;
}

type Learner = { readonly dataset: string; readonly run: string; readonly related?: Related };

const named = (dataset: string, { sharedWith }: Spending): Wording =>
  sharedWith.length === 0 ? dataset : sentence('failures.sharesPatients', { dataset, others: sharedWith.join(', ') });

function dpRequiredFailure(dataset: Wording, { epsilon }: WantedPrivacy): Failure {
  return failureFor('not-permitted', 'privacyRequired', { dataset, epsilon: quantity(formatEpsilon(epsilon)) });
}

/**
 * Checks before training that the budget covers the whole run. If it does not, the run is refused and the log records that it did not
 * train.
 * @param planned Null without differential privacy.
 * @throws Failure not-permitted.
 */
export async function expectBudgetFor(
  log: AuditLog,
  learner: Learner,
  planned: readonly PrivacySpend[] | null,
): Promise<void> {
  const { dataset, run, related = unrelated } = learner;
  await withSpending(log, dataset, related, async (spending, chain) => {
    try {
      if (planned === null && spending.budget !== null)
        throw dpRequiredFailure(named(dataset, spending), spending.budget);
      for (const learning of planned ?? []) take(spending, learner, learning);
    } catch (error) {
      await chain.append({
        action: 'privacy.spent',
        role: 'system',
        outcome: 'refused',
        object: { kind: 'run', id: run },
        ids: { dataset },
      });
      throw error;
    }
  });
}

/**
 * Logs steps before they are taken, unless a budget forbids them. `learning` is null without differential privacy.
 * @throws Failure not-permitted, or disk-full if they cannot be logged.
 */
export async function spendPrivacy(log: AuditLog, learner: Learner, learning: PrivacySpend | null): Promise<void> {
  const { dataset, run, related = unrelated } = learner;
  await withSpending(log, dataset, related, async (spending, chain) => {
    if (learning === null) {
      if (spending.budget === null) return;
      throw dpRequiredFailure(named(dataset, spending), spending.budget);
    }
    const added = take(spending, learner, learning);
    if (added === null) return;
    await chain.append({
      action: 'privacy.spent',
      role: 'system',
      outcome: 'done',
      object: { kind: 'run', id: run },
      ids: { dataset, party: learning.party },
      counts: {
        noise: Math.round(added.noiseMultiplier * auditScales.noise),
        rate: Math.round(added.sampleRate * auditScales.rate),
        steps: added.steps,
        shared: learning.sharesPeople ? 1 : 0,
        ...(added.planned !== undefined && { planned: added.planned }),
      },
    });
  });
}
