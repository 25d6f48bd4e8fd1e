// Works out what to mark in a study's terms: how they differ from those of the consortium's last study. A hospital's own ε and the cost
// estimate are not part of the terms, so they are not compared.

import type { Wording } from '../../base/failure.ts';
import { renderMessage, sentence, type Sentence } from '../../i18n/sentence.ts';
import {
  epsilonOf,
  protectionName,
  protectionsOf,
  stated,
  type Protection,
  type TermsReading,
} from './short-term-risks.ts';
import { fixedRows, listedHospitals, shortenNames, shortenText, type ShortTopic } from './short-terms.ts';
import type { StudyTerms } from './study.ts';
import { changedFields, differingRows } from './term-differences.ts';
import { termRows, type TermRow } from './term-rows.ts';

/** The limit for an earlier purpose, and for a list of added or missing hospitals. */
const maxNoteWords = 30;

export type TermChanges = {
  /** Names the last study, and says whether anything differs that the table does not show. */
  readonly summary: readonly Sentence[];
  /** For each changed row of the table, what it said before or what is new. */
  readonly notes: ReadonlyMap<ShortTopic, readonly Sentence[]>;
  /** The rows of the full terms that are new, and those that only the last study had. */
  readonly added: readonly TermRow[];
  readonly removed: readonly TermRow[];
  /** The paths of the stored fields that differ. Not every field has a row. */
  readonly fields: readonly string[];
};

function without(list: readonly Wording[], others: readonly Wording[]): readonly Wording[] {
  const known = new Set(others.map((one) => renderMessage(one)));
  return list.filter((one) => !known.has(renderMessage(one)));
}

function hospitalNotes(earlier: StudyTerms, now: StudyTerms): Sentence[] {
  const [before, after] = [listedHospitals(earlier), listedHospitals(now)];
  const note = (code: 'added' | 'missing', names: readonly Wording[]): Sentence | false =>
    names.length > 0 && sentence(`shortTerms.changes.${code}`, { names: shortenNames(names, maxNoteWords) });
  return stated(note('added', without(after, before)), note('missing', without(before, after)));
}

function protectionNotes(earlier: TermsReading, now: TermsReading): Sentence[] {
  const present = protectionsOf(now);
  const isKept = (name: Protection): boolean =>
    present.includes(name) || (name === 'someSums' && present.includes('sums'));
  const lost = protectionsOf(earlier).filter((name) => !isKept(name));
  return stated(
    lost.length > 0 && sentence('shortTerms.changes.lost', { names: lost.map(protectionName) }),
    (epsilonOf(now) ?? 0) > (epsilonOf(earlier) ?? Infinity) && sentence('shortTerms.changes.weaker'),
  );
}

function tableNotes(earlier: TermsReading, now: TermsReading): TermChanges['notes'] {
  const { purpose } = earlier.terms;
  const particular: Partial<Record<ShortTopic, readonly Sentence[]>> = {
    purpose: stated(
      purpose !== now.terms.purpose &&
        sentence('shortTerms.changes.before', { text: shortenText(purpose, maxNoteWords) }),
    ),
    hospitals: hospitalNotes(earlier.terms, now.terms),
    protections: protectionNotes(earlier, now),
  };
  const earlierRows = fixedRows(earlier);
  const notes = fixedRows(now).map(({ topic, statements }) => {
    const before = earlierRows.find((row) => row.topic === topic)?.statements ?? [];
    const removed = without(before, statements);
    // The table shows what replaced a statement, so a new one is repeated only if it replaced none.
    const added = removed.length > 0 ? [] : without(statements, before);
    const general = [
      ...removed.map((text) => sentence('shortTerms.changes.before', { text })),
      ...added.map((text) => sentence('shortTerms.changes.new', { text })),
    ];
    return [topic, [...(particular[topic] ?? []), ...general]] as const;
  });
  return new Map(notes.filter(([, own]) => own.length > 0));
}

/** The stored fields that a row of the table shows completely. */
const fieldsInTable: readonly (readonly [RegExp, ShortTopic])[] = [
  [/^purpose$/, 'purpose'],
  [/^(?:hospitals|names(?:\..*)?|counts\.validators|mayAddHospitals)$/, 'hospitals'],
  [/^(?:channel|attestsHospitals)$/, 'protections'],
  [/^modelForOffice$/, 'benefit'],
];

/** Returns the fields that are new in a repeated study, but whose change matters within a consortium. */
function consortiumFields(earlier: StudyTerms, now: StudyTerms): readonly string[] {
  const hasOtherKey = earlier.unattested && now.unattested && earlier.unattested.serverKey !== now.unattested.serverKey;
  const testsOtherModel = earlier.counts?.given && now.counts?.given && earlier.initialAdapter !== now.initialAdapter;
  return stated(hasOtherKey && 'unattested.serverKey', testsOtherModel && 'initialAdapter');
}

/** @param previous The consortium's last study, which the same hospital read. */
export function termChanges(previous: TermsReading, reading: TermsReading): TermChanges {
  const earlier = { ...previous, hospital: reading.hospital, hidingEpsilon: undefined };
  const now = { ...reading, hidingEpsilon: undefined };
  const notes = tableNotes(earlier, now);
  const fields = [...changedFields(earlier.terms, now.terms), ...consortiumFields(earlier.terms, now.terms)];
  const hasOthers = fields.some((field) => !fieldsInTable.some(([path, row]) => path.test(field) && notes.has(row)));
  const isSame = fields.length === 0 && notes.size === 0;
  const rowsOf = (one: TermsReading): readonly TermRow[] => termRows(one.terms, undefined, one);
  return {
    summary: stated(
      sentence(`shortTerms.changes.${isSame ? 'same' : 'compared'}`, { title: earlier.terms.title }),
      hasOthers && sentence('shortTerms.changes.others'),
    ),
    notes,
    ...differingRows(rowsOf(earlier), rowsOf(now)),
    fields,
  };
}

/** True if this row of the full terms is marked. */
export const isChangedRow = (row: TermRow, { added }: TermChanges): boolean =>
  differingRows(added, [row]).added.length === 0;
