// Reads the patient IDs of each row of a plain file, to look them up in this computer's register.

import type { RevisionObserver } from '../readers/source-types.ts';
import { idReader } from '../rows/plain/patient-column.ts';
import type { ScreenedFile } from '../rows/plain/screen-file.ts';

export type CheckedFile = Pick<ScreenedFile, 'idColumns' | 'isRefused' | 'records'> & {
  readonly path: string;
  readonly text: string;
  readonly pair: string | null;
  /** The kind of the file's IDs. `own` means that no stored dataset uses them. */
  readonly idKind: string | null;
};

/**
 * Yields the rows that the file's own decisions allow. A FHIR patient also has the IDs that are linked to it and the identifiers of them
 * all, which have no column.
 */
export async function* rowsWithIds({ idColumns, records, isRefused }: CheckedFile) {
  const identifiers = new Map<string, Set<string>>();
  const collector: RevisionObserver = {
    addRetraction: () => undefined,
    addLink: () => undefined,
    addIdentifier: (id, value) => void identifiers.set(id, (identifiers.get(id) ?? new Set<string>()).add(value)),
  };
  const readers = idColumns.map((column) => ({ column, idIn: idReader(column) }));
  for await (const record of records({ skips: isRefused, listsIdentifiers: true }, collector)) {
    const { document, linkedIds = [] } = record;
    const further = [document?.patientId ?? '', ...linkedIds].flatMap((id) => [...(identifiers.get(id) ?? [])]);
    const ids = [
      ...readers.map(({ column, idIn }) => ({ column, id: idIn(record) })),
      ...[...linkedIds, ...further].map((id) => ({ column: null, id })),
    ];
    yield { record, ids: ids.filter(({ id }) => id !== '') };
  }
}
