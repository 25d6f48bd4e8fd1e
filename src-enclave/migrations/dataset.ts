// Supplies what earlier releases did not store or check when they imported a dataset. A signed card and its rows are never rewritten.

import { z } from 'zod';
import { failureFor } from '../common/i18n/failure-messages.ts';
import { type DatasetCard, tableVersionOf } from '../common/schemas/datasets/dataset.ts';
import { fieldAt, findInValues } from '../data/forms/form-identifiers.ts';
import { RecordIdCheck } from '../data/identifiers/record-id-check.ts';
import { rowsOf } from '../data/registry/card-facts.ts';
import type { Vault } from '../security/storage/vault.ts';

/**
 * Returns the choices of an import from its card, because earlier releases stored nothing else. The caller validates them.
 * @throws Failure option-invalid if the card does not tell how the texts were redacted.
 */
export function choicesOnCard(card: DatasetCard): unknown {
  const { classes, detectors } = card.identifiers;
  if (Object.keys(detectors).some((name) => name.startsWith('site:') || name === 'language model'))
    throw failureFor('option-invalid', 'addUnknownRedaction', { title: card.title });
  return {
    source: {},
    fields: {
      columns: Object.fromEntries(card.columns.map(({ name, use }) => [name, use])),
      recordId: card.recordId,
      toLabel: card.toLabel,
    },
    minimise: {},
    identifiers: {
      decisions: Object.fromEntries(
        classes.flatMap(({ class: name, decision }) => (decision ? [[name, decision]] : [])),
      ),
    },
  };
}

const sampledIds = 200;

/** Release 0.3.0 stored record IDs without checking them, so a sample of those is checked now. */
export function hasUncheckedIdentifiers(
  { database }: Pick<Vault, 'database'>,
  card: DatasetCard,
  column: string,
): boolean {
  if (card.identifiers.recordIds !== undefined) return false;
  const check = new RecordIdCheck(column);
  const sql = 'select value from row_id where dataset = ? and version = ? limit ?';
  const keys = [card.dataset, tableVersionOf(card), sampledIds];
  for (const { value } of database.all(sql, keys, z.object({ value: z.string() }))) check.add(value, []);
  return check.result() !== null;
}

/** Returns the names of the fields whose values are identifiers. Earlier releases stored a form's values without checking them. */
export function uncheckedIdentifierFields({ form, identifiers }: DatasetCard, outcome: string): string[] {
  if (form === undefined || identifiers.valuesRemoved !== undefined) return [];
  return findInValues(outcome, form).map(({ start }) => fieldAt(outcome, start));
}

/**
 * Converts positions in a version's rows to those in the version before it. Rows keep their positions, except that earlier releases dropped
 * withdrawn rows when they saved reviewed forms. A row that is not found gets -1.
 * @param lettersIn Returns a value for each row that identifies its letter.
 */
export async function positionsBefore(
  positions: readonly number[],
  { later, earlier }: Readonly<Record<'later' | 'earlier', DatasetCard>>,
  lettersIn: (card: DatasetCard) => Promise<readonly string[]>,
): Promise<readonly number[]> {
  if (rowsOf(later) >= rowsOf(earlier)) return positions;
  const letters = await lettersIn(earlier);
  let found = -1;
  const moved = (await lettersIn(later)).map((letter) => (found = letters.indexOf(letter, found + 1)));
  return positions.map((position) => moved[position] ?? -1);
}
