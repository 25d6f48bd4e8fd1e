// Removes one file from a dataset. The rows that only this file brought leave every version, and the next version has the texts and values
// that the other files gave. Its consents go too. What people entered stays, and so do the merges of patients that came with the file.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { type DatasetFile, type FileRemoval, datasetFileSchema } from '../../../common/schemas/datasets/additions.ts';
import { type DatasetCard, type DatasetRow, importedVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import { unfilled } from '../../../common/schemas/tasks/fields/index.ts';
import { hasOffsets } from '../../../common/schemas/tasks/index.ts';
import { shortHash } from '../../../security/storage/person-key.ts';
import { effectOnRuns, runsThatRead } from '../affected-runs.ts';
import { revokeFile } from '../consent/file-decisions.ts';
import { knownPatients, readableMarks } from '../consent/known-patients.ts';
import { letterPlaces } from '../consent/letter-places.ts';
import { planChange } from '../consent/plan-change.ts';
import { ownHashes } from '../consent/row-gate.ts';
import { enteredLabels } from '../consent/withheld-values.ts';
import { keptConsent } from '../consent-sources/kept-consent.ts';
import { changeMark } from '../versions/earlier-imports.ts';
import type { HospitalData } from '../hospital-data.ts';
import { cardToReview } from '../label-list.ts';
import { isUsable, otherQuestions } from '../questions/other-questions.ts';
import { textMark } from '../row-marks.ts';
import { isRedactionOf, textKey } from '../same-letter.ts';
import type { PooledRow } from '../stored-rows.ts';
import { type ListedFile, fileIdFor, fileOfRow, filesOf } from './dataset-files.ts';
import { type LetterStates, markFileRemoved, statesOfResource } from './letter-states.ts';
import { LetterVersions } from './letter-versions.ts';
import { MergedPatients } from './merged-patients.ts';
import { FileReplay, type Replayed } from './replay-files.ts';
import { type EditPlan, storeEdit } from './store-edit.ts';
import { completeEdit } from './table-edit.ts';
import { ancestorsOf, lineageOf, removalsOf, removedRowsOf } from './table-lineage.ts';

export type FileRemovalPlan = EditPlan & { readonly fileId: string; readonly summary: FileRemoval };

/** @throws Failure option-invalid. */
function chosenFile(files: readonly ListedFile[], which: string | number, title: string): ListedFile {
  const byNumber = files.filter(({ number }) => String(number) === String(which));
  const named =
    byNumber.length > 0 ? byNumber : files.filter(({ fileName }) => fileName.normalize() === String(which).normalize());
  const present = named.filter(({ state }) => state !== 'removed');
  const file = files.find(({ id }) => id === present[0]?.id);
  if (file === undefined)
    throw failureFor('option-invalid', named.length > 0 ? 'fileAlreadyRemoved' : 'fileUnknown', { title });
  if (present.some(({ id }) => id !== file.id))
    throw failureFor('option-invalid', 'fileAmbiguous', { title, numbers: present.map(({ number }) => number) });
  if (file.state === 'in-use' && !files.some(({ id, state }) => id !== file.id && state === 'in-use'))
    throw failureFor('option-invalid', 'fileIsLast', { title });
  return file;
}

type Situation = {
  readonly card: DatasetCard;
  readonly files: readonly ListedFile[];
  readonly file: ListedFile;
  /** The rows that the file brought or retracted, as they are now. */
  readonly rows: readonly PooledRow[];
  readonly kept: ReadonlyMap<number, Replayed>;
  readonly entered: ReadonlyMap<number, readonly number[]>;
  readonly patients: MergedPatients;
};

function revertedRows({ card, files, file, rows, kept, entered, patients }: Situation) {
  const edits = new Map<number, DatasetRow>();
  const moved: number[] = [];
  const counts = { reverted: 0, shared: 0, keptTexts: 0, lacksManualRedaction: false };
  for (const { row, ...now } of rows) {
    const replayed = kept.get(row);
    const outcome = entered.has(row) ? now.outcome : (replayed?.outcome ?? unfilled);
    if (replayed === undefined) {
      // Otherwise, later versions would list the labels that only this file had.
      edits.set(row, { ...now, outcome });
      continue;
    }
    const { letter = now, file: giver = file } = replayed.latest ?? {};
    // A sign-off may have redacted the stored text further since the other file gave it.
    const isBeforeSignOff = giver.version < importedVersionOf(card);
    const differs =
      textKey(letter) !== textKey(now) && !(isBeforeSignOff && isRedactionOf(textKey(now), textKey(letter)));
    const hasOtherText = differs && !(entered.has(row) && hasOffsets(card.task));
    const isMoved = !patients.areSame(letter, now);
    const isShared = fileOfRow(files, now)?.id === file.id;
    const isReverted = hasOtherText || isMoved || outcome !== now.outcome;
    if (differs && !hasOtherText) counts.keptTexts++;
    if (isReverted) counts.reverted++;
    if (isShared) counts.shared++;
    if (isMoved) moved.push(row);
    counts.lacksManualRedaction ||= isBeforeSignOff && isReverted;
    if (!isReverted && !isShared) continue;
    edits.set(row, {
      ...now,
      outcome,
      ...(hasOtherText && { first: letter.first, second: letter.second }),
      ...(isMoved && { person: letter.person, stored: letter.stored, part: letter.part }),
      ...(isShared && replayed.origin),
    });
  }
  return { edits, moved, counts };
}

/** People's entries refer to labels by position, so only labels after those in use can go with the file that added them. */
function lastingLabels(data: HospitalData, { card, file, entered }: Situation): readonly string[] {
  const before = lineageOf(data, card).findLast(({ version }) => version < file.version) ?? card;
  const count = [...entered.values()].flat().reduce((most, label) => Math.max(most, label + 1), before.labels.length);
  return card.labels.slice(0, count);
}

/** A version is remembered only for the first file that had it, so it passes to a later file that repeated the letter. */
function inheritedVersions({ vault }: HospitalData, { card: { dataset }, file, kept }: Situation): LetterStates[] {
  const repeated = [...kept.values()].flatMap(({ latest }) =>
    latest && latest.file.number > file.number ? latest : [],
  );
  return Array.from(
    Map.groupBy(repeated, (latest) => latest.file.id),
    ([heir, letters]) => ({
      dataset,
      file: heir,
      kind: 'version',
      resources: letters
        .flatMap(({ letter: { resource } }) => (resource === undefined ? [] : shortHash(resource)))
        .flatMap((resource) =>
          statesOfResource(vault, dataset, resource)
            .filter((state) => state.file === file.id && state.kind === 'version')
            .map(({ recency }): [number, number] => [resource, recency]),
        ),
    }),
  );
}

/** Finds the runs that read what the file added or changed, even if those rows stay or a later file has changed them again. */
async function runsOnFile(data: HospitalData, replay: FileReplay, { card, file, rows }: Situation) {
  const positions = rows.map(({ row }) => row);
  const previous = lineageOf(data, card).findLast(({ version }) => version < file.version);
  const before = previous && (await replay.rowsIn(previous.version, positions));
  const texts = new Set<number>();
  for (const [row, after] of await replay.rowsIn(file.version, file.added + file.changed > 0 ? positions : [])) {
    const old = before?.get(row);
    if (old?.outcome !== after.outcome || textKey(old) !== textKey(after)) texts.add(textMark(after));
  }
  const runs = await runsThatRead(data, card.dataset, ({ version }, marks) =>
    marks.flatMap(({ text }, row) => (version >= file.version && texts.has(text) ? row : [])),
  );
  return await effectOnRuns(data, new Map([[card.dataset, runs]]), {
    isMeant: (name) => name === card.dataset,
    stops: () => false,
  });
}

/** Takes back the decisions that were recorded when the file arrived. */
async function decisionsOf(data: HospitalData, { card, files, file }: Situation, dropsRefusals: boolean, atMs: number) {
  const { dataset } = card;
  const nextMs = files.find(({ number }) => number > file.number)?.atMs ?? Infinity;
  const previous = lineageOf(data, card).findLast(({ version }) => version < file.version);
  const stored = new Set(((previous && (await readableMarks(data, previous))) ?? []).flatMap(ownHashes));
  const needsDecision = keptConsent(data.vault, dataset).reading.withoutDecision === 'leave-out';
  // A file that is added again after its removal has the same ID with a suffix.
  const stemOf = (id: string): string => id.replace(/\++$/, '');
  const { register } = data.datasets.consent;
  const known = (await knownPatients(data)).filter(
    (one) => register.idKindOf(one.dataset) === register.idKindOf(dataset),
  );
  const { refusers, ...revoked } = revokeFile(
    register,
    {
      dataset,
      dropsRefusals,
      patients: known.flatMap(({ marks, unstored }) => [...marks, ...unstored]),
      mayStay: (hashes) => !needsDecision || hashes.some((hash) => stored.has(hash)),
      // An imported file, and decisions without the hash of their file, can be recognised only by their name and time.
      brought: ({ source: { fileName, sha256 }, recordedAtMs }) =>
        fileName === file.fileName &&
        (sha256 === undefined || file.place === null
          ? file.atMs <= recordedAtMs && recordedAtMs < nextMs
          : stemOf(fileIdFor(data, card, fileName, sha256)) === stemOf(file.id)),
    },
    atMs,
  );
  return { ...revoked, refusersLetters: await letterPlaces(data, known, refusers) };
}

/** Returns the other questions that got the same file, each with its number there. */
function copiesOf(data: HospitalData, dataset: string, { fileName, atMs }: DatasetFile, nowMs: number) {
  return otherQuestions(data, dataset).flatMap((card) => {
    const files = isUsable(data, card.dataset, nowMs) ? filesOf(data, card) : [];
    const copy = files.find((one) => one.fileName === fileName && one.atMs === atMs && one.state !== 'removed');
    return copy ? { card, number: copy.number } : [];
  });
}

/**
 * Works out what removing a file would do, and stores nothing.
 * @param which The file's number or name.
 * @param dropsRefusals True if the file's refusals go too, for example because it was about other patients.
 * @throws Failure dataset-missing, dataset-damaged, not-permitted, option-invalid.
 */
export async function planFileRemoval(
  data: HospitalData,
  dataset: string,
  which: string | number,
  atMs: number,
  dropsRefusals = false,
): Promise<FileRemovalPlan> {
  const card = cardToReview(data, dataset, atMs);
  const mark = changeMark(data, dataset);
  const files = filesOf(data, card);
  const file = chosenFile(files, which, card.title);
  const others = files.filter(({ id, state }) => id !== file.id && state === 'in-use');
  const replay = new FileReplay(data, card, await ancestorsOf(data, card));
  const touched = new Set<number>();
  for (const own of files.filter(({ id }) => id === file.id))
    for (const row of (await replay.contributionsOf(own)).keys()) touched.add(row);
  const rows = [...(await replay.rowsIn(card.version, [...touched])).values()];
  const filesAfter = files.map((one) => (one.id === file.id ? { ...one, state: 'removed' as const } : one));
  const kept = await replay.replay(filesAfter, touched);
  const removed = await removedRowsOf(data, card);
  // A file that a restore has lost may have retracted the letter too.
  const versions = new LetterVersions(data, dataset, file.id);
  for (const row of rows)
    if (row.erased || (removed.has(row.row) && versions.standingOf(row) === 'retracted')) kept.delete(row.row);
  const entered = enteredLabels(data.vault, card);
  const patients = new MergedPatients(data, dataset);
  const situation = { card, files, file, rows, kept, entered, patients };
  const { edits, moved, counts } = revertedRows(situation);
  const leaving = [...touched].filter((row) => !kept.has(row) && !removed.has(row));
  const returning = [...kept.keys()].filter((row) => removed.has(row));
  const { revocations, counts: decisions, refusersLetters } = await decisionsOf(data, situation, dropsRefusals, atMs);
  const request = { dataset, revocations, removals: await removalsOf(data, card, [...leaving, ...moved], 'import') };
  const { effect } = await planChange(data, request, atMs);
  const { notUndone } = await runsOnFile(data, replay, situation);
  const gate = data.datasets.consent.gateOf(dataset);
  const permitted = new Set(rows.flatMap((one) => (gate.permits(one) ? one.row : [])));
  const copies = copiesOf(data, dataset, file, atMs);
  const changes = {
    edits,
    appended: [],
    removed: new Set([...removed, ...leaving].filter((row) => !kept.has(row))),
    labels: lastingLabels(data, situation),
  };
  return {
    ...(await completeEdit(data, card, changes, patients)),
    card,
    mark,
    request,
    lasting: { removedFiles: [{ dataset, file: file.id }], letters: inheritedVersions(data, situation) },
    returning: [...returning, ...moved],
    fileId: file.id,
    summary: {
      ...counts,
      file: datasetFileSchema.parse(file),
      decisions,
      ...(refusersLetters.length > 0 && { refusersLetters }),
      leaving: leaving.filter((row) => permitted.has(row)).length,
      leavingValues: leaving.filter((row) => permitted.has(row) && entered.has(row)).length,
      returning: returning.filter((row) => permitted.has(row)).length,
      unrecordedFiles: others.flatMap(({ place, number, fileName }) =>
        place === null && number > file.number ? fileName : [],
      ),
      runs: [...new Set([...effect.notUndone, ...notUndone].map(({ run }) => run))],
      runsStopped: effect.runsStopped,
      isHistoryUnknown: effect.historyUnknownSinceMs !== undefined,
      ...(copies.length > 0 && { otherQuestions: copies.map((copy) => copy.card.title) }),
    },
  };
}

async function storeRemoval(data: HospitalData, plan: FileRemovalPlan, atMs: number) {
  return await storeEdit(data, plan, {
    action: 'file.removed',
    role: 'steward',
    fileName: plan.summary.file.fileName,
    atMs,
    onStored: ({ dataset }) => markFileRemoved(data.vault, { dataset, file: plan.fileId }, atMs),
  });
}

/** Returns the certificate, or null if no row has left. It can be planned and run again after an interruption. @throws As `storeEdit`. */
export async function removeFile(data: HospitalData, plan: FileRemovalPlan, atMs: number) {
  // This question comes last, so that it still lists the file after an interruption. Its revocations apply to the others too.
  for (const { card, number } of copiesOf(data, plan.card.dataset, plan.summary.file, atMs)) {
    const copy = await planFileRemoval(data, card.dataset, number, atMs);
    await storeRemoval(data, { ...copy, request: { ...copy.request, revocations: [] } }, atMs);
  }
  return await storeRemoval(data, plan, atMs);
}
