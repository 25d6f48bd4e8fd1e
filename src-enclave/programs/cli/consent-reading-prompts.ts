// Shows on the terminal how the patients' consent is read from a file, and lets the steward confirm or change that.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import {
  consentReadingWords,
  idKindChoices,
  readingFacts,
  sayReadingDoubts,
  sayReadingResult,
} from '../../common/i18n/consent-reading-messages.ts';
import {
  type CellMeaning,
  type ConsentAnswer,
  type ConsentFindings,
  cellMeanings,
  confirmationOf,
  consentCandidates,
  draftOf,
  listKinds,
  withColumn,
  withoutSource,
} from '../../common/schemas/datasets/consent-reading.ts';
import { fhirRefusals } from '../../common/schemas/datasets/refusals.ts';
import { printable } from './invocation.ts';
import type { Prompter } from './prompter.ts';

const words = consentReadingWords.en;

export function describeConsentReading(findings: ConsentFindings | undefined, dataset: string): readonly string[] {
  if (findings === undefined) return [];
  const details = [
    ...readingFacts(findings, dataset, 'en').map(({ term, value }) => `${term}: ${value}`),
    ...sayReadingResult(findings, 'en'),
    ...sayReadingDoubts(findings, 'en').map((doubt) => `warning: ${doubt}`),
  ];
  return [
    findings.state === 'confirmed' ? words.confirmed : words.proposed,
    ...details.map((line) => `  ${printable(line)}`),
  ];
}

type Question = {
  readonly dataset: string;
  readonly answer: ConsentAnswer;
  readonly findings: ConsentFindings;
  /** The names of the file's columns. */
  readonly columns: readonly string[];
};

/** Returns undefined if the user chooses none. */
async function askColumn(
  message: string,
  columns: readonly string[],
  prompter: Prompter,
  given = '',
): Promise<string | undefined> {
  const choices = [{ name: 'none', value: '' }, ...columns.map((name) => ({ name, value: name }))];
  return (await prompter.select(message, choices, given)) || undefined;
}

/** Asks where the consent is recorded. The answer is a draft, so that its counts are shown before it is confirmed. */
export async function askConsentSource(
  all: readonly { readonly name: string }[],
  uses: Readonly<Record<string, string>>,
  prompter: Prompter,
): Promise<ConsentAnswer> {
  const lists = Object.values(uses).includes('person') ? listKinds : [];
  const choices = [
    { name: 'Propose one if the file seems to have it', value: 'find' },
    { name: 'A column that I choose', value: 'column' },
    ...lists.map((value) => ({ name: words.lists[value], value })),
  ];
  const chosen = await prompter.select('Source of the patients’ consent', choices, 'find');
  const list = lists.find((kind) => kind === chosen);
  if (list !== undefined) {
    const path = await prompter.input('Path to the list, with one patient ID on each line', undefined, (text) =>
      existsSync(text.trim()) ? null : 'This file does not exist.',
    );
    return { consent: { [list]: resolve(path.trim()), isDraft: true } };
  }
  const column =
    chosen === 'column' ? await askColumn(words.choose, consentCandidates(all, uses), prompter) : undefined;
  return column === undefined ? {} : { consent: { columns: [{ column }], isDraft: true } };
}

async function askMeanings(given: Readonly<Record<string, CellMeaning>>, prompter: Prompter) {
  const choices = cellMeanings.map((value) => ({ value, name: words.meanings[value] }));
  const meanings = new Map<string, CellMeaning>();
  for (const [value, meaning] of Object.entries(given)) {
    const chosen = await prompter.select(words.meaningOf({ value: printable(value || words.empty) }), choices, meaning);
    meanings.set(value, cellMeanings.find((one) => one === chosen) ?? meaning);
  }
  return Object.fromEntries(meanings);
}

async function askChanges(
  { dataset, answer, findings, columns }: Question,
  prompter: Prompter,
): Promise<ConsentAnswer> {
  const { reading, idKind } = findings;
  let draft = draftOf(answer, findings);
  for (const { column, values = {}, dateColumn } of draft.consent?.columns ?? [])
    draft = (await prompter.confirm(`Does “${printable(column)}” record the patients’ consent to this use?`, true))
      ? withColumn(draft, {
          column,
          values: await askMeanings(values, prompter),
          dateColumn: await askColumn(words.dateColumn, columns, prompter, dateColumn),
        })
      : withoutSource(draft, column);
  if (reading.fhir && !(await prompter.confirm(`${words.fhir}?`, true)))
    draft = withoutSource(draft, fhirRefusals.consent);
  if (reading.securityLabels && !(await prompter.confirm(`${words.securityLabels}?`, true)))
    draft = withoutSource(draft, fhirRefusals.restricted);
  const added = await askColumn(words.addColumn, columns, prompter);
  if (added !== undefined) draft = withColumn(draft, { column: added });
  const consent = { ...draft.consent };
  if (findings.isOptIn)
    consent.withoutDecision = (await prompter.confirm(
      `${words.leaveOutUnknown}?`,
      reading.withoutDecision === 'leave-out',
    ))
      ? 'leave-out'
      : 'use';
  if (idKind !== null) {
    const kinds = idKindChoices(dataset, idKind, 'en').map(({ id, label }) => ({ name: label, value: id }));
    consent.idKind = await prompter.select(words.idKind, kinds, idKind);
  }
  return { ...draft, consent };
}

/** Returns the confirmed answer, a changed one that must be counted and shown again, or null if the steward stops. */
export async function askConsentReading(question: Question, prompter: Prompter): Promise<ConsentAnswer | null> {
  const hasDoubts = question.findings.doubts.length > 0;
  const choices = [
    { name: hasDoubts ? words.confirmDoubts : words.confirm, value: 'confirm' },
    { name: words.change, value: 'change' },
    { name: 'Stop without storing anything', value: 'stop' },
  ];
  const chosen = await prompter.select(
    'Is the patients’ consent read correctly?',
    choices,
    hasDoubts ? 'stop' : 'confirm',
  );
  if (chosen === 'stop') return null;
  return chosen === 'confirm'
    ? confirmationOf(question.answer, question.findings)
    : await askChanges(question, prompter);
}
