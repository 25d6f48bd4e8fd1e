// Pure functions that build and validate the import wizard's form state. Validation uses the same rules as the enclave and the command
// line.

import {
  dateProblems,
  hasPair,
  hasTarget,
  importAnswerSchemas,
  importPages,
  importSteps,
  labellingSplit,
  slugOf,
  typedLabels,
  withFreeName,
  type ColumnUse,
  type GovernanceRecord,
  type ImportAnswer,
  type ImportAnswers,
  type ImportFacts,
  type ImportForms,
  type ImportPage,
  type ImportProblem,
  type ImportStepId,
  type ImportView,
  type PermissionForm,
  specOf,
} from '../../../src-main/contract/index.ts';
import { recordDates } from '../governance/record-facts.ts';

const noPermission: PermissionForm = {
  when: null,
  hospital: '',
  study: null,
  approval: null,
  lawfulBasis: null,
  validUntil: '',
  permittedUse: [{ code: 'DUO:0000006', value: null }],
};

export function formsOf({ answers, suggestions }: ImportView, hospital: string): ImportForms {
  const given: ImportAnswers = { ...suggestions, ...answers };
  const { permission } = answers;
  return {
    source: given.source ?? importAnswerSchemas.source.parse({}),
    task: given.task ?? {
      task: 'classification',
      dataset: '',
      title: '',
      noun: 'rows',
      description: '',
      licence: '',
    },
    fields: given.fields ?? { columns: {} },
    minimise: given.minimise ?? importAnswerSchemas.minimise.parse({ ignoreCase: true }),
    identifiers: answers.identifiers ?? {
      sitePatterns: [],
      // Identifiers that were found are redacted by default, so that redacting them never takes the data steward more effort than keeping
      // them.
      decisions: suggestions.identifiers?.decisions ?? {},
      findings: {},
      sample: null,
      model: null,
      override: null,
    },
    permission:
      permission === undefined
        ? { ...noPermission, hospital }
        : permission.when === 'later'
          ? { ...noPermission, hospital, when: 'later' }
          : permission,
    split: given.split ?? importAnswerSchemas.split.parse({}),
    'sign-off': given['sign-off'] ?? {
      name: '',
      statements: { noOtherIdentifiers: false, mayWithdraw: false },
      secondName: null,
    },
    typed: {},
  };
}

/** Changes the title. A new dataset also gets its name for the command line from the title, with a number if that name is `taken`. */
export function withTitle(task: ImportForms['task'], title: string, taken: ReadonlySet<string>): ImportForms['task'] {
  if (task.isNewVersion) return { ...task, title };
  const { dataset } = withFreeName({ ...task, dataset: slugOf(title) || 'dataset' }, taken);
  return { ...task, title, dataset };
}

function stepsOfPage(page: ImportPage): readonly ImportStepId[] {
  return importSteps.filter((step) => step.page === page).map(({ id }) => id);
}

/** True if the page and all pages before it are answered. Some answers are sent early, before the user has seen their page. */
export function isPageDone(page: ImportPage, answers: ImportAnswers): boolean {
  const upToPage = importPages.slice(0, importPages.indexOf(page) + 1);
  // The quick start answers the pages from the identifiers onwards without showing them.
  const isQuickStart = answers.permission?.when === 'later' && answers.permission.unsigned !== undefined;
  if (isQuickStart && upToPage.includes('identifiers')) return false;
  return upToPage.flatMap((each) => stepsOfPage(each)).every((step) => answers[step] !== undefined);
}

const shortPages: ReadonlySet<ImportPage> = new Set(['fields', 'identifiers', 'sign-off']);

/** Returns the wizard's pages. A short import includes another page only while the user is on it. */
export const pagesOf = ({ isShort }: Pick<ImportForms, 'isShort'>, current: ImportPage): readonly ImportPage[] =>
  importPages.filter((page) => !isShort || page === current || shortPages.has(page));

/** Returns the value to submit for a step. If the permission is deferred, its other fields are omitted. */
const givenOf = (step: ImportStepId, forms: ImportForms): unknown =>
  step === 'permission' && forms.permission.when === 'later' ? { when: 'later' } : forms[step];

/** Returns the values of a page's steps that pass their schema. Incomplete steps are omitted. */
export function answersOf(page: ImportPage, forms: ImportForms): ImportAnswers {
  const whole = stepsOfPage(page).flatMap((step) => {
    const parsed = importAnswerSchemas[step].safeParse(givenOf(step, forms));
    return parsed.success ? [[step, parsed.data] as const] : [];
  });
  return Object.fromEntries(whole);
}

/** Returns true if every step on the page passes its schema. */
export function isWhole(page: ImportPage, forms: ImportForms): boolean {
  return stepsOfPage(page).every((step) => importAnswerSchemas[step].safeParse(givenOf(step, forms)).success);
}

export function hasUnsavedChanges(page: ImportPage, view: ImportView, forms: ImportForms): boolean {
  const given = answersOf(page, forms);
  return stepsOfPage(page).some((step) => JSON.stringify(given[step]) !== JSON.stringify(view.answers[step]));
}

/** Returns the problems of a page as it is currently filled in. Facts that its unsaved changes have made stale are ignored. */
export function problemsOf(page: ImportPage, view: ImportView, forms: ImportForms): readonly ImportProblem[] {
  const given = answersOf(page, forms);
  const answers = { ...view.answers, ...given };
  const isChanged = hasUnsavedChanges(page, view, forms);
  const facts: ImportFacts =
    !isChanged || page === 'identifiers' || page === 'permission' || page === 'sign-off'
      ? view.facts
      : { ...view.facts, reading: page === 'split' ? view.facts.reading : null, split: null, consent: undefined };
  return importSteps
    .filter((step) => step.page === page && answers[step.id] !== undefined)
    .flatMap(({ rules }) => rules({ answers, facts }));
}

/** Returns why the permission cannot last until the entered date, or null if it can or no date is entered. */
export function dateProblem(form: PermissionForm, records: readonly GovernanceRecord[]): ImportProblem | null {
  return form.validUntil === '' ? null : (dateProblems(form.validUntil, recordDates(form, records))[0] ?? null);
}

export function usesFor(task: ImportAnswer<'task'>['task']): readonly ColumnUse[] {
  return [
    'text',
    ...(hasPair(task) ? (['pair'] as const) : []),
    ...(hasTarget(task) ? (['answer'] as const) : []),
    'person',
    'date',
    'group',
    'leave-out',
  ];
}

/** Assigns a role to a column. If only one column can have that role, the column that had it before is left out. */
export function withUse(
  columns: ImportAnswer<'fields'>['columns'],
  name: string,
  use: ColumnUse,
  task?: ImportAnswer<'task'>['task'],
): ImportAnswer<'fields'>['columns'] {
  const isShared = use === 'answer' && task !== undefined && specOf(task).target.takesSeveralColumns;
  const others = Object.entries(columns).filter(([other, value]) => other !== name && (isShared || value !== use));
  return Object.fromEntries(use === 'leave-out' ? others : [...others, [name, use]]);
}

/**
 * Switches the import to labelling in the app, with a share of the rows held out as a test set.
 * @param labels The label names as typed, or null to switch back to reading labels from a column.
 */
export function withLabelling(
  { fields, split, typed }: Pick<ImportForms, 'fields' | 'split' | 'typed'>,
  labels: string | null,
): Pick<ImportForms, 'fields' | 'split'> {
  const { recordId, consent, notConsent } = fields;
  if (labels === null)
    return {
      fields: { columns: fields.columns, recordId, consent, notConsent },
      split: { ...split, split: importAnswerSchemas.split.parse({}).split },
    };
  const columns = Object.fromEntries(Object.entries(fields.columns).filter(([, use]) => use !== 'answer'));
  const toLabel = {
    question: typed['question'] ?? '',
    description: typed['description']?.trim() || undefined,
    labels: typedLabels(typed['labels'] ?? labels),
    proposes: true,
  };
  return { fields: { columns, recordId, consent, notConsent, toLabel }, split: { ...split, split: labellingSplit } };
}

/** Counts the columns that are used for training, kept as metadata and dropped. */
export function columnCounts(
  all: number,
  columns: ImportAnswer<'fields'>['columns'],
  ids: readonly string[] = [],
): { readonly used: number; readonly kept: number; readonly dropped: number } {
  const uses = Object.values(columns);
  const used = uses.filter((use) => use === 'text' || use === 'pair' || use === 'answer').length;
  const onlyIds = ids.filter((name) => (columns[name] ?? 'leave-out') === 'leave-out');
  const kept = onlyIds.length + uses.filter((use) => use === 'person' || use === 'date' || use === 'group').length;
  return { used, kept, dropped: all - used - kept };
}
