// Limits patients' recorded refusals to a narrower scope. Each refusal is revoked for these patients, and recorded again with its own
// source, dates and certificate.

import { isDeepStrictEqual } from 'node:util';
import type { DecisionScope } from '../../../common/schemas/datasets/patient-consent.ts';
import { keyOf, packHashes, type RegisterItem } from './register-content.ts';
import type { Register } from './register.ts';
import type { RowGate } from './row-gate.ts';

/**
 * @param gate The register as it applies within `scope`. A refusal that does not apply there is another patient's, and stays as it is.
 * @param hashes The hashes of all spellings of the patients' IDs.
 */
export function narrowedRefusals(
  register: Register,
  gate: RowGate,
  hashes: readonly number[],
  scope: DecisionScope,
): RegisterItem[] {
  const refusals = gate
    .linkedWith([...new Set(hashes)])
    .flatMap((hash) => register.decisionsUnder(hash).map((decision) => ({ ...decision, hash })))
    .filter(({ entry }) => entry.decision === 'refused' && gate.entries.has(entry))
    .filter(({ entry }) => entry.scope.kind !== 'dataset' && !isDeepStrictEqual(entry.scope, scope));
  return [...Map.groupBy(refusals, ({ entry }) => entry)].flatMap(([entry, own]): RegisterItem[] => {
    const { isRepetition: _isRepetition, ...original } = entry;
    const sorted = own.toSorted((one, other) => one.hash - other.hash);
    const patients = packHashes(sorted.map(({ hash }) => hash));
    const dates = entry.dates && sorted.map((one): [number | null, number | null] => [one.decidedAtMs, one.untilMs]);
    return [
      { kind: 'revocation', keys: [keyOf(entry)], patients },
      { ...original, scope, patients, dates },
    ];
  });
}
