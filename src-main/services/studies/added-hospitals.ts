// The real names of hospitals that are invited after a study was created. The signed terms cannot change, so these names are kept in the
// study office's folder. They are for display only.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../../src-enclave/common/base/atomic-file.ts';
import { nameFailure } from '../../../src-enclave/common/i18n/name-failure.ts';
import type { OfficeRecord } from '../../../src-enclave/common/schemas/study/office-record.ts';
import { everyoneIn } from '../../../src-enclave/common/schemas/study/count-terms.ts';
import { identifierOf, nameProblem, tidyName } from '../../../src-enclave/common/schemas/study/real-names.ts';
import { hospitalNameIn } from '../../../src-enclave/common/i18n/hospital-names.ts';

type Names = Readonly<Record<string, string>>;

const namesFile = 'hospital-names.json';

/** Returns no names if the file is missing or damaged. The added hospitals are then shown by their identifiers. */
export async function readNames(folder: string): Promise<Names> {
  return await readFile(join(folder, namesFile), 'utf8')
    .then((text) => z.record(z.string(), z.string()).parse(JSON.parse(text)))
    .catch(() => ({}));
}

export async function writeNames(folder: string, names: Names): Promise<void> {
  await writeFileAtomically(join(folder, namesFile), `${JSON.stringify(names)}\n`);
}

/**
 * Returns the identifier of the hospital that is given by name or identifier, and its name if that is new to the study.
 * @throws Failure option-invalid if a new name is invalid or could be mistaken for another hospital's.
 */
export function invitedHospital(
  record: Pick<OfficeRecord, 'study' | 'names'>,
  typed: string,
): { readonly hospital: string; readonly newName?: string } {
  const name = tidyName(typed);
  const ids = [
    ...new Set([...(record.study ? everyoneIn(record.study.terms) : []), ...Object.keys(record.names ?? {})]),
  ];
  const known = ids.find((id) => name === id || name === hospitalNameIn(record, id));
  if (known !== undefined) return { hospital: known };
  const problem = nameProblem([...ids.map((id) => hospitalNameIn(record, id)), name]);
  if (problem !== null) throw nameFailure(problem);
  return { hospital: identifierOf(name), newName: name };
}
