// Gives each usable row of a further file its position and its set. Stored rows keep both, unless they move to another patient.

import { hash } from 'node:crypto';
import { type DatasetCard, type DatasetRow, importedVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import { unfilled } from '../../../common/schemas/tasks/fields/index.ts';
import { rowsOf } from '../card-facts.ts';
import { rowValues } from '../row-values.ts';
import { changesIn } from './changed-rows.ts';
import type { AdditionContext, Matched } from './match-addition.ts';
import type { IncomingRow } from './read-addition.ts';
import { earlierPart } from './table-edit.ts';

type Part = DatasetRow['part'];

/** Draws a set in the import's proportions. The draw depends only on the key, so it does not matter in which file a patient first comes. */
function drawnPart({ rows, split }: DatasetCard, key: string): Part {
  const place = (hash('sha256', `${split.seed} ${key}`, 'buffer').readUInt32BE() / 2 ** 32) * rowsOf({ rows });
  if (place < rows.test) return 'test';
  return place < rows.test + rows.validation ? 'validation' : 'train';
}

/** Remembers the set of each patient, and of the texts that the file repeats. */
export function setMemory(incoming: readonly IncomingRow[]) {
  const ofPerson = new Map<string, Part>();
  const ofText = new Map<string, Part | undefined>(incoming.map(({ row }) => [row.first, undefined]));
  return {
    keep({ person, first, part }: DatasetRow): void {
      if (person !== null) ofPerson.set(person, earlierPart(ofPerson.get(person), part));
      if (ofText.has(first)) ofText.set(first, earlierPart(ofText.get(first), part));
    },
    find: ({ person, first }: IncomingRow['row']): Part | undefined => ofPerson.get(person ?? '') ?? ofText.get(first),
  };
}

/** @param moved The positions of the misfiled letters. @throws Failure data-invalid. */
export function placeRows(
  context: AdditionContext,
  rows: Matched['rows'],
  moved: ReadonlySet<number>,
  sets: ReturnType<typeof setMemory>,
) {
  const { data, card, removed } = context;
  // Questions that share their letters must draw the same sets.
  const origin = card.lettersOf ?? { dataset: card.dataset, version: importedVersionOf(card) };
  const imported = data.datasets.version(origin.dataset, origin.version).card;
  const addedIn = data.datasets.nextVersion(card.dataset);
  const ids = rowValues(data.vault, 'row_id', card);
  const known = [...rows].flatMap(([incoming, stored]) => (stored ? { incoming, stored } : []));
  const { edits, contributions, counts } = changesIn(context, known);
  const changed = new Set([...edits.keys(), ...moved].filter((row) => !removed.has(row))).size;
  const partFor = (row: IncomingRow['row']): Part => {
    const part = sets.find(row) ?? drawnPart(imported, row.person ?? row.first);
    sets.keep({ ...row, part });
    return part;
  };
  const added: IncomingRow[] = [];
  const appended: DatasetRow[] = [];
  const returning: number[] = [];
  const unnamed = new Map<number, IncomingRow>();
  for (const [incoming, before] of rows) {
    const { person, stored, resource, sourceRow, outcome, year, group } = incoming.row;
    if (before === undefined) {
      const row = rowsOf(card) + appended.length;
      added.push(incoming);
      appended.push({ ...incoming.row, part: partFor(incoming.row), addedIn });
      contributions.set(row, { gives: outcome === unfilled ? 'text' : 'value', sourceRow, unknown: incoming.unknown });
      unnamed.set(row, incoming);
      continue;
    }
    const { row, ...letter } = before;
    const change = (more: Partial<DatasetRow>) => edits.set(row, { ...(edits.get(row) ?? letter), ...more });
    if (incoming.id !== undefined && !ids.has(row)) unnamed.set(row, incoming);
    if (resource !== undefined && letter.resource === undefined && card.recordId !== 'id') change({ resource });
    if (removed.has(row)) {
      added.push(incoming);
      change({ addedIn, sourceRow, file: undefined, resource, year, group });
    }
    if (removed.has(row) || moved.has(row)) {
      returning.push(row);
      change({ person, stored, part: partFor(incoming.row) });
    }
  }
  const unchanged = rows.size - added.length - changed;
  return {
    edits,
    appended,
    returning,
    unnamed,
    contributions,
    added,
    counts: { ...counts, added: added.length, changed, unchanged },
  };
}
