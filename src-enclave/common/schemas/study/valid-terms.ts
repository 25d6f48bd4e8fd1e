// Parses a study's terms, and refuses the combinations that no party may carry out, whoever signed them.

import { z } from 'zod';
import { formerTermsSchema, migrateTerms } from '../../../migrations/terms.ts';
import { aggregationProblem, minSecureSum } from '../../wire/aggregation-rule.ts';
import { scheduleOfSplit } from '../recipe.ts';
import { hasFields, supports } from '../tasks/index.ts';
import { countsProblem, everyoneIn } from './count-terms.ts';
import { decodeTerms, type DecodedTerms } from './decode-terms.ts';
import { namesProblem } from './real-names.ts';
import { termFieldsSchema, type StudyTerms } from './stored-terms.ts';
import { unattestedProblem } from './unattested.ts';

type Rule = readonly [holds: (terms: DecodedTerms) => boolean, message: string];

const rules: readonly Rule[] = [
  [({ hospitals }) => new Set(hospitals).size === hospitals.length, 'hospital names must be unique'],
  [
    ({ minimumHospitals, hospitals }) => minimumHospitals <= hospitals.length,
    'minimumHospitals exceeds the number of hospitals',
  ],
  [
    ({ isSimulated, hospitals, minimumHospitals }) => isSimulated || hospitals.length === 1 || minimumHospitals > 1,
    'minimumHospitals must be at least 2, or a single hospital’s update would reach the others unaggregated',
  ],
  [
    ({ recipe, steps, split }) => (steps ?? scheduleOfSplit(split)) !== undefined || Number.isInteger(recipe.epochs),
    'a round needs a whole number of epochs, unless one optimiser takes the steps of all rounds',
  ],
  [
    ({ recipe, split }) => (scheduleOfSplit(split) ?? recipe).epochs === recipe.epochs,
    'the schedule of split training must have the epochs of the recipe',
  ],
  [
    ({ counts, isRetired }) => counts === undefined || (counts.hidesSmallCounts ?? isRetired) === true,
    'hospitals send counts only with disclosure control',
  ],
  [({ mode, restarts }) => mode === 'steps' || restarts === 0, 'only synchronous training can restart'],
  [
    ({ flower, mode, channel, aggregation, isSecure }) =>
      flower === undefined ||
      (mode !== 'split' && channel === 'keystream' && (mode === 'rounds' ? aggregation === 'fedavg' : isSecure)),
    'a study on Flower must use synchronous training with secure aggregation, or rounds that the Flower server app aggregates',
  ],
  [
    ({ mode, recipe, privacy, isSecure }) => mode !== 'steps' || !privacy || (recipe.dpSgd !== undefined && isSecure),
    'synchronous training with differential privacy needs secure aggregation and a DP-SGD schedule shared by all hospitals',
  ],
  [
    ({ attestsHospitals, isSimulated, flower, split }) => !attestsHospitals || !(isSimulated || flower || split),
    'hospital attestation is not available in simulated studies, in split training or on Flower',
  ],
  [
    ({ steps, linear, recipe, privacy, rounds, isLinearOnly }) =>
      !steps || !linear || ((steps.head ?? recipe.form) !== undefined && !privacy && (rounds === 1 || !isLinearOnly)),
    'a linear stage needs training steps for the head, no differential privacy, and a single round if no fine-tuning follows',
  ],
  [
    ({ mode, linear, flower, privacy, recipe }) =>
      mode !== 'rounds' ||
      !linear ||
      (linear.headTensors !== undefined && !(linear.isFinal ?? flower ?? privacy ?? recipe.form)),
    'a linear stage before rounds needs a whole classifier on Cloister’s own server, and no differential privacy',
  ],
  [
    ({ recipe: { task, form, extractor, labels, federation }, split, counts, flower, isLinearOnly }) =>
      form === undefined
        ? !hasFields(task) && !extractor
        : hasFields(task) &&
          form.fields.map(({ name }) => name).join('\n') === labels.join('\n') &&
          (counts?.given !== undefined ||
            (!flower &&
              (extractor ? !federation.linear && !split : isLinearOnly && federation.linear?.words === true))),
    'structured extraction needs a form whose fields are the labels, and either a linear stage without training steps or a whole generative model',
  ],
  [
    ({ recipe, mode, privacy, flower }) =>
      !recipe.keepsBestRound || (!(privacy ?? recipe.federation.linear) && (mode === 'steps' || !flower)),
    'keepsBestRound cannot be combined with differential privacy, a linear stage or rounds on Flower',
  ],
  [
    ({ recipe, rounds }) => (recipe.dpSgd?.steps ?? 0) % rounds === 0,
    'the number of DP-SGD steps must be divisible by the number of rounds',
  ],
  [
    ({ recipe, split, privacy }) => !split || !privacy || recipe.dpSgd !== undefined,
    'split training with differential privacy needs dpSgd',
  ],
  [
    ({ split, fitsHeadFirst }) => !split?.linear || (fitsHeadFirst && !(split.linear.words && split.noise > 0)),
    'the linear stage of split training needs headFirst and no differential privacy, and cannot use words if the hidden states have noise',
  ],
  [
    ({ modelForOffice, queriesPerDay, flower, keepsModel }) =>
      keepsModel ? !modelForOffice : queriesPerDay === undefined && !(modelForOffice && flower),
    'a query limit needs a server that keeps the model, and a model for the office needs a Cloister server that sends it',
  ],
];

/** Terms can be decoded only if they have the settings of their mode, and of no other. */
function hasSettingsOfMode({ recipe: { federation, split }, stepping }: StudyTerms): boolean {
  return (
    (federation.mode === 'split') === (split !== undefined) &&
    (federation.mode === 'steps') === (stepping !== undefined)
  );
}

type Problem = { readonly path: string[]; readonly message: string | null };

function problemsOf(terms: StudyTerms): readonly Problem[] {
  if (!hasSettingsOfMode(terms)) return [{ path: [], message: 'split and stepping must agree with the training mode' }];
  const decoded = decodeTerms(terms);
  const { recipe, mode, aggregation, minimumHospitals } = decoded;
  const ofAggregation = aggregationProblem(aggregation, {
    contributions: minimumHospitals,
    minSecureSum: minSecureSum(terms.hospitals.length, terms),
    adapter: recipe.adapter,
    hasDora: recipe.dora === true,
    hasLabels: supports(recipe.task, 'label-counts'),
    isInSteps: mode === 'steps',
    isSplit: mode === 'split',
  });
  return [
    ...rules.map(([holds, message]) => ({ path: [], message: holds(decoded) ? null : message })),
    { path: ['names'], message: namesProblem(terms, everyoneIn(terms)) },
    { path: ['counts'], message: countsProblem(decoded) },
    { path: ['unattested'], message: unattestedProblem(terms) },
    { path: ['aggregation'], message: ofAggregation },
  ];
}

/** Migrated terms are parsed again from the signed document alone, so that their content can never differ from what their hash covers. */
const signedDocument = (json: unknown): unknown =>
  typeof json === 'object' && json !== null && 'signedAs' in json ? json.signedAs : json;

export const termsSchema = z
  .preprocess(signedDocument, z.discriminatedUnion('schema', [termFieldsSchema, formerTermsSchema]))
  .transform((stored, context): StudyTerms => {
    const terms = stored.schema === 2 ? stored : migrateTerms(stored);
    for (const { path, message } of problemsOf(terms))
      if (message !== null) context.addIssue({ code: 'custom', path, message });
    return terms;
  });
