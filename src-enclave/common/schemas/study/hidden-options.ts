// The options that a new study takes over from an earlier one although the form has no field for them. The fields always win: a hidden
// option applies only while it fits them, and applies again if the user undoes the change.

import { z } from 'zod';
import { splitNames } from './name-lists.ts';
import { refusalsOf } from '../../options/combinations/refusals.ts';
import type { Choices } from '../../options/combinations/settings.ts';
import {
  aggregationProblem,
  aggregationText,
  defaultAggregation,
  isRobust,
  isSecure,
  minSecureSum,
} from '../../wire/aggregation-rule.ts';
import { supports } from '../tasks/index.ts';
import { defaultMinimum, flagsOfOptions, type StudyOptions } from './study-options.ts';
import { ifChosenNames, type IfChosenName } from '../../options/recorded.ts';

/** Returns the choices on which the meaning of a hidden option can depend. */
export const contextOf = ({ task, model, question, adapter = 'lora', epsilon, cut, together }: StudyOptions) => ({
  task: task ?? '',
  // A question makes a classifier compute only the lower layers of its model.
  model: `${model}${question === undefined ? '' : ', asked'}`,
  adapter,
  isPrivate: epsilon !== undefined,
  isSplit: cut !== undefined,
  isInRounds: together === 'rounds',
});
type Aspect = keyof ReturnType<typeof contextOf>;

const whatIsTrained = ['task', 'model', 'adapter', 'isPrivate', 'isSplit'] as const;

/**
 * Lists each hidden option with the choices that its value was chosen for. An option comes after the hidden options that it needs.
 * Those of `ifChosenNames` that depend on no choice need no entry.
 */
const chosenFor = {
  words: [],
  closed: [],
  attestedHospitals: [],
  minimum: [],
  delta: ['isPrivate'],
  noise: ['isSplit'],
  states: ['isSplit'],
  // The next three have a field only with some tasks or methods.
  together: ['task'],
  maxTokens: ['task', 'model', 'adapter'],
  spf: ['model', 'isSplit'],
  spfRanking: ['model', 'isSplit'],
  aggregate: [],
  deadline: ['isSplit', 'isInRounds'],
  rounds: [],
  rank: ['adapter'],
  alpha: ['adapter'],
  dropout: ['adapter'],
  targets: ['adapter', 'model'],
  rslora: ['adapter'],
  dora: ['adapter'],
  biases: ['adapter', 'model'],
  virtualTokens: ['adapter'],
  projection: ['adapter'],
  frozenLayers: ['model'],
  epochs: whatIsTrained,
  batch: whatIsTrained,
  learningRate: whatIsTrained,
  headLearningRate: whatIsTrained,
  system: ['task'],
  thinking: ['task', 'model'],
  decoding: ['task'],
  maskIdentifiers: ['task'],
  keepIdentifiers: ['task'],
  seed: [],
} as const satisfies { [Name in keyof StudyOptions]: readonly Aspect[] };

export type HiddenOption = keyof typeof chosenFor | IfChosenName;
const aspectsOf: Readonly<Partial<Record<HiddenOption, readonly Aspect[]>>> = chosenFor;
const listedNames = Object.keys(chosenFor).filter((name): name is HiddenOption => name in chosenFor);
const hiddenNames = [...new Set([...listedNames, ...ifChosenNames])];

/** No hidden option names a file. The values are validated with the other options when the study is planned. */
export const hiddenOptionsSchema = z.strictObject({
  /** The result of `contextOf` for the earlier study. */
  context: z.record(z.string(), z.union([z.string(), z.boolean()])),
  options: z
    .array(
      z.strictObject({
        name: z.enum(hiddenNames),
        value: z.union([z.string().max(20_000), z.number(), z.boolean()]),
        /** False if the user has chosen the default instead. */
        isWanted: z.boolean(),
      }),
    )
    .max(hiddenNames.length),
});
export type HiddenOptions = z.infer<typeof hiddenOptionsSchema>;

/** Returns those of the options that the form's fields do not state. */
export function hiddenOptionsOf(options: StudyOptions, fields: StudyOptions): HiddenOptions {
  return {
    context: contextOf(fields),
    options: hiddenNames.flatMap((name) => {
      const value = options[name];
      return value === undefined || fields[name] !== undefined ? [] : [{ name, value, isWanted: true }];
    }),
  };
}

const countOf = (names = ''): number => splitNames(names).length;

/** States the options as choices that the table of combinations can check. */
export function choicesOfOptions({ shielded, cut, ...options }: StudyOptions): Choices {
  const { secureAggregation, unattested, targets } = options;
  const rule = aggregationText.safeParse(options.aggregate).data ?? (cut === undefined ? defaultAggregation : null);
  return {
    ...options,
    command: 'study',
    method: cut === undefined ? (shielded ? 'shielded' : 'federated') : 'split',
    aggregate: rule && { ...rule, ...((secureAggregation || unattested) && { secure: true }) },
    targets: targets?.split(','),
    hospitals: countOf(options.hospitals),
    validators: countOf(options.validators),
  };
}

/** Returns a key for each reason for which `cloister study` would refuse the options. */
function conflictsOf(options: StudyOptions): readonly string[] {
  const { task = 'classification', adapter = 'lora', unattested = false } = options;
  const choices = { ...choicesOfOptions(options), given: Object.keys(flagsOfOptions(options)) };
  const rule = choices.aggregate ?? 'fedavg';
  const hospitals = countOf(options.hospitals);
  const isPrivate = options.epsilon !== undefined;
  const usualMinimum = defaultMinimum(hospitals, { isSecure: isSecure(rule), isUnattested: unattested, isPrivate });
  const { minimum = usualMinimum } = options;
  const lacksLinearStage = isRobust(rule) || (options.learningRate ?? options.headLearningRate) !== undefined;
  return [
    ...refusalsOf(choices).map(({ reason }) => reason),
    (minimum > hospitals || (minimum < usualMinimum && !options.simulated)) && 'minimum',
    options.targetSensitivity !== undefined && lacksLinearStage && 'targetSensitivity',
    aggregationProblem(rule, {
      contributions: minimum,
      minSecureSum: minSecureSum(hospitals, options),
      adapter,
      hasDora: options.dora === true,
      hasLabels: supports(task, 'label-counts'),
      isInSteps: options.together === 'steps',
      isSplit: options.cut !== undefined,
    }),
  ].filter((conflict) => typeof conflict === 'string');
}

/** Adds the wanted hidden options to those of the fields. `unfit` names the hidden options that the fields rule out. */
export function withHiddenOptions(
  fields: StudyOptions,
  hidden: HiddenOptions | undefined,
): { readonly options: StudyOptions; readonly unfit: readonly HiddenOption[] } {
  const context = contextOf(fields);
  const ownConflicts = conflictsOf(fields);
  const unfit: HiddenOption[] = [];
  let options = fields;
  for (const { name, value, isWanted } of hidden?.options ?? []) {
    const extended = { ...options, [name]: value };
    const fits =
      (aspectsOf[name] ?? []).every((aspect) => context[aspect] === hidden?.context[aspect]) &&
      conflictsOf(extended).every((conflict) => ownConflicts.includes(conflict));
    if (!fits) unfit.push(name);
    else if (isWanted) options = extended;
  }
  return { options, unfit };
}
