// The app's form for a new study: its schema, the validation of each field, and its translation into the flags of `cloister study`.

import { z } from 'zod';
import { termFieldsSchema } from './stored-terms.ts';
import { refusalsOf } from '../../options/combinations/refusals.ts';
import type { Choices, Setting } from '../../options/combinations/settings.ts';
import { modelNameSchema } from '../../ipc/app-records.ts';
import { LabelSpelling } from '../datasets/label-spelling.ts';
import { epsilonSchema } from '../dp/dp-plan.ts';
import { adapterKindSchema } from '../results/run-events.ts';
import { taskSchema } from '../recipe.ts';
import { schemaFileSchema, formSchema } from '../tasks/fields/form.ts';
import { isLinearExtractor } from '../tasks/fields/options.ts';
import { classifiesOneText, hasFields, hasTwoClasses, specOf, isGenerative } from '../tasks/index.ts';
import { expectedSizeSchema, isServerAddress, termsSchema } from './study.ts';
import { targetSensitivitySchema } from '../results/decision.ts';
import { runIdSchema } from '../results/run-record.ts';
import { likeTopicSchema } from './like-topics.ts';
import { officeIdSchema } from './office-record.ts';
import { joinNames, namesOnLines } from './name-lists.ts';
import { nameProblem } from './real-names.ts';
import { epsilonObstacle, type EpsilonObstacle } from '../../options/study-defaults.ts';
import type { NoisyRun } from '../dp/noise-costs.ts';
import { maxLabels } from '../tasks/max-labels.ts';
import { maxQuestionLength } from '../../options/reading.ts';
import { modelOwners } from '../../options/model-owner.ts';
import { choicesOfOptions, hiddenOptionsSchema, withHiddenOptions, type HiddenOption } from './hidden-options.ts';
import {
  flagsOfOptions,
  unlessDefault,
  type CopiedOption,
  type OptionValues,
  type StudyOptions,
} from './study-options.ts';
import { optionsOfUses, statedUsesSchema } from '../datasets/stated-uses.ts';
import { adapterOptions } from '../../options/table.ts';
import { wordingSchema } from '../results/failure-sentence.ts';

export const maxPolicyBytes = 1_000_000;

const line = z.string().max(400);

export const studyFormSchema = z.strictObject({
  title: line,
  office: line,
  purpose: z.string().max(4000),
  uses: statedUsesSchema.extend({ disease: z.string().max(300).optional() }).optional(),
  /** The simulation that supplies every setting that the form has no field for. */
  like: runIdSchema.nullable(),
  /** A study of this office, whose key and server the new one shares. `policy` is then optional, and replaces that study's. */
  after: officeIdSchema.optional(),
  /** True if the hospitals bring other patients than to the study that `after` names. */
  otherPatients: z.boolean().optional(),
  /** The options of a repeated study that the form has no field for. */
  hidden: hiddenOptionsSchema.optional(),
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
  /** True while the adapter follows differential privacy, because the user has not chosen it. */
  isAdapterDefault: z.boolean().optional(),
  /** A null `cut` means half of the model's layers, and a null `spf` that only the adapter is trained. */
  method: z.discriminatedUnion('kind', [
    z.strictObject({ kind: z.enum(['federated', 'shielded']) }),
    z.strictObject({
      kind: z.literal('split'),
      cut: z.int().min(1).max(1000).nullable(),
      spf: z.number().min(adapterOptions.spf.min).max(1).nullable(),
    }),
  ]),
  channel: termFieldsSchema.shape.channel,
  /** The token limit for texts. Null reads them in full. */
  maxTokens: z.int().min(8).nullable(),
  /** The hospital names as typed, one on each line. */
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
  secureAggregation: z.boolean(),
  modelFor: z.enum(modelOwners).optional(),
  queryLimit: termFieldsSchema.shape.queriesPerDay,
  epsilon: epsilonSchema.nullable(),
  /** True while ε is the default of an unattested server, which the user has neither changed nor confirmed. */
  isEpsilonDefault: z.boolean().optional(),
  /** The server of a simulated study runs on this computer (`here`) or elsewhere. That of a real study is `attested` or `unattested`. */
  serving: z.enum(['here', 'simulated', 'attested', 'unattested']),
  server: z.string().max(300),
  /** The text of the attestation policy that an attested server is checked against. */
  policy: z.string().max(maxPolicyBytes).nullable(),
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
  'padsOnSharedServer',
  'combination',
  'epsilonTask',
  'epsilonFewPatients',
  'epsilonUndescribed',
] as const;

/** A validation problem in one field of the form. `what` is the label or name at fault, or the key of the reason for a `combination`. */
const formProblemSchema = z.object({
  field: studyFormSchema
    .keyof()
    .exclude(['like', 'after', 'otherPatients', 'hidden', 'isAdapterDefault', 'isEpsilonDefault']),
  code: z.enum(problemCodes),
  what: z.string().default(''),
});
export type FormProblem = z.infer<typeof formProblemSchema>;

/** The terms that a form would produce, or a problem that can only be detected on this computer. */
export const studyDraftSchema = z.union([
  z.object({
    terms: termsSchema,
    /** Present if the study is based on a simulation. */
    differences: z.array(likeTopicSchema).optional(),
    /** Present if the hospitals need pad books of this size. */
    padBytes: z.number().optional(),
    /** Says what a further study omits, or what its hospitals will withhold. */
    notes: z.array(wordingSchema).optional(),
  }),
  z.object({ problem: formProblemSchema }),
]);
export type StudyDraft = z.infer<typeof studyDraftSchema>;

export const labelsOfForm = ({ task, labels }: StudyForm): StudyForm['labels'] =>
  (isGenerative(task) || hasFields(task) ? [] : labels)
    .map(({ name, meaning }) => ({ name: name.trim(), meaning: meaning.trim() }))
    .filter(({ name, meaning }) => name !== '' || meaning !== '');

export const isBinaryForm = (form: StudyForm): boolean => hasTwoClasses({ ...form, labels: labelsOfForm(form) });

const unlessBlank = (text: string | null | undefined): string | undefined => unlessDefault(text?.trim(), '');

/** Every option must have a field unless it is hidden. The field of `--schema` is `extracted`, which can also hold an unread file. */
type FieldOptions = StudyOptions & OptionValues<Exclude<CopiedOption, HiddenOption | 'schema'>>;

/** Returns the options that the fields state. A field that the form does not show for this task, model or method states nothing. */
export function optionsOfFields(form: StudyForm): FieldOptions {
  const { task, model, method, results, serving, modelFor } = form;
  const split = method.kind === 'split' ? method : undefined;
  const labels = labelsOfForm(form);
  const meanings = labels.flatMap(({ name, meaning }) => (meaning === '' ? [] : [[name, meaning] as const]));
  const isBinary = isBinaryForm(form);
  return {
    title: form.title.trim(),
    office: form.office.trim(),
    purpose: form.purpose.trim(),
    ...optionsOfUses({ ...form.uses, disease: unlessBlank(form.uses?.disease) }),
    task,
    labels: labels.map(({ name }) => name),
    meanings: meanings.length > 0 ? Object.fromEntries(meanings) : undefined,
    patientLevel: (form.patientLevel && classifiesOneText(task)) || undefined,
    question: unlessBlank(form.question),
    model,
    licence: unlessBlank(form.licence),
    adapter: isLinearExtractor(form) ? undefined : form.adapter,
    // The default cut depends on the model, so `planForm` replaces this lowest one.
    cut: split && (split.cut ?? 1),
    spf: split?.spf ?? undefined,
    shielded: method.kind === 'shielded' || undefined,
    channel: unlessDefault(form.channel, 'keystream'),
    maxTokens: form.maxTokens ?? undefined,
    hospitals: joinNames(namesOnLines(form.hospitals)),
    validators: joinNames(namesOnLines(form.validators)) || undefined,
    expectedRows: form.expectedRows,
    expectedTokens: form.expectedTokens,
    feasibility: form.feasibility || undefined,
    results,
    compareAlone: form.compareAlone || undefined,
    jsonFields: isGenerative(task) && results !== 'none' ? unlessBlank(form.jsonFields) : undefined,
    subgroups: isBinary && results !== 'none' ? unlessBlank(form.subgroups) : undefined,
    targetSensitivity: isBinary ? form.targetSensitivity : undefined,
    together: hasFields(task) || split ? undefined : form.together,
    secureAggregation: split ? undefined : form.secureAggregation || serving === 'unattested',
    modelFor,
    queryLimit: modelFor === 'server' ? form.queryLimit : undefined,
    epsilon: form.epsilon ?? undefined,
    differentialPrivacy: serving === 'unattested' && form.epsilon === null ? false : undefined,
    simulated: serving === 'here' || serving === 'simulated' || undefined,
    unattested: serving === 'unattested' || undefined,
  };
}

export const optionsOfForm = (form: StudyForm): StudyOptions =>
  withHiddenOptions(optionsOfFields(form), form.hidden).options;

/** States the fields as choices that the table of combinations can check. Hidden options give way, so they never block a choice. */
export const choicesOfForm = (form: StudyForm): Choices => choicesOfOptions(optionsOfFields(form));

/** States what the form trains, for estimating the cost of differential privacy. */
export const noisyForm = (form: StudyForm): Omit<NoisyRun, 'epsilon'> => ({
  task: form.task,
  labels: labelsOfForm(form).length,
  adapter: form.adapter,
  isAsked: unlessBlank(form.question) !== undefined,
  mode: form.method.kind === 'split' ? 'split' : form.together,
  hospitals: Math.max(2, namesOnLines(form.hospitals).length),
});

/** Returns why the form's ε cannot work, as long as it is only the default. */
export function epsilonObstacleOf(form: StudyForm): EpsilonObstacle | null {
  if (!form.isEpsilonDefault) return null;
  const describedLabels = labelsOfForm(form).filter(({ meaning }) => meaning !== '').length;
  return epsilonObstacle(noisyForm(form), { rows: form.expectedRows, describedLabels });
}

/** The field that shows a refusal which involves the setting. */
const fieldOf: Partial<Record<Setting, FormProblem['field']>> = {
  head: 'adapter',
  split: 'method',
  shielded: 'method',
  pad: 'channel',
  linearExtractor: 'model',
  fewHospitals: 'hospitals',
  tooFewForSum: 'hospitals',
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
  const hospitals = namesOnLines(form.hospitals);
  const validators = namesOnLines(form.validators);
  const wrong = nameProblem([...hospitals, ...validators]);
  const wrongIn = wrong && (wrong.at < hospitals.length ? 'hospitals' : 'validators');
  const server = form.server.trim();
  const obstacle = epsilonObstacleOf(form);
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
    ['epsilon', 'epsilonTask', obstacle?.kind === 'task'],
    ['epsilon', 'epsilonFewPatients', obstacle?.kind === 'fewPatients' && String(obstacle.needed)],
    ['epsilon', 'epsilonUndescribed', obstacle?.kind === 'undescribed'],
    ['server', 'badAddress', !isServerAddress(server) || !URL.canParse(server)],
    ['server', 'plainAddress', serving === 'here' && server.startsWith('wss:')],
    ['policy', 'noPolicy', serving === 'attested' && form.policy === null && form.after === undefined],
    ['channel', 'padsOnSharedServer', form.channel === 'pad' && form.after !== undefined],
  ];
  const found = all.flatMap(([field, code, what]) =>
    what === false || what === undefined ? [] : [{ field, code, what: what === true ? '' : what }],
  );
  return found.filter(({ field }, at) => found.findIndex((other) => other.field === field) === at);
}

/** Converts the form to flags. Labels and their meanings are left out, because they may contain the flags' separators. */
export const flagsOfForm = (form: StudyForm): Readonly<Record<string, unknown>> =>
  flagsOfOptions({ ...optionsOfForm(form), labels: undefined, meanings: undefined });
