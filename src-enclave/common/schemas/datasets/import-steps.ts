// Defines the steps of a dataset import, their questions and their validation rules, which the terminal and the app's wizard share. The
// code is pure and platform-independent. The facts that it checks come from the enclave and hold no row content.

import { z } from 'zod';
import { sumBy } from '../../base/sums.ts';
import { columnUseSchema, datasetIdSchema, identifierDecisionSchema, permittedUseSchema } from './dataset.ts';
import { consentAnswerSchema, hasOpenDoubts, needsIdKind } from './consent-reading.ts';
import { listedColumns } from './file-join.ts';
import { openConsentValues } from './open-consent-values.ts';
import type { ImportFacts, RecordDates } from './import-facts.ts';
import { importProblemCodes } from './import-problem-codes.ts';
import { answerProblem, toLabelSchema } from './labelling.ts';
import { openDoubts } from './plausibility.ts';
import { lawfulBases, recordIdSchema, needsApproval } from './records.ts';
import { taskSchema } from '../recipe.ts';
import { hasFields, hasLabelSets, hasPair, specOf, isGenerative } from '../tasks/index.ts';
import { areListClasses } from '../tasks/multi-label/label-lists.ts';
import { openQuestions } from '../tasks/multi-label/label-values.ts';
import { labelValuesSchema } from '../tasks/multi-label/value-schemas.ts';
import { encodings, hiddenRowsChoices, sourceKinds } from './source-kinds.ts';
import { findingIdSchema, readSampleSchema, sampleState } from './text-sample.ts';
import { hasDates, schemaFileSchema } from '../tasks/fields/form.ts';
import { maxLabels } from '../tasks/max-labels.ts';
import { refusalCode } from './refusals.ts';
import { splitWarnings } from './split-warnings.ts';

const line = z.string().trim().min(1).max(300);
const count = z.int().nonnegative();

export const importPages = ['source', 'fields', 'identifiers', 'permission', 'split', 'sign-off'] as const;
export type ImportPage = (typeof importPages)[number];

const sourceAnswers = z.strictObject({
  kind: z.enum(sourceKinds).nullable().default(null),
  encoding: z.enum(encodings).nullable().default(null),
  delimiter: z.string().length(1).nullable().default(null),
  /** The workbook sheet to read. Null selects the first sheet that contains a table. */
  sheet: z.string().min(1).max(300).nullable().default(null),
  /** How to treat a workbook's hidden rows. If absent, the user is asked; without a user they are skipped and counted. */
  hiddenRows: z.enum(hiddenRowsChoices).optional(),
  /** For a folder of documents: the table to join, and its column with the file names. A null column says that there is none. */
  fileTable: z.string().min(1).max(4096).optional(),
  fileColumn: z.string().min(1).max(300).nullable().optional(),
  hasHeader: z.boolean().nullable().default(null),
  onRowError: z.enum(['skip', 'stop']).default('skip'),
});

const taskAnswers = z.strictObject({
  task: taskSchema,
  dataset: datasetIdSchema,
  title: line,
  /** The plural noun for the rows, such as "letters". */
  noun: z.string().trim().min(1).max(40).default('row'),
  description: z.string().trim().max(2000).default(''),
  licence: z.string().trim().max(300).default(''),
  /** Set if the user asked for a new version of `dataset`. Without it, the app never imports under an existing name. */
  isNewVersion: z.literal(true).optional(),
  /** Becomes the card's `source.fingerprint`. */
  fingerprint: z.hash('sha256').optional(),
});

const fieldsAnswers = z.strictObject({
  /** The role of each column. Columns that are not listed are left out, except the one that `recordId` names (see id-column.ts). */
  columns: z.record(z.string().max(300), columnUseSchema),
  recordId: z.string().min(1).max(300).optional(),
  /** A second table with several labels per row, as with --label-table, --label and --join. Only the terminal offers it. */
  labelTable: z.strictObject({ path: z.string().min(1), label: line, join: line }).optional(),
  /** What the values of coded label columns mean, as with --label-values. */
  labelValues: labelValuesSchema.optional(),
  /** The names of the positions of multi-hot vectors. */
  labelNames: z.array(line).max(maxLabels).optional(),
  /** For structured extraction: a JSON Schema or a REDCap data dictionary, or its path. By default the types are inferred. */
  schema: z.union([z.string().min(1), schemaFileSchema]).optional(),
  /** Present if no column has labels and people will label the rows in the app. */
  toLabel: toLabelSchema.optional(),
  ...consentAnswerSchema.shape,
  /** True if a model produced the labels. */
  isModelLabelled: z.boolean().optional(),
});

const minimiseAnswers = z.strictObject({
  mostRows: z.int().positive().nullable().default(null),
  /** Keeps only the rows whose date falls within these years. */
  years: z.strictObject({ from: z.int(), to: z.int() }).nullable().default(null),
  longestText: z.int().positive().nullable().default(null),
  /** True to merge labels that differ only in case, using the first spelling. If absent, the user is asked. */
  ignoreCase: z.boolean().optional(),
});

const sitePatternSchema = z.strictObject({
  name: z.string().trim().min(1).max(60),
  pattern: z.string().min(1).max(500),
  class: z.string(),
});

const maxSingleDecisions = 5000;

const identifiersAnswers = z.strictObject({
  sitePatterns: z.array(sitePatternSchema).max(50).default([]),
  /** The decision for each identifier class. A class that was found but not decided blocks the import. */
  decisions: z.record(z.string(), identifierDecisionSchema).default({}),
  /** Decisions on individual findings, by the ids from `imports.findings`. Each overrides the decision for its class. */
  findings: z
    .record(findingIdSchema, identifierDecisionSchema)
    .refine((singly) => Object.keys(singly).length <= maxSingleDecisions, `must hold at most ${maxSingleDecisions}`)
    .default({}),
  sample: readSampleSchema.nullable().default(null),
  /** A token classification model on this computer, whose findings are added to those of the rules. */
  model: z.string().min(1).max(200).nullable().default(null),
  /** The reason and the two responsible people, which are required to `keep` a class of identifiers or a single finding. */
  override: z.strictObject({ reason: line, decidedBy: line, confirmedBy: line }).nullable().default(null),
  /** Confirms the reading despite the plausibility check's doubts: true for any reading, or the `sample.of` of one reading. */
  confirmedReading: z.union([z.boolean(), z.string().max(100)]).optional(),
});

const permissionAnswers = z.discriminatedUnion('when', [
  /** The dataset is registered now, but cannot be used until a consent is recorded. */
  z.strictObject({
    when: z.literal('later'),
    /** Postpones the sign-off as well (see `unsignedImporter`), and names the person who imports the file. */
    unsigned: z.strictObject({ importedBy: line }).optional(),
  }),
  z
    .strictObject({
      when: z.literal('now'),
      hospital: line,
      study: recordIdSchema,
      approval: recordIdSchema.nullable().default(null),
      agreement: recordIdSchema.nullable().default(null),
      lawfulBasis: z.enum(lawfulBases),
      validUntil: z.iso.date(),
      permittedUse: permittedUseSchema,
    })
    .refine(({ approval, lawfulBasis }) => approval !== null || !needsApproval(lawfulBasis), {
      path: ['approval'],
      message: 'is required unless the data is public',
    }),
]);

const splitAnswers = z.strictObject({
  split: z
    .discriminatedUnion('kind', [
      z.strictObject({
        kind: z.literal('ratio'),
        train: z.number().positive(),
        validation: z.number().nonnegative(),
        test: z.number().positive(),
        seed: count.default(1),
      }),
      z.strictObject({ kind: z.literal('file'), path: z.string().min(1).max(4096) }),
    ])
    .default({ kind: 'ratio', train: 0.8, validation: 0.1, test: 0.1, seed: 1 }),
  /** How to treat near-duplicate rows in different parts of the split: refuse the import, or put them in the same part. */
  duplicates: z.enum(['refuse', 'one-side']).default('refuse'),
  /** Confirms a new version that lacks letters or corrections from the files that were added since the last import. */
  dropsLaterLetters: z.boolean().optional(),
});

const signOffAnswers = z.strictObject({
  name: line,
  statements: z.strictObject({ noOtherIdentifiers: z.boolean(), mayWithdraw: z.boolean() }),
  secondName: line.nullable().default(null),
});

/** The schema of each step's answers, in the order of the steps. */
export const importAnswerSchemas = {
  source: sourceAnswers,
  task: taskAnswers,
  fields: fieldsAnswers,
  minimise: minimiseAnswers,
  identifiers: identifiersAnswers,
  permission: permissionAnswers,
  split: splitAnswers,
  'sign-off': signOffAnswers,
} as const;

export const importAnswersSchema = z.strictObject(importAnswerSchemas).partial();
export type ImportAnswers = z.infer<typeof importAnswersSchema>;
export const importStepIdSchema = importAnswersSchema.keyof();
export const importStepIds = importStepIdSchema.options;
export type ImportStepId = z.infer<typeof importStepIdSchema>;
export type ImportAnswer<Id extends ImportStepId> = NonNullable<ImportAnswers[Id]>;

/** Numbers the name and the title of a new dataset if the name is `taken`, because it would otherwise replace that dataset. */
export function withFreeName(task: ImportAnswer<'task'>, taken: ReadonlySet<string>): ImportAnswer<'task'> {
  if (task.isNewVersion) return task;
  const numbered = (copy: number) =>
    copy === 1
      ? task
      : { ...task, dataset: `${task.dataset.slice(0, 56)}-${copy}`, title: `${task.title.slice(0, 290)} (${copy})` };
  let copy = 1;
  while (taken.has(numbered(copy).dataset)) copy++;
  return numbered(copy);
}

/** A problem that a validation rule found. The code that displays it supplies the wording; `args` are names and counts. */
export const importProblemSchema = z.object({
  step: importStepIdSchema,
  code: z.enum(importProblemCodes),
  args: z.record(z.string(), z.union([z.string(), z.number()])),
  /** False for a warning, which is shown but does not stop the import. */
  isBlocking: z.boolean(),
});
export type ImportProblem = z.infer<typeof importProblemSchema>;

type ImportState = { readonly answers: ImportAnswers; readonly facts: ImportFacts };

type ImportStep = {
  readonly id: ImportStepId;
  readonly page: ImportPage;
  /** Returns this step's problems, based on the facts known so far. */
  readonly rules: (state: ImportState) => readonly ImportProblem[];
};

type Args = Readonly<Record<string, string | number>>;

function problems(step: ImportStepId) {
  const found: ImportProblem[] = [];
  return {
    found,
    block: (code: ImportProblem['code'], args: Args = {}) => found.push({ step, code, args, isBlocking: true }),
    tell: (code: ImportProblem['code'], args: Args = {}) => found.push({ step, code, args, isBlocking: false }),
  };
}

const minPeople = 10;

/** True if hidden rows were found in the part of the source that has been read so far. */
export function hasHiddenRows({ source, reading }: ImportFacts): boolean {
  return [...(source?.notes ?? []), ...(reading?.notes ?? [])].some(({ code }) => code.startsWith('hidden-rows'));
}

function sourceRules({ facts: { source } }: ImportState): readonly ImportProblem[] {
  const { found, block } = problems('source');
  if (source?.join?.isOpen) block('join-open', { columns: listedColumns(source.join) });
  return found;
}

function fieldsRules({ answers, facts }: ImportState): readonly ImportProblem[] {
  const { found, block } = problems('fields');
  const columns = Object.entries(answers.fields?.columns ?? {});
  for (const name of [...columns.map(([own]) => own), answers.fields?.recordId ?? []].flat())
    if (facts.source?.columns.every((known) => known.name !== name)) block('unknown-column', { column: name });
  const namesOf = (use: string): string[] => columns.filter(([, value]) => value === use).map(([name]) => name);
  const task = answers.task?.task ?? 'classification';
  if (namesOf('text').length !== 1) block(namesOf('text').length === 0 ? 'no-text' : 'two-texts');
  if (hasPair(task) && namesOf('pair').length === 0) block('no-pair');
  if (!hasPair(task) && namesOf('pair').length > 0) block('pair-not-used');
  const hasLists = facts.source?.columns.some(
    ({ name, listed }) => listed !== undefined && namesOf('answer').includes(name),
  );
  if (hasLists === true && specOf(task).target.kind === 'class') block('answer-lists');
  const { positions } = facts.source?.columns.find(({ name }) => name === namesOf('answer')[0]) ?? {};
  const names = hasLabelSets(task) ? answers.fields?.labelNames : undefined;
  if (positions && names && (names.length !== positions || new Set(names).size < positions))
    block('label-names', { positions });
  const isJoined = hasLabelSets(task) && answers.fields?.labelTable !== undefined;
  const hasAnswer =
    isJoined || (hasFields(task) && answers.fields?.schema !== undefined) || namesOf('answer').length > 0;
  const unanswered = answerProblem(task, hasAnswer, answers.fields?.toLabel);
  if (hasFields(task) && unanswered?.[0] === 'no-answer') block('no-fields');
  else if (unanswered !== null) block(unanswered[0], unanswered[1]);
  for (const use of ['pair', 'answer', 'person', 'date', 'group'])
    if (namesOf(use).length > 1 && !(use === 'answer' && specOf(task).target.takesSeveralColumns))
      block('two-uses', { use });
  return found;
}

function consentProblems({ consent }: ImportFacts): readonly ImportProblem[] {
  const { found, block } = problems('minimise');
  const open = openConsentValues(consent?.values ?? []);
  if (open?.isUnanswered) block('consent-unanswered', open.args);
  else if (consent?.state === 'required') {
    const [column] = consent.unconfirmed;
    const rows = consent.rows.leftOut + consent.stored.rows;
    if (column === undefined) block('consent-unconfirmed');
    else block(refusalCode({ column, rows }), { column, rows });
  }
  if (consent !== undefined && hasOpenDoubts(consent))
    block(needsIdKind(consent.doubts) ? 'id-kind-needed' : 'consent-doubted');
  return found;
}

function minimiseRules({ answers, facts }: ImportState): readonly ImportProblem[] {
  const { found, block, tell } = problems('minimise');
  const { years } = answers.minimise ?? { years: null };
  if (years !== null && years.from > years.to) block('years-order');
  if (years !== null && !Object.values(answers.fields?.columns ?? {}).includes('date')) block('no-date-column');
  found.push(...consentProblems(facts));
  const { reading } = facts;
  if (reading === null) return found;
  const task = answers.task?.task ?? 'classification';
  const open = new Set(openQuestions(reading.labelValues, answers.fields?.labelValues).map(({ value }) => value));
  if (open.size > 0) block('label-values', { values: [...open].join(', ') });
  if (open.size > 0) return found;
  const read = reading.rows + reading.withoutText + reading.withoutLabel;
  const { withoutText, withoutLabel } = reading;
  if (reading.rows === 0 && reading.outsideWindow === 0 && !reading.withoutConsent && withoutText > 0) {
    block('no-whole-row', { withoutText, withoutAnswer: withoutLabel });
    return found;
  }
  if (reading.withoutLabel > read / 2)
    block('answer-empty', { percent: Math.round((100 * reading.withoutLabel) / read) });
  // The step on identifiers names the language as the cause.
  if (reading.rows === 0 && uncoveredLanguages(reading).length > 0) return found;
  if (reading.rows === 0) block('nothing-left');
  else if (!isGenerative(task) && !reading.form && answers.fields?.toLabel === undefined) {
    if (reading.labels === null) block('too-many-answers', { most: maxLabels });
    else if (reading.labels.length < specOf(task).target.minLabels) block('one-answer');
    else if (specOf(task).target.kind === 'class' && areListClasses(reading.labels.map(({ label }) => label)))
      block('answer-lists');
    else {
      const alike = new Set(reading.labels.map(({ label }) => label.normalize('NFKC').toLowerCase()));
      const others = reading.labels.length - alike.size;
      const report = answers.minimise?.ignoreCase === undefined ? block : tell;
      if (others > 0) report('answers-alike', { others, answers: reading.labels.length });
    }
  }
  if (reading.people !== null && reading.people < minPeople && reading.rows > 0)
    block('too-few-people', { people: reading.people, fewest: minPeople });
  return found;
}

function identifiersRules({ answers, facts }: ImportState): readonly ImportProblem[] {
  const { found, block, tell } = problems('identifiers');
  const { reading } = facts;
  if (reading === null) return found;
  if (openDoubts({ answers, facts }).length > 0) block('reading-unconfirmed');
  for (const { language, share } of uncoveredLanguages(reading))
    block('language-not-covered', { language, percent: Math.round(100 * share) });
  if (reading.languages.some(({ language, share }) => language === null && share > 0.5)) tell('language-unknown');
  const sample = sampleState({ answers, facts });
  if (reading.textsWithFindings > 0 && sample !== null) {
    if (sample.read < sample.wanted) tell('sample-unread', { read: sample.read, wanted: sample.wanted });
    const percent = Math.ceil(100 * sample.upperBoundShare);
    if (sample.textsLeft > 0) tell('sample-left', { texts: sample.textsLeft, read: sample.read, percent });
  }
  const undecided = undecidedClasses({ answers, facts });
  if (undecided.length > 0) block('undecided', { classes: undecided.join(', ') });
  const isKept = needsSecondSignature({ answers, facts });
  if (hasDates(reading.form) && !(isKept && answers.identifiers?.decisions['date'] === 'keep')) block('dates-needed');
  const override = answers.identifiers?.override ?? null;
  if (reading.recordIds && override === null)
    block('record-ids-identify', { column: answers.fields?.recordId ?? '', classes: reading.recordIds.class });
  else if (isKept && override === null) block('override-needed');
  if (isKept && override !== null && isSamePerson(override.decidedBy, override.confirmedBy))
    block('override-same-person');
  return found;
}

/** Returns the identifier classes with findings that have been decided neither by class nor individually. */
export function undecidedClasses({ answers, facts }: ImportState): readonly string[] {
  const decisions = answers.identifiers?.decisions ?? {};
  return (facts.reading?.identifiers ?? [])
    .filter(({ class: name, findings }) => decisions[name] === undefined && findings > (facts.singly[name] ?? 0))
    .map((entry) => entry.class);
}

/** The languages (ISO 639-1) whose formats, names and places the identifier check recognises. */
export const coveredLanguages: readonly string[] = ['en', 'fr', 'de', 'es', 'zh'];
export const isCoveredLanguage = (code: string): boolean => coveredLanguages.includes(new Intl.Locale(code).language);
const maxUncoveredShare = 0.2;

/** If too many texts are in languages that the check does not cover, returns the commonest of them with their total share. */
export function uncoveredLanguages({ languages }: Pick<NonNullable<ImportFacts['reading']>, 'languages'>) {
  const uncovered = languages.flatMap(({ language, share }) =>
    language === null || isCoveredLanguage(language) ? [] : { language, share },
  );
  const share = sumBy(uncovered, (one) => one.share);
  return share > maxUncoveredShare ? uncovered.slice(0, 1).map(({ language }) => ({ language, share })) : [];
}

export function isSamePerson(first: string, second: string): boolean {
  const plain = (name: string): string => name.trim().normalize('NFKC').toLowerCase();
  return plain(first) === plain(second);
}

/** Returns the date problems for which registry/records.ts would reject the record, so they can be shown before signing. */
export function dateProblems(validUntil: string, { approvalEnds, today }: RecordDates): readonly ImportProblem[] {
  const { found, block } = problems('permission');
  if (approvalEnds !== null && validUntil > approvalEnds) block('outlives-approval', { approval: approvalEnds });
  if (today !== null && validUntil < today) block('permission-over', { until: validUntil });
  return found;
}

function permissionRules({ answers, facts }: ImportState): readonly ImportProblem[] {
  const { found, tell } = problems('permission');
  const { permission } = answers;
  if (permission?.when === 'later') tell('permission-later');
  if (permission?.when !== 'now') return found;
  if (facts.records === null) return found;
  found.push(...dateProblems(permission.validUntil, facts.records));
  const { approvalEnds, studyEnds } = facts.records;
  if (approvalEnds !== null && studyEnds !== null && approvalEnds < studyEnds)
    tell('approval-ends-before-study', { approval: approvalEnds, study: studyEnds });
  return found;
}

function splitRules({ answers, facts }: ImportState): readonly ImportProblem[] {
  const { found, block, tell } = problems('split');
  const { split } = facts;
  if (split === null) return found;
  if (split.rows.train === 0) block('nothing-left');
  if (split.rows.test === 0) block('no-test-rows');
  if (split.exactPairsAcross + split.nearPairsAcross > 0)
    block('duplicates-across', { exact: split.exactPairsAcross, near: split.nearPairsAcross });
  if (split.laterLetters !== undefined) {
    const report = answers.split?.dropsLaterLetters ? tell : block;
    report('later-letters', { ...split.laterLetters, files: split.laterLetters.files.join(', ') });
  }
  for (const warning of splitWarnings(split, facts, answers.split?.split.kind === 'file')) tell(...warning);
  const small = facts.reading?.labels?.filter(({ rows }) => rows < 10) ?? [];
  if (small.length > 0) tell('small-group', { labels: small.length });
  return found;
}

function signOffRules(state: ImportState): readonly ImportProblem[] {
  const { found, block } = problems('sign-off');
  const signOff = state.answers['sign-off'];
  if (signOff === undefined) return found;
  if (!signOff.statements.noOtherIdentifiers || !signOff.statements.mayWithdraw) block('statements-unticked');
  if (needsSecondSignature(state) && signOff.secondName === null) block('second-signature');
  if (signOff.secondName !== null && isSamePerson(signOff.name, signOff.secondName)) block('second-signature-same');
  return found;
}

/** True if any identifiers are kept unredacted, whether a whole class, single findings or the record IDs. */
export function needsSecondSignature({ answers, facts }: ImportState): boolean {
  const { decisions = {}, findings = {} } = answers.identifiers ?? {};
  return (
    Boolean(facts.reading?.recordIds) ||
    Object.values(findings).includes('keep') ||
    (facts.reading?.identifiers.some((entry) => entry.findings > 0 && decisions[entry.class] === 'keep') ?? false)
  );
}

/**
 * Returns the name of the person who registers the dataset without a sign-off, or null if a sign-off is given or required. It can be
 * postponed only for rows that are labelled in the app or have a defined form, and only if no identifier is kept.
 */
export function unsignedImporter(state: ImportState): string | null {
  const { permission, fields, 'sign-off': signOff } = state.answers;
  const hasForm = fields?.schema !== undefined && hasFields(state.answers.task?.task ?? 'classification');
  const canWait = signOff === undefined && (hasForm || fields?.toLabel !== undefined) && !needsSecondSignature(state);
  return canWait && permission?.when === 'later' ? (permission.unsigned?.importedBy ?? null) : null;
}

const none = (): readonly ImportProblem[] => [];

export const importSteps: readonly ImportStep[] = [
  { id: 'source', page: 'source', rules: sourceRules },
  { id: 'task', page: 'source', rules: none },
  { id: 'fields', page: 'fields', rules: fieldsRules },
  { id: 'minimise', page: 'fields', rules: minimiseRules },
  { id: 'identifiers', page: 'identifiers', rules: identifiersRules },
  { id: 'permission', page: 'permission', rules: permissionRules },
  { id: 'split', page: 'split', rules: splitRules },
  { id: 'sign-off', page: 'sign-off', rules: signOffRules },
];

/** Returns all problems and warnings in step order, including one for each unanswered step. */
export function importProblems(state: ImportState): readonly ImportProblem[] {
  const postponed = unsignedImporter(state) === null ? null : 'sign-off';
  return importSteps.flatMap(({ id, rules }) =>
    state.answers[id] === undefined && id !== postponed
      ? [{ step: id, code: 'unanswered' as const, args: {}, isBlocking: true }]
      : rules(state),
  );
}

/** Returns the first step that is unanswered or has a blocking problem, or null if all steps are complete. */
export function currentStep(state: ImportState): ImportStepId | null {
  return importProblems(state).find(({ isBlocking }) => isBlocking)?.step ?? null;
}
