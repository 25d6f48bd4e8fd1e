// A run as the report draws it, in one language. Holds no markup.

import { Failure } from '../base/failure.ts';
import { measureOf, scoreBy } from '../protocol/results/case-figures.ts';
import { aggregationNames } from '../protocol/wire/aggregation-rule.ts';
import type { Measure } from '../protocol/results/metrics.ts';
import { formatIn, type Format } from '../protocol/words/number-format.ts';
import type { ResultLanguage } from '../protocol/words/result-numbers.ts';
import type { Confusion, Exchanged, Metrics, RunEvent, RunPlan, RunResult } from '../protocol/results/run-events.ts';
import { writes } from '../protocol/tasks/index.ts';
import { RunHistory, type EvaluationEvent, type EventOf } from './run-history.ts';
import { de } from './words/de.ts';
import { en, type ReportWords } from './words/en.ts';

export type Hospital = {
  readonly id: string;
  readonly examples: number;
  readonly labelCounts: readonly number[];
};

export type RunView = {
  readonly language: ResultLanguage;
  /** Of that language. */
  readonly say: ReportWords;
  readonly numbers: Format;
  readonly plan: RunPlan;
  readonly startedAt: string;
  /** True when any part of the run was continued after a stop. */
  readonly isResumed: boolean;
  readonly hospitals: readonly Hospital[];
  /** In order of round, then step. */
  readonly steps: readonly EventOf<'step'>[];
  readonly evaluations: readonly EvaluationEvent[];
  /** On test rows, of the model that the run is about. */
  readonly test: EvaluationEvent | null;
  /** In order of round. */
  readonly contributions: readonly EventOf<'contribution'>[];
  /** By round and hospital: with what a round's adapter cost, once it was published. */
  readonly exchanged: readonly (Exchanged & { readonly round: number })[];
  readonly rounds: readonly EventOf<'round'>[];
  readonly warnings: readonly EventOf<'warning'>[];
  /** Null when the run did not finish. */
  readonly result: RunResult | null;
};

/** In order of round, then step; of those that a resumed run repeats, the last. */
function stepsOf(events: readonly RunEvent[]): readonly EventOf<'step'>[] {
  const steps = events.filter((event) => event.kind === 'step');
  const places = steps.map(
    (event) => [JSON.stringify([event.setting, event.hospital, event.round, event.step]), event] as const,
  );
  return [...new Map(places).values()].toSorted((a, b) => (a.round ?? 0) - (b.round ?? 0) || a.step - b.step);
}

/** @throws Failure run-invalid when no event says what was started. */
export function viewRun(events: readonly RunEvent[], language: ResultLanguage = 'en'): RunView {
  const told = new RunHistory();
  for (const event of events) told.apply(event);
  const { startedAt, plan, isResumed, result, test } = told;
  if (startedAt === null || plan === null)
    throw new Failure('run-invalid', 'The run does not say what was started, so no report can be made. Run it again.');
  const contributions = [...told.contributions.values()]
    .flatMap((ofRound) => [...ofRound.values()])
    .toSorted((a, b) => a.round - b.round);
  const rounds = [...told.rounds.values()].toSorted((a, b) => a.round - b.round);
  return {
    language,
    say: { en, de }[language],
    numbers: formatIn(language),
    plan,
    startedAt,
    isResumed,
    hospitals: plan.federation?.hospitals ?? [],
    steps: stepsOf(events),
    evaluations: [...told.evaluations.values()],
    test,
    contributions,
    exchanged: exchangedIn(rounds, contributions),
    rounds,
    warnings: [...told.warnings.values()],
    result,
  };
}

/** Contributions are told before the adapter that they led to was sent back. */
function exchangedIn(
  rounds: readonly EventOf<'round'>[],
  contributions: readonly EventOf<'contribution'>[],
): RunView['exchanged'] {
  const whole = rounds.flatMap(({ round, exchange }) => (exchange ?? []).map((one) => ({ ...one, round })));
  const known = new Set(whole.map(({ round }) => round));
  return [...whole, ...contributions.filter(({ round }) => !known.has(round))].toSorted((a, b) => a.round - b.round);
}

/** From the hospitals, and back to them. */
export function bytesOf(exchanged: RunView['exchanged']): { readonly up: number; readonly down: number } {
  return exchanged.reduce((sum, one) => ({ up: sum.up + one.bytesUp, down: sum.down + one.bytesDown }), {
    up: 0,
    down: 0,
  });
}

/** What hospitals send to be trained with. */
export function sentIn({ plan: { federation } }: Pick<RunView, 'plan'>): 'adapters' | 'gradients' | 'states' {
  if (federation?.split !== undefined) return 'states';
  return federation?.together === 'steps' ? 'gradients' : 'adapters';
}

/** How what hospitals sent became one adapter; null where there were none. */
export function combinedBy({ plan, say }: Pick<RunView, 'plan' | 'say'>): string | null {
  if (plan.federation === null) return null;
  const sent = sentIn({ plan });
  if (sent !== 'adapters') return sent === 'gradients' ? say.plan.steps : say.plan.states;
  const names = aggregationNames(plan.federation.aggregation);
  return names === 'mean' ? say.plan.averages : names;
}

type MainTest = {
  readonly metrics: Metrics;
  readonly confusion: Confusion | null;
  /** What always naming the commonest label of the test rows would score; null without labels. */
  readonly guessing: number | null;
};

/** Metrics on the test rows of the model that the run is about: the shared one, or the one that was trained. */
export function mainTest(view: RunView): MainTest | null {
  const metrics = view.result?.federated ?? view.result?.test ?? view.test?.metrics;
  const confusion = view.test?.confusion ?? null;
  return metrics === undefined ? null : { metrics, confusion, guessing: guessingShare(confusion) };
}

function guessingShare(confusion: Confusion | null): number | null {
  const rows = (confusion?.counts ?? []).map((row) => row.reduce((sum, count) => sum + count, 0));
  const total = rows.reduce((sum, count) => sum + count, 0);
  return total > 0 ? Math.max(...rows) / total : null;
}

/** What the classifiers of this run are judged by: it goes by the test rows, and before them by the last that were measured. */
export function measureIn(view: RunView): Measure {
  return measureOf(mainTest(view)?.metrics ?? view.evaluations.findLast(({ hospital }) => hospital === null)?.metrics);
}

/** The number by which models of this run are compared, as drawn: that measure, or perplexity where text is generated. */
export function scoreOf(view: RunView, metrics: Metrics, measure = measureIn(view)): number | null {
  const score = writes(view.plan.data.task) ? (metrics.perplexity ?? null) : scoreBy(measure, metrics);
  return Number.isFinite(score) ? score : null;
}
