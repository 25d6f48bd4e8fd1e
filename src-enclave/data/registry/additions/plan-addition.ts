// Works out what adding a file to a dataset would change, without storing anything. Stored rows keep their position and their set, and a
// value that a person entered is never replaced.

import { hash } from 'node:crypto';
import { basename } from 'node:path';
import type { AdditionSummary } from '../../../common/schemas/datasets/additions.ts';
import { ContentTally } from '../../import/content-tally.ts';
import { type DatasetCard, type DatasetRow, importedVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import { GivenLabels } from '../given-labels.ts';
import type { HospitalData } from '../hospital-data.ts';
import { type AdditionControls, type IncomingRow, readAddition } from './read-addition.ts';
import { type Matched, matchAddition, sameTextTest } from './match-addition.ts';
import type { PooledRow } from '../labelled-versions.ts';
import { cardToReview } from '../label-list.ts';
import { changeMark, patientColumnOf } from '../earlier/earlier-imports.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { hasOffsets, specOf, supports } from '../../../common/schemas/tasks/index.ts';
import { parts } from '../../import/arrange-rows.ts';
import { rowsOf } from '../card-facts.ts';
import { savedBy } from '../earlier/form-transfers.ts';
import { unfilled } from '../../../common/schemas/tasks/fields/index.ts';
import { ReturningLetters } from './returning-letters.ts';
import { withStoredValues } from './empty-cells.ts';
import { defaultMasked } from '../../identifiers/default-redaction.ts';

type Part = DatasetRow['part'];

export type ChangedRow = { readonly before: PooledRow; readonly after: DatasetRow; readonly hasOtherText: boolean };

export type AdditionPlan = {
  /** The version that holds the dataset's table. */
  readonly card: DatasetCard;
  /** The dataset's `changeMark` when the plan was made. */
  readonly mark: string;
  readonly summary: AdditionSummary;
  readonly added: readonly (IncomingRow & { readonly part: Part })[];
  readonly changed: readonly ChangedRow[];
  /** The statistics of all rows afterwards. */
  readonly tally: ContentTally;
  readonly people: number;
};

/** Draws a set in the import's proportions. The draw depends only on the key, so it does not matter in which file a patient first comes. */
function drawnPart({ rows, split }: DatasetCard, key: string): Part {
  const place = (hash('sha256', `${split.seed} ${key}`, 'buffer').readUInt32BE() / 2 ** 32) * rowsOf({ rows });
  if (place < rows.test) return 'test';
  return place < rows.test + rows.validation ? 'validation' : 'train';
}

/** Remembers the set of each patient, and of the texts that the file repeats. Of several sets, that which training has seen counts. */
function setMemory(incoming: readonly IncomingRow[]) {
  const [ofPerson, ofText] = [
    new Map<string, Part>(),
    new Map<string, Part | undefined>(incoming.map(({ row }) => [row.first, undefined])),
  ];
  const earlier = (known: Part | undefined, part: Part): Part =>
    known && parts.indexOf(known) < parts.indexOf(part) ? known : part;
  return {
    ofPerson,
    keep({ person, first, part }: DatasetRow): void {
      if (person !== null) ofPerson.set(person, earlier(ofPerson.get(person), part));
      if (ofText.has(first)) ofText.set(first, earlier(ofText.get(first), part));
    },
    find: ({ person, first }: IncomingRow['row']): Part | undefined => ofPerson.get(person ?? '') ?? ofText.get(first),
  };
}

/** Compares each row that the dataset already has with the file's. */
function changesIn(data: HospitalData, card: DatasetCard, { rows }: Matched) {
  const isSame = sameTextTest(card);
  // A value that a person has confirmed counts as entered.
  const entered = savedBy(data, card);
  const outcomes = new GivenLabels(data.vault, card).outcomesIn(card);
  const changed: ChangedRow[] = [];
  let keptValues = 0;
  for (const [inFile, before] of rows) {
    if (before === undefined) continue;
    const { row, ...stored } = before;
    const incoming = withStoredValues(card, inFile, stored);
    const { first, second, outcome: given, sourceRow } = incoming.row;
    const hasOtherText = !isSame(before, incoming);
    if (
      hasOtherText &&
      hasOffsets(card.task) &&
      (entered.has(row) || (given === unfilled && stored.outcome !== unfilled))
    )
      throw failureFor('data-invalid', 'addSpansMoved', { row: String(sourceRow) });
    // A value that quotes a text applies only with that text's redaction.
    const isApplicable =
      given !== unfilled && (hasOtherText || first === stored.first || supports(card.task, 'labelling'));
    if (isApplicable && entered.has(row) && given !== (outcomes.get(row) ?? stored.outcome)) keptValues++;
    const outcome = isApplicable && !entered.has(row) ? given : stored.outcome;
    if (hasOtherText || outcome !== stored.outcome)
      changed.push({ before, after: { ...stored, outcome, ...(hasOtherText && { first, second }) }, hasOtherText });
  }
  return { changed, keptValues };
}

/** Returns the labels that these rows add to the dataset. They are redacted, because a shifted cell can hold anything. */
function newLabelsIn({ task, labels, form }: DatasetCard, rows: readonly Pick<DatasetRow, 'outcome'>[]): string[] {
  if (form !== undefined) return [];
  const { labelsIn } = specOf(task).target;
  const found = new Set(rows.flatMap(({ outcome }) => (outcome === unfilled ? [] : labelsIn(outcome))));
  return [...found].filter((label) => !labels.includes(label)).map(defaultMasked);
}

/** @throws Failure dataset-missing, not-permitted, and those of `readAddition` and `matchAddition`. */
export async function planAddition(
  data: HospitalData,
  dataset: string,
  path: string,
  atMs: number,
  controls: AdditionControls = {},
): Promise<AdditionPlan> {
  const [card, mark] = [cardToReview(data, dataset, atMs), changeMark(data, dataset)];
  const { rows: read, reading, columns } = await readAddition(data, card, path, controls);
  const gate = data.datasets.consent.gateOf(dataset);
  const incoming = read.filter(({ row }) => gate.permits(row));
  const [sets, tally] = [setMemory(incoming), new ContentTally(card.task, card.labels)];
  const returning = new ReturningLetters(incoming, gate);
  const matched = await matchAddition(data, card, incoming, (stored) => {
    sets.keep(stored);
    returning.addStored(stored);
    tally.add(stored);
  });
  const imported = data.datasets.version(dataset, importedVersionOf(card)).card;
  const added = [...matched.rows].flatMap(([one, stored]) => {
    if (stored !== undefined) return [];
    const row = { ...one.row, part: sets.find(one.row) ?? drawnPart(imported, one.row.person ?? one.row.first) };
    sets.keep(row);
    tally.add(row);
    return { ...one, part: row.part };
  });
  const likeWithdrawn = returning.check(added);
  const { changed, keptValues } = changesIn(data, card, matched);
  for (const { before, after } of changed) tally.replace(before, after);
  const known = matched.rows.size - added.length;
  const changedTexts = changed.filter(({ hasOtherText }) => hasOtherText).length;
  const hasValues = columns.absentColumns.length === 0 && card.columns.some(({ use }) => use === 'answer');
  const summary: AdditionSummary = {
    ...columns,
    fileName: basename(path),
    matchedBy: matched.isById ? (card.recordId ?? null) : null,
    added: added.length,
    changed: changed.length,
    unchanged: known - changed.length,
    changedTexts,
    keptValues,
    withoutValue: hasValues ? incoming.filter(({ row }) => row.outcome === unfilled).length : 0,
    withoutPatient: patientColumnOf(card) ? added.filter(({ row }) => row.person === null).length : 0,
    likeWithdrawn,
    newLabels: newLabelsIn(card, [...added.map(({ row }) => row), ...changed.map(({ after }) => after)]),
    leftOut: {
      withdrawn: read.length - incoming.length,
      repeated: incoming.length - matched.rows.size,
      identifiers: reading.rows - read.length,
      unreadable: reading.rowErrors,
      withoutText: reading.withoutText,
      outsideLimits: reading.outsideWindow,
    },
    needsConfirmation: changedTexts > known / 2,
    lacksManualRedaction:
      added.length + changedTexts > 0 && (card.identifiers.sample?.maskedAgain ?? 0) + card.identifiers.singly.drop > 0,
    notes: reading.notes,
  };
  return { card, mark, summary, added, changed, tally, people: sets.ofPerson.size };
}
