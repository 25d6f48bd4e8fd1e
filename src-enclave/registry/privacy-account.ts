// What single people of a dataset have been exposed to by all trainings with noise together, and the most that may be. It stands in the
// audit log alone, which is in no backup: nothing that is restored sets it back. What is about to be learned is written down first.

import { z } from 'zod';
import { Failure } from '../base/failure.ts';
import { everyEntry, type AuditChain } from '../ledger/audit-chain.ts';
import type { AuditLog } from '../ledger/audit-log.ts';
import type { AuditEntry } from '../ledger/read-chain.ts';
import type { NoisySteps } from '../privacy/mechanism.ts';
import { usualGuesses } from '../protocol/dp/gaussian-noise.ts';
import { privacyLossEpsilon, rightGuesses } from '../privacy/privacy-loss.ts';
import { renyiEpsilon } from '../privacy/renyi.ts';
import { usualDelta, type Learning, type PrivacyAccount, type WantedPrivacy } from '../protocol/dp/dp-plan.ts';

/** ε is told with two digits. */
const rounding = 0.005;

/** The log holds whole numbers; rounded so that no noise is made up. */
const units = { noise: 1e6, rate: 1e9, epsilon: 1e6, delta: 1e12 } as const;

const spentSchema = z.object({
  ids: z.object({ dataset: z.string(), party: z.string() }),
  counts: z.object({ noise: z.int().positive(), rate: z.int().positive(), steps: z.int().positive(), shared: z.int() }),
});
const budgetSchema = z.object({ counts: z.object({ epsilon: z.int().positive(), delta: z.int().positive() }) });

type Party = { readonly phases: NoisySteps[]; readonly sharesPeople: boolean };

class Spending {
  budget: WantedPrivacy | null = null;
  /** By run, then party. */
  readonly runs = new Map<string, Map<string, Party>>();
  readonly #learned = new Set<string>();
  readonly #dataset: string;

  constructor(dataset: string) {
    this.#dataset = dataset;
  }

  add({ event }: AuditEntry): void {
    if (event.kind !== 'event' || event.object === undefined) return;
    const { action, object, ids, outcome } = event;
    if (action === 'privacy.spent' && outcome === 'refused') this.#learned.delete(object.id);
    if (outcome !== 'done') return;
    if (action === 'privacy.limited' && object.id === this.#dataset) {
      const { counts } = budgetSchema.parse(event);
      this.budget = { epsilon: counts.epsilon / units.epsilon, delta: counts.delta / units.delta };
    }
    if (ids?.['dataset'] !== this.#dataset) return;
    if (action === 'run.started' && ids['kind'] !== 'evaluate') this.#learned.add(object.id);
    if (action !== 'privacy.spent') return;
    const { counts, ids: of } = spentSchema.parse(event);
    const { noise, rate, steps, shared } = counts;
    const phase = { noiseMultiplier: noise / units.noise, sampleRate: Math.min(1, rate / units.rate), steps };
    this.take(object.id, { party: of.party, sharesPeople: shared > 0 }, phase);
  }

  take(run: string, { party, sharesPeople }: Pick<Learning, 'party' | 'sharesPeople'>, phase: NoisySteps): void {
    const parties = this.runs.get(run) ?? new Map<string, Party>();
    const own = parties.get(party) ?? { phases: [], sharesPeople };
    const same = own.phases.findIndex(
      ({ noiseMultiplier, sampleRate }) => noiseMultiplier === phase.noiseMultiplier && sampleRate === phase.sampleRate,
    );
    const before = own.phases[same];
    if (before) own.phases[same] = { ...before, steps: before.steps + phase.steps };
    else own.phases.push(phase);
    this.runs.set(run, parties.set(party, own));
  }

  /** What the people who were exposed most have been exposed to by a run. */
  ofRun(run: string, delta: number): readonly NoisySteps[] {
    const parties = [...(this.runs.get(run)?.values() ?? [])];
    if (parties.some(({ sharesPeople }) => sharesPeople)) return parties.flatMap(({ phases }) => phases);
    const exposed = parties.map(({ phases }) => ({ phases, epsilon: renyiEpsilon(phases, delta) }));
    return exposed.toSorted((one, other) => other.epsilon - one.epsilon)[0]?.phases ?? [];
  }

  /**
   * One run is planned before anything is seen of it, and is reckoned as tightly as can be. What is run after seeing what others gave
   * needs an account that holds for such choices too.
   */
  get epsilon(): number {
    const delta = this.budget?.delta ?? usualDelta;
    const runs = [...this.runs.keys()].map((run) => this.ofRun(run, delta));
    return runs.length === 1 ? privacyLossEpsilon(runs.flat(), delta) : renyiEpsilon(runs.flat(), delta);
  }

  account(): PrivacyAccount {
    const { budget, epsilon } = this;
    const delta = budget?.delta ?? usualDelta;
    const runs = [...this.runs.keys()].map((run) => {
      const phases = this.ofRun(run, delta);
      const steps = phases.reduce((sum, phase) => sum + phase.steps, 0);
      return { run, steps, epsilon: privacyLossEpsilon(phases, delta) };
    });
    const [only] = this.runs.keys();
    return {
      budget: budget?.epsilon ?? null,
      delta,
      epsilon,
      rightGuesses:
        epsilon === 0
          ? 0.5
          : this.runs.size === 1 && only !== undefined
            ? rightGuesses(this.ofRun(only, delta))
            : usualGuesses(epsilon, delta),
      runs,
      withoutNoise: [...this.#learned].filter((run) => !this.runs.has(run)).length,
    };
  }
}

async function read(chain: Pick<AuditChain, 'entries'>, dataset: string): Promise<Spending> {
  const spending = new Spending(dataset);
  for await (const entries of everyEntry(chain)) for (const entry of entries) spending.add(entry);
  return spending;
}

export async function privacyAccount(log: AuditLog, dataset: string): Promise<PrivacyAccount> {
  return await log.use(async (chain) => (await read(chain, dataset)).account());
}

/** The most that single people may be exposed to from now on. @throws Failure disk-full. */
export async function limitPrivacy(log: AuditLog, dataset: string, { epsilon, delta }: WantedPrivacy): Promise<void> {
  await log.append({
    action: 'privacy.limited',
    role: 'steward',
    outcome: 'done',
    object: { kind: 'dataset', id: dataset },
    counts: { epsilon: Math.round(epsilon * units.epsilon), delta: Math.round(delta * units.delta) },
  });
}

const told = (epsilon: number): string => String(Number(epsilon.toFixed(2)));

/**
 * Counts steps as taken. Returns how many of them are new: who goes on after a crash takes the same steps again, with the same noise, and
 * pays once. @throws Failure not-permitted when that is more than the budget has.
 */
function take(spending: Spending, { dataset, run }: Learner, learning: Learning): NoisySteps | null {
  const { party, steps } = learning;
  const noiseMultiplier = Math.floor(learning.noiseMultiplier * units.noise) / units.noise;
  const sampleRate = Math.min(1, Math.ceil(learning.sampleRate * units.rate) / units.rate);
  const phases = spending.runs.get(run)?.get(party)?.phases ?? [];
  const before = phases.find((phase) => phase.noiseMultiplier === noiseMultiplier && phase.sampleRate === sampleRate);
  const added = { noiseMultiplier, sampleRate, steps: steps - (before?.steps ?? 0) };
  if (added.steps <= 0) return null;
  const { budget } = spending;
  const spent = budget === null ? 0 : spending.epsilon;
  spending.take(run, learning, added);
  if (budget !== null && spending.epsilon > budget.epsilon + rounding)
    throw new Failure(
      'not-permitted',
      `The privacy budget of ${dataset} does not last for this: ε ${told(spent)} of ${told(budget.epsilon)} is spent, and it would become ${told(spending.epsilon)}. Nothing more is learned from it. Train with more noise (a smaller --epsilon), or leave the dataset as it is.`,
    );
  return added;
}

type Learner = { readonly dataset: string; readonly run: string };

function withoutNoise(dataset: string, { epsilon }: WantedPrivacy): Failure {
  return new Failure(
    'not-permitted',
    `${dataset} has a privacy budget (ε ${told(epsilon)}), and without noise nothing keeps within one. Train with --epsilon, or in a study that asks for it.`,
  );
}

/**
 * Before a run begins to learn: it is refused at once where it could not reach its end, and the log says that it learned nothing.
 * @param planned Null: no noise. @throws Failure not-permitted.
 */
export async function expectBudgetFor(
  log: AuditLog,
  learner: Learner,
  planned: readonly Learning[] | null,
): Promise<void> {
  const { dataset, run } = learner;
  await log.use(async (chain) => {
    const spending = await read(chain, dataset);
    try {
      if (planned === null && spending.budget !== null) throw withoutNoise(dataset, spending.budget);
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
 * Before steps are taken: writes them down, unless a budget forbids them. Null: there is no noise.
 * @throws Failure not-permitted; disk-full where it cannot be logged.
 */
export async function spendPrivacy(log: AuditLog, learner: Learner, learning: Learning | null): Promise<void> {
  const { dataset, run } = learner;
  await log.use(async (chain) => {
    const spending = await read(chain, dataset);
    if (learning === null) {
      if (spending.budget === null) return;
      throw withoutNoise(dataset, spending.budget);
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
        noise: Math.round(added.noiseMultiplier * units.noise),
        rate: Math.round(added.sampleRate * units.rate),
        steps: added.steps,
        shared: learning.sharesPeople ? 1 : 0,
      },
    });
  });
}
