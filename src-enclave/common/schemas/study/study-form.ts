// The app's form for a new study: its schema, the validation of each field, and its translation into the flags of `cloister study`.

import { z } from 'zod';
import { secureAggregation } from '../../options/combinations/choices.ts';
import { refusalsOf } from '../../options/combinations/refusals.ts';
import type { Choices, Setting } from '../../options/combinations/settings.ts';
import { modelNameSchema } from '../../ipc/app-records.ts';
import { LabelSpelling } from '../datasets/label-spelling.ts';
import { epsilonSchema } from '../dp/dp-plan.ts';
import { defaultModel } from '../../options/built-in-models.ts';
import { adapterKindSchema, taskSchema } from '../results/run-events.ts';
import { schemaFileSchema, formSchema } from '../tasks/fields/form.ts';
import { isLinearExtractor } from '../tasks/fields/options.ts';
import { classifiesOneText, hasFields, hasTwoClasses, specOf, isGenerative } from '../tasks/index.ts';
import { defaultAggregation } from '../../wire/aggregation-rule.ts';
import { expectedSizeSchema, isServerAddress, termsSchema } from './study.ts';
import { targetSensitivitySchema } from '../results/decision.ts';
import { runIdSchema } from '../results/run-record.ts';
import { likeTopicSchema } from './like-topics.ts';
import { nameProblem, tidyName } from './real-names.ts';
import { recommendedEpsilon } from './unattested.ts';
import { maxLabels } from '../tasks/max-labels.ts';
import { maxQuestionLength } from '../../options/reading.ts';
import { modelOwners } from '../../options/model-owner.ts';

const line = z.string().max(400);

export const studyFormSchema = z.strictObject({
  title: line,
  office: line,
  purpose: z.string().max(4000),
  /** The simulation that supplies every setting that the form has no field for. */
  like: runIdSchema.nullable(),
  task: taskSchema,
  /** The labels and their descriptions. Empty rows are ignored, and too many labels are a problem of the form. */
  labels: z.array(z.strictObject({ name: line, meaning: line })).max(10 * maxLabels),
  /** The form of a structured extraction: a JSON Schema or REDCap data dictionary, or the form of a dataset or run. */
  extracted: z.union([z.strictObject({ schema: schemaFileSchema }), z.strictObject({ form: formSchema })]).optional(),
  /** True to join the notes of each patient into one example. */
  patientLevel: z.boolean().optional(),
  /** The question with which a generative model classifies. A blank one is ignored. */
  question: z.string().max(maxQuestionLength).optional(),
  model: modelNameSchema,
  /** The model's licence. Null for a model that ships with Cloister. */
  licence: line.nullable(),
  adapter: adapterKindSchema,
  /** A null `cut` means half of the model's layers, and a null `spf` that only the adapter is trained. */
  method: z.discriminatedUnion('kind', [
    z.strictObject({ kind: z.enum(['federated', 'shielded']) }),
    z.strictObject({
      kind: z.literal('split'),
      cut: z.int().min(1).max(1000).nullable(),
      spf: z.number().min(0.01).max(1).nullable(),
    }),
  ]),
  channel: termsSchema.shape.channel,
  /** The token limit for texts. Null reads them in full. */
  maxTokens: z.int().min(8).nullable(),
  /** The hospital names as typed, separated by commas, semicolons or line breaks. */
  hospitals: z.string().max(100_000),
  /** The names of the hospitals that only validate the model, in the same format. */
  validators: z.string().max(100_000),
  expectedRows: expectedSizeSchema.shape.rows,
  expectedTokens: expectedSizeSchema.shape.tokens,
  feasibility: z.boolean(),
  /** Which test results the study office receives. */
  results: z.enum(['none', 'pooled', 'by-hospital']),
  compareAlone: z.boolean(),
  /** The fields of JSON responses whose F1 is pooled, separated by commas. */
  jsonFields: z.string().max(4000).optional(),
  /** The subgroups whose results are pooled, as for `--subgroups`. */
  subgroups: z.string().max(4000).optional(),
  targetSensitivity: targetSensitivitySchema.optional(),
  together: z.enum(['steps', 'rounds']),
  hasMasks: z.boolean(),
  modelFor: z.enum(modelOwners).optional(),
  queryLimit: termsSchema.shape.queriesPerDay,
  epsilon: epsilonSchema.nullable(),
  /** The server of a simulated study runs on this computer (`here`) or elsewhere. That of a real study is `attested` or `unattested`. */
  serving: z.enum(['here', 'simulated', 'attested', 'unattested']),
  server: z.string().max(300),
  /** The text of the attestation policy that an attested server is checked against. */
  policy: z.string().max(1_000_000).nullable(),
});
export type StudyForm = z.infer<typeof studyFormSchema>;

const problemCodes = [
  'missing',
  'fewLabels',
  'noLabel',
  'labelTwice',
  'manyLabels',
  'longLabel',
  'meaningAlone',
  'badName',
  'hiddenCharacter',
  'nameTwice',
  'namesAlike',
  'fewHospitals',
  'needsResults',
  'needsSplit',
  'badAddress',
  'plainAddress',
  'portTaken',
  'noPolicy',
  'combination',
] as const;

/** A validation problem in one field of the form. `what` is the label or name at fault, or the key of the reason for a `combination`. */
const formProblemSchema = z.object({
  field: studyFormSchema.keyof().exclude(['like']),
  code: z.enum(problemCodes),
  what: z.string().default(''),
});
export type FormProblem = z.infer<typeof formProblemSchema>;

/** The terms that a form would produce, or a problem that can only be detected on this computer. */
export const studyDraftSchema = z.union([
  /** `differences` is present if the study is based on a simulation. */
  z.object({ terms: termsSchema, differences: z.array(likeTopicSchema).optional() }),
  z.object({ problem: formProblemSchema }),
]);
export type StudyDraft = z.infer<typeof studyDraftSchema>;

export const typedNames = (typed: string): readonly string[] =>
  typed
    .split(/[,;\n]/)
    .map((name) => tidyName(name))
    .filter((name) => name !== '');

export const labelsOfForm = ({ task, labels }: StudyForm): StudyForm['labels'] =>
  (isGenerative(task) || hasFields(task) ? [] : labels)
    .map(({ name, meaning }) => ({ name: name.trim(), meaning: meaning.trim() }))
    .filter(({ name, meaning }) => name !== '' || meaning !== '');

export const isBinaryForm = (form: StudyForm): boolean => hasTwoClasses({ ...form, labels: labelsOfForm(form) });

/** Returns those of the training settings that apply to the chosen task, model and method. The form hides the others. */
function trainingOf({ task, model, adapter, together, method, patientLevel, question = '' }: StudyForm) {
  return {
    ...(patientLevel === true && classifiesOneText(task) && { patientLevel }),
    ...(question.trim() !== '' && { question }),
    ...(!isLinearExtractor({ task, model }) && { adapter }),
    ...(!hasFields(task) && method.kind !== 'split' && { together }),
  };
}

/** States the form as choices that the table of combinations can check. It corresponds to `flagsOfForm`. */
export function choicesOfForm(form: StudyForm): Choices {
  const { task, model, method, channel, epsilon, results, compareAlone, feasibility } = form;
  const unattested = form.serving === 'unattested';
  return {
    command: 'study',
    task,
    model,
    ...trainingOf(form),
    method: method.kind,
    ...(method.kind === 'split'
      ? { spf: method.spf }
      : { aggregate: form.hasMasks || unattested ? secureAggregation : defaultAggregation }),
    channel,
    epsilon,
    unattested,
    modelFor: form.modelFor,
    hospitals: typedNames(form.hospitals).length,
    validators: typedNames(form.validators).length,
    results: results === 'none' ? null : results,
    targetSensitivity: isBinaryForm(form) ? form.targetSensitivity : null,
    compareAlone,
    feasibility,
  };
}

/** Returns the changes for a choice of ε. As on the command line, turning on differential privacy replaces the default adapter with a head. */
export function chooseEpsilon(form: StudyForm, epsilon: number | null): Partial<StudyForm> {
  const prefersHead = form.epsilon === null && form.adapter === 'lora' && form.model === defaultModel('classification');
  return { epsilon, ...(epsilon !== null && prefersHead && { adapter: 'head' }) };
}

/** Returns the changes for a choice of server. One that is not attested preselects differential privacy, unless the form rules it out. */
export function chooseServing(form: StudyForm, serving: StudyForm['serving']): Partial<StudyForm> {
  if (serving !== 'unattested' || form.epsilon !== null) return { serving };
  const change = { serving, ...chooseEpsilon(form, recommendedEpsilon) };
  const isRefused = refusalsOf(choicesOfForm({ ...form, ...change })).some(({ settings }) => settings.includes('dp'));
  return isRefused ? { serving } : change;
}

/** The field that shows a refusal which involves the setting. */
const fieldOf: Partial<Record<Setting, FormProblem['field']>> = {
  head: 'adapter',
  split: 'method',
  shielded: 'method',
  pad: 'channel',
  linearExtractor: 'model',
  fewHospitals: 'hospitals',
  fewValidators: 'validators',
  byHospital: 'results',
  compareAlone: 'results',
  dp: 'epsilon',
  keepModel: 'results',
  targetSensitivity: 'targetSensitivity',
};

type Found = readonly [FormProblem['field'], FormProblem['code'], found: boolean | string | undefined];

/** Returns the first problem of each field. */
export function problemsOfForm(form: StudyForm): readonly FormProblem[] {
  const { task, serving } = form;
  const labels = labelsOfForm(form);
  const names = labels.map(({ name }) => name);
  const spelling = new LabelSpelling();
  const hospitals = typedNames(form.hospitals);
  const validators = typedNames(form.validators);
  const wrong = nameProblem([...hospitals, ...validators]);
  const wrongIn = wrong && (wrong.at < hospitals.length ? 'hospitals' : 'validators');
  const server = form.server.trim();
  const all: readonly Found[] = [
    ['title', 'missing', form.title.trim() === ''],
    ['office', 'missing', form.office.trim() === ''],
    ['purpose', 'missing', form.purpose.trim() === ''],
    ['labels', 'meaningAlone', labels.find(({ name }) => name === '')?.meaning],
    ['labels', 'fewLabels', specOf(task).target.kind === 'class' && names.length < 2],
    ['labels', 'noLabel', !isGenerative(task) && !hasFields(task) && names.length === 0],
    ['labels', 'manyLabels', names.length > maxLabels],
    [
      'labels',
      'longLabel',
      labels.find((one) => Object.values(one).some((text) => !line.safeParse(text).success))?.name.slice(0, 40),
    ],
    ['extracted', 'missing', hasFields(task) && form.extracted === undefined],
    ['labels', 'labelTwice', names.find((name, at) => names.indexOf(spelling.of(name)) < at)],
    ['licence', 'missing', form.licence?.trim() === ''],
    ...(wrong && wrongIn ? [[wrongIn, wrong.code, wrong.what] as const] : []),
    ['hospitals', 'fewHospitals', hospitals.length < 2],
    ['results', 'needsResults', form.results === 'none' && (validators.length > 0 || form.compareAlone)],
    ['modelFor', 'needsSplit', form.modelFor === 'server' && form.method.kind !== 'split'],
    ...refusalsOf(choicesOfForm(form)).map(
      ({ reason, settings }) =>
        [settings.flatMap((setting) => fieldOf[setting] ?? [])[0] ?? 'task', 'combination', reason] as const,
    ),
    ['server', 'badAddress', !isServerAddress(server) || !URL.canParse(server)],
    ['server', 'plainAddress', serving === 'here' && server.startsWith('wss:')],
    ['policy', 'noPolicy', serving === 'attested' && form.policy === null],
  ];
  const found = all.flatMap(([field, code, what]) =>
    what === false || what === undefined ? [] : [{ field, code, what: what === true ? '' : what }],
  );
  return found.filter(({ field }, at) => found.findIndex((other) => other.field === field) === at);
}

/**
 * Converts the form to flags. Labels and their meanings are left out, because they may contain the flags' separators. The caller also adds
 * the default cut, which depends on the model.
 */
export function flagsOfForm(form: StudyForm): Readonly<Record<string, string | true>> {
  const { task, model, licence, method, channel, maxTokens, epsilon, results } = form;
  const validators = typedNames(form.validators).join(',');
  const jsonFields = form.jsonFields?.trim() ?? '';
  const { subgroups = '', targetSensitivity } = isBinaryForm(form) ? form : {};
  return {
    title: form.title.trim(),
    office: form.office.trim(),
    purpose: form.purpose.trim(),
    hospitals: typedNames(form.hospitals).join(','),
    task,
    model,
    ...trainingOf(form),
    ...(method.kind === 'split' && method.cut !== null && { cut: String(method.cut) }),
    ...(method.kind === 'split' && method.spf !== null && { spf: String(method.spf) }),
    ...(method.kind === 'shielded' && { shielded: true }),
    ...(form.expectedRows !== undefined && { expectedRows: String(form.expectedRows) }),
    ...(form.expectedTokens !== undefined && { expectedTokens: String(form.expectedTokens) }),
    ...(channel === 'pad' && { channel }),
    ...(licence !== null && { licence: licence.trim() }),
    ...(maxTokens !== null && { maxTokens: String(maxTokens) }),
    ...(validators !== '' && { validators }),
    ...(form.feasibility && { feasibility: true }),
    ...(results !== 'none' && { results }),
    ...(form.compareAlone && { compareAlone: true }),
    ...(isGenerative(task) && results !== 'none' && jsonFields !== '' && { jsonFields }),
    ...(results !== 'none' && subgroups.trim() !== '' && { subgroups }),
    ...(targetSensitivity !== undefined && { targetSensitivity: String(targetSensitivity) }),
    ...(form.hasMasks && method.kind !== 'split' && { secureAggregation: true }),
    ...(epsilon !== null && { epsilon: String(epsilon) }),
    ...(form.modelFor !== undefined && { modelFor: form.modelFor }),
    ...(form.modelFor === 'server' && form.queryLimit !== undefined && { queryLimit: String(form.queryLimit) }),
    ...((form.serving === 'here' || form.serving === 'simulated') && { simulated: true }),
    ...(form.serving === 'unattested' && { unattested: true }),
  };
}
