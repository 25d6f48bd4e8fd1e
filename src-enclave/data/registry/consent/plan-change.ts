// Works out what a request would add to the register, and what that would do to the stored rows and to runs. It stores nothing.

import { type DataNote, noteOf } from '../../../common/i18n/note-messages.ts';
import type { WithdrawalEffect } from '../../../common/schemas/datasets/data-view.ts';
import type { ConsentStatus, Doubt, LetterPlaces } from '../../../common/schemas/datasets/patient-consent.ts';
import { mayReadRows } from '../../../security/confinement/row-guard.ts';
import { effectOnRuns, type Registry, type RunDuties } from '../affected-runs.ts';
import type { UsePlace } from '../datasets.ts';
import { type CoveredLetters, doubtAbout, effectOnRows } from './change-effect.ts';
import { DraftChange, isList } from './draft-change.ts';
import { carriedRefusals } from './file-patients.ts';
import { identityDoubts } from './identity-doubts.ts';
import { requestedNumbering } from './id-kinds.ts';
import { type KnownPatients, knownPatients } from './known-patients.ts';
import { letterPlaces } from './letter-places.ts';
import { liftedPatients, outweighedPatients } from './named-patients.ts';
import type { RegisterItem } from './register-content.ts';
import type { RegisterRequest, RowPatient } from './register-request.ts';
import { removalOf } from './removals.ts';
import { RowGate, ownHashes } from './row-gate.ts';
import { scopeDoubts } from './scope-doubts.ts';
import { withInferredNumberings } from '../../../migrations/consent-register.ts';

export type ChangeEffect = WithdrawalEffect & {
  /** The user must confirm these before the change is made. */
  readonly doubts: Doubt[];
  /** The stored patients and rows that come back into use. */
  readonly returning: { readonly people: number; readonly rows: number };
  /** The IDs of the patients whose refusal no longer applies. */
  readonly lifted: string[];
  readonly liftedLetters?: LetterPlaces;
  /** The IDs of the patients whose consent lifts no refusal, because it is not known to be later, and their number. */
  readonly notApplied: string[];
  readonly stillRefused: number;
  /** The number of patients whose refusal is older than their consent. */
  readonly stillConsenting: number;
};

export type ChangePlan = {
  readonly items: readonly RegisterItem[];
  /** The kind of patient ID of the request's dataset. */
  readonly idKind: string;
  /** Returns a patient's status in the request's dataset after the change. */
  readonly statusOf: (patient: RowPatient) => ConsentStatus;
  readonly effect: ChangeEffect;
  readonly duties: RunDuties;
  readonly covered: readonly CoveredLetters[];
  /** What the steward should know about the patients' earlier decisions. */
  readonly notes: readonly DataNote[];
};

/** @throws Failure option-invalid, dataset-missing. */
export async function planChange(registry: Registry, request: RegisterRequest, nowMs: number): Promise<ChangePlan> {
  const { vault, datasets } = registry;
  const { dataset, file } = request;
  if (dataset !== null && file === undefined) datasets.version(dataset, null);
  const stored = datasets.consent.register;
  const recordedAtMs = stored.nextTime(nowMs);
  const known = await knownPatients(registry);
  const inferred = withInferredNumberings(stored, known);
  const register = inferred.with(
    await requestedNumbering(registry, request, { register: inferred, known, recordedAtMs }),
  );
  const draft = new DraftChange(vault, request, { register, known, recordedAtMs, nowMs });
  for (const { card, rows } of request.removals ?? []) draft.add(await removalOf(registry, card, rows));
  draft.add(request.erasures ?? []);
  const notes: DataNote[] = [];
  if (dataset !== null && file !== undefined) {
    const carried = await carriedRefusals(registry, { dataset, file }, { register: draft.register, known, nowMs });
    const patients = refusedEarlier(draft, request, recordedAtMs);
    notes.push(...(patients > 0 ? [noteOf('patients-withdrawn', { patients })] : []), ...carried.notes);
    draft.add(carried.entries);
  }
  const affected = request.narrowed ? known : draft.reached.filter((one) => mayReach(draft, one.dataset));
  const names = new Set([
    ...affected.map((one) => one.dataset),
    ...(affected.length === 0 || file ? [dataset ?? ''] : []),
  ]);
  const gates = [...names].map((name) => ({ before: new RowGate(register, name, nowMs), after: draft.gateOf(name) }));
  const lifted = liftedPatients(draft, gates);
  const notApplied = outweighedPatients(draft, gates, 'consented');
  const stillConsenting = outweighedPatients(draft, gates, 'refused').length;
  if (stillConsenting > 0) notes.push(noteOf('refusals-outweighed', { patients: stillConsenting }));
  const items = draft.register.items.slice(stored.items.length);
  const { runs, covered, doubts, moving, returningRefusers, ...onRows } = await effectOnRows(
    registry,
    items.length === 0 ? [] : known,
    (name) => ({ before: new RowGate(stored, name, nowMs), after: draft.gateOf(name) }),
    (name) => register.idKindOf(name),
  );
  // The register has no IDs, so the patients who return when a dataset's kind is changed are named by their letters.
  const liftedCount = Math.max(lifted.length, returningRefusers.length);
  const namesLetters = request.idKind !== undefined && !file && liftedCount > lifted.length && mayReadRows();
  const hasRefusals = !request.narrowed && items.some((item) => item.kind === 'entry' && item.decision === 'refused');
  const { duties, ...onRuns } = await effectOnRuns(registry, runs, {
    isMeant: (name) => (hasRefusals ? mayReach(draft, name) : name === dataset && onRows.rows > 0),
    stops: (use) => isStoppedByWithdrawal(registry, use),
  });
  const gate = draft.gateOf(dataset ?? '');
  const unsearched = known.filter(
    (one) => one.hashes.size === 0 && draft.searches.size > 0 && mayReach(draft, one.dataset),
  );
  const effect: ChangeEffect = {
    ...onRows,
    ...onRuns,
    unmatched: draft.unmatched,
    foundAs: Array.from(draft.foundAs, ([key, as]) => ({ key, as })),
    withoutKeys: [...new Set(unsearched.map((one) => one.dataset))],
    stillIn: [...draft.stillIn.keys()],
    ...(draft.searches.size > 0 && (hasRefusals || !file) && { appliesTo: appliesTo(draft, known, dataset) }),
    lifted,
    ...(namesLetters && { liftedLetters: await letterPlaces(registry, known, returningRefusers) }),
    notApplied,
    stillConsenting,
    stillRefused: notApplied.length,
    doubts: [
      ...(draft.hasListWithoutMatch ? [{ kind: 'matches-nobody' } as const] : []),
      ...(doubts.length > 0 ? doubts : doubtAboutFile(gate, request)),
      ...scopeDoubts(draft, request, { known, nowMs }, moving),
      ...identityDoubts(vault, draft, request, gates),
      ...(liftedCount > 0 ? [{ kind: 'lifts-refusals', patients: liftedCount } as const] : []),
    ],
  };
  const idKind = register.idKindOf(dataset ?? '');
  return { items, idKind, statusOf: (patient) => gate.statusOf(patient), effect, duties, covered, notes };
}

/** A dataset without a known kind of ID, such as one that a restore has lost, may be about the same patients. */
const mayReach = ({ register, scopes }: DraftChange, dataset: string): boolean =>
  [...scopes].some(
    (scope) =>
      register.reaches(scope, dataset, true) ||
      (scope.kind !== 'dataset' && register.numberingOf(dataset) === undefined),
  );

function appliesTo({ register, scopes }: DraftChange, known: readonly KnownPatients[], dataset: string | null) {
  const names = [
    ...known.flatMap((one) => (one.hashes.size > 0 ? one.dataset : [])),
    ...(dataset === null ? [] : [dataset]),
  ];
  return {
    datasets: [...new Set(names)].filter((name) => [...scopes].some((scope) => register.reaches(scope, name, true))),
    idKinds: [...scopes].flatMap((scope) => (scope.kind === 'id-kind' ? scope.idKind : [])),
  };
}

/** A local run has to be started again. A federated study stops unless its project says otherwise. */
function isStoppedByWithdrawal({ records }: Registry, { study, kind }: UsePlace): boolean {
  const record = records.find(study);
  return kind !== 'join' || record?.kind !== 'study' || record.onWithdrawal === 'stop';
}

/** Counts the file's patients who had refused before this request, and have not consented since. */
function refusedEarlier(draft: DraftChange, { dataset, file }: RegisterRequest, recordedAtMs: number): number {
  const gate = draft.gateOf(dataset ?? '');
  const refusers = gate.distinct(file?.patients.filter((patient) => gate.statusOf(patient) === 'refused') ?? []);
  return refusers.filter((patient) =>
    gate
      .decisionsUnder(ownHashes(patient))
      .some(({ entry }) => entry.decision === 'refused' && entry.recordedAtMs < recordedAtMs),
  ).length;
}

/** A list that is taken for its opposite leaves out most patients of a file, even though no stored row leaves. */
function doubtAboutFile(gate: RowGate, { dataset, file, statements = [] }: RegisterRequest): Doubt[] {
  if (dataset === null || file === undefined || !statements.some(isList)) return [];
  const patients = gate.distinct(file.patients);
  return doubtAbout(dataset, patients.filter((patient) => !gate.permits(patient)).length, patients.length);
}
