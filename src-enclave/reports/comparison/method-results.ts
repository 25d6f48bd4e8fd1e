// Derives the results of a comparison of methods from the events of its runs, which all had the same rows.

import { meanOf, sumBy } from '../../common/base/sums.ts';
import { runOfMethod, type ComparedMethod } from '../../common/options/compared-methods.ts';
import type { ModelScore, ScoreMeasure } from '../../common/schemas/results/compared-scores.ts';
import type { Difference, Interval } from '../../common/schemas/results/confidence-intervals.ts';
import { meanDifference, meanScored } from '../../common/schemas/results/jackknife.ts';
import type { Metrics, RunEvent, Setting } from '../../common/schemas/results/run-events.ts';
import type { RunPlan } from '../../common/schemas/results/run-plan.ts';

export type PairedScore = {
  readonly score: number;
  readonly interval: Interval | null;
  /** This score minus that of the model that plain training kept. Null for that model, and if the rows allow no interval. */
  readonly fromPlain: Difference | null;
};

export type MethodResult = PairedScore & {
  readonly method: ComparedMethod;
  /** The model that was scored. `own` stands for the mean of the models that the hospitals kept for themselves. */
  readonly model: NonNullable<Metrics['keptModel']> | 'extractor' | 'own';
  readonly discardedAdapter?: PairedScore;
  readonly seconds: number;
  readonly bytes: number;
  /** What the server could see. Null if there is no server. */
  readonly serverSees: 'updates' | 'totals' | 'texts' | null;
  readonly isShielded: boolean;
};

export type MethodResults = {
  /** The plan of the plain run. */
  readonly plan: RunPlan;
  readonly measure: ScoreMeasure;
  readonly results: readonly MethodResult[];
};

/** Returns the bytes that all hospitals and the server have exchanged, in both directions. */
export const trafficOf = (events: readonly RunEvent[]): number =>
  sumBy(events, (event) => (event.kind === 'round' ? (event.bytesUp ?? 0) + (event.bytesDown ?? 0) : 0));

const testsIn = (events: readonly RunEvent[], setting: Setting) =>
  events.flatMap((event) =>
    event.kind === 'evaluation' && event.setting === setting && event.scores ? { ...event.scores, ...event } : [],
  );

const planIn = (events: readonly RunEvent[]) => events.find((event) => event.kind === 'started')?.plan;

/** The mean of the intervals' bounds is a conservative interval for the mean. */
function meanOfModels(models: readonly ModelScore[]): ModelScore {
  const intervals = models.flatMap(({ interval }) => interval ?? []);
  const bound = (name: keyof Interval): number => meanOf(intervals.map((one) => one[name]));
  const interval = intervals.length === models.length ? { low: bound('low'), high: bound('high') } : null;
  return { ...meanScored(models), interval };
}

function paired(own: ModelScore, plain: ModelScore): PairedScore {
  const canPair = own !== plain && own.jackknife.length > 0 && plain.jackknife.length > 0;
  return { score: own.score, interval: own.interval, fromPlain: canPair ? meanDifference([[own, plain]]) : null };
}

function resultOf(method: ComparedMethod, events: readonly RunEvent[], plain: ModelScore): MethodResult | null {
  const [tested] = testsIn(events, 'federated');
  const plan = planIn(events);
  if (tested === undefined || !plan?.recipe.federation) return null;
  const isShielded = plan.shielding !== undefined;
  if (method === 'local') {
    const own = testsIn(events, 'localOnly');
    const last = own.at(-1);
    if (last === undefined) return null;
    const score = paired(meanOfModels(own.map(({ model }) => model)), plain);
    const seconds = last.seconds - tested.seconds;
    return { method, model: 'own', ...score, seconds, bytes: 0, serverSees: null, isShielded };
  }
  const [{ split }, { aggregation }] = [plan.recipe, plan.recipe.federation];
  return {
    method,
    model: tested.metrics.keptModel ?? 'extractor',
    ...paired(tested.model, plain),
    ...(tested.discardedAdapter && { discardedAdapter: paired(tested.discardedAdapter, plain) }),
    seconds: tested.seconds,
    bytes: trafficOf(events),
    serverSees: split ? 'texts' : aggregation !== 'fedavg' && aggregation.secure ? 'totals' : 'updates',
    isShielded,
  };
}

/** Returns null until the plain run has finished. @param runs The events of each finished run. */
export function methodResults(
  methods: readonly ComparedMethod[],
  runs: ReadonlyMap<ComparedMethod, readonly RunEvent[]>,
): MethodResults | null {
  const eventsOf = (method: ComparedMethod) => runs.get(runOfMethod(method)) ?? [];
  const [plain] = testsIn(eventsOf('plain'), 'federated');
  const plan = planIn(eventsOf('plain'));
  if (plain === undefined || plan === undefined) return null;
  const results = methods.flatMap((method) => resultOf(method, eventsOf(method), plain.model) ?? []);
  return { plan, measure: plain.measure, results };
}
