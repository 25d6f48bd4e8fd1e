// Defines the facts about a run or study that the page for colleagues and the ethics board presents. They come from recorded data and
// consist of counts and settings only.

import { isReadWhole } from '../../common/options/reading.ts';
import type { Confusion, Metrics, Task } from '../../common/schemas/results/run-events.ts';
import type { RunPlan } from '../../common/schemas/results/run-plan.ts';
import type { RowsUsed } from '../../common/schemas/study/rows-used.ts';
import type { ResultLanguage } from '../../common/i18n/result-numbers.ts';
import type { Sentence } from '../../common/i18n/sentence.ts';
import type { WordedCount } from '../../common/i18n/count-messages.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { besideEpsilon, type ResultModel } from '../../common/schemas/results/result-model.ts';
import { sayStages } from '../../common/i18n/stage-messages.ts';
import type { NamedAdapter } from '../../common/options/recorded.ts';

/** A withdrawal of people or datasets whose rows had been used. It holds counts, never identities. */
export type TakenOut = {
  readonly certificate: string;
  readonly atMs: number;
  /** Null if the rows belong to so few patients that the small-count rule applies. */
  readonly rows: number | null;
  readonly rounds: { readonly first: number; readonly last: number } | null;
  /** True if it has not yet been observed that the run stopped or that its server deleted the hidden states. */
  readonly isUnconfirmed: boolean;
};

export type PageFacts = {
  readonly language: ResultLanguage;
  readonly title: string;
  readonly madeAtMs: number;
  readonly finishedAtMs: number | null;
  /**
   * The source of the data. `sample` has no real patients, `own` is this hospital's data divided among virtual hospitals, `study` is each
   * hospital's own data, and `trial` is a file used for a test run.
   */
  readonly kind: 'sample' | 'own' | 'trial' | 'study';
  readonly isSimulated: boolean;
  readonly task: Task;
  readonly labels: readonly string[];
  /** The number of hospitals that contributed. It is 0 for centralised training and null if unknown. */
  readonly hospitals: number | null;
  readonly rounds: { readonly done: number; readonly planned: number };
  /** The sentences on the stages that ran. */
  readonly stages: readonly string[];
  readonly data: {
    readonly name: string;
    /** The number of training rows. Null on a page that states ε. */
    readonly train: number | null;
    readonly validation: number | null;
    readonly test: number;
    readonly sha256: string | null;
  };
  /** A study's main result, if this hospital has received it. `metrics` is measured on this hospital's rows only. */
  readonly pooled?: WordedCount | undefined;
  readonly metrics: Metrics | null;
  readonly localOnly: Metrics | null;
  /** The hospitals for which the shared model is clearly worse than their local-only model. */
  readonly worseOff: readonly string[];
  readonly confusion: Confusion | null;
  /** How a study used this hospital's rows. Null for a run. */
  readonly used: RowsUsed | null;
  /** What left this computer for the study. Null if nothing did. */
  readonly left: {
    readonly bytes: number;
    /** True if the server can recover the texts from what it receives. */
    readonly sendsTexts: boolean;
    /** What the terms disclose, from the table of disclosures. */
    readonly disclosures: readonly Sentence[];
    /** True for a Flower server, which is not attested and whose operator can read what it receives. */
    readonly isFlower: boolean;
  } | null;
  /** The withdrawals that affect the data. Null if they are unknown because the stored data is locked. */
  readonly takenOut: readonly TakenOut[] | null;
  /** The class and time of the server's attestation. Null if no server was verified. */
  readonly server: { readonly class: string; readonly atMs: number } | null;
  readonly model: { readonly name: string; readonly sha256: string | null };
  readonly adapter: NamedAdapter;
  readonly trainedNumbers: number | null;
  /** The length at which texts are truncated. Null if no text is truncated. */
  readonly maxTokens: number | null;
  readonly seed: number;
  /** The privacy guarantee of the model. Null without differential privacy, and if the model builds on an earlier adapter. */
  readonly privacy: { readonly epsilon: number; readonly rightGuesses: number; readonly isByPerson?: boolean } | null;
  readonly version: string;
};

/** Returns the facts that come from the result model. A page that states ε also leaves out the data's hash. */
export function resultFacts(
  whole: ResultModel,
  { name, sha256 }: Pick<PageFacts['data'], 'name' | 'sha256'>,
  { privacy, language }: Pick<PageFacts, 'privacy' | 'language'>,
) {
  const result = privacy === null ? whole : besideEpsilon(whole);
  const { mode, hospitals, rounds, rows, test, localOnly } = result;
  return {
    language,
    privacy,
    hospitals: mode !== 'central' && hospitals === 0 ? null : hospitals,
    rounds,
    stages: sayStages(result, language),
    data: { ...expectDefined(rows, 'rows'), name, sha256: privacy === null ? sha256 : null },
    metrics: test,
    localOnly,
  } satisfies Partial<PageFacts>;
}

export function modelFactsOf(
  plan: RunPlan,
): Pick<PageFacts, 'task' | 'labels' | 'model' | 'trainedNumbers' | 'maxTokens' | 'seed'> {
  const { recipe, model, adapter } = plan;
  return {
    task: recipe.task,
    labels: recipe.labels,
    model: { name: model.name, sha256: model.sha256 },
    trainedNumbers: adapter.trainableParameters,
    maxTokens: isReadWhole(recipe) ? null : recipe.maxTokens,
    seed: recipe.seed,
  };
}
