// Raises a question if a change depends on whether two datasets have the same patients, and no steward has said so.

import { type Doubt, hospitalIdKind } from '../../../common/schemas/datasets/patient-consent.ts';
import type { DraftChange } from './draft-change.ts';
import { arrivingPatients } from './file-patients.ts';
import { gateOfKind, haveSameLetters } from './id-kinds.ts';
import type { KnownPatients } from './known-patients.ts';
import type { RegisterRequest } from './register-request.ts';
import type { Register } from './register.ts';
import { ownHashes } from './row-gate.ts';

type Situation = { readonly known: readonly KnownPatients[]; readonly nowMs: number };

/** A kind that nobody has confirmed may be the hospital's. */
const mayBeHospitals = (register: Register, idKind: string, other: string): boolean =>
  idKind === hospitalIdKind && !register.isConfirmed(other);

/** The IDs of a file whose kind nobody has confirmed may be of any other kind. */
const mayBeSame = (register: Register, ofFile: string, other: string): boolean =>
  ofFile !== other && (!register.isConfirmed(ofFile) || mayBeHospitals(register, ofFile, other));

/** Counts a file's new patients whose ID has a refusal under another kind, for each kind that may be the file's. */
function refusedElsewhere(draft: DraftChange, { dataset, file }: RegisterRequest, { known, nowMs }: Situation) {
  if (dataset === null || file === undefined) return [];
  const { register } = draft;
  const others = register.idKinds.filter((other) => mayBeSame(register, register.idKindOf(dataset), other));
  if (others.length === 0 || !register.entries.some(({ decision }) => decision === 'refused')) return [];
  const gate = draft.gateOf(dataset);
  const arriving = gate.distinct(arrivingPatients(gate, known, dataset, file));
  return others.map((idKind) => {
    const theirs = gateOfKind(register, idKind, nowMs);
    // A refusal that reaches both kinds can have been lifted for the file's kind alone.
    const refusers = arriving.filter((patient) => {
      const hashes = gate.knownAs(ownHashes(patient));
      const isOnlyTheirs = theirs
        .decisionsUnder(hashes)
        .some(
          ({ entry }) => entry.decision === 'refused' && entry.scope.kind === 'id-kind' && !gate.entries.has(entry),
        );
      return isOnlyTheirs && theirs.statusUnder(hashes) === 'refused';
    });
    return { idKind, patients: refusers.length };
  });
}

/** Counts the new refusals whose ID stays in use under another kind, which may be the same one. */
function usedElsewhere({ register, scope, stillIn }: DraftChange, { dataset }: RegisterRequest) {
  if (scope.kind !== 'id-kind') return [];
  // A steward who names a project's kind has said whom the IDs mean.
  const isOpen = dataset === null ? mayBeHospitals : mayBeSame;
  return Array.from(stillIn, ([other, patients]) => ({ idKind: register.idKindOf(other), patients })).filter(
    ({ idKind }) => isOpen(register, scope.idKind, idKind),
  );
}

/** An undeclared numbering of the hospital's kind was inferred from the form of the IDs, so two datasets with it may be unrelated. */
function sharedByInference(draft: DraftChange, { dataset }: RegisterRequest, { known }: Situation, moved: Set<string>) {
  const { register } = draft;
  const isInferred = (name: string): boolean =>
    register.idKindOf(name) === hospitalIdKind && register.numberingOf(name)?.isDeclared === false;
  const areUnrelated = (one: string, other: string): boolean => {
    if (!(isInferred(one) || isInferred(other)) || register.originOf(one) === register.originOf(other)) return false;
    const [own, theirs] = [one, other].map((name) => known.find((imported) => imported.dataset === name));
    return own !== undefined && theirs !== undefined && !haveSameLetters(own, theirs);
  };
  return [...draft.foundTogether.values()].flatMap((together) =>
    together
      .filter((one) => moved.has(one))
      .flatMap((one) =>
        (dataset === null ? together : [dataset]).flatMap((other) => (areUnrelated(one, other) ? [one, other] : [])),
      ),
  );
}

/** @param moved The datasets in which rows leave or return. */
export function scopeDoubts(
  draft: DraftChange,
  request: RegisterRequest,
  situation: Situation,
  moved: Set<string>,
): Doubt[] {
  const { register } = draft;
  const titleOf = (name: string) => situation.known.find(({ dataset }) => dataset === name)?.card.title ?? name;
  const nameOf = (idKind: string): string =>
    situation.known.find(({ dataset }) => register.idKindOf(dataset) === idKind)?.card.title ?? idKind;
  const open = [...refusedElsewhere(draft, request, situation), ...usedElsewhere(draft, request)];
  const inferred = [...new Set(sharedByInference(draft, request, situation, moved))].toSorted().map(titleOf);
  const needsKind = request.file !== undefined && !register.numberingOf(request.dataset ?? '')?.isDeclared;
  const kind = needsKind ? 'kind-needed' : 'same-ids';
  return [
    ...open
      .filter(({ idKind }, at) => at === open.findIndex((one) => one.idKind === idKind && one.patients > 0))
      .map(({ idKind, patients }): Doubt => ({ kind, name: nameOf(idKind), idKind, patients })),
    ...(inferred.length > 0 ? [{ kind: 'inferred-kind', names: inferred } as const] : []),
  ];
}
