// Earlier releases recorded no kind of patient ID for the datasets that they imported.

import { haveSameLetters } from '../data/registry/consent/id-kinds.ts';
import type { KnownPatients } from '../data/registry/consent/known-patients.ts';
import type { Numbering } from '../data/registry/consent/register-content.ts';
import type { Register } from '../data/registry/consent/register.ts';

/** Returns the register with a numbering for each dataset that has patients. The register's next change stores them. */
export function withInferredNumberings(register: Register, known: readonly KnownPatients[]): Register {
  const inferred = new Map<string, Numbering>();
  const kindOf = ({ dataset }: KnownPatients) => (register.numberingOf(dataset) ?? inferred.get(dataset))?.idKind;
  for (const one of known) {
    const { dataset, hashes } = one;
    if (kindOf(one) !== undefined || hashes.size === 0) continue;
    const twin = known.find((other) => kindOf(other) !== undefined && haveSameLetters(one, other));
    const idKind = (twin && kindOf(twin)) ?? register.idKindOf(dataset);
    inferred.set(dataset, { kind: 'numbering', dataset, idKind, isDeclared: false, recordedAtMs: 0 });
  }
  return register.with([...inferred.values()]);
}
