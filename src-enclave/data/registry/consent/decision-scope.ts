// Decides to which datasets a request's decisions apply. Where that cannot be known, the request is refused with a question.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { type Decision, type DecisionScope, hospitalIdKind } from '../../../common/schemas/datasets/patient-consent.ts';
import type { KnownPatients } from './known-patients.ts';
import type { RegisterRequest } from './register-request.ts';
import type { Register } from './register.ts';

const everywhere: DecisionScope = { kind: 'all', foundIn: [] };
const ofHospital: DecisionScope = { kind: 'id-kind', idKind: hospitalIdKind, dataset: null };

/** Returns the scope of all datasets that have the same kind of patient ID as this one. */
export const scopeLike = (register: Register, dataset: string): DecisionScope => ({
  kind: 'id-kind',
  idKind: register.idKindOf(dataset),
  dataset,
});

/**
 * Returns the scope `all` if the request names none. Its IDs are then looked for everywhere, and `scopesOfFound` decides.
 * @throws Failure option-invalid for a misspelt kind, which would apply to nobody.
 */
export function requestedScope({ dataset, isOnlyDataset, idKind }: RegisterRequest, register: Register): DecisionScope {
  if (dataset !== null) return isOnlyDataset ? { kind: 'dataset', dataset } : scopeLike(register, dataset);
  if (idKind === undefined) return everywhere;
  const { idKinds } = register;
  if (!idKinds.includes(idKind)) throw failureFor('option-invalid', 'unknownIdKind', { idKind, idKinds });
  return { kind: 'id-kind', idKind, dataset: register.ownerOf(idKind) ?? null };
}

type Search = {
  readonly decision: Decision;
  readonly positions: readonly number[];
  /** The datasets that know the ID in each position. */
  readonly found: ReadonlyMap<number, readonly string[]>;
};

/** Returns one dataset for each kind of patient ID among these. */
const oneOfEachKind = (register: Register, datasets: readonly string[]): Map<string, string> =>
  new Map(datasets.toReversed().map((dataset) => [register.idKindOf(dataset), dataset]));

/** An ID that matches nobody is of the same kind as the rest of its list, or of the only kind that this computer has. */
function scopeOfUnmatched(
  register: Register,
  known: readonly KnownPatients[],
  matched: readonly string[],
  decision: Decision,
) {
  const stored = known.flatMap(({ dataset, hashes }) => (hashes.size > 0 ? dataset : []));
  const [first, ...others] = oneOfEachKind(register, matched.length > 0 ? matched : stored);
  if (first === undefined) return decision === 'refused' ? everywhere : ofHospital;
  const [idKind, dataset] = first;
  // Later imports would not ask about a refusal that is recorded for a project's confirmed numbering.
  const isOfProject = idKind !== hospitalIdKind && register.isConfirmed(idKind);
  if (others.length > 0 || (isOfProject && matched.length === 0))
    throw failureFor('option-invalid', 'idKindNeeded', { idKinds: register.idKinds });
  return scopeLike(register, dataset);
}

/**
 * Gives each ID of a request without a scope the kind of the datasets that have it.
 * @throws Failure option-invalid if an ID may be of several kinds.
 */
export function scopesOfFound(
  register: Register,
  known: readonly KnownPatients[],
  { decision, positions, found }: Search,
) {
  const matched = [...new Set([...found.values()].flat())].toSorted();
  const scopes = new Map<string | undefined, DecisionScope>();
  for (const [idKind, dataset] of oneOfEachKind(register, matched)) scopes.set(idKind, scopeLike(register, dataset));
  for (const datasets of found.values()) {
    const idKinds = [...oneOfEachKind(register, datasets).keys()].toSorted();
    if (idKinds.length > 1) throw failureFor('option-invalid', 'severalIdKinds', { idKinds });
  }
  const ofUnmatched = found.size < positions.length ? scopeOfUnmatched(register, known, matched, decision) : everywhere;
  return Map.groupBy(positions, (at) => {
    const [dataset = matched[0]] = found.get(at) ?? [];
    return scopes.get(dataset && register.idKindOf(dataset)) ?? ofUnmatched;
  });
}
