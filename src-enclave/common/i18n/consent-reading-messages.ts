// Words what a reading of the patients' consent has found, for the terminal and the app.

import {
  type ConsentFindings,
  type ConsentReading,
  type ConsentValue,
  consentRemarks,
} from '../schemas/datasets/consent-reading.ts';
import { fhirRefusals } from '../schemas/datasets/refusals.ts';
import {
  type LetterPlaces,
  consentStatusSchema,
  hospitalIdKind,
  ownIdKind,
} from '../schemas/datasets/patient-consent.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { messagesOf, renderMessage, sentence, type Sentence } from './sentence.ts';

export const consentReadingWords = messagesOf('consentReading');

export const doubtSentence = (doubt: ConsentFindings['doubts'][number]): Sentence => ({
  code: `consentReading.doubts.${doubt.kind}`,
  args: doubt,
});

export const sayReadingDoubts = (
  { doubts }: Pick<ConsentFindings, 'doubts'>,
  language: ResultLanguage,
): readonly string[] => doubts.map((doubt) => renderMessage(doubtSentence(doubt), language));

/** Follows a sentence that counts the patients. */
export const letterPlaceSentences = (places: LetterPlaces = []) =>
  places.map(({ fileName, rows }) => sentence('consentReading.letterPlaces', { fileName, rows: rows.map(String) }));

export const sayLetterPlaces = (places: LetterPlaces | undefined, language: ResultLanguage): readonly string[] =>
  letterPlaceSentences(places).map((one) => renderMessage(one, language));

/** Returns the dataset's two usual kinds of patient ID, and the present one if it is another. */
export function idKindChoices(dataset: string, present: string, language: ResultLanguage) {
  const { hospital, own } = consentReadingWords[language].idKinds;
  const usual = [
    { id: hospitalIdKind, label: hospital },
    { id: ownIdKind(dataset), label: own },
  ];
  return usual.some(({ id }) => id === present) ? usual : [...usual, { id: present, label: present }];
}

/** Returns the answers to the question whom a file's IDs mean, or none if that question is not open. */
export function whoseIdsChoices({ doubts }: ConsentFindings, dataset: string, language: ResultLanguage) {
  const { same, own } = consentReadingWords[language].whoseIds;
  const others = doubts.flatMap((doubt) =>
    doubt.kind === 'kind-needed' ? { id: doubt.idKind, title: same({ name: doubt.name }) } : [],
  );
  return others.length === 0 ? [] : [...others, { id: ownIdKind(dataset), title: own }];
}

type Fact = { readonly term: string; readonly value: string };

/** Names a column with its group heading and its date column, or the FHIR resources. */
export function sourceTitle(
  source: string,
  { reading, values }: { readonly reading: ConsentReading; readonly values: readonly ConsentValue[] },
  language: ResultLanguage,
): string {
  const words = consentReadingWords[language];
  if (source === fhirRefusals.consent) return words.resources;
  const { dateColumn } = reading.columns?.find((one) => one.column === source) ?? {};
  const { group } = values.find((one) => one.column === source) ?? {};
  const column = group === undefined ? source : `${group} / ${source}`;
  return dateColumn === undefined ? words.column({ column }) : words.datedColumn({ column, dateColumn });
}

/** Describes the meaning of each value, with one term for each source. */
export function valueFacts({ reading, values }: ConsentFindings, language: ResultLanguage): readonly Fact[] {
  const words = consentReadingWords[language];
  return Array.from(
    Map.groupBy(values, ({ column }) => column),
    ([column, own]) => {
      const isFhir = column === fhirRefusals.consent;
      const meanings = own.map(({ value, meaning, rows: count }) => {
        const counted = isFhir ? words.resourceCount({ count }) : words.rows({ count });
        return `${value || words.empty} → ${meaning === null ? words.unanswered : words.meanings[meaning]} (${counted})`;
      });
      return { term: sourceTitle(column, { reading, values }, language), value: meanings.join('; ') };
    },
  );
}

/** Describes the rest of the reading and the numbers of patients, as terms with their values. */
export function readingFacts(findings: ConsentFindings, dataset: string, language: ResultLanguage): readonly Fact[] {
  const { reading, lists, idKind, patients } = findings;
  const words = consentReadingWords[language];
  const counts = consentStatusSchema.options.flatMap((status) =>
    patients[status] === 0 ? [] : words.statuses[status]({ count: patients[status] }),
  );
  const kinds = idKind === null ? [] : idKindChoices(dataset, idKind, language);
  return [
    { term: words.restricted, value: reading.securityLabels ? words.handling['leave-out'] : '' },
    ...lists.map(({ kind, fileName }) => ({ term: words.lists[kind], value: fileName })),
    { term: words.withoutDecision, value: reading.withoutDecision ? words.handling[reading.withoutDecision] : '' },
    { term: words.idKind, value: kinds.find(({ id }) => id === idKind)?.label ?? '' },
    { term: words.patients, value: counts.join(', ') },
  ].filter(({ value }) => value !== '');
}

/** Among the counts of a preview, the bare ID 12 would read as twelve patients. */
export const markedAsIds = (ids: readonly string[]): string[] => ids.map((id) => `ID ${id}`);

/** Returns the sentences that follow the numbers of patients. */
export function sayReadingResult(
  { rows, stored, remarks, values, idKind, lifted, notApplied }: ConsentFindings,
  language: ResultLanguage,
): readonly string[] {
  const words = consentReadingWords[language];
  return [
    words.leftOut(rows),
    ...(stored.rows > 0 ? [words.stored(stored)] : []),
    ...(lifted?.length ? [words.lifted({ ids: markedAsIds(lifted) })] : []),
    ...(notApplied?.length ? [words.notApplied({ ids: markedAsIds(notApplied) })] : []),
    ...(idKind === null ? [words.withoutIds] : []),
    ...values.flatMap(({ column, value, meaning, isNew }) =>
      isNew && meaning !== null ? words.newValue({ column, value, meaning: words.meanings[meaning] }) : [],
    ),
    ...consentRemarks.flatMap((remark) => {
      const count = remarks[remark] ?? 0;
      return count > 0 ? words.remarks[remark]({ count }) : [];
    }),
  ];
}
