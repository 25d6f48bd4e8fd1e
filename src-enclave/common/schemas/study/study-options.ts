// Converts stored settings back to the options of `cloister study`, for a study that repeats another or is based on a run. A default value
// is omitted, because stating an option can change the training: a stated learning rate, for example, rules out the linear stage.

import type { commandOptions } from '../../options/commands.ts';
import { defaultHyperparameters, defaultTargets, defaultVirtualTokens } from '../../options/default-hyperparameters.ts';
import type { ChosenIn } from '../../options/option-schemas.ts';
import { isReadWhole, linearForm } from '../../options/reading.ts';
import { adapterOptions, federationOptions, trainingOptions } from '../../options/table.ts';
import { redactsByDefault } from './model-inputs.ts';
import { joinNames } from './name-lists.ts';
import { hospitalNameIn } from '../../i18n/hospital-names.ts';
import {
  aggregationNames,
  defaultAggregation,
  isRobust,
  minHospitalsInSum,
  type Aggregation,
  type AggregationRule,
} from '../../wire/aggregation-rule.ts';
import { optionsOfUses } from '../datasets/stated-uses.ts';
import { deltaFor } from '../dp/dp-plan.ts';
import { scheduleOfSplit, type Recipe } from '../recipe.ts';
import type { Form } from '../tasks/fields/form.ts';
import { specOf, supports, isGenerative } from '../tasks/index.ts';
import { decodeTerms, type DecodedTerms } from './decode-terms.ts';
import type { StudyTerms } from './stored-terms.ts';
import { isUnattested } from './unattested.ts';
import { ifChosenOptions } from '../../options/recorded.ts';

type Parsed = ChosenIn<typeof commandOptions.study>;
export type StudyOption = keyof Parsed;

/** The options that `optionsOfTerms` deliberately leaves out. It must return every other one. */
type LeftOut =
  // These only choose the values of other options, which are copied.
  | ('like' | 'recommended' | 'keepModel' | 'line')
  // These are not part of the terms.
  | ('server' | 'policy' | 'days' | 'threads')
  // These name files that the terms do not contain. `uncopiedFiles` reports them.
  | ('from' | 'validate' | 'flower');

export type CopiedOption = Exclude<StudyOption, LeftOut>;

/** Labels, their descriptions and a form keep their structure, because they may contain the separators of their flags. */
type Structured = { labels: readonly string[]; meanings: Readonly<Record<string, string>>; schema: Form };
type Unparsed = Record<'targets' | 'aggregate' | 'deadline', string>;
type Values = Omit<Parsed, keyof Structured | keyof Unparsed> & Structured & Unparsed;

/** A value for each of the named options. `undefined` leaves an option at its default. */
export type OptionValues<Names extends CopiedOption = CopiedOption> = {
  readonly [Name in Names]: NonNullable<Values[Name]> | undefined;
};
export type StudyOptions = Partial<OptionValues>;

export const unlessDefault = <Value>(value: Value, usual: unknown): Value | undefined =>
  value === usual ? undefined : value;

/** Returns the options that have a value, as the command line passes them. */
export function flagsOfOptions(options: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  const stated = Object.entries(options).filter(([, value]) => value !== undefined && value !== null);
  return Object.fromEntries(stated.map(([name, value]) => [name, typeof value === 'number' ? String(value) : value]));
}

/** Returns the default of `--minimum`. An unattested server could isolate a hospital by subtracting totals, unless they have noise. */
export function defaultMinimum(
  hospitals: number,
  study: Readonly<Record<'isSecure' | 'isUnattested' | 'isPrivate', boolean>>,
): number {
  if (study.isSecure && study.isUnattested && !study.isPrivate) return hospitals;
  return Math.min(study.isSecure ? minHospitalsInSum : 2, hospitals);
}

/** The options whose values are adapted to the data or to the training mode, so that a run and a study store them differently. */
type Adapted = 'epochs' | 'batch' | 'learningRate' | 'headLearningRate' | 'frozenLayers';
type OfRecipe = Exclude<keyof (typeof adapterOptions & typeof trainingOptions), LeftOut | Adapted | 'model'>;

/** Returns the options that runs and studies store alike. */
export function optionsOfRecipe(
  recipe: Pick<Recipe, 'task' | 'maxTokens' | 'adapter'> & Partial<Recipe>,
): OptionValues<OfRecipe | 'task' | 'cut' | 'states' | 'noise' | 'epsilon'> {
  const { task, rank = adapterOptions.rank.default, sparse, split } = recipe;
  const isLinear = linearForm(recipe) !== undefined;
  return {
    ...ifChosenOptions(recipe),
    task,
    // The linear extractor is stored as a head, but it has no adapter to choose.
    adapter: isLinear ? undefined : recipe.adapter,
    rank: unlessDefault(rank, adapterOptions.rank.default),
    alpha: unlessDefault(recipe.alpha, 2 * rank),
    dropout: unlessDefault(recipe.dropout, adapterOptions.dropout.default),
    // The default of a whole generative model depends on its size, which is unknown here.
    targets:
      isGenerative(task) && !(split ?? sparse)
        ? recipe.targets?.toString()
        : unlessDefault(
            recipe.targets?.toString(),
            defaultTargets(task, sparse !== undefined, undefined, split !== undefined).toString(),
          ),
    rslora: recipe.rslora || undefined,
    virtualTokens: unlessDefault(recipe.virtualTokens, defaultVirtualTokens(task, recipe.adapter)),
    projection: recipe.projection || undefined,
    spf: sparse?.ratio,
    spfRanking: unlessDefault(sparse?.ranking, adapterOptions.spfRanking.default),
    maxTokens: isLinear || isReadWhole(recipe) ? undefined : recipe.maxTokens,
    patientLevel: recipe.patientLevel,
    question: recipe.question,
    system: recipe.system,
    thinking: recipe.thinking,
    seed: unlessDefault(recipe.seed, trainingOptions.seed.default),
    cut: split?.cut,
    states: unlessDefault(split?.format, federationOptions.states.default),
    noise: unlessDefault(split?.noise, federationOptions.noise.default),
    epsilon: recipe.privacy?.epsilon,
  };
}

const plainMean: AggregationRule = { rule: 'mean' };

export function optionsOfAggregation(aggregation: Aggregation): OptionValues<'aggregate' | 'secureAggregation'> {
  const { secure, ...rule } = aggregation === 'fedavg' ? plainMean : aggregation;
  return {
    aggregate: unlessDefault(aggregationNames(rule), aggregationNames(defaultAggregation)),
    secureAggregation: secure,
  };
}

/** True if the terms list the hyperparameters that the study office left open. */
const listsOpenNumbers = ({ mode, split }: DecodedTerms): boolean =>
  mode === 'steps' || scheduleOfSplit(split) !== undefined;

function lengthOptions(terms: DecodedTerms): OptionValues<'rounds' | 'epochs'> {
  const { recipe, rounds, fitted, privacy, isLinearOnly } = terms;
  if (isLinearOnly) return { rounds: undefined, epochs: undefined };
  const isOneByDefault = specOf(recipe.task).defaults.epochs === undefined;
  const isStated =
    listsOpenNumbers(terms) || privacy !== undefined
      ? !fitted.includes('epochs')
      : recipe.epochs > 1 || !isOneByDefault;
  return {
    rounds: unlessDefault(rounds, federationOptions.rounds.default),
    epochs: isStated ? Math.ceil(recipe.epochs) : undefined,
  };
}

/** True if the learning rates must be stated to get the same training again. */
function hasStatedRates(terms: DecodedTerms): boolean {
  const { recipe, privacy } = terms;
  // These rates are defaults or were adapted to the rows of a simulation. Stating them would remove the linear stage.
  if (terms.fitsHeadFirst || terms.isLinearOnly) return false;
  if (listsOpenNumbers(terms)) return !terms.fitted.includes('learningRate');
  const usual = defaultHyperparameters(recipe);
  if (recipe.learningRate !== usual.learningRate || recipe.headLearningRate !== usual.headLearningRate) return true;
  // Under differential privacy, the default rate of a head depends on the model.
  if (privacy) return recipe.adapter === 'head';
  // If nothing else rules out the linear stage, the rates did, or the release had none.
  return supports(recipe.task, 'head-first') && !isRobust(terms.aggregation) && uncopiedFiles(terms).length === 0;
}

function adaptedOptions(terms: DecodedTerms): OptionValues<Adapted | 'rounds'> {
  const { recipe, fitted } = terms;
  const hasRates = hasStatedRates(terms);
  return {
    ...lengthOptions(terms),
    batch: recipe.hasSmallerBatches || fitted.includes('batch') ? undefined : recipe.batch,
    learningRate: hasRates && recipe.adapter !== 'head' ? recipe.learningRate : undefined,
    headLearningRate: hasRates ? recipe.headLearningRate : undefined,
    frozenLayers: unlessDefault(recipe.frozenLayers, 0),
  };
}

function deadlineOf({ deadlineSeconds, deadlineFactor, mode }: DecodedTerms): string | undefined {
  if (deadlineSeconds === null) return mode === 'split' ? undefined : 'none';
  return deadlineFactor === undefined ? String(deadlineSeconds) : undefined;
}

/** Returns the options from which these terms would be created again. */
export function optionsOfTerms(stored: StudyTerms): OptionValues {
  const terms = decodeTerms(stored);
  const { recipe, mode, model, counts, privacy, isSecure, unattested } = terms;
  const names = (ids?: readonly string[]) => ids && joinNames(ids.map((id) => hospitalNameIn(terms, id)));
  const { aggregate, secureAggregation } = optionsOfAggregation(terms.aggregation);
  const isRuleImplied = mode === 'split' || (unattested && aggregate === aggregationNames(plainMean));
  const protections = { isSecure, isUnattested: unattested !== undefined, isPrivate: privacy !== undefined };
  return {
    ...optionsOfRecipe(recipe),
    ...adaptedOptions(terms),
    title: terms.title,
    office: terms.office,
    purpose: terms.purpose,
    ...optionsOfUses(terms.uses),
    labels: recipe.labels,
    meanings: terms.meanings,
    maskIdentifiers: (terms.redactsInputs === true && !redactsByDefault(recipe)) || undefined,
    keepIdentifiers: (terms.redactsInputs === false && redactsByDefault(recipe)) || undefined,
    schema: recipe.form,
    model: model.name,
    licence: model.licence,
    hospitals: names(terms.hospitals),
    validators: names(counts?.validators),
    expectedRows: terms.expected?.rows,
    expectedTokens: terms.expected?.tokens,
    together: mode === 'split' || linearForm(recipe) ? undefined : mode,
    aggregate: isRuleImplied ? undefined : aggregate,
    secureAggregation: mode === 'split' ? undefined : secureAggregation === true,
    minimum: unlessDefault(terms.minimumHospitals, defaultMinimum(terms.hospitals.length, protections)),
    deadline: deadlineOf(terms),
    differentialPrivacy: isUnattested(terms) && privacy === undefined ? false : undefined,
    delta: unlessDefault(privacy?.delta, deltaFor((terms.expected?.rows ?? 1) * terms.hospitals.length)),
    // The terms do not say whether these two protections were chosen or followed from another option, so they are always kept.
    words: supports(recipe.task, 'head-first') && terms.linear?.words !== true ? false : undefined,
    closed: terms.mayAddHospitals ? undefined : true,
    attestedHospitals: terms.attestsHospitals,
    shielded: terms.shielded,
    channel: terms.channel,
    modelFor: terms.modelFor,
    queryLimit: terms.queriesPerDay,
    feasibility: counts?.feasibility,
    results: counts?.results ?? 'none',
    compareAlone: counts?.alone,
    jsonFields: counts?.jsonFields?.join(', '),
    subgroups: counts?.subgroups?.map((spellings) => spellings.join('|')).join(', '),
    targetSensitivity: recipe.targetSensitivity,
    simulated: terms.isSimulated || undefined,
    unattested: unattested && true,
  };
}

/** Returns the options that the study used, but that cannot be copied because they name a file. */
export function uncopiedFiles({ recipe, counts, flower }: Pick<StudyTerms, 'recipe' | 'counts' | 'flower'>) {
  const files = { from: recipe.from, validate: counts?.given, flower };
  return (['from', 'validate', 'flower'] as const).filter((name) => files[name] !== undefined);
}
