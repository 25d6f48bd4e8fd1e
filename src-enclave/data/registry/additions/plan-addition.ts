// Works out what adding a file to a dataset would change, without storing anything.

import { stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { type AdditionSummary, isFromFolder } from '../../../common/schemas/datasets/additions.ts';
import { permitsUse } from '../../../common/schemas/datasets/patient-consent.ts';
import { unfilled } from '../../../common/schemas/tasks/fields/index.ts';
import { hasFields, hasLabelSets, hasOffsets } from '../../../common/schemas/tasks/index.ts';
import { defaultMasked } from '../../identifiers/default-redaction.ts';
import { sha256OfSource } from '../../readers/source-digest.ts';
import { planChange } from '../consent/plan-change.ts';
import type { RegisterRequest, RowPatient } from '../consent/register-request.ts';
import { changeMark, patientColumnOf } from '../versions/earlier-imports.ts';
import type { HospitalData } from '../hospital-data.ts';
import { cardToReview } from '../label-list.ts';
import { type Contribution, fileIdFor, filesOf } from './dataset-files.ts';
import { LetterVersions } from './letter-versions.ts';
import { type AdditionContext, type Matched, matchAddition } from './match-addition.ts';
import { MergedPatients } from './merged-patients.ts';
import { placeRows, setMemory } from './place-rows.ts';
import { type AdditionControls, type IncomingRow, readAddition } from './read-addition.ts';
import { ReturningLetters } from './returning-letters.ts';
import { sortAddition } from './sort-addition.ts';
import { type EditPlan, needsVersion } from './store-edit.ts';
import { completeEdit } from './table-edit.ts';
import { removedRowsOf } from './table-lineage.ts';
import { readingChange } from '../consent-sources/kept-consent.ts';
import { isUsable, otherQuestions } from '../questions/other-questions.ts';
import { erasedLetterTest } from '../erasure/erased-letters.ts';
import { listCertificates } from '../certificates.ts';
import { certificateTimes } from './letter-states.ts';
import { lettersAt, removalsElsewhere } from './other-datasets.ts';
import { withCorrections } from './similar-letters.ts';
import { unresolvedNotes } from './export-revisions.ts';

export type QuestionPlan = EditPlan & {
  readonly summary: AdditionSummary;
  readonly fileId: string;
  /** True if storing the plan issues a certificate. */
  readonly isWithdrawal: boolean;
  readonly contributions: ReadonlyMap<number, Contribution>;
  /** The rows whose record IDs are not stored yet, or were deleted while their patients had refused. */
  readonly unnamed: ReadonlyMap<number, IncomingRow>;
  /** The patients whose letters are left out for want of consent. */
  readonly unstored: readonly RowPatient[];
  readonly notConsent: string[];
};

/** The plan for a dataset, with those for the other questions about its letters. */
export type AdditionPlan = QuestionPlan & { readonly others: readonly QuestionPlan[] };

/** Returns what the file says about the stored rows that it does not change. */
function otherContributions(
  { removed }: AdditionContext,
  { rows }: Matched,
  retracted: ReadonlySet<number>,
  barred: Iterable<IncomingRow>,
) {
  const contributions = new Map<number, Contribution>();
  for (const [{ row }, stored] of rows)
    if (stored && !removed.has(stored.row))
      contributions.set(stored.row, { gives: 'mention', sourceRow: row.sourceRow });
  for (const row of retracted) contributions.set(row, { gives: 'retraction' });
  for (const { row } of [...barred].flatMap((one) => rows.get(one) ?? [])) contributions.set(row, { gives: 'refusal' });
  return contributions;
}

function certificatesOfFile({ vault }: HospitalData, dataset: string, file: string): string[] {
  const times = certificateTimes(vault, { dataset, file });
  return listCertificates(vault).flatMap(({ certificate }) => (times.includes(certificate.atMs) ? certificate.id : []));
}

/** @param served The other questions that get the file too. It is null for those, which leave the other datasets to the first plan. */
async function planForQuestion(
  data: HospitalData,
  dataset: string,
  path: string,
  atMs: number,
  controls: AdditionControls,
  served: readonly string[] | null,
): Promise<QuestionPlan> {
  const card = cardToReview(data, dataset, atMs);
  const mark = changeMark(data, dataset);
  const { rows: read, reading, columns, revisions, consent } = await readAddition(data, card, path, controls, atMs);
  const fileName = basename(path);
  const fileId = fileIdFor(data, card, fileName, await sha256OfSource(path));
  const patients = new MergedPatients(data, dataset).link(revisions.links);
  const versions = new LetterVersions(data, dataset, fileId).addRetractions(revisions, atMs);
  const removed = await removedRowsOf(data, card);
  const context = { data, card, patients, versions, removed };

  const sets = setMemory(read);
  const strangers = new ReturningLetters(read, data.datasets.consent.gateOf(dataset));
  const narrowed = new Set(consent.narrowed.flatMap((person) => [person, patients.keyOf({ person })]));
  const ofNarrowed: (RowPatient & { readonly row: number })[] = [];
  const matched = await matchAddition(context, read, (stored) => {
    sets.keep(stored);
    if (narrowed.size > 0 && narrowed.has(patients.keyOf(stored)))
      ofNarrowed.push({ row: stored.row, person: stored.person, stored: stored.stored });
    if (stored.erased || !removed.has(stored.row)) strangers.addStored(stored);
  });
  const { current, barred, retracted, moved, merges, removals, ...sorted } = await sortAddition(
    context,
    matched,
    controls,
    consent,
  );
  const leaving = await lettersAt(data, card, sorted.leaving);
  const elsewhere = served && (await removalsElsewhere(data, { dataset, fileId, revisions, leaving, served }, atMs));
  const request: RegisterRequest = {
    ...consent.request,
    merges: [...revisions.links, ...merges],
    removals: [...removals, ...(elsewhere?.removals ?? [])],
  };
  const { statusOf, effect, duties } = await planChange(data, request, atMs);

  // A misfiled letter also moves to a patient who has refused, and is then not used.
  const usable = new Map(
    [...current].filter(([{ row }, stored]) => consent.permits(row, statusOf(row)) || moved.has(stored?.row ?? -1)),
  );
  const isErased = controls.addsErased ? null : await erasedLetterTest(data, dataset);
  const wanted = new Map([...usable].filter(([{ row, id }, stored]) => stored !== undefined || !isErased?.(row, id)));
  const similar = await withCorrections(context, matched, wanted, controls);
  const incoming = [...similar.rows.keys()];
  const { edits, appended, returning, unnamed, contributions, added, counts } = placeRows(
    context,
    similar.rows,
    moved,
    sets,
  );
  const removedAfter = new Set([...removed, ...retracted].filter((row) => !contributions.has(row)));
  const edit = await completeEdit(
    data,
    card,
    { edits, appended, removed: removedAfter, labels: card.labels },
    patients,
  );
  const hasEffect =
    consent.hasEffect ||
    needsVersion({ ...edit, returning }) ||
    unnamed.size + effect.rows + effect.returning.rows > 0 ||
    !filesOf(data, card).some(({ id }) => id === fileId);
  const letters = hasEffect
    ? [
        ...versions.statesAfter(
          [...incoming, ...barred.keys()].map(({ row: { resource }, recency }) => ({ resource, recency })),
        ),
        ...(elsewhere?.letters ?? []),
      ]
    : [];

  const barredRows = [...barred.values()].flat().length;
  // A stored letter has no date, so only a file that brings it again can show whether it is within a data period.
  const settled = new Set([...removed, ...retracted, ...Array.from(current.values(), (stored) => stored?.row)]);
  const unchecked = ofNarrowed.filter((one) => !settled.has(one.row) && permitsUse(statusOf(one)));
  const hasValues = columns.absentColumns.length === 0 && card.columns.some(({ use }) => use === 'answer');
  const summary: AdditionSummary = {
    ...columns,
    ...counts,
    needsConfirmation: counts.needsConfirmation && counts.changedTexts > similar.replaced,
    fileName,
    matchedBy: matched.isById ? (card.recordId ?? null) : null,
    withoutValue: hasValues ? incoming.filter(({ row }) => row.outcome === unfilled).length : 0,
    hasEmptyCells:
      hasValues &&
      [hasLabelSets, hasFields, hasOffsets].some((has) => has(card.task)) &&
      incoming.some(({ row, unknown }) => row.outcome === unfilled || unknown.length > 0),
    withoutPatient: patientColumnOf(card) ? added.filter(({ row }) => row.person === null).length : 0,
    likeWithdrawn: strangers.check(added),
    // The labels are redacted, because a shifted cell can hold anything.
    newLabels: card.form ? [] : edit.described.labels.slice(card.labels.length).map(defaultMasked),
    retracted: [...retracted].filter((row) => !removed.has(row)).length - barredRows,
    uncheckedRetractions: sorted.unchecked,
    mergedPatients: patients.newLinks,
    movedLetters: moved.size,
    otherPatients: sorted.otherPatients,
    similarLetters: similar.summary,
    otherDatasets: elsewhere?.reached,
    earlierCertificates: certificatesOfFile(data, dataset, fileId),
    runs: effect.notUndone.map(({ run }) => run),
    isPartOfExport: card.source.kind === 'fhir-ndjson' && isFromFolder(card) && (await stat(path)).isFile(),
    hasEffect,
    leftOut: {
      ...sorted.leftOut,
      older: sorted.leftOut.older + similar.outdated,
      erased: usable.size - wanted.size,
      withdrawn: current.size - usable.size + barred.size,
      repeated: read.length - matched.rows.size,
      identifiers: reading.rows - read.length,
      unreadable: reading.rowErrors,
      withoutText: reading.withoutText,
      outsideLimits: reading.outsideWindow,
    },
    lacksManualRedaction:
      added.length + counts.changedTexts > 0 &&
      (card.identifiers.sample?.maskedAgain ?? 0) + card.identifiers.singly.drop > 0,
    consent: consent.findingsFor(
      incoming.map(({ row }) => row),
      barredRows,
      unchecked.length,
    ),
    consentColumns: consent.columns,
    notes: [...reading.notes, ...consent.notes, ...unresolvedNotes(revisions)],
  };
  return {
    ...edit,
    card,
    mark,
    request,
    lasting: {
      ...(letters.length > 0 && { letters }),
      ...readingChange(data.vault, { dataset, atMs, kept: consent.toKeep }),
    },
    returning,
    summary,
    fileId,
    isWithdrawal: effect.rows + duties.touched.length > 0,
    contributions: new Map([...otherContributions(context, matched, retracted, barred.keys()), ...contributions]),
    unnamed,
    notConsent: consent.notConsent,
    unstored: [...current].flatMap(([one, stored]) => (stored || usable.has(one) ? [] : one.row)),
  };
}

/** @throws Failure dataset-missing, not-permitted, and those of `readAddition` and `matchAddition` for any of the questions. */
export async function planAddition(
  data: HospitalData,
  dataset: string,
  path: string,
  atMs: number,
  controls: AdditionControls = {},
): Promise<AdditionPlan> {
  const questions = otherQuestions(data, dataset);
  const served = questions.map((card) => card.dataset).filter((name) => isUsable(data, name, atMs));
  const own = await planForQuestion(data, dataset, path, atMs, controls, served);
  const others: QuestionPlan[] = [];
  const listed: AdditionSummary['otherQuestions'] = [];
  for (const { dataset: name, title } of questions) {
    const plan = served.includes(name) ? await planForQuestion(data, name, path, atMs, controls, null) : null;
    listed.push({ title, rows: plan && { added: plan.summary.added, changed: plan.summary.changed } });
    if (plan !== null) others.push(plan);
  }
  if (listed.length === 0) return { ...own, others };
  const isInAny = (key: 'hasEffect' | 'needsConfirmation'): boolean =>
    [own, ...others].some(({ summary }) => summary[key]);
  const isUnread = (column: string): boolean => others.every(({ summary }) => summary.newColumns.includes(column));
  const summary = {
    ...own.summary,
    otherQuestions: listed,
    earlierCertificates: [...new Set([own, ...others].flatMap((plan) => plan.summary.earlierCertificates ?? []))],
    hasEffect: isInAny('hasEffect'),
    needsConfirmation: isInAny('needsConfirmation'),
    newColumns: own.summary.newColumns.filter(isUnread),
  };
  return { ...own, summary, others };
}
