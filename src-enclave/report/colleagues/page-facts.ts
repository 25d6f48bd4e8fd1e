// What the page for colleagues and the ethics board says, before it is said: facts of a run or of a study, each taken from what was
// written down. Counts and names of settings only.

import { isReadWhole } from '../../protocol/options/reading.ts';
import type { Confusion, Metrics, RunPlan, Task } from '../../protocol/results/run-events.ts';
import type { RowsUsed } from '../../protocol/study/rows-used.ts';
import type { ResultLanguage } from '../../protocol/words/result-numbers.ts';
import type { Sentence } from '../../protocol/words/sentence.ts';

/** People or datasets that were taken out and had been used: counts, never who. */
export type TakenOut = {
  readonly certificate: string;
  readonly atMs: number;
  readonly rows: number;
  readonly rounds: { readonly first: number; readonly last: number } | null;
  /** That the run has stopped, or its server has deleted hidden states, has not been seen yet. */
  readonly isUnconfirmed: boolean;
};

export type PageFacts = {
  readonly language: ResultLanguage;
  readonly title: string;
  readonly madeAtMs: number;
  readonly finishedAtMs: number | null;
  /** `sample`: nobody's rows. `own`: of this hospital, dealt to virtual ones. `study`: each hospital's own. `trial`: a file to try. */
  readonly kind: 'sample' | 'own' | 'trial' | 'study';
  readonly isSimulated: boolean;
  readonly task: Task;
  readonly labels: readonly string[];
  /** Of a study: in the round that had most; 0 where it was trained in one place; null where that is not known. */
  readonly hospitals: number | null;
  readonly rounds: { readonly done: number; readonly planned: number };
  readonly data: {
    readonly name: string;
    /** Null on a page that states ε. */
    readonly train: number | null;
    readonly validation: number | null;
    readonly test: number;
    readonly sha256: string | null;
  };
  readonly metrics: Metrics | null;
  readonly localOnly: Metrics | null;
  /** Names of those that the shared model serves clearly worse than their own would. */
  readonly worseOff: readonly string[];
  readonly confusion: Confusion | null;
  /** Of a study: what it did with this hospital's rows. */
  readonly used: RowsUsed | null;
  /** What left this computer for it; null: nothing. */
  readonly left: {
    readonly bytes: number;
    /** What the terms disclose, from the table of disclosures. */
    readonly disclosures: readonly Sentence[];
    /** Its server proves nothing, and its operator reads what arrives. */
    readonly isFlower: boolean;
  } | null;
  /** Null: the stored data is locked, and nobody can say. */
  readonly takenOut: readonly TakenOut[] | null;
  /** How the server proved itself; null: there was none. */
  readonly server: { readonly class: string; readonly atMs: number } | null;
  readonly model: { readonly name: string; readonly sha256: string | null };
  readonly adapter: Pick<RunPlan['adapter'], 'kind' | 'rank' | 'virtualTokens' | 'dora'>;
  readonly trainedNumbers: number | null;
  /** Null where no text is cut. */
  readonly maxTokens: number | null;
  readonly seed: number;
  /** The privacy guarantee of the model. Null without differential privacy, and if the model builds on an earlier adapter. */
  readonly hiding: { readonly epsilon: number; readonly rightGuesses: number; readonly isByPerson?: boolean } | null;
  readonly version: string;
};

/**
 * A page that states ε gives no hash or count of the training rows, and no baseline that was fitted on them. It keeps the test results,
 * which are its purpose, and says that ε does not cover them.
 */
export function factsToShow(facts: PageFacts): PageFacts {
  if (facts.hiding === null) return facts;
  const withoutBaseline = ({ baseline: _baseline, ...metrics }: Metrics): Metrics => metrics;
  return {
    ...facts,
    data: { ...facts.data, train: null, validation: null, sha256: null },
    metrics: facts.metrics && withoutBaseline(facts.metrics),
  };
}

export function modelFactsOf(
  plan: RunPlan,
): Pick<PageFacts, 'task' | 'labels' | 'model' | 'trainedNumbers' | 'maxTokens' | 'seed'> {
  const { data, model, adapter, seed } = plan;
  return {
    task: data.task,
    labels: data.labels,
    model: { name: model.name, sha256: model.sha256 },
    trainedNumbers: adapter.trainableParameters,
    maxTokens: isReadWhole(data) ? null : data.maxTokens,
    seed,
  };
}
