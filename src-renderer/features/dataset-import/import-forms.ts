// What a person has filled in, page by page, until it is kept; and what is still wrong with it, by the same rules that the
// isolated process and the command line use. Pure.

import {
  dateProblems,
  hasPair,
  hasTarget,
  importAnswerSchemas,
  importPages,
  importSteps,
  hasLabelSets,
  labellingSplit,
  typedLabels,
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
      noun: 'row',
      description: '',
      licence: '',
    },
    fields: given.fields ?? { columns: {} },
    minimise: given.minimise ?? importAnswerSchemas.minimise.parse({}),
    identifiers: answers.identifiers ?? {
      sitePatterns: [],
      // Masking is never harder than keeping: what is found is masked unless a steward says otherwise.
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

export function stepsOfPage(page: ImportPage): readonly ImportStepId[] {
  return importSteps.filter((step) => step.page === page).map(({ id }) => id);
}

export const pageAfter = (page: ImportPage): ImportPage | null => importPages[importPages.indexOf(page) + 1] ?? null;
export const pageBefore = (page: ImportPage): ImportPage | null => importPages[importPages.indexOf(page) - 1] ?? null;

/** As it is answered: who decides later has filled in nothing else. */
const givenOf = (step: ImportStepId, forms: ImportForms): unknown =>
  step === 'permission' && forms.permission.when === 'later' ? { when: 'later' } : forms[step];

/** The answers of a page that are whole; what is not whole is left out. */
export function answersOf(page: ImportPage, forms: ImportForms): ImportAnswers {
  const whole = stepsOfPage(page).flatMap((step) => {
    const parsed = importAnswerSchemas[step].safeParse(givenOf(step, forms));
    return parsed.success ? [[step, parsed.data] as const] : [];
  });
  return Object.fromEntries(whole);
}

/** Whether every step of the page has an answer of the right shape. */
export function isWhole(page: ImportPage, forms: ImportForms): boolean {
  return stepsOfPage(page).every((step) => importAnswerSchemas[step].safeParse(givenOf(step, forms)).success);
}

/** What is wrong with a page as it is filled in now. Facts that its changes make old are not held against it. */
export function problemsOf(page: ImportPage, view: ImportView, forms: ImportForms): readonly ImportProblem[] {
  const given = answersOf(page, forms);
  const answers = { ...view.answers, ...given };
  const isChanged = stepsOfPage(page).some(
    (step) => JSON.stringify(given[step]) !== JSON.stringify(view.answers[step]),
  );
  const facts: ImportFacts =
    !isChanged || page === 'identifiers' || page === 'permission' || page === 'sign-off'
      ? view.facts
      : { ...view.facts, reading: page === 'split' ? view.facts.reading : null, split: null };
  return importSteps
    .filter((step) => step.page === page && answers[step.id] !== undefined)
    .flatMap(({ rules }) => rules({ answers, facts }));
}

/** Why the permission cannot last until the day that is filled in; null: it can, or no day is. */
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

/** Gives a column a use; the column that had it, where only one can, is left out. */
export function withUse(
  columns: ImportAnswer<'fields'>['columns'],
  name: string,
  use: ColumnUse,
  task?: ImportAnswer<'task'>['task'],
): ImportAnswer<'fields'>['columns'] {
  const isShared = use === 'answer' && task !== undefined && hasLabelSets(task);
  const others = Object.entries(columns).filter(([other, value]) => other !== name && (isShared || value !== use));
  return Object.fromEntries(use === 'leave-out' ? others : [...others, [name, use]]);
}

/** With the rows to be labelled here, and a share put aside to measure on. @param labels As they are typed; null: a column has the answer. */
export function withLabelling(
  { fields, split, typed }: Pick<ImportForms, 'fields' | 'split' | 'typed'>,
  labels: string | null,
): Pick<ImportForms, 'fields' | 'split'> {
  if (labels === null)
    return {
      fields: { columns: fields.columns },
      split: { ...split, split: importAnswerSchemas.split.parse({}).split },
    };
  const columns = Object.fromEntries(Object.entries(fields.columns).filter(([, use]) => use !== 'answer'));
  const toLabel = { question: typed['question'] ?? '', labels: typedLabels(typed['labels'] ?? labels), proposes: true };
  return { fields: { columns, toLabel }, split: { ...split, split: labellingSplit } };
}

/** How many columns reach training, are kept beside it, and are dropped. */
export function columnCounts(
  all: number,
  columns: ImportAnswer<'fields'>['columns'],
): { readonly used: number; readonly kept: number; readonly dropped: number } {
  const uses = Object.values(columns);
  const used = uses.filter((use) => use === 'text' || use === 'pair' || use === 'answer').length;
  const kept = uses.filter((use) => use === 'person' || use === 'date' || use === 'group').length;
  return { used, kept, dropped: all - used - kept };
}
