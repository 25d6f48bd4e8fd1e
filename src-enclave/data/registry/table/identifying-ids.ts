// Warns before an export if a dataset's record IDs are identifiers.

import { noteOf, type DataNote } from '../../../common/i18n/note-messages.ts';
import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import { hasUncheckedIdentifiers } from '../../../migrations/dataset.ts';

export function identifyingIdsNote(vault: Pick<Vault, 'database'>, card: DatasetCard): DataNote | null {
  const { recordId: column, identifiers } = card;
  if (column === undefined) return null;
  if (identifiers.recordIds) return noteOf('record-ids-kept', { column });
  return hasUncheckedIdentifiers(vault, card, column) ? noteOf('record-ids-unapproved', { column }) : null;
}
