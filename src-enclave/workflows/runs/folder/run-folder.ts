// Manages a run's folder: plan.json, options.json, metrics.jsonl, the journal, the adapter and report.html. Events are appended to
// metrics.jsonl as they happen. When a run resumes, that file is truncated to the length recorded in the journal.

import { existsSync } from 'node:fs';
import { mkdir, open, readdir, readFile, stat, truncate, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { canonicalJson } from '../../../common/base/digest.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { asFailure, hasCode, type Failure, type Phrase } from '../../../common/base/failure.ts';
import { isLockFile, takeFolder, type FolderLock } from '../../../common/base/folder-lock.ts';
import { openJournal, type Journal } from '../../../common/base/journal.ts';
import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import type { RunPlan } from '../../../common/schemas/results/run-plan.ts';
import { identifierCheckVersion } from '../../../data/identifiers/identifier-class.ts';
import { renderReport } from '../../../reports/run/render-report.ts';
import { readEvents } from '../../../reports/read-events.ts';
import { decodeRunState, encodeRunState, initialRunState, type RunState } from './run-state.ts';
import { deltasOfRun, removeServerWeights } from './server-files.ts';
import { referencesIn, withReferences } from '../../../federation/shared/sparse-deltas.ts';
import type { FolderKey } from '../../../common/base/sealed-bytes.ts';
import { sealFolder } from '../../../common/base/sealed-folders.ts';
import { failureFor, failureMessage, terminalOr } from '../../../common/i18n/failure-messages.ts';
import { sentence } from '../../../common/i18n/message.ts';
import { isPlainInRun } from '../../../security/storage/plain-files.ts';
import { migrateRunOptions } from '../../../migrations/run.ts';
import { readRunPlan } from './read-plan.ts';

const writing = (path: string): string => `writing the run folder ${path}`;

export async function asRunFailure<T>(path: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    if (hasCode(error, 'EEXIST', 'ENOTDIR'))
      throw failureFor('option-invalid', 'runFolderIsFile', { path }, { cause: error });
    throw asFailure(error, writing(path));
  }
}

/** The entries that the app adds to the folder of a run that it started. */
export const appFiles = { run: 'app-run.json', source: 'source' } as const;
const ofApp: ReadonlySet<string> = new Set(Object.values(appFiles));

async function takeRun<T>(path: string, work: (lock: FolderLock) => Promise<T>): Promise<T> {
  const lock = await asRunFailure(path, takeFolder(path, failureMessage('runInUse', { path })));
  try {
    return await work(lock);
  } catch (error) {
    lock.release();
    throw error;
  }
}

/** `isRemasked` is true if a newer version of the identifier check has redacted different words in the same file. */
type ResumedRun = { readonly folder: RunFolder; readonly state: RunState; readonly isRemasked: boolean };

/** What a run is about to resume with. `inputsSha256` is as in PreparedRun. */
type Resumption = {
  readonly plan: RunPlan;
  readonly inputsSha256: string;
  readonly hasRetiredRecipe?: boolean | undefined;
};

export class RunFolder {
  readonly path: string;
  readonly #lock: FolderLock;
  readonly #metrics: FileHandle;
  readonly #journal: Journal;
  readonly #unseal: () => void;
  #eventsBytes: number;

  private constructor(
    path: string,
    lock: FolderLock,
    metrics: FileHandle,
    journal: Journal,
    eventsBytes: number,
    unseal: () => void,
  ) {
    this.#unseal = unseal;
    this.path = path;
    this.#lock = lock;
    this.#metrics = metrics;
    this.#journal = journal;
    this.#eventsBytes = eventsBytes;
  }

  /**
   * Creates a new run folder, including its parents, and locks it against other programs until it is closed.
   * @param key The key that seals the folder until the run has finished.
   * @throws Failure run-exists if the folder is not empty; data-folder-in-use, no-permission, disk-full.
   */
  static async create(path: string, plan: RunPlan, options: unknown, key: FolderKey | null = null): Promise<RunFolder> {
    const make = async (lock: FolderLock): Promise<RunFolder> => {
      const names = (await readdir(path)).filter((name) => !ofApp.has(name) && !isLockFile(name));
      if (names.length > 0) {
        const other = names.includes('options.json') ? `, or resume the existing run with --resume ${path}` : '';
        throw failureFor('run-exists', 'runFolderNotEmpty', { path, other: terminalOr(other) });
      }
      await writeFileAtomically(join(path, 'options.json'), `${JSON.stringify(options, null, 2)}\n`);
      await writeFileAtomically(join(path, 'plan.json'), `${JSON.stringify(plan, null, 2)}\n`);
      return await RunFolder.#open(path, lock, 0, key);
    };
    // Only the owner may read the folder, because adapters can reveal information about the training texts.
    await asRunFailure(path, mkdir(path, { recursive: true, mode: 0o700 }));
    return await takeRun(path, async (lock) => await asRunFailure(path, make(lock)));
  }

  static async #open(path: string, lock: FolderLock, eventsBytes: number, key: FolderKey | null): Promise<RunFolder> {
    const unseal = sealFolder(path, key, isPlainInRun);
    try {
      const journal = await openJournal(path, 'state');
      return new RunFolder(path, lock, await open(join(path, 'metrics.jsonl'), 'a'), journal, eventsBytes, unseal);
    } catch (error) {
      unseal();
      throw error;
    }
  }

  /**
   * Opens the folder of an earlier run at its last journalled state.
   * @throws Failure run-invalid, data-folder-in-use, no-permission, disk-full.
   */
  static async resume(path: string, resumption: Resumption, key: FolderKey | null = null): Promise<ResumedRun> {
    return await takeRun(path, async (lock) => await RunFolder.#resume(path, lock, resumption, key));
  }

  static async #resume(
    path: string,
    lock: FolderLock,
    resumption: Resumption,
    key: FolderKey | null,
  ): Promise<ResumedRun> {
    const { plan, inputsSha256 } = resumption;
    const saved = await expectSamePlan(path, resumption);
    const entry = await (await openJournal(path, 'state')).read();
    const state = entry ? decodeRunState(entry.bytes, deltasOfRun(path)) : initialRunState(inputsSha256);
    const isRemasked = state.inputsSha256 !== inputsSha256;
    if (isRemasked && !hasOtherRedactionVersion(saved, plan)) throw changed(path, sentence('failures.changedSplit'));
    const file = join(path, 'metrics.jsonl');
    const size = existsSync(file) ? (await stat(file)).size : 0;
    if (size < state.eventsBytes) throw failureFor('run-invalid', 'runEventsCut', { path });
    if (size > 0) await asRunFailure(path, truncate(file, state.eventsBytes));
    const folder = await RunFolder.#open(path, lock, state.eventsBytes, state.isFinished ? null : key);
    return { folder, state, isRemasked };
  }

  /**
   * Appends events to a finished run, regenerates its report and returns the new events.
   * @throws Failure run-invalid if the run has not finished; data-folder-in-use, no-permission, disk-full.
   */
  static async amend(
    path: string,
    more: (events: readonly RunEvent[]) => Promise<readonly RunEvent[]>,
  ): Promise<readonly RunEvent[]> {
    const { folder, state } = await takeRun(path, async (lock) => {
      const entry = await (await openJournal(path, 'state')).read();
      const ended = entry && decodeRunState(entry.bytes);
      if (ended?.isFinished !== true) throw failureFor('run-invalid', 'runUnfinished', { path });
      await asRunFailure(path, truncate(join(path, 'metrics.jsonl'), ended.eventsBytes));
      return { folder: await RunFolder.#open(path, lock, ended.eventsBytes, null), state: ended };
    });
    try {
      const events = await more(await folder.events());
      for (const event of events) await folder.append(event);
      await folder.journal(state);
      await folder.writeReport();
      return events;
    } finally {
      await folder.close();
    }
  }

  async append(event: RunEvent): Promise<void> {
    const line = Buffer.from(`${JSON.stringify(event)}\n`);
    await asRunFailure(this.path, this.#metrics.appendFile(line));
    this.#eventsBytes += line.length;
  }

  async journal(state: RunState): Promise<void> {
    state.eventsBytes = this.#eventsBytes;
    if (state.isFinished) this.#unseal();
    const kept = state.isFinished ? finishedState(state) : state;
    await asRunFailure(
      this.path,
      this.#metrics.sync().then(async () => await this.#journal.write(encodeRunState(kept))),
    );
    if (state.isFinished) await asRunFailure(this.path, removeServerWeights(this.path));
  }

  async events(): Promise<readonly RunEvent[]> {
    return await readEvents(join(this.path, 'metrics.jsonl'));
  }

  async writeReport(): Promise<void> {
    await asRunFailure(
      this.path,
      writeFileAtomically(join(this.path, 'report.html'), renderReport(await this.events())),
    );
  }

  async close(): Promise<void> {
    this.#unseal();
    await this.#metrics.close();
    this.#lock.release();
  }
}

/** A finished run is read without a key, so its entry keeps only what the run's outputs also hold, and refers to no other files. */
function finishedState({ shared, ...state }: RunState): RunState {
  const hasReferences = shared !== null && referencesIn(withReferences(shared.adapter)).size > 0;
  return { ...state, shared: hasReferences ? null : shared, progress: null, best: null, folds: [] };
}

function changed(path: string, what: Phrase): Failure {
  return failureFor('run-invalid', 'runChanged', { path, what });
}

/** Returns true if the run began with an earlier identifier check. A file is redacted again at every start, by the current version. */
const hasOtherRedactionVersion = (saved: RunPlan, { data }: RunPlan): boolean =>
  data.masking !== undefined && !('dataset' in data.fields) && saved.data.masking?.version !== identifierCheckVersion;

/** Returns a canonical form of a plan, without the version of the identifier check. */
function comparable({ data: { masking: _masking, ...data }, ...plan }: RunPlan): string {
  return canonicalJson({ ...plan, data });
}

/** Checks the plan against plan.json and returns the saved plan. Writes plan.json first if the run was stopped before it could. */
async function expectSamePlan(path: string, { plan, hasRetiredRecipe }: Resumption): Promise<RunPlan> {
  const file = join(path, 'plan.json');
  if (!existsSync(file)) await asRunFailure(path, writeFileAtomically(file, `${JSON.stringify(plan, null, 2)}\n`));
  const saved = await readRunPlan(path);
  if (saved.model.sha256 !== plan.model.sha256) throw changed(path, sentence('failures.changedModel'));
  if (saved.data.sha256 !== plan.data.sha256 || saved.data.name !== plan.data.name)
    throw changed(path, sentence('failures.changedDataFile', { name: saved.data.name }));
  if (canonicalJson(saved.data.leftOut ?? null) !== canonicalJson(plan.data.leftOut ?? null))
    throw failureFor('people-withdrawn', 'refusalsChanged', { path });
  // Only the fingerprint of such a run's inputs must still hold.
  if (hasRetiredRecipe && saved.adapter.trainableParameters === plan.adapter.trainableParameters) return saved;
  const { truncated } = (hasOtherRedactionVersion(saved, plan) ? saved : plan).data;
  if (comparable(saved) !== comparable({ ...plan, data: { ...plan.data, truncated } }))
    throw changed(path, sentence('failures.changedSplitOrVersion'));
  return saved;
}

const optionsSchema = z.record(z.string(), z.unknown());

/**
 * Returns the options with which an earlier run of `command` was started.
 * @throws Failure run-missing, run-invalid, or option-invalid if a different command created the run.
 */
export async function readRunOptions(
  path: string,
  command: RunPlan['command'],
): Promise<Readonly<Record<string, unknown>>> {
  const file = join(path, 'options.json');
  if (!existsSync(file)) throw failureFor('run-missing', 'noRunToResume', { path });
  let options: z.infer<typeof optionsSchema>;
  try {
    options = optionsSchema.parse(JSON.parse(await readFile(file, 'utf8')));
  } catch (error) {
    throw failureFor('run-invalid', 'runOptionsDamaged', { path }, { cause: asFailure(error, `reading ${file}`) });
  }
  const plan = existsSync(join(path, 'plan.json')) ? await readRunPlan(path) : null;
  const migrated = migrateRunOptions(options, plan?.data.name ?? null);
  if (migrated['command'] !== command)
    throw failureFor('option-invalid', 'runOfOtherKind', { path, command: String(migrated['command']) });
  return migrated;
}

/** Returns the path of the newest run in a folder of runs. @throws Failure run-missing. */
export async function newestRun(runs: string): Promise<string> {
  const names = existsSync(runs) ? await readdir(runs) : [];
  const candidates = names.filter((name) => existsSync(join(runs, name, 'options.json'))).sort();
  if (candidates.length === 0) throw failureFor('run-missing', 'noRunsToResume', { path: runs });
  return join(runs, expectDefined(candidates.at(-1), 'run'));
}
