// Shows on the terminal how the patients' consent is read from a file, and lets the steward confirm or change that.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import {
  consentReadingWords,
  idKindChoices,
  readingFacts,
  sayReadingDoubts,
  sayReadingResult,
  valueFacts,
  whoseIdsChoices,
} from '../../../common/i18n/consent-reading-messages.ts';
import {
  type ConsentAnswer,
  type ConsentFindings,
  type ConsentValue,
  cellMeanings,
  confirmationOf,
  draftOf,
  listKinds,
  meaningChoices,
  unansweredIn,
  withColumn,
  withMeanings,
  withoutSource,
} from '../../../common/schemas/datasets/consent-reading.ts';
import { fhirRefusals } from '../../../common/schemas/datasets/refusals.ts';
import { printable } from '../invocation.ts';
import type { Prompter } from '../prompter.ts';

const words = consentReadingWords.en;

export function describeConsentReading(findings: ConsentFindings | undefined, dataset: string): readonly string[] {
  if (findings === undefined) return [];
  const lineOf = ({ term, value }: { term: string; value: string }): string => `${term}: ${value}`;
  // The counts would change with the missing answers.
  const result =
    unansweredIn(findings.values).length > 0
      ? []
      : [
          ...readingFacts(findings, dataset, 'en').map(lineOf),
          ...sayReadingResult(findings, 'en'),
          ...sayReadingDoubts(findings, 'en').map((doubt) => `warning: ${doubt}`),
        ];
  const details = [...valueFacts(findings, 'en').map(lineOf), ...result];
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

type SourceChoices = { readonly columns: readonly string[]; readonly hasPatientIds: boolean; readonly isFhir: boolean };

/** Asks where the consent is recorded. A source is returned as a draft, so that its counts are shown before it is confirmed. */
export async function askConsentSource(
  { columns, hasPatientIds, isFhir }: SourceChoices,
  prompter: Prompter,
): Promise<ConsentAnswer> {
  const lists = hasPatientIds ? listKinds : [];
  const choices = [
    { name: words.sources.none, value: 'none' },
    { name: words.choose, value: 'column' },
    ...(isFhir ? [{ name: words.sources.fhir, value: 'fhir' }] : []),
    ...lists.map((value) => ({ name: words.lists[value], value })),
  ];
  const chosen = await prompter.select(words.where, choices, isFhir ? 'fhir' : 'none');
  if (chosen === 'fhir') return { consent: { fhir: true, isDraft: true } };
  const list = lists.find((kind) => kind === chosen);
  if (list !== undefined) {
    const path = await prompter.input('Path to the list, with one patient ID on each line', undefined, (text) =>
      existsSync(text.trim()) ? null : 'This file does not exist.',
    );
    return { consent: { [list]: resolve(path.trim()), isDraft: true } };
  }
  const column = chosen === 'column' ? await askColumn(words.choose, columns, prompter) : undefined;
  return { consent: column === undefined ? { isNotInFile: true } : { columns: [{ column }], isDraft: true } };
}

/** A value without a meaning starts at "undecided", so that pressing Enter lets nobody in. */
async function askMeanings(answer: ConsentAnswer, values: readonly ConsentValue[], prompter: Prompter) {
  let answered = answer;
  for (const { column, group, value, meaning, rows } of values) {
    const choices = meaningChoices(value, column, group).map((id) => ({ value: id, name: words.meanings[id] }));
    const question = `${words.meaningOf({ value: printable(value || words.empty) })} (${words.rows({ count: rows })})`;
    const chosen = await prompter.select(question, choices, meaning ?? 'undecided');
    answered = withMeanings(answered, column, { [value]: cellMeanings.find((one) => one === chosen) ?? 'undecided' });
  }
  return answered;
}

/** Asks whether each source of these values records consent, and if so, what the values mean. */
async function askSources(answer: ConsentAnswer, values: readonly ConsentValue[], prompter: Prompter) {
  let answered = answer;
  for (const [source, own] of Map.groupBy(values, ({ column }) => column)) {
    const question =
      source === fhirRefusals.consent
        ? `${words.fhir}?`
        : `Does “${printable(source)}” record the patients’ consent to this use?`;
    answered = (await prompter.confirm(question, true))
      ? await askMeanings(answered, own, prompter)
      : withoutSource(answered, source);
  }
  return answered;
}

async function askChanges(
  { dataset, answer, findings, columns }: Question,
  prompter: Prompter,
): Promise<ConsentAnswer> {
  const { reading, idKind } = findings;
  let draft = await askSources(draftOf(answer, findings), findings.values, prompter);
  for (const read of draft.consent?.columns ?? []) {
    const column = printable(read.column);
    const isAbsent = findings.values.every((one) => one.column !== read.column);
    draft =
      isAbsent && !(await prompter.confirm(`Keep reading “${column}” in later files?`, true))
        ? withoutSource(draft, read.column)
        : withColumn(draft, {
            ...read,
            dateColumn: await askColumn(words.dateColumn({ column }), columns, prompter, read.dateColumn),
          });
  }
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
  const unanswered = unansweredIn(question.findings.values);
  if (unanswered.length > 0) return await askSources(draftOf(question.answer, question.findings), unanswered, prompter);
  const kinds = whoseIdsChoices(question.findings, question.dataset, 'en');
  if (kinds.length > 0) {
    const draft = draftOf(question.answer, question.findings);
    const offered = kinds.map(({ id, title }) => ({ name: printable(title), value: id }));
    return { ...draft, consent: { ...draft.consent, idKind: await prompter.select(words.whoseIds.question, offered) } };
  }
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
