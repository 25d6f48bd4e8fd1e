// What a person may choose about a run, for every command: one zod schema each, with the product's defaults and ranges.
// Values may arrive as text (command line) or as numbers (app). A default that depends on other choices is null here
// and filled in by resolveRunOptions. Issues are sentences without a subject ("must be …"); the caller names the flag.

import { z } from 'zod';
import { acceleratorsSchema, checkAccelerators } from './accelerator-options.ts';
import {
  checkCombining,
  combiningText,
  defaultCombining,
  needsRounds,
  type Aggregation,
} from '../wire/aggregation-rule.ts';
import { checkData, dataFields, partitionOf, type DataChoice } from './data-options.ts';
import { faults } from './fault-options.ts';
import type { MaskStyle } from '../datasets/masking.ts';
import {
  complainTo,
  name,
  oneOf,
  partition,
  rate,
  real,
  resume,
  targets,
  whole,
  type DataSplit,
} from './option-values.ts';
import { usualBatch, usualNumbers } from './usual-numbers.ts';
import { mostTextTokens } from './reading.ts';
import type { Retraining } from '../datasets/records.ts';
import {
  adapterKindSchema,
  arithmeticSchema,
  maskModeSchema,
  methodSchema,
  splitSchema,
  togetherSchema,
  trainingNumberSchema,
  type AdapterKind,
  type MaskMode,
  type Task,
  type TrainingNumber,
} from '../results/run-events.ts';
import { samples } from '../datasets/samples.ts';

/** What computes: ONNX Runtime, TensorFlow.js, the first of them that passes a self-test, or a graphics processor that does. */
const engineField = () => oneOf(['auto', 'onnx', 'tfjs', 'gpu']).default('auto');
/** How frozen matrices are multiplied; `auto` takes integers where a self-test finds them right and faster. */
const arithmeticField = () => oneOf(['auto', ...arithmeticSchema.options]).default('auto');

/**
 * `int8` rounds every matrix of the base model to 8-bit integers, one scale for each output channel; `int4` its linears to 4 bits,
 * one scale for 32 values.
 */
export const weightsSchema = oneOf(['stored', 'int8', 'int4']).default('stored');
export type WeightsChoice = z.output<typeof weightsSchema>;

const trainingFields = {
  /** Name in the model store, or path of a folder or GGUF file. */
  model: name().default('minilm-med'),
  weights: weightsSchema,
  /** Who multiplies the masks of a shielded run. */
  masks: oneOf(maskModeSchema.options).default('book'),
  /** Where accelerators listen (`cloister accelerator`); none: they are started on this computer. */
  accelerator: acceleratorsSchema.default([]),
  adapter: oneOf(adapterKindSchema.options).default('lora'),
  rank: whole(1, 1024).default(8),
  alpha: real(1e-3, 65_536).nullable().default(null),
  dropout: real(0, 0.9).default(0.05),
  targets: targets.default(['q', 'v']),
  rslora: z.boolean().default(false),
  /** LoRA whose directions and lengths are trained apart (DoRA). */
  dora: z.boolean().default(false),
  /** The biases of the layers with LoRA are trained too. */
  biases: z.boolean().default(false),
  virtualTokens: whole(1, 512).default(16),
  projection: z.boolean().default(false),
  /** Share of attention heads and first-FFN rows of the base that are trained themselves (SPF); null is none. */
  spf: real(0.001, 1).nullable().default(null),
  spfRanking: oneOf(['separate', 'joint']).default('separate'),
  /** Passes over the data: in a simulation those of one hospital in one round. */
  epochs: whole(1, 1000).nullable().default(null),
  batch: whole(1, 1024).nullable().default(null),
  learningRate: rate(),
  headLearningRate: rate(),
  /** Texts are cut there; null: they are read whole. */
  maxTokens: whole(8, mostTextTokens).nullable().default(null),
  /** Whoever trains in one place tries word counts as an input of the head. */
  words: z.boolean().default(true),
  seed: whole(0, 4_294_967_295).default(1),
  threads: whole(1, 256).nullable().default(null),
  engine: engineField(),
  arithmetic: arithmeticField(),
  /** Run folder; null is a new one under ./runs. */
  out: name().nullable().default(null),
  resume: resume.default({ kind: 'no' }),
};

/** Wanted for each person in the data (differential privacy). */
const privacyFields = {
  /** Null: no noise hides anybody. */
  epsilon: real(0.01, 1000).nullable().default(null),
  /** Null follows the number of people. */
  delta: real(1e-12, 0.1).nullable().default(null),
};

function checkPrivacy(
  { epsilon, delta }: { readonly epsilon: number | null; readonly delta: number | null },
  context: z.RefinementCtx,
): void {
  if (epsilon === null && delta !== null) complainTo(context)('delta', 'goes with --epsilon');
}

const federationFields = {
  method: oneOf(methodSchema.options).default('federated'),
  /**
   * Lower layers that stay as they are. Split: they stay at the hospitals; null is half of them. Federated: computed once for each text;
   * null is two thirds of them for long texts, else none.
   */
  cut: whole(0, 1000).nullable().default(null),
  states: oneOf(splitSchema.shape.format.options).default('fp16'),
  /** Noise on hidden states, as a share of their own deviation. */
  noise: real(0, 100).default(0),
  /** How adapters become one; null: their mean, in which what stands out counts less. */
  aggregate: combiningText.nullable().default(null),
  /** Null: as the rows ask for. */
  together: oneOf(togetherSchema.options).nullable().default(null),
  /** Mbit/s of the slowest hospital's line, where these rows would be hospitals. */
  line: real(0.01, 1e6).default(10),
  hospitals: whole(1, 1000).default(4),
  rounds: whole(1, 1000).default(3),
  partition: partition.default({ kind: 'dirichlet', alpha: 0.5 }),
  compare: z.boolean().default(false),
  local: z.boolean().default(true),
  /** What is done to the federation on the way; it must reach the same adapter. */
  faults: faults.default([]),
  /** Seconds that the run may take on this computer: fewer rounds where it would take longer. Null is as long as it takes. */
  budget: real(1, 1e6).nullable().default(null),
};

type AdapterChoice = { readonly adapter: AdapterKind; readonly dora: boolean; readonly biases: boolean };

function checkAdapter(options: AdapterChoice, context: z.RefinementCtx): void {
  for (const field of ['dora', 'biases'] as const)
    if (options[field] && options.adapter !== 'lora') complainTo(context)(field, 'goes with --adapter lora');
}

export const simulateSchema = z
  .strictObject({ ...dataFields, ...trainingFields, ...privacyFields, ...federationFields })
  .superRefine(checkData)
  .superRefine(checkAdapter)
  .superRefine(({ method, adapter, cut, noise, weights, engine, together, faults: asked }, context) => {
    const complain = complainTo(context);
    if (method === 'shielded' && cut !== null) complain('cut', 'does not go with --method shielded');
    if (method === 'split' && cut === 0) complain('cut', 'must be at least 1 with --method split');
    if (method === 'federated' && (cut ?? 0) > 0 && adapter !== 'lora') complain('cut', 'needs --adapter lora');
    if (method !== 'split' && noise !== 0) complain('noise', 'needs --method split');
    if (method !== 'federated' && asked.length > 0) complain('faults', 'needs --method federated');
    if (method !== 'federated' && together === 'steps')
      complain('together', 'can be steps with --method federated only');
    if (method === 'split' && weights !== 'stored') complain('weights', 'needs --method federated');
    if (method !== 'federated' && engine === 'tfjs') complain('engine', 'can be tfjs with --method federated only');
  })
  .superRefine(checkCombining)
  .superRefine(checkPrivacy)
  .superRefine(({ epsilon, method, together, aggregate }, context) => {
    if (epsilon === null) return;
    const message =
      method === 'split'
        ? 'does not go with --method split: there, what leaves are hidden states'
        : together === 'steps'
          ? 'needs --together rounds'
          : aggregate?.adjustsLosses === true
            ? 'does not go with --aggregate adjusted: hospitals would tell how many rows have each label'
            : null;
    if (message !== null) complainTo(context)('epsilon', message);
  })
  .superRefine((choices, context) => checkAccelerators(choices.method === 'shielded', choices, context));
export const trainSchema = z
  .strictObject({
    ...dataFields,
    ...trainingFields,
    ...privacyFields,
    /** Epochs without a better validation loss that are borne; 0 trains all epochs. */
    patience: whole(0, 1000).default(0),
    /** Layers in front that stay as they are: computed once for each text, not in every epoch. Null: all are trained. */
    cut: whole(1, 1000).nullable().default(null),
    /** As `method: shielded` of a simulation. */
    shielded: z.boolean().default(false),
    /** Begins with a new classifier though the model came with one for these labels. */
    newHead: z.boolean().default(false),
    /** The result is that of cross-validation over all rows; null: of the test rows. */
    folds: whole(2, 20).nullable().default(null),
  })
  .superRefine(checkData)
  .superRefine(checkAdapter)
  .superRefine(checkPrivacy)
  .superRefine(({ epsilon, patience, folds }, context) => {
    if (epsilon !== null && folds !== null)
      complainTo(context)('folds', 'does not go with --epsilon: each fold would learn from the same people again');
    if (epsilon !== null && patience > 0)
      complainTo(context)('patience', 'does not go with --epsilon: when it ends would tell of single people');
  })
  .superRefine(({ shielded, engine, cut }, context) => {
    const complain = complainTo(context);
    if (shielded && engine === 'tfjs') complain('engine', 'cannot be tfjs with --shielded');
    if (shielded && cut !== null) complain('cut', 'does not go with --shielded');
  })
  .superRefine((choices, context) => checkAccelerators(choices.shielded, choices, context));
export function checkWhoAnswers(
  { adapter, model }: { readonly adapter: string | null; readonly model: string | null },
  context: z.RefinementCtx,
): void {
  if (adapter === null && model === null)
    complainTo(context)('adapter', 'is needed, or --model with a model that was published with a classifier');
}

export const evaluateSchema = z
  .strictObject({
    ...dataFields,
    /** A folder that train or simulate left, or one that PEFT saved; null is the classifier that came with the model. */
    adapter: name().nullable().default(null),
    /** null is the model that the adapter names. */
    model: name().nullable().default(null),
    weights: weightsSchema,
    /** `all` takes every row of the file, whatever the split. */
    part: oneOf(['test', 'validation', 'all']).default('test'),
    batch: whole(1, 1024).nullable().default(null),
    maxTokens: whole(8, mostTextTokens).nullable().default(null),
    /** Questions whose answers are written and compared with the wanted ones; generation only. */
    answers: whole(0, 1_000_000).default(50),
    seed: whole(0, 4_294_967_295).default(1),
    threads: whole(1, 256).nullable().default(null),
    engine: engineField(),
    arithmetic: arithmeticField(),
  })
  .superRefine(checkData)
  .superRefine(checkWhoAnswers);

export const generateSchema = z
  .strictObject({
    /** As for evaluate. */
    adapter: name().nullable().default(null),
    model: name().nullable().default(null),
    weights: weightsSchema,
    maxNewTokens: whole(4, 4096).default(256),
    /** 0 writes the likeliest answer. */
    temperature: real(0, 5).default(0),
    topP: real(0.001, 1).default(1),
    seed: whole(0, 4_294_967_295).default(1),
    threads: whole(1, 256).nullable().default(null),
  })
  .superRefine(checkWhoAnswers);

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
  /** False for runs of versions that cut every text to one sequence. */
  readonly readsWhole: boolean;
  /** The head is fitted before the adapter is trained. False where somebody chose a learning rate, and for runs of versions that did not. */
  readonly headFirst: boolean;
  /** All rows of a person are trained on, or none. False for runs of versions that drew row by row. */
  readonly keepsPeople: boolean;
  /** Of `maskIdentifiers`. */
  readonly maskStyle: MaskStyle;
};

export type SimulateOptions = Omit<Resolved<SimulateChoices, Dependent>, 'aggregate'> &
  OfTraining & { readonly aggregate: Aggregation };
export type TrainOptions = Resolved<TrainChoices, Dependent> & OfTraining;
export type EvaluateOptions = Resolved<EvaluateChoices, 'task' | 'batch' | 'threads'>;
export type GenerateOptions = Readonly<Omit<z.output<typeof generateSchema>, 'threads'>> & {
  readonly threads: number;
  readonly storeRoot: string;
};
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
  const resolved = {
    ...shared,
    // As the paper has it: LoRA on the linear after attention beside trained heads.
    targets: choices.spf !== null && !surroundings.given.includes('targets') ? ['o'] : choices.targets,
    shielding: isShielded ? choices.masks : null,
    open: trainingNumberSchema.options.filter(
      (number) => choices[number] === null && !(hasRates && number.endsWith('Rate')),
    ),
    restarts: hasRates ? 0 : mostRestarts,
    readsMean: true,
    readsWhole: true,
    headFirst: !hasRates,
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

/** What names rounds, or what hospitals do in them, means rounds. */
const roundOptions: ReadonlySet<string> = new Set(['rounds', 'epochs']);

type Ways = Pick<SimulateOptions, 'together' | 'aggregate'>;

function waysOf({ together, method, aggregate, epsilon }: SimulateChoices, given: readonly string[]): Ways {
  const isOfRounds = aggregate !== null && needsRounds(aggregate);
  const meansRounds =
    method !== 'federated' || isOfRounds || epsilon !== null || given.some((option) => roundOptions.has(option));
  const way = together ?? (meansRounds ? 'rounds' : null);
  return { together: way, aggregate: aggregate ?? (method === 'split' ? 'fedavg' : defaultCombining) };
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
    split: choices.split ?? (choices.data === null ? null : defaultSplit),
    batch: choices.batch ?? usualBatch(task),
    threads: choices.threads ?? usualThreads(surroundings.cores),
    storeRoot: surroundings.storeRoot,
    given: surroundings.given,
  };
}
