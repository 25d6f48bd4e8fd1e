// The options of each command as they are run: the schemas that derive from the table, and the defaults that depend on other choices,
// which are null in a schema and filled in by resolveRunOptions.

import type { SentencePooling } from './pooling.ts';
import type { z } from 'zod';
import { defaultAggregation, type Aggregation } from '../wire/aggregation-rule.ts';
import type { DpSchedule } from '../dp/dp-plan.ts';
import { checkData, columnsOf, partitionOf, type DataChoice } from './data-options.ts';
import type { MaskStyle } from '../datasets/masking.ts';
import { complainTo, type DataSplit } from './option-values.ts';
import { usualBatch, usualNumbers } from './usual-numbers.ts';
import type { Retraining } from '../datasets/records.ts';
import { trainingNumberSchema, type MaskMode, type Task, type TrainingNumber } from '../results/run-events.ts';
import { samples } from '../datasets/samples.ts';
import { specOf } from '../tasks/index.ts';
import { commandOptions } from './commands.ts';
import { checkConflicts, meansRounds, ruleOf } from './conflicts.ts';
import { schemaOf } from './option-schemas.ts';

function checkWhoAnswers(
  { adapter, model }: { readonly adapter: string | null; readonly model: string | null },
  context: z.RefinementCtx,
): void {
  if (adapter === null && model === null)
    complainTo(context)('adapter', 'is needed, or --model with a model that was published with a classifier');
}

export const simulateSchema = schemaOf(commandOptions.simulate).superRefine(checkData).superRefine(checkConflicts);
export const trainSchema = schemaOf(commandOptions.train).superRefine(checkData).superRefine(checkConflicts);
export const studySchema = schemaOf(commandOptions.study).superRefine(checkConflicts);
export const evaluateSchema = schemaOf(commandOptions.evaluate).superRefine(checkData).superRefine(checkWhoAnswers);
export const generateSchema = schemaOf(commandOptions.generate).superRefine(checkWhoAnswers);
export const answerSchema = schemaOf(commandOptions.answer).superRefine(checkWhoAnswers);
export const predictSchema = schemaOf(commandOptions.predict).superRefine(checkWhoAnswers);

export const weightsSchema = trainSchema.shape.weights;
export type WeightsChoice = z.output<typeof weightsSchema>;

type SimulateChoices = z.output<typeof simulateSchema>;
type TrainChoices = z.output<typeof trainSchema>;
type EvaluateChoices = z.output<typeof evaluateSchema>;

type Resolved<Choices, Fields extends keyof Choices> = Readonly<
  Omit<Choices, Fields> & { [Field in Fields]: NonNullable<Choices[Field]> } & {
    storeRoot: string;
    /** Names of the options the person gave; on resume the others come from the run's own plan. */
    given: readonly string[];
    /** What records of a registered dataset call the run; kept with it. Left out: made of its folder. */
    run?: string;
    /** The run that this one is trained instead of, after a withdrawal. */
    again?: Retraining;
    /** Began on the sample of an earlier version. */
    isOfFormerSample?: true;
  }
>;
export const usualThreads = (cores: number): number => Math.max(1, Math.min(cores, 8));

type Dependent = 'task' | 'alpha' | 'epochs' | 'batch' | 'learningRate' | 'headLearningRate' | 'threads';

/** Each time, the rates are a third of what they were. */
const mostRestarts = 2;

type OfTraining = {
  /** Null for a run without an accelerator. */
  readonly shielding: MaskMode | null;
  /** Those that nobody chose: they may follow the data (training/recipe.ts). */
  readonly open: readonly TrainingNumber[];
  /**
   * Times that a training may begin again, more gently, when it learns nothing; with it goes that the best state is kept. Null for
   * runs of versions that did neither, which go on as they began.
   */
  readonly restarts: number | null;
  /** An encoder that was published to give a text one vector is read as it learned to. False for runs of versions that did not. */
  readonly readsMean: boolean;
  /** A new run has `auto` and records what that resolved to. Null means the default pooling, which runs of earlier releases keep. */
  readonly pooling: SentencePooling | 'auto' | null;
  /** False for runs of versions that cut every text to one sequence. */
  readonly readsWhole: boolean;
  /** The head is fitted before the adapter is trained. False where somebody chose a learning rate, and for runs of versions that did not. */
  readonly headFirst: boolean;
  /** False for runs of versions that fitted the head and the words in another way (training/head-first/earlier). */
  readonly linearStage: boolean;
  /** All rows of a person are trained on, or none. False for runs of versions that drew row by row. */
  readonly keepsPeople: boolean;
  /** Under DP-SGD (data/by-hash.ts). Absent in runs of versions that shuffled. */
  readonly splitsByHash?: true;
  /** The DP-SGD schedule that recipe/resolve.ts chose. */
  readonly dpSgd?: DpSchedule;
  /** Of `maskIdentifiers`. */
  readonly maskStyle: MaskStyle;
};

export type SimulateOptions = Omit<Resolved<SimulateChoices, Dependent>, 'aggregate'> &
  OfTraining & { readonly aggregate: Aggregation };
export type TrainOptions = Resolved<TrainChoices, Dependent> & OfTraining;
export type EvaluateOptions = Resolved<EvaluateChoices, 'task' | 'batch' | 'threads'>;
type OnMachine<Choices> = Readonly<Omit<Choices, 'threads'>> & { readonly threads: number; readonly storeRoot: string };
export type GenerateOptions = OnMachine<z.output<typeof generateSchema>>;
export type RunOptions = SimulateOptions | TrainOptions | EvaluateOptions;

export type RunSurroundings = {
  readonly cores: number;
  readonly storeRoot: string;
  readonly given: readonly string[];
  /** Of the dataset that is chosen. */
  readonly datasetTask?: Task | undefined;
};

/**
 * Fills every default that depends on another choice: alpha = 2 · rank; 1 epoch a round and 3 epochs alone (5 for the
 * head); rates by adapter and task; batches of 16 (8 for generation); at most 8 threads; 80/10/10 of a file without split.
 * With few rows, the recipe changes those of them that are open.
 */
export function resolveRunOptions(
  kind: 'simulate',
  choices: SimulateChoices,
  surroundings: RunSurroundings,
): SimulateOptions;
export function resolveRunOptions(kind: 'train', choices: TrainChoices, surroundings: RunSurroundings): TrainOptions;
export function resolveRunOptions(
  kind: 'simulate' | 'train',
  choices: SimulateChoices | TrainChoices,
  surroundings: RunSurroundings,
): SimulateOptions | TrainOptions {
  const isHead = choices.adapter === 'head';
  const shared = resolveShared(choices, surroundings);
  // Whoever chose one of the rates knows both, and gets those.
  const hasRates = choices.learningRate !== null || choices.headLearningRate !== null;
  const isShielded = 'method' in choices ? choices.method === 'shielded' : choices.shielded;
  const usual = usualNumbers({ ...choices, ...shared });
  const headLearningRate = choices.headLearningRate ?? (isHead ? choices.learningRate : null) ?? usual.headLearningRate;
  // As SPF's paper has it: LoRA on the linear after attention beside trained heads.
  const usualTargets = choices.spf === null ? specOf(shared.task).defaults.targets : ['o'];
  const resolved = {
    ...shared,
    targets: surroundings.given.includes('targets') ? choices.targets : (usualTargets ?? choices.targets),
    shielding: isShielded ? choices.masks : null,
    open: trainingNumberSchema.options.filter(
      (number) => choices[number] === null && !(hasRates && number.endsWith('Rate')),
    ),
    restarts: hasRates ? 0 : mostRestarts,
    readsMean: true,
    pooling: 'auto' as const,
    readsWhole: true,
    // A head that is fitted first reads the model as it was published.
    headFirst: !hasRates && choices.from === null,
    linearStage: true,
    keepsPeople: true,
    maskStyle: 'words' as const,
    // An accelerator multiplies integers.
    weights: isShielded ? 'int8' : choices.weights,
    alpha: choices.alpha ?? 2 * choices.rank,
    epochs: choices.epochs ?? (kind === 'simulate' && !isHead ? 1 : usual.epochs),
    learningRate: isHead ? headLearningRate : (choices.learningRate ?? usual.learningRate),
    headLearningRate,
    // --out beside a bare --resume names the run to continue.
    resume:
      choices.resume.kind === 'latest' && choices.out !== null
        ? { kind: 'folder' as const, path: choices.out }
        : choices.resume,
  };
  return 'method' in choices
    ? { ...choices, ...resolved, ...waysOf(choices, surroundings.given), partition: partitionOf(choices, shared) }
    : { ...choices, ...resolved };
}

type Ways = Pick<SimulateOptions, 'together' | 'aggregate'>;

function waysOf(choices: SimulateChoices, given: readonly string[]): Ways {
  const { together, method } = choices;
  return {
    together: together ?? (meansRounds(choices, given) ? 'rounds' : null),
    aggregate: ruleOf(choices) ?? (method === 'split' ? 'fedavg' : defaultAggregation),
  };
}

/** As resolveRunOptions, for evaluate. */
export function resolveEvaluateOptions(choices: EvaluateChoices, surroundings: RunSurroundings): EvaluateOptions {
  return { ...choices, ...resolveShared(choices, surroundings) };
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
    batch: choices.batch ?? usualBatch(task),
    threads: choices.threads ?? usualThreads(surroundings.cores),
    storeRoot: surroundings.storeRoot,
    given: surroundings.given,
  };
}
