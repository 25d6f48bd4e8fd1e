// Names the settings that the table of combinations (table.ts) relates, and derives them from a user's choices. The command line, the
// app's forms and a hospital that joins a study all state their choices with the names of the command-line options.

import { flagOf } from '../option.ts';
import { isLinearExtractor } from '../../schemas/tasks/fields/options.ts';
import { hasFields, type Task } from '../../schemas/tasks/index.ts';
import { minHospitalsInSum, minSecureSum, needsRounds, type AggregationRule } from '../../wire/aggregation-rule.ts';
import { keepsModelOnServer, type ModelOwner } from '../model-owner.ts';
import { ifChosenNames } from '../recorded.ts';

type Values = {
  task: Task;
  patientLevel: boolean;
  question: string;
  model: string;
  adapter: string;
  dora: boolean;
  projection: boolean;
  spf: number;
  targets: 'all' | readonly string[];
  frozenLayers: number;
  cut: number;
  method: string;
  together: 'steps' | 'rounds';
  aggregate: AggregationRule;
  secureAggregation: boolean;
  shielded: boolean;
  engine: string;
  weights: string;
  epsilon: number;
  channel: string;
  flower: string;
  unattested: boolean;
  simulated: boolean;
  attestedHospitals: boolean;
  keepModel: boolean;
  modelFor: ModelOwner;
  hours: boolean;
  hospitals: number;
  validators: number;
  feasibility: boolean;
  results: string;
  compareAlone: boolean;
  jsonFields: string;
  subgroups: string;
  targetSensitivity: number;
  validate: string;
  like: string;
  batch: number;
  folds: number;
  predictions: string;
  patience: number;
  faults: readonly unknown[];
  /** The names of the options that the user gave. */
  given: readonly string[];
};

/** An option that is absent or null has not been chosen. */
export type Choices = { readonly command: 'train' | 'simulate' | 'study' | 'join' } & {
  readonly [Name in keyof Values]?: Values[Name] | null | undefined;
};

/** `title` names the setting in the manual. `chosenBy` names it in an error message, and is falsy if the choices lack the setting. */
type Definition = {
  readonly title: string;
  readonly chosenBy: (choices: Choices) => string | false | null | undefined;
};

const flag = (text: string, isChosen: (choices: Choices) => unknown): Definition => ({
  title: `\`${text}\``,
  chosenBy: (choices) => Boolean(isChosen(choices)) && text,
});

const phrase = (title: string, isChosen: (choices: Choices) => unknown): Definition => ({
  ...flag(title, isChosen),
  title,
});

/** In a study, `--cut` splits the model. In `train` and `simulate`, it only freezes layers. */
export const splitFlag = ({ command, method, cut }: Choices): string | false =>
  method === 'split'
    ? command === 'join'
      ? 'a split study'
      : '--method split'
    : command === 'study' && !!cut && '--cut';

export const shieldedFlag = ({ method, shielded }: Pick<Choices, 'method' | 'shielded'>): string | false =>
  method === 'shielded' ? '--method shielded' : shielded === true && '--shielded';

const tuningOptions = [
  'from adapter rank alpha dropout targets rslora virtualTokens projection spf frozenLayers cut',
  'epochs batch learningRate headLearningRate patience rounds budget',
  ...ifChosenNames,
].flatMap((names) => names.split(' '));

export const countOptions = ['results', 'compareAlone', 'jsonFields', 'subgroups', 'validators', 'validate'] as const;

const isFew = (count: number | null | undefined): boolean => !!count && count < minHospitalsInSum;

const definitions = {
  linearExtractor: phrase('the linear extractor', ({ task = null, model = null }) =>
    isLinearExtractor({ task, model }),
  ),
  generativeExtractor: phrase(
    'a generative extractor',
    ({ task, model = null }) => task && hasFields(task) && !isLinearExtractor({ task, model }),
  ),
  tuning: {
    title: 'fine-tuning options, such as `--adapter`, `--epochs` and `--rounds`',
    chosenBy: ({ given }) => tuningOptions.filter((name) => given?.includes(name)).map(flagOf)[0],
  },
  patientLevel: flag('--patient-level', ({ patientLevel }) => patientLevel),
  question: flag('--question', ({ question }) => question),
  noWords: flag('--no-words', ({ given }) => given?.includes('words')),
  maxTokens: flag('--max-tokens', ({ given }) => given?.includes('maxTokens')),

  head: flag('--adapter head', ({ adapter }) => adapter === 'head'),
  prefix: flag('--adapter prefix', ({ adapter }) => adapter === 'prefix'),
  prompt: flag('--adapter prompt', ({ adapter }) => adapter === 'prompt'),
  dora: flag('--dora', ({ dora }) => dora),
  projection: flag('--projection', ({ adapter, projection }) => adapter === 'prefix' && projection),
  spf: flag('--spf', ({ spf }) => spf),
  embeddings: flag(
    '--targets embeddings',
    ({ adapter, targets }) => adapter === 'lora' && targets?.includes('embeddings'),
  ),
  frozenLayers: {
    title: '`--frozen-layers`',
    chosenBy: (choices) => (choices.frozenLayers ? '--frozen-layers' : !splitFlag(choices) && !!choices.cut && '--cut'),
  },

  steps: phrase('synchronous training', ({ together }) => together === 'steps'),
  // A validation study is stored as one with rounds, although it does not train.
  rounds: {
    title: 'training in rounds',
    chosenBy: (choices) => choices.together === 'rounds' && !choices.validate && !splitFlag(choices) && '--mode rounds',
  },
  split: { title: 'split training', chosenBy: splitFlag },
  aggregate: {
    title: '`--aggregate`, secure aggregation',
    chosenBy: ({ aggregate }) => aggregate && (aggregate.secure ? 'secure aggregation' : '--aggregate'),
  },
  roundRule: {
    title: '`--aggregate` with anything but `mean`, `unclipped`, `most-rows` and `secure`',
    chosenBy: ({ aggregate }) => {
      if (!aggregate) return false;
      const { secure: _secure, ...rule } = aggregate;
      return needsRounds(rule) && 'this --aggregate rule';
    },
  },
  individualRule: {
    title: 'robust aggregation rules, `--aggregate lora-product`',
    chosenBy: ({ aggregate }) => aggregate && aggregate.rule !== 'mean' && `--aggregate ${aggregate.rule}`,
  },
  loraRule: flag(
    '--aggregate lora-product, ffa-lora or rolora',
    ({ aggregate }) => aggregate?.rule === 'lora-product' || aggregate?.factors,
  ),
  adjusted: flag('--aggregate adjusted', ({ aggregate }) => aggregate?.adjustsLosses),
  mostRows: flag('--aggregate most-rows', ({ aggregate }) => aggregate?.mostRows),

  shielded: { title: '`--shielded`', chosenBy: shieldedFlag },
  tfjs: flag('--engine tfjs', ({ engine }) => engine === 'tfjs'),
  quantised: flag('--weights int8 or int4', ({ weights }) => weights && weights !== 'stored'),

  secure: phrase('secure aggregation', ({ aggregate }) => aggregate?.secure),
  notSecure: flag('--no-secure-aggregation', ({ secureAggregation }) => secureAggregation === false),
  dp: flag('--epsilon', ({ epsilon }) => epsilon),

  pad: flag('--channel pad', ({ channel }) => channel === 'pad'),
  flower: flag('--flower', ({ flower }) => flower),
  unattested: flag('--unattested', ({ unattested }) => unattested),
  simulated: flag('--simulated', ({ simulated }) => simulated),
  attestedHospitals: flag('--attested-hospitals', ({ attestedHospitals }) => attestedHospitals),
  keepModel: flag('--keep-model or --model-for server', keepsModelOnServer),
  modelForOffice: flag('--model-for office', ({ modelFor }) => modelFor === 'office'),
  hours: flag('--hours', ({ hours }) => hours),

  simulation: phrase('a simulation', ({ command }) => command === 'simulate'),
  joining: phrase('a study', ({ command }) => command === 'join'),
  fewHospitals: phrase('fewer than three hospitals', ({ hospitals }) => isFew(hospitals)),
  tooFewForSum: {
    title: 'one hospital, or two without an attested server',
    chosenBy: ({ hospitals, ...server }) =>
      !!hospitals &&
      hospitals < minSecureSum(hospitals, server) &&
      (hospitals === 1 ? 'one hospital' : 'two hospitals'),
  },
  fewValidators: phrase('one or two validation-only hospitals', ({ validators }) => isFew(validators)),
  feasibility: flag('--feasibility', ({ feasibility }) => feasibility),
  results: {
    title: '`--results` and the options that imply it',
    chosenBy: (choices) => countOptions.filter((name) => choices[name] && choices[name] !== 'none').map(flagOf)[0],
  },
  byHospital: flag('--results by-hospital', ({ results }) => results === 'by-hospital'),
  compareAlone: flag('--compare-alone', ({ compareAlone }) => compareAlone),
  validators: flag('--validators', ({ validators }) => validators),
  validate: flag('--validate', ({ validate }) => validate),
  targetSensitivity: flag('--target-sensitivity', ({ targetSensitivity }) => targetSensitivity),
  like: flag('--like', ({ like }) => like),
  batch: flag('--batch', ({ batch }) => batch),
  folds: flag('--folds', ({ folds }) => folds),
  predictions: flag('--predictions', ({ predictions }) => predictions),
  patience: flag('--patience', ({ patience }) => patience),
  faults: flag('--faults', ({ faults }) => faults?.length),
} satisfies Record<string, Definition>;

export type Setting = keyof typeof definitions | Task;

const isDefined = (setting: Setting): setting is keyof typeof definitions => setting in definitions;

export const definitionOf = (setting: Setting): Definition =>
  isDefined(setting) ? definitions[setting] : flag(`--task ${setting}`, ({ task }) => task === setting);
