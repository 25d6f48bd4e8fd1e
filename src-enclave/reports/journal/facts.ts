// Defines the facts from which a report for a journal is written. They do not depend on the report's language, and they hold only what this
// computer already knows about a run or a study.

import type { DatasetCard } from '../../common/schemas/datasets/dataset.ts';
import type { ToLabel } from '../../common/schemas/datasets/labelling.ts';
import type { Approval, Consent } from '../../common/schemas/datasets/records.ts';
import type { Reading } from '../../common/options/reading.ts';
import type { Contender, CountView, Feasibility, Figures } from '../../common/schemas/study/counts.ts';
import { generatesText, type Task } from '../../common/schemas/tasks/index.ts';
import type { Aggregation } from '../../common/wire/aggregation-rule.ts';
import type { Wording } from '../../common/base/failure.ts';
import { otherLinearStage } from '../../common/i18n/kept-messages.ts';
import type { ResultModel } from '../../common/schemas/results/result-model.ts';
import type { ConsentShare, RunConsent } from '../../common/schemas/datasets/consent-share.ts';
import type { DpSchedule } from '../../common/schemas/dp/dp-plan.ts';
import type { Decoding } from '../../common/schemas/results/generation-metrics.ts';

export type ModelName = Contender | 'keywords' | 'centralised' | 'meanAlone';

/** The results of one or more models on the same rows. */
export type Evaluation = {
  /** `test` and `own` were computed on this computer. `results` and `validation` come from the counts that hospitals sent. */
  readonly kind: 'test' | 'own' | 'results' | 'validation';
  readonly hospitals: readonly string[];
  readonly model: Figures;
  readonly others: readonly { readonly name: ModelName; readonly figures: Figures }[];
  /** The labels or fields whose results the small-count rule has removed, or `all` if only the number of rows is left. */
  readonly suppressed?: 'all' | readonly string[];
};

/** The registered dataset behind this computer's rows. */
export type PaperDataset = {
  readonly card: DatasetCard;
  /** The version that was imported. It is `card` itself unless the rows were labelled in Cloister. */
  readonly imported: DatasetCard;
  /** Absent without patient IDs, and if the run did not record it. */
  readonly consent?: RunConsent | undefined;
  readonly toLabel: Pick<ToLabel, 'question' | 'description'> | null;
  /** Cohen's κ between two annotators, and the number of rows that both labelled. Null if no second annotator took part. */
  readonly agreement: { readonly kappa: number; readonly rows: number } | null;
};

/** The rows on this computer. `train` is null if ε is stated, because the exact size of the training set is not covered by it. */
export type LocalRows = {
  readonly train: number | null;
  /** Null if the validation set is not recorded separately. */
  readonly validation: number | null;
  readonly test: number;
  readonly dataset: PaperDataset | null;
  readonly sampleConsent?: ConsentShare | undefined;
};

/** What happened, with the settings that the methods state. */
export type Training = ResultModel & {
  readonly aggregation: Aggregation;
  readonly adapter: Wording;
  readonly isLora: boolean;
  /** The hyperparameters in words. */
  readonly settings: Wording;
  /** How DP-SGD drew each step's patients, which replaces the batch size. It is `byHospital` if that differs between hospitals. */
  readonly sampling: Pick<DpSchedule, 'sampleRate' | 'steps'> | 'byHospital' | null;
  /** The hyperparameters that the server adapted to the number of rows, so that `settings` has only their values for large datasets. */
  readonly fitted: readonly Wording[];
  /** The planned epochs. Null if they were chosen after the linear stage. */
  readonly epochs: number | null;
  /** The epochs that ran, apart from a linear stage. A hospital knows them for its own rows, and a study office does not know them. */
  readonly epochsRun?: number | undefined;
  readonly maxEpochsRun?: number | undefined;
  /** The ε that this hospital chose for its own patients, if it is stricter than the study's. */
  readonly ownEpsilon?: number;
  /** The earlier adapter that training started from. */
  readonly from: string | null;
  /** True if the recipe averages a fine-tuned model with the linear stage. */
  readonly averagesModels: boolean;
  /** True if any summaries were also trained against corrupted versions. */
  readonly corruptsSummaries: boolean;
  readonly targetSensitivity?: number | undefined;
  /** How a simulation divided the rows among its hospitals. */
  readonly partition?: string | undefined;
  /** The labels whose descriptions the head started from. */
  readonly describedLabels?: readonly string[] | undefined;
  readonly keywords?: readonly string[] | undefined;
};

export type StudyFacts = {
  readonly purpose: string;
  readonly termsHash: string;
  /** True if the server can recover the texts from what it receives. */
  readonly sendsTexts: boolean;
  readonly meanings: readonly { readonly label: string; readonly meaning: string }[];
  /** The number of invited hospitals. It is null at a hospital, which knows only the names in the terms. */
  readonly invited: number | null;
  /** The hospitals that joined in order to train. `Training` says which of them contributed. */
  readonly trainers: readonly string[];
  readonly validators: readonly string[];
  /** Which results the terms let hospitals send. */
  readonly results: 'pooled' | 'by-hospital' | null;
  readonly groupsScores: boolean;
  readonly feasibility: (Feasibility & { readonly hospitals: number }) | null;
  readonly counts: readonly CountView[];
  /** True if the small-count rule has removed a hospital's results from `counts`. */
  readonly hasSuppressedHospitals?: boolean;
  /** The name of the adapter that was validated, if the study trained nothing. */
  readonly given: string | null;
};

/** An ethics approval and a legal basis under which this hospital's rows were used. */
export type PaperApproval = Pick<Consent, 'hospital' | 'lawfulBasis'> & Pick<Approval, 'committee' | 'number'>;

export type PaperFacts = {
  readonly title: string;
  readonly affiliation: string;
  readonly notice: 'simulatedStudy' | 'unattested' | 'simulation' | 'trial' | null;
  readonly task: Task;
  readonly labels: readonly string[];
  readonly baseModel: { readonly name: string; readonly sha256: string };
  /** `decoding` is set if a study's terms state it, or if they left it to each hospital. */
  readonly reading: Reading & { readonly decoding?: Decoding | 'byHospital' | undefined };
  /** Null if nothing was trained. */
  readonly training: Training | null;
  /** How the connections to the server were protected. Null if there were none, or if that was not recorded. */
  readonly connection: { readonly server: 'attested' | 'simulated' | 'unattested'; readonly hasPads: boolean } | null;
  /** Null at a study office. */
  readonly local: LocalRows | null;
  /** Null for a run. */
  readonly study: StudyFacts | null;
  readonly evaluations: readonly Evaluation[];
  /** Absent if this computer's records were not read, and `locked` if they could not be. */
  readonly approvals?: readonly PaperApproval[] | 'locked';
  /** The computer and the working time of a run. */
  readonly compute?: { readonly machine: string; readonly threads: number; readonly seconds: number };
  readonly version: string;
};

export const hasGenerativeModel = ({ task, reading }: PaperFacts): boolean => generatesText({ task, ...reading });

/** True if responses were generated for the evaluation, rather than only the perplexity being measured. */
export const hasGeneratedText = ({ reading, evaluations }: PaperFacts): boolean =>
  evaluations.some(({ model }) => reading.extractor !== undefined || model.rougeL !== undefined);

/** Returns how the responses were generated. If no terms say so, the results name any decoding that was not plain. */
export const decodingOf = ({ evaluations, reading }: PaperFacts): Decoding | 'byHospital' =>
  reading.decoding ?? evaluations.find(({ model }) => model.decoding !== undefined)?.model.decoding ?? 'plain';

/** Returns the results of the linear stage and of the baselines in the form of a model's, as far as they were recorded. */
export function simplerModelsOf(model: Figures): Evaluation['others'] {
  const all = { linear: otherLinearStage(model), baseline: model.baseline, keywords: model.keywordSearch };
  return (['linear', 'baseline', 'keywords'] as const).flatMap((name) => {
    const compared = all[name];
    if (compared === undefined) return [];
    const { paired: _paired, ...figures } = compared;
    return { name, figures: { ...figures, examples: model.examples, patients: model.patients } };
  });
}
