// The schemas and resolved options of each command. The schemas are derived from the option table. Defaults that depend on other options
// are null in a schema, and resolveRunOptions fills them in.

import { currentReaderVersion, type ReaderVersion } from '../schemas/datasets/reader-version.ts';
import type { SentencePooling } from './pooling.ts';
import type { z } from 'zod';
import { defaultAggregation, type Aggregation } from '../wire/aggregation-rule.ts';
import type { DpSchedule } from '../schemas/dp/dp-plan.ts';
import { checkData, columnsOf, partitionOf, type DataChoice } from './data-options.ts';
import type { MaskStyle } from '../schemas/datasets/masking.ts';
import { complainTo, type DataSplit } from './option-values.ts';
import {
  defaultBatchSize,
  defaultHyperparameters,
  defaultTargets,
  defaultVirtualTokens,
  isAdapterOpen,
} from './default-hyperparameters.ts';
import type { Retraining } from '../schemas/datasets/records.ts';
import type { Task } from '../schemas/results/run-events.ts';
import { trainingNumberSchema, type TrainingNumber } from '../schemas/recipe.ts';
import type { MaskMode } from '../schemas/results/run-plan.ts';
import { samples } from '../schemas/datasets/samples.ts';
import { threadChoice, type ThreadChoice } from './threads.ts';
import { commandOptions } from './commands.ts';
import { checkConflicts, choicesOfCommand, expectCombinable } from './conflicts.ts';
import { federationDefaults, type FederationDefaults } from './study-defaults.ts';
import type { Choices } from './combinations/settings.ts';
import { schemaOf } from './option-schemas.ts';
import { isLinearExtractor, linearModel } from '../schemas/tasks/fields/options.ts';
import { expectCombination } from './combinations/refusals.ts';
import { tuningConstants } from './tuning-policy.ts';
import { adapterOptions } from './table.ts';

function checkModelOrAdapter(
  { adapter, model }: { readonly adapter: string | null; readonly model: string | null },
  context: z.RefinementCtx,
): void {
  if (adapter === null && model === null)
    complainTo(context)('adapter', 'is required, unless --model names a model that includes a classification head');
}

export const simulateSchema = schemaOf(commandOptions.simulate).superRefine(checkData).superRefine(checkConflicts);
export const trainSchema = schemaOf(commandOptions.train).superRefine(checkData).superRefine(checkConflicts);
export const studySchema = schemaOf(commandOptions.study).superRefine(checkConflicts);
export const evaluateSchema = schemaOf(commandOptions.evaluate).superRefine(checkData).superRefine(checkModelOrAdapter);
export const generateSchema = schemaOf(commandOptions.generate).superRefine(checkModelOrAdapter);
export const answerSchema = schemaOf(commandOptions.answer).superRefine(checkModelOrAdapter);
export const predictSchema = schemaOf(commandOptions.predict).superRefine(checkModelOrAdapter);
export const findSchema = schemaOf(commandOptions.find);
export type FindOptions = z.output<typeof findSchema>;
export const redactSchema = schemaOf(commandOptions.redact);

export const weightsSchema = trainSchema.shape.weights;
export type WeightsChoice = z.output<typeof weightsSchema>;

type SimulateChoices = z.output<typeof simulateSchema>;
type TrainChoices = z.output<typeof trainSchema>;
type EvaluateChoices = z.output<typeof evaluateSchema>;

type Resolved<Chosen, Fields extends keyof Chosen> = Readonly<
  Omit<Chosen, Fields> & { [Field in Fields]: NonNullable<Chosen[Field]> } & ThreadChoice & {
      storeRoot: string;
      /** The names of the options that the user gave. When a run resumes, the others come from its plan. */
      given: readonly string[];
      /** The run's id in a registered dataset's records, saved with the run. If absent, one is derived from the run's folder. */
      run?: string;
      /** The run that this one replaces, if it is a retraining after a withdrawal. */
      again?: Retraining;
      /** True if the run began on the sample dataset of an earlier version. */
      isOfFormerSample?: true;
      /** True if the run began on the sample letters of an earlier version, which it keeps reading. */
      isOfFormerLetters?: true;
    }
>;

type Dependent = 'task' | 'alpha' | 'epochs' | 'batch' | 'learningRate' | 'headLearningRate' | 'threads';

type ResolvedTrainingOptions = {
  /** The shielding mode. Null for a run without an accelerator. */
  readonly shielding: MaskMode | null;
  /** The hyperparameters that the user left unset, which may be adapted to the data (see ml/training/scale-to-dataset.ts). */
  readonly open: readonly TrainingNumber[];
  /**
   * How often training may restart with lower learning rates when it learns nothing. Unless it is null, the best checkpoint is kept too.
   */
  readonly restarts: number | null;
  /** True if an encoder that was published as a sentence embedding model uses its mean pooling. */
  readonly readsMean: boolean;
  /**
   * How an encoder's hidden states become one vector. A new run has `auto` and records what that resolved to. Null means the default
   * pooling.
   */
  readonly pooling: SentencePooling | 'auto' | null;
  /** True if the head is fitted before the adapter is trained. False if the user chose a learning rate or `--from`. */
  readonly headFirst: boolean;
  /** True if a person's rows are either all trained on or all left out. */
  readonly keepsPeople: boolean;
  /** True if all training rows of a person go to one virtual hospital. */
  readonly partitionsPeople: boolean;
  /** False for a run that began before a file's patient column was recognised, and its texts were redacted, by default. */
  readonly hasFileDefaults?: boolean;
  readonly readerVersion?: ReaderVersion;
  /** True if a DP-SGD run assigns people to the split by hash (see data/rows/by-hash.ts). */
  readonly splitsByHash?: true;
  /** True if that hash always covers the text of a row without a person. */
  readonly hashesTexts?: true;
  /** The DP-SGD schedule that recipe/resolve.ts chose. */
  readonly dpSgd?: DpSchedule;
  /** The placeholder style that `maskIdentifiers` uses. */
  readonly maskStyle: MaskStyle;
  /** False for a run that began before a row's own identifier columns were redacted from its texts. */
  readonly masksOwnIdentifiers?: boolean;
  /** True if the run began with a recipe that this version no longer has (migrations/run.ts). */
  readonly hasRetiredRecipe?: boolean;
};

export type SimulateOptions = Omit<Resolved<SimulateChoices, Dependent>, 'aggregate'> &
  ResolvedTrainingOptions & {
    readonly command: 'simulate';
    readonly aggregate: Aggregation;
    /** True if the user turned secure aggregation off, which a study that is based on this run then does too. */
    readonly declinesSecureAggregation?: true;
    readonly gaveWay?: FederationDefaults['gaveWay'];
    /** For a run in a comparison of methods: the fingerprint of the rows that all its runs must have. */
    readonly comparedOn?: string;
    /** The names of the options that `--demo` set, and a sentence for each of its protections that gave way. */
    readonly demoDefaults?: { readonly applied: readonly string[]; readonly notes: readonly string[] };
  };

/** Returns true if `--demo` set this option, rather than the user. */
export const isDemoDefault = ({ demoDefaults }: SimulateOptions, name: keyof SimulateChoices): boolean =>
  demoDefaults?.applied.includes(name) === true;

export type TrainOptions = Resolved<TrainChoices, Dependent> & ResolvedTrainingOptions & { readonly command: 'train' };
export type EvaluateOptions = Resolved<EvaluateChoices, 'task' | 'batch' | 'threads'>;
type OnMachine<Chosen> = Readonly<Omit<Chosen, 'threads'>> & ThreadChoice & { readonly storeRoot: string };
export type GenerateOptions = OnMachine<z.output<typeof generateSchema>>;
export type RedactOptions = z.output<typeof redactSchema>;
export type RunOptions = SimulateOptions | TrainOptions | EvaluateOptions;

export type RunSurroundings = {
  readonly cores: number;
  readonly storeRoot: string;
  readonly given: readonly string[];
  /** The task of the chosen registered dataset, if there is one. */
  readonly datasetTask?: Task | undefined;
  /** True if the options of `train` describe a split study. */
  readonly isSplit?: boolean | undefined;
};

/**
 * Fills in every default that depends on another option: alpha = 2 · rank; 1 epoch per round or 3 epochs in `train` (5 for a head, 6 for entities);
 * learning rates by adapter and task; a batch size of 16 (8 for entities and generation); at most one thread for each core; and an 80/10/10 split of a file. With few
 * rows, the recipe later adjusts the hyperparameters listed in `open`.
 */
export function resolveRunOptions(
  kind: 'simulate',
  choices: SimulateChoices,
  surroundings: RunSurroundings,
): SimulateOptions;
export function resolveRunOptions(kind: 'train', choices: TrainChoices, surroundings: RunSurroundings): TrainOptions;
export function resolveRunOptions(
  kind: 'simulate' | 'train',
  stated: SimulateChoices | TrainChoices,
  surroundings: RunSurroundings,
): SimulateOptions | TrainOptions {
  // Fine-tuning a large model takes many times as long as asking it, so it must be chosen.
  const isOnlyAsked = stated.question !== null && isAdapterOpen({ ...stated, given: surroundings.given });
  const choices = isOnlyAsked ? { ...stated, adapter: 'head' as const } : stated;
  const isHead = choices.adapter === 'head';
  const shared = resolveShared(choices, surroundings);
  if (isOnlyAsked) expectCombination({ command: kind, task: shared.task, question: stated.question });
  const combined = choicesOfCommand(choices, shared.task, surroundings.given);
  if (!('method' in choices)) expectCombinable(combined);
  // If the user sets either learning rate, neither rate is adjusted automatically.
  const hasRates = choices.learningRate !== null || choices.headLearningRate !== null;
  const isShielded = choices.shielded || ('method' in choices && choices.method === 'shielded');
  const isSplit = 'method' in choices ? choices.method === 'split' : surroundings.isSplit;
  const usual = defaultHyperparameters({ ...choices, ...shared });
  const headLearningRate = choices.headLearningRate ?? (isHead ? choices.learningRate : null) ?? usual.headLearningRate;
  const hasChosenLength =
    surroundings.given.includes('virtualTokens') || choices.virtualTokens !== adapterOptions.virtualTokens.default;
  const resolved = {
    ...shared,
    virtualTokens: hasChosenLength ? choices.virtualTokens : defaultVirtualTokens(shared.task, choices.adapter),
    adapter: isLinearExtractor({ ...choices, ...shared }) ? 'head' : choices.adapter,
    targets: surroundings.given.includes('targets')
      ? choices.targets
      : defaultTargets(shared.task, choices.spf !== null, choices.targets, isSplit),
    shielding: isShielded ? choices.masks : null,
    open: trainingNumberSchema.options.filter(
      (number) => choices[number] === null && !(hasRates && number.endsWith('Rate')),
    ),
    restarts: hasRates ? 0 : tuningConstants.collapse.maxRestarts,
    readsMean: true,
    pooling: 'auto' as const,
    // Fitting the head first uses the model as published, so it cannot start from an earlier adapter.
    headFirst: !hasRates && choices.from === null,
    readerVersion: currentReaderVersion,
    keepsPeople: true,
    partitionsPeople: true,
    hasFileDefaults: true,
    maskStyle: 'words' as const,
    masksOwnIdentifiers: true,
    // Shielding needs int8 weights, because an accelerator multiplies integers.
    weights: isShielded ? 'int8' : choices.weights,
    alpha: choices.alpha ?? 2 * choices.rank,
    epochs: choices.epochs ?? (kind === 'simulate' && !isHead ? 1 : usual.epochs),
    learningRate: isHead ? headLearningRate : (choices.learningRate ?? usual.learningRate),
    headLearningRate,
    // If --resume has no value, --out names the run to resume.
    resume:
      choices.resume.kind === 'latest' && choices.out !== null
        ? { kind: 'folder' as const, path: choices.out }
        : choices.resume,
  };
  return 'method' in choices
    ? {
        ...choices,
        ...resolved,
        command: 'simulate',
        ...federationOf(combined, choices.resume.kind !== 'no'),
        partition: partitionOf(choices, shared),
      }
    : { ...choices, ...resolved, command: 'train' };
}

type Federation = Pick<
  SimulateOptions,
  'together' | 'aggregate' | 'secureAggregation' | 'declinesSecureAggregation' | 'gaveWay'
>;

/** Applies the table of defaults to a simulation. @throws Failure option-invalid. */
function federationOf(stated: Choices, isResumed: boolean): Federation {
  const { gaveWay, ...chosen } = federationDefaults({ ...stated, isResumed });
  expectCombinable({ ...stated, ...chosen });
  return {
    ...chosen,
    aggregate: chosen.aggregate ?? (stated.method === 'split' ? 'fedavg' : defaultAggregation),
    ...(stated.secureAggregation === false && { declinesSecureAggregation: true }),
    ...(Object.keys(gaveWay).length > 0 && !isResumed && { gaveWay }),
  };
}

/** Fills in the dependent defaults for `evaluate`, as resolveRunOptions does for training. */
export function resolveEvaluateOptions(choices: EvaluateChoices, surroundings: RunSurroundings): EvaluateOptions {
  const shared = resolveShared(choices, surroundings);
  if (choices.maxTokens !== null)
    expectCombination({ command: 'train', task: shared.task, model: linearModel, given: ['maxTokens'] });
  expectCombination({ command: 'train', task: shared.task, predictions: choices.predictions });
  return { ...choices, ...shared };
}

function resolveShared(
  choices: DataChoice & { readonly batch: number | null; readonly threads: number | null },
  surroundings: RunSurroundings,
) {
  const task = choices.task ?? surroundings.datasetTask ?? samples[choices.sample].task;
  const defaultSplit: DataSplit = { kind: 'ratio', train: 0.8, validation: 0.1, test: 0.1 };
  return {
    task,
    ...columnsOf(choices),
    split: choices.split ?? (choices.data === null ? null : defaultSplit),
    batch: choices.batch ?? defaultBatchSize(task),
    ...threadChoice(choices.threads, surroundings.cores),
    storeRoot: surroundings.storeRoot,
    given: surroundings.given,
  };
}
