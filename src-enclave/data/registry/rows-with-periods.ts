// Stops the use of a plain file whose patients have a FHIR data period in a stored dataset, because its rows count as undated. As in an
// import, a patient ID counts in every dataset, because the result is a question.

import { basename } from 'node:path';
import { failureMessage } from '../../common/i18n/failure-messages.ts';
import { OpenQuestion } from '../../common/schemas/datasets/file-questions.ts';
import { shortHash } from '../../security/storage/person-key.ts';
import { unpackHashes } from './consent/register-content.ts';
import { rowsWithIds, type CheckedFile } from './file-ids.ts';
import { SpellingHashes } from './key-spellings.ts';
import type { KnownRefusals } from './known-refusals.ts';

/**
 * @param withdrawn The rows that are left out anyway.
 * @throws OpenQuestion, and the failures of reading the file.
 */
export async function expectNoPeriods(
  file: CheckedFile,
  { personKey, withPeriod }: KnownRefusals,
  withdrawn: ReadonlySet<number>,
): Promise<void> {
  if (withPeriod === '' || file.idKind === 'own') return;
  const limited = new Set(unpackHashes(withPeriod));
  const spellings = new SpellingHashes({ subkey: () => Buffer.from(personKey, 'hex') });
  const isLimited = ({ id }: { readonly id: string }): boolean =>
    [...spellings.same(id), ...spellings.padded(id)].some((hash) => limited.has(shortHash(hash)));
  let rows = 0;
  for await (const { record, ids } of rowsWithIds(file)) if (!withdrawn.has(record.row) && ids.some(isLimited)) rows++;
  if (rows > 0)
    throw new OpenQuestion({ kind: 'period' }, failureMessage('rowsHavePeriod', { name: basename(file.path), rows }));
}
