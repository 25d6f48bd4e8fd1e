// Words what a reading of the patients' consent has found, for the terminal and the app.

import { type ConsentFindings, consentRemarks } from '../schemas/datasets/consent-reading.ts';
import { consentStatusSchema, hospitalIdKind, ownIdKind } from '../schemas/datasets/patient-consent.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { messagesOf, renderMessage, sentence } from './sentence.ts';

export const consentReadingWords = messagesOf('consentReading');

export const doubtSentence = (doubt: ConsentFindings['doubts'][number]) =>
  sentence(`consentReading.doubts.${doubt.kind}`, doubt);

export const sayReadingDoubts = (
  { doubts }: Pick<ConsentFindings, 'doubts'>,
  language: ResultLanguage,
): readonly string[] => doubts.map((doubt) => renderMessage(doubtSentence(doubt), language));

/** Returns the dataset's two usual kinds of patient ID, and the present one if it is another. */
export function idKindChoices(dataset: string, present: string, language: ResultLanguage) {
  const { hospital, own } = consentReadingWords[language].idKinds;
  const usual = [
    { id: hospitalIdKind, label: hospital },
    { id: ownIdKind(dataset), label: own },
  ];
  return usual.some(({ id }) => id === present) ? usual : [...usual, { id: present, label: present }];
}

type Fact = { readonly term: string; readonly value: string };

/** Describes the reading's sources and the numbers of patients, as terms with their values. */
export function readingFacts(findings: ConsentFindings, dataset: string, language: ResultLanguage): readonly Fact[] {
  const { reading, values, lists, idKind, patients } = findings;
  const words = consentReadingWords[language];
  const meaningsIn = (column: string) =>
    values
      .filter((one) => one.column === column)
      .map(
        ({ value, meaning, rows }) =>
          `${value || words.empty} → ${words.meanings[meaning]} (${words.rows({ count: rows })})`,
      );
  const counts = consentStatusSchema.options.flatMap((status) =>
    patients[status] === 0 ? [] : words.statuses[status]({ count: patients[status] }),
  );
  const kinds = idKind === null ? [] : idKindChoices(dataset, idKind, language);
  return [
    ...(reading.columns ?? []).map(({ column, dateColumn }) => ({
      term: dateColumn === undefined ? words.column({ column }) : words.datedColumn({ column, dateColumn }),
      value: meaningsIn(column).join('; '),
    })),
    { term: words.resources, value: reading.fhir ? words.areRead : '' },
    { term: words.restricted, value: reading.securityLabels ? words.handling['leave-out'] : '' },
    ...lists.map(({ kind, fileName }) => ({ term: words.lists[kind], value: fileName })),
    { term: words.withoutDecision, value: reading.withoutDecision ? words.handling[reading.withoutDecision] : '' },
    { term: words.idKind, value: kinds.find(({ id }) => id === idKind)?.label ?? '' },
    { term: words.patients, value: counts.join(', ') },
  ].filter(({ value }) => value !== '');
}

/** Returns the sentences that follow the numbers of patients. */
export function sayReadingResult(
  { rows, stored, remarks, values, idKind }: ConsentFindings,
  language: ResultLanguage,
): readonly string[] {
  const words = consentReadingWords[language];
  return [
    words.leftOut(rows),
    ...(stored.rows > 0 ? [words.stored(stored)] : []),
    ...(idKind === null ? [words.withoutIds] : []),
    ...values.flatMap(({ column, value, meaning, isNew }) =>
      isNew ? words.newValue({ column, value, meaning: words.meanings[meaning] }) : [],
    ),
    ...consentRemarks.flatMap((remark) => {
      const count = remarks[remark] ?? 0;
      return count > 0 ? words.remarks[remark]({ count }) : [];
    }),
  ];
}
