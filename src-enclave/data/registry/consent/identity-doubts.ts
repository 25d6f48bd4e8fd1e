// Raises a question if one ID of a request means several patients, or if the request makes implausibly many IDs into one patient.

import type { Doubt } from '../../../common/schemas/datasets/patient-consent.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import { SpellingHashes } from '../key-spellings.ts';
import type { DraftChange } from './draft-change.ts';
import type { Gates } from './named-patients.ts';
import type { RegisterRequest } from './register-request.ts';
import { ownHashes } from './row-gate.ts';

/** A patient who was registered several times has a handful of IDs. More than this suggests links to a placeholder. */
const maxMergedIds = 10;

/** A FHIR Consent names a resource ID, which is unique. A decision that all these patients already have changes nothing. */
function countSharedIds(draft: DraftChange, gates: readonly Gates[]): number {
  const relevant = gates.filter(({ after }) => after.furtherIds.size > 0);
  return [...draft.searches].flatMap(([{ decision, source }, search]) =>
    (source.kind === 'fhir' ? [] : search.positions).filter((at) =>
      relevant.some(({ before, after }) => {
        const patients = after.furtherIds.patientsMeantBy(search.hashesAt(at));
        return patients.length > 1 && patients.some((hash) => before.statusUnder([hash]) !== decision);
      }),
    ),
  ).length;
}

/** Returns the number of IDs in the largest group that the request's merges extend. */
function largestMerge(vault: Vault, draft: DraftChange, request: RegisterRequest, gates: readonly Gates[]): number {
  const spellings = new SpellingHashes(vault);
  const merged = (request.merges ?? [])
    .flat()
    .flatMap((side) => (typeof side === 'string' ? spellings.short(side) : ownHashes(side).slice(0, 1)));
  if (merged.length === 0) return 0;
  const ids = new Set([...merged, ...draft.reached.flatMap(({ written }) => [...written])].filter((id) => id !== null));
  const sizes = gates.flatMap(({ before, after }) =>
    [...Map.groupBy([...ids], (hash) => after.groups.keyOf(hash)).values()]
      .filter((group) => new Set(group.map((hash) => before.groups.keyOf(hash))).size > 1)
      .map(({ length }) => length),
  );
  return sizes.reduce((largest, size) => Math.max(largest, size), 0);
}

export function identityDoubts(
  vault: Vault,
  draft: DraftChange,
  request: RegisterRequest,
  gates: readonly Gates[],
): Doubt[] {
  const shared = countSharedIds(draft, gates);
  const merged = largestMerge(vault, draft, request, gates);
  return [
    ...(shared > 0 ? [{ kind: 'shared-ids', ids: shared } as const] : []),
    ...(merged > maxMergedIds ? [{ kind: 'merges-many', ids: merged } as const] : []),
  ];
}
