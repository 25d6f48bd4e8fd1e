// Gives a plain file the care of an import: it finds the patient column, and leaves out the patients who have refused.
//
// The file's own refusals are left out before the split. Those in this computer's register are left out after it, because they change over
// time, and a later withdrawal must not move a training row into the test set.

import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { leftOutNotes } from '../../common/i18n/left-out-messages.ts';
import { noteOf } from '../../common/i18n/note-messages.ts';
import { withSourceFlags } from '../../common/options/consent-flags.ts';
import { storedPeriods } from '../../common/schemas/datasets/open-consent-values.ts';
import { sha256OfSource } from '../../data/readers/source-digest.ts';
import type { ReadRefusals, StoredRefusals } from '../../data/registry/known-refusals.ts';
import { screenFile, type ScreenedFile } from '../../data/rows/plain/screen-file.ts';
import { splitSha256 } from '../../data/rows/split.ts';
import { mapParts, type DatasetOptions, type TaskDataset } from '../../data/rows/task-data.ts';
import type { Watching } from '../../data/rows/task-rows.ts';

export type PatientChoices = Parameters<typeof withSourceFlags>[1] & {
  readonly withoutPerson?: boolean | undefined;
  readonly idKind?: string | null | undefined;
  /** False for work that began with release 0.5.0 or earlier, which keeps its split. */
  readonly hasFileDefaults?: boolean | undefined;
  /** The rows that a simulation has found in the register, for its virtual hospitals. */
  readonly withdrawnRows?: readonly number[] | undefined;
};

export type FileControls = Watching & { readonly refusals?: ReadRefusals | undefined };

type FileColumns = Pick<DatasetOptions, 'path' | 'reading' | 'text' | 'pair' | 'label' | 'answer' | 'person'>;

async function rowsInRegister(
  { path, text, pair }: FileColumns,
  screened: ScreenedFile,
  choices: PatientChoices,
  known: StoredRefusals,
): Promise<readonly number[]> {
  if (known === null) return [];
  if (known === 'locked') throw failureFor('vault-locked', 'refusalsLocked', { name: basename(path) });
  const { withdrawnLetters, withdrawnRows } = await import('../../data/registry/withdrawn-rows.ts');
  const file = { ...screened, path, text, pair: pair ?? null, idKind: choices.idKind ?? null };
  if (screened.idColumns.length === 0) return await withdrawnLetters(file, known);
  const withdrawn = await withdrawnRows(file, known, Date.now());
  if (withSourceFlags({}, choices).notConsent?.includes(storedPeriods) !== true) {
    const { expectNoPeriods } = await import('../../data/registry/rows-with-periods.ts');
    await expectNoPeriods(file, known, new Set(withdrawn));
  }
  return withdrawn;
}

/** @throws Failure vault-locked, option-invalid if the user must answer a question first, and those of reading the file. */
export async function screenPatients(file: FileColumns, choices: PatientChoices, controls: FileControls) {
  const { path, reading = {}, text, pair, label, answer, person = null } = file;
  const usesRecognised = choices.withoutPerson !== true && choices.hasFileDefaults !== false;
  const used = [text, pair, answer, label, ...(label?.split(',') ?? [])].filter((name) => name !== undefined);
  const screened = await screenFile(
    { path, reading, used, person, needsOnePerson: usesRecognised, consent: withSourceFlags({}, choices) },
    { signal: controls.signal, onProgress: controls.onProgress },
  );
  const known = (await controls.refusals?.()) ?? null;
  const withdrawn = choices.withdrawnRows ?? (await rowsInRegister(file, screened, choices, known));
  return { ...screened, known, withdrawn, person: person ?? (usesRecognised ? screened.recognised?.name : undefined) };
}

type LoadedRows = { readonly sha256: string; readonly rows: ReadonlySet<number>; readonly known: StoredRefusals };

/** Returns `hasLostPeople`. No patient ID is kept in memory, so the file is read again whenever the refusals have changed. */
function lossTest(file: FileColumns, choices: PatientChoices, { signal, refusals }: FileControls, loaded: LoadedRows) {
  let checked = loaded.known;
  return async (): Promise<boolean> => {
    const known = (await refusals?.()) ?? null;
    if (known !== null && !isDeepStrictEqual(known, checked)) {
      // The rows in memory are those of the file as it was, from which the patient may have been deleted since.
      if (known === 'locked' || (await sha256OfSource(file.path).catch(() => null)) !== loaded.sha256)
        throw failureFor('not-permitted', 'refusalsUnchecked', { name: basename(file.path) });
      const { withdrawn } = await screenPatients(file, choices, { signal, refusals: async () => known });
      if (withdrawn.some((row) => loaded.rows.has(row))) return true;
    }
    checked = known;
    return false;
  };
}

function withoutRows(dataset: TaskDataset, rows: ReadonlySet<number>): TaskDataset {
  if (rows.size === 0) return dataset;
  const examples = mapParts(dataset.examples, (part) => part.filter(({ row }) => !rows.has(row)));
  if (examples.train.length === 0) throw failureFor('data-empty', 'allRefused', { name: dataset.name });
  const places = new Map(examples.train.map(({ row }, place) => [row, place]));
  const moved = (part: readonly number[]): number[] =>
    part.flatMap((place) => places.get(dataset.examples.train[place]?.row ?? -1) ?? []);
  const partitions = new Map([...dataset.partitions].map(([name, parts]) => [name, parts.map(moved)]));
  return { ...dataset, examples, partitions, drawnSplitSha256: splitSha256(dataset.examples) };
}

/** Loads a plain file with `load`, and leaves out the patients who have refused. @throws Failure as `screenPatients` and `load` do. */
export async function loadPlainFile(
  options: DatasetOptions,
  choices: PatientChoices,
  controls: FileControls,
  load: (options: DatasetOptions) => Promise<TaskDataset>,
): Promise<TaskDataset> {
  const {
    person,
    recognised,
    isRefused,
    refusedRows: refused,
    known,
    withdrawn,
  } = await screenPatients(options, choices, controls);
  const keepsSplit = choices.hasFileDefaults === false;
  const skips: typeof isRefused = (record, row) => isRefused(record, row) && !keepsSplit;
  const read = await load({ ...options, person, reading: { ...options.reading, skips } });
  const inSets = new Set(Object.values(read.examples).flatMap((part) => part.map(({ row }) => row)));
  const countIn = (rows: Iterable<number>): number => [...rows].filter((row) => inSets.has(row)).length;
  const leftOut = { refused: keepsSplit ? countIn(refused) : refused.size, withdrawn: countIn(withdrawn) };
  const isDeclined = recognised !== undefined && person === undefined;
  const dropped = new Set([...(keepsSplit ? refused : []), ...withdrawn]);
  const loaded = { sha256: read.sha256, rows: new Set([...inSets].filter((row) => !dropped.has(row))), known };
  return {
    ...withoutRows(read, dropped),
    ...(leftOut.refused + leftOut.withdrawn > 0 && { leftOut }),
    ...(isDeclined && { likelyPatients: { column: recognised.name, ids: recognised.patients } }),
    plainFile: {
      person,
      withdrawnRows: withdrawn,
      hasLostPeople: lossTest(options, choices, controls, loaded),
      facts: [
        ...(recognised && !isDeclined ? [noteOf('patients-recognised', { column: recognised.name })] : []),
        ...leftOutNotes(leftOut),
      ],
    },
  };
}
