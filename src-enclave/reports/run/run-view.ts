// Prepares a run's data for the report, in one language. It contains no markup.

import { sumBy, sumOf } from '../../common/base/sums.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { measureOf, scoreBy } from '../../common/schemas/results/case-figures.ts';
import { aggregationNames } from '../../common/wire/aggregation-rule.ts';
import type { Measure } from '../../common/schemas/results/metrics.ts';
import { formatIn, type Format } from '../../common/i18n/number-format.ts';
import type { ResultLanguage } from '../../common/i18n/result-numbers.ts';
import type {
  Confusion,
  Exchanged,
  Metrics,
  Protection,
  RunEvent,
  RunResult,
} from '../../common/schemas/results/run-events.ts';
import { modeOf, type RunPlan } from '../../common/schemas/results/run-plan.ts';
import { isGenerative } from '../../common/schemas/tasks/index.ts';
import { hospitalName } from '../../common/i18n/hospital-names.ts';
import { RunHistory, type EvaluationEvent, type EventOf } from '../run-history.ts';
import { reportMessages, type ReportMessages } from '../report-messages.ts';
import type { ResultModel } from '../../common/schemas/results/result-model.ts';

export type Hospital = {
  readonly id: string;
  /** The name under which the app shows it. */
  readonly name: string;
  readonly examples: number;
  readonly labelCounts: readonly number[];
};

export type RunView = {
  readonly language: ResultLanguage;
  /** The report's text in that language. */
  readonly say: ReportMessages;
  readonly numbers: Format;
  readonly plan: RunPlan;
  readonly outcome: ResultModel;
  readonly startedAt: string;
  /** True if any part of the run was resumed after a stop. */
  readonly isResumed: boolean;
  readonly hospitals: readonly Hospital[];
  readonly sampleConsent: RunHistory['sampleConsent'];
  readonly protections: ReadonlySet<Protection>;
  /** The training steps, sorted by round and then by step. */
  readonly steps: readonly EventOf<'step'>[];
  readonly epochsRun: RunHistory['epochsRun'];
  readonly maxEpochsRun?: number | undefined;
  readonly evaluations: readonly EvaluationEvent[];
  /** The test set evaluation of the run's main model. Null if there is none. */
  readonly test: EvaluationEvent | null;
  /** The contributions, sorted by round. */
  readonly contributions: readonly EventOf<'contribution'>[];
  /** The bytes exchanged by round and hospital. Once a round is complete, they include the adapter that was sent back. */
  readonly exchanged: readonly (Exchanged & { readonly round: number })[];
  readonly rounds: readonly EventOf<'round'>[];
  readonly warnings: readonly EventOf<'warning'>[];
  /** Null when the run did not finish. */
  readonly result: RunResult | null;
};

export const nameOf = (hospital: string, language: ResultLanguage): string =>
  hospitalName(hospital, (number) => reportMessages[language].hospitals.numbered({ number }));

/** Returns the steps sorted by round and then by step. If a resumed run repeated a step, the latest one is kept. */
function stepsOf(events: readonly RunEvent[]): readonly EventOf<'step'>[] {
  const steps = events.filter((event) => event.kind === 'step');
  const places = steps.map(
    (event) => [JSON.stringify([event.setting, event.hospital, event.round, event.step]), event] as const,
  );
  return [...new Map(places).values()].toSorted((a, b) => (a.round ?? 0) - (b.round ?? 0) || a.step - b.step);
}

/** @throws Failure run-invalid if there is no `started` event. */
export function viewRun(events: readonly RunEvent[], language: ResultLanguage = 'en'): RunView {
  const told = new RunHistory();
  for (const event of events) told.apply(event);
  const { startedAt, plan, isResumed, result, test, outcome } = told;
  if (startedAt === null || plan === null || outcome === null) throw failureFor('run-invalid', 'eventsWithoutStart');
  const contributions = [...told.contributions.values()]
    .flatMap((ofRound) => [...ofRound.values()])
    .toSorted((a, b) => a.round - b.round);
  const rounds = [...told.rounds.values()].toSorted((a, b) => a.round - b.round);
  return {
    language,
    say: reportMessages[language],
    numbers: formatIn(language),
    plan,
    outcome,
    startedAt,
    isResumed,
    hospitals: (plan.federation?.hospitals ?? []).map((one) => ({ ...one, name: nameOf(one.id, language) })),
    sampleConsent: told.sampleConsent,
    protections: told.protections,
    steps: stepsOf(events),
    epochsRun: told.epochsRun,
    maxEpochsRun: told.epochs.maxEpochsRun,
    evaluations: [...told.evaluations.values()],
    test,
    contributions,
    exchanged: exchangedIn(rounds, contributions),
    rounds,
    warnings: [...told.warnings.values()],
    result,
  };
}

/** Prefers a round's final byte counts to those of its contributions, which are logged before the resulting adapter is sent back. */
function exchangedIn(
  rounds: readonly EventOf<'round'>[],
  contributions: readonly EventOf<'contribution'>[],
): RunView['exchanged'] {
  const whole = rounds.flatMap(({ round, exchange }) => (exchange ?? []).map((one) => ({ ...one, round })));
  const known = new Set(whole.map(({ round }) => round));
  return [...whole, ...contributions.filter(({ round }) => !known.has(round))].toSorted((a, b) => a.round - b.round);
}

/** Sums the bytes sent by the hospitals (`up`) and to them (`down`). */
export function bytesOf(exchanged: RunView['exchanged']): { readonly up: number; readonly down: number } {
  return { up: sumBy(exchanged, (one) => one.bytesUp), down: sumBy(exchanged, (one) => one.bytesDown) };
}

/** Returns what the hospitals send for training. */
export function sentIn({ plan }: Pick<RunView, 'plan'>): 'adapters' | 'gradients' | 'states' {
  const mode = modeOf(plan);
  if (mode === 'split') return 'states';
  return mode === 'steps' ? 'gradients' : 'adapters';
}

/** Describes how the hospitals' contributions were aggregated into one adapter. Null for a run without hospitals. */
export function combinedBy({ plan, say }: Pick<RunView, 'plan' | 'say'>): string | null {
  if (plan.recipe.federation === null) return null;
  const sent = sentIn({ plan });
  if (sent !== 'adapters') return sent === 'gradients' ? say.plan.steps : say.plan.states;
  const names = aggregationNames(plan.recipe.federation.aggregation);
  return names === 'mean' ? say.plan.averages : names;
}

type MainTest = {
  readonly metrics: Metrics;
  readonly confusion: Confusion | null;
  /** The accuracy of always predicting the test set's most common label. Null if there are no labels. */
  readonly guessing: number | null;
};

/** Returns the test set metrics of the run's main model, which is the federated one or the single trained one. Null if there are none. */
export function mainTest(view: RunView): MainTest | null {
  const metrics = view.outcome.test ?? view.test?.metrics;
  const confusion = view.test?.confusion ?? null;
  return metrics === undefined ? null : { metrics, confusion, guessing: guessingShare(confusion) };
}

function guessingShare(confusion: Confusion | null): number | null {
  const rows = (confusion?.counts ?? []).map(sumOf);
  const total = sumOf(rows);
  return total > 0 ? Math.max(...rows) / total : null;
}

/**
 * Returns the metric by which this run's classifiers are compared. It is chosen from the test results or, until they exist, from the latest
 * evaluation.
 */
export function measureIn(view: RunView): Measure {
  return measureOf(mainTest(view)?.metrics ?? view.evaluations.findLast(({ hospital }) => hospital === null)?.metrics);
}

/**
 * Returns the score by which this run's models are compared: `measure`, or perplexity for generative tasks. Null if it is missing or not
 * finite.
 */
export function scoreOf(view: RunView, metrics: Metrics, measure = measureIn(view)): number | null {
  const score = isGenerative(view.plan.recipe.task) ? (metrics.perplexity ?? null) : scoreBy(measure, metrics);
  return Number.isFinite(score) ? score : null;
}
