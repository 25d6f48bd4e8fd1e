// Accumulates a run's events into the record that the app shows, and produces patches with the changes to it. Like the events, the record
// holds only counts and metrics.

import { sumOf } from '../../../common/base/sums.ts';
import { privacySummaryOf } from '../../../common/schemas/dp/dp-plan.ts';
import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import type { RunPlan } from '../../../common/schemas/results/run-plan.ts';
import { noLinks } from '../../../common/schemas/results/run-links.ts';
import type { RoundRow, RunNow, RunPatch, RunRecord, RunSummary } from '../../../common/schemas/results/run-record.ts';
import { RunHistory } from '../../../reports/run-history.ts';
import { withoutFolders } from '../../../common/i18n/app-failure.ts';
import { LossCurve } from './loss-curve.ts';
import type { RunFacts } from './run-files.ts';
import { RunPlace } from './run-phase.ts';

export type ExpectedRun = Pick<
  RunSummary,
  'kind' | 'model' | 'adapter' | 'rank' | 'method' | 'hospitals' | 'rounds' | 'dataset'
> & {
  readonly isLocal: boolean;
  readonly usesProtocol?: boolean;
};

type Counts = { readonly points: number; readonly roundRows: number; readonly warnings: number };
/** A snapshot of the record's version and size, from which the next patch is computed. */
type RecordSnapshot = Counts & Pick<RunRecord, 'version' | 'plan' | 'confusion'>;

const nothing: Counts = { points: 0, roundRows: 0, warnings: 0 };

/** Returns the share of the most frequent label among the training rows of all hospitals, or null if there are no labels. */
function majorityShareOf(plan: RunPlan): number | null {
  const counts = plan.recipe.labels.map((_, label) =>
    sumOf((plan.federation?.hospitals ?? []).map(({ labelCounts }) => labelCounts[label] ?? 0)),
  );
  const all = sumOf(counts);
  return all > 0 ? Math.max(...counts) / all : null;
}

export class RunFold {
  readonly #expected: ExpectedRun;
  readonly #history = new RunHistory();
  readonly #losses = new LossCurve();
  readonly #place: RunPlace;
  /** The state of the record when the last patch was taken. */
  #patched: RecordSnapshot;

  /** @param events The run's earlier events, if it is being resumed. */
  constructor(expected: ExpectedRun, nowMs: number, events: readonly RunEvent[] = []) {
    for (const event of events) this.#history.apply(event);
    this.#expected = expected;
    for (const event of events) this.#losses.apply(event);
    this.#place = new RunPlace(this.#history, expected.isLocal, nowMs);
    this.#patched = this.#snapshot();
  }

  get now(): RunNow {
    return this.#place.now;
  }

  get facts(): RunFacts {
    const { kind, model, dataset, adapter, rank, method, hospitals, rounds } = this.#expected;
    const { plan, result, roundsDone, epochs, participation, isResumed } = this.#history;
    return {
      kind: plan?.command ?? kind,
      seconds: result?.seconds ?? null,
      // Every GGUF from a hub is stored as model.gguf, so its plan does not name it.
      model: plan === null || (plan.model.name === 'model' && !/[\\/]/.test(model ?? '')) ? model : plan.model.name,
      dataset: plan?.data.name ?? dataset,
      rows: plan === null ? null : plan.data.train + plan.data.validation + plan.data.test,
      task: plan?.recipe.task ?? null,
      adapter: plan?.recipe.adapter ?? adapter,
      rank: plan === null ? rank : plan.recipe.adapter === 'lora' ? plan.recipe.rank : null,
      method,
      hospitals: plan === null ? hospitals : (plan.federation?.hospitals.length ?? 0),
      rounds: plan === null ? rounds : (plan.recipe.federation?.rounds ?? 0),
      roundsDone,
      ...epochs,
      ...(participation && { participation }),
      federated: result?.federated ?? null,
      localOnly: result?.localOnly ?? null,
      centralised: result?.centralised ?? null,
      test: result?.test ?? null,
      guessing: plan === null ? null : majorityShareOf(plan),
      exchangedBytes: sumOf(
        [this.#sentIn(roundsDone + 1), ...this.#rowsFrom(0)].map((row) => row.bytesUp + row.bytesDown),
      ),
      hiding: plan?.privacy === undefined ? null : privacySummaryOf(plan.privacy),
      isResumed,
    };
  }

  record(summary: RunSummary, now: RunNow | null): RunRecord {
    const { result } = this.#history;
    const { plan, confusion, version } = this.#snapshot();
    return {
      summary,
      plan,
      now,
      ...this.#links(now),
      ...this.#listsFrom(nothing),
      confusion,
      environment: result?.environment ?? null,
      peakMemoryBytes: result?.peakMemoryBytes ?? null,
      version,
    };
  }

  takePatch(summary: RunSummary, now: RunNow | null): RunPatch {
    const here = this.#snapshot();
    // Patches can only append. If anything was replaced, the patch skips versions, so that the subscriber reloads the whole record.
    const from = this.#history.replacedVersion > this.#patched.version ? here : this.#patched;
    this.#patched = here;
    const { plan, confusion, version } = here;
    return {
      id: summary.id,
      fromVersion: from.version,
      version,
      summary,
      now,
      ...this.#links(now),
      ...(plan === null || plan === from.plan ? {} : { plan }),
      ...(confusion === null || confusion === from.confusion ? {} : { confusion }),
      ...this.#listsFrom(from),
    };
  }

  /** Records a heartbeat: the run is working but has no event to report. */
  sign(nowMs: number): void {
    this.#place.sign(nowMs);
  }

  /** Records that a pause has ended, so that it does not count as time without a heartbeat. */
  wake(nowMs: number): void {
    this.#place.wake(nowMs);
  }

  apply(event: RunEvent, nowMs: number): void {
    // The time during which the user tampers with the server counts as a pause. Mere traffic is no sign of progress.
    if (this.#history.links?.tampering != null) this.wake(nowMs);
    this.#history.apply(event);
    this.#losses.apply(event);
    if (event.kind !== 'links') this.#place.apply(event, nowMs);
  }

  #links(now: RunNow | null): Pick<RunRecord, 'links'> {
    if (this.#expected.usesProtocol !== true) return {};
    const links = this.#history.links ?? noLinks;
    return { links: now === null ? { ...links, isServing: false, tampering: null } : links };
  }

  #snapshot(): RecordSnapshot {
    const { plan, test, version, evaluations, rounds, warnings } = this.#history;
    return {
      version,
      plan,
      confusion: test?.confusion ?? null,
      points: evaluations.size,
      roundRows: rounds.size,
      warnings: warnings.size,
    };
  }

  #listsFrom(from: Counts): Pick<RunRecord, 'points' | 'roundRows' | 'warnings' | 'losses'> {
    const { evaluations, warnings } = this.#history;
    return {
      points: [...evaluations.values()]
        .slice(from.points)
        .map(({ setting, hospital, round, split, metrics }) => ({ setting, hospital, round, split, metrics })),
      ...this.#losses.record,
      roundRows: this.#rowsFrom(from.roundRows),
      warnings: [...warnings.values()]
        .slice(from.warnings)
        .map(({ code, message, note }) => ({ code, message: withoutFolders(message), ...(note && { note }) })),
    };
  }

  #rowsFrom(index: number): RoundRow[] {
    return [...this.#history.rounds.values()].slice(index).map(({ round, hospitals, seconds, loss, ...bytes }) => ({
      round,
      hospitals,
      seconds,
      loss,
      bytesUp: bytes.bytesUp ?? this.#sentIn(round).bytesUp,
      bytesDown: bytes.bytesDown ?? this.#sentIn(round).bytesDown,
    }));
  }

  #sentIn(round: number): Pick<RoundRow, 'bytesUp' | 'bytesDown'> {
    const sent = [...(this.#history.contributions.get(round)?.values() ?? [])];
    return { bytesUp: sumOf(sent.map((one) => one.bytesUp)), bytesDown: sumOf(sent.map((one) => one.bytesDown)) };
  }
}
