// Stores the app's runs in the data folder. Each has a run folder like those of the command line, plus an app-run.json with what only the
// app knows: the user's choices, the state that the user asked for, and the run's last known state.

import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { moveInto } from '../../../common/base/move.ts';
import { asFailure, whileDoing } from '../../../common/base/failure.ts';
import { isLockFile } from '../../../common/base/folder-lock.ts';
import { simulationChoiceSchema, trainingChoiceSchema } from '../../../common/ipc/run-calls.ts';
import { comparedMethods } from '../../../common/options/compared-methods.ts';
import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import {
  failureSchema,
  runIdSchema,
  runNameSchema,
  runSummarySchema,
} from '../../../common/schemas/results/run-record.ts';
import {
  keptTestRunSchema,
  labelledTestRunSchema,
  type KeptTestRun,
} from '../../../common/schemas/results/test-run.ts';
import { readEvents } from '../../../reports/read-events.ts';
import { appFiles } from '../../../workflows/runs/folder/run-folder.ts';
import { withWithdrawal } from '../../../migrations/failure.ts';

const runFactsSchema = runSummarySchema.omit({
  trial: true,
  id: true,
  name: true,
  state: true,
  createdAtMs: true,
  finishedAtMs: true,
  failure: true,
});
export type RunFacts = z.infer<typeof runFactsSchema>;

/** The field that marks a test run, on the user's own file or on a dataset without governance records. The renderer cannot set it. */
const ofTestRun = { trial: z.union([keptTestRunSchema, labelledTestRunSchema]).exactOptional() };
const storedSimulationSchema = simulationChoiceSchema.extend(ofTestRun);

/** Each run of a comparison stores all that is needed to start the others. `method` is its own, and `basis` identifies the rows. */
const storedComparisonSchema = z.object({
  id: z.string(),
  basis: z.string(),
  settings: storedSimulationSchema,
  methods: z.array(z.enum(comparedMethods)),
  method: z.enum(comparedMethods),
});
export type StoredComparison = z.infer<typeof storedComparisonSchema>;

const runChoiceSchema = z.union([
  storedSimulationSchema.extend({ comparison: storedComparisonSchema.exactOptional() }),
  trainingChoiceSchema.extend(ofTestRun),
]);
export type RunChoice = z.infer<typeof runChoiceSchema>;

const storedRunSchema = z.object({
  schema: z.literal(1),
  createdAtMs: z.number(),
  /** The name that the user gave the run. If null, the run is named after its data. */
  name: runNameSchema.nullable().default(null),
  choice: runChoiceSchema,
  /** The state that the user last asked for. */
  wanted: z.enum(['run', 'pause', 'stop']),
  failure: failureSchema.transform(withWithdrawal).nullable(),
  finishedAtMs: z.number().nullable(),
  /** The working time, summed over the starts that ended normally. */
  seconds: z.number(),
  starts: z.int().nonnegative(),
  /** The number of consecutive starts that made no progress. */
  vainStarts: z.int().nonnegative(),
  /** The run's facts from when its last start ended normally. Null if it did not. */
  last: runFactsSchema.nullable(),
});
export type StoredRun = z.infer<typeof storedRunSchema>;

export type RunFiles = {
  /** Lists every run whose app-run.json can be read. Damaged runs are skipped but not deleted. */
  list(): Promise<readonly (readonly [id: string, stored: StoredRun])[]>;
  /** Makes the run's folder and returns its id. @throws Failure disk-full, no-permission. */
  create(stored: StoredRun): Promise<string>;
  /** @throws Failure disk-full, no-permission. */
  write(id: string, stored: StoredRun): Promise<void>;
  /** Moves a file or folder into the run's folder, so that it is deleted with the run. @throws Failure disk-full, no-permission. */
  takeSource(id: string, path: string): Promise<void>;
  /** Removes the files left by a start that did not get far enough to be resumed. */
  clear(id: string): Promise<void>;
  remove(id: string): Promise<void>;
  folder(id: string): string;
  /**
   * Returns the run's events so far, without the step events of simulations, which the run's record does not need. Empty before the first
   * event.
   * @throws Failure run-invalid, no-permission.
   */
  events(id: string): Promise<readonly RunEvent[]>;
};

export function testRunSource(folder: string, { path, fileName }: Pick<KeptTestRun, 'path' | 'fileName'>): string {
  return path ?? join(folder, appFiles.source, fileName);
}

/** Returns an id such as `2026-11-27-0754-3f2a`: the local date and time, and a suffix that distinguishes runs within one minute. */
export function runIdAt(nowMs: number, suffix: string): string {
  const now = new Date(nowMs);
  const two = (value: number): string => String(value).padStart(2, '0');
  const day = `${now.getFullYear()}-${two(now.getMonth() + 1)}-${two(now.getDate())}`;
  return `${day}-${two(now.getHours())}${two(now.getMinutes())}-${suffix}`;
}

/** Skips the many step events of the baselines. Those of the main model show its epochs, and where its evaluations belong. */
function isWanted(line: string): boolean {
  return !line.startsWith('{"kind":"step"') || /"setting":"(?:train|federated)"/.test(line);
}

export function openRunFiles(root: string): RunFiles {
  const folder = (id: string): string => join(root, id);
  const write = async (id: string, stored: StoredRun): Promise<void> =>
    await writeFileAtomically(join(folder(id), appFiles.run), `${JSON.stringify(stored, null, 2)}\n`);
  const read = async (id: string): Promise<StoredRun | null> => {
    try {
      return storedRunSchema.parse(JSON.parse(await readFile(join(folder(id), appFiles.run), 'utf8')));
    } catch {
      return null;
    }
  };
  return {
    folder,
    write,
    async list() {
      const names = existsSync(root) ? await readdir(root) : [];
      const runs = names.filter((name) => runIdSchema.safeParse(name).success);
      const stored = await Promise.all(runs.map(async (id) => [id, await read(id)] as const));
      return stored.flatMap(([id, run]) => (run === null ? [] : [[id, run] as const]));
    },
    async create(stored) {
      try {
        await mkdir(root, { recursive: true, mode: 0o700 });
        for (;;) {
          const id = runIdAt(stored.createdAtMs, randomBytes(2).toString('hex'));
          if (existsSync(folder(id))) continue;
          await mkdir(folder(id), { mode: 0o700 });
          await write(id, stored);
          return id;
        }
      } catch (error) {
        throw asFailure(error, 'creating the run folder', 'try again');
      }
    },
    async takeSource(id, path) {
      await whileDoing('saving the data file', moveInto(join(folder(id), appFiles.source), path), 'try again');
    },
    async clear(id) {
      const kept = new Set<string>(Object.values(appFiles));
      const left = (await readdir(folder(id))).filter((name) => !kept.has(name) && !isLockFile(name));
      for (const name of left) await rm(join(folder(id), name), { recursive: true, force: true });
    },
    async remove(id) {
      try {
        // Remove app-run.json first. A folder without it is not a run, so anything that stays behind is not listed again.
        await rm(join(folder(id), appFiles.run), { force: true });
        await rm(folder(id), { recursive: true, force: true, maxRetries: 3 });
      } catch (error) {
        throw asFailure(error, 'deleting the run', 'try again');
      }
    },
    async events(id) {
      const file = join(folder(id), 'metrics.jsonl');
      return existsSync(file) ? await readEvents(file, isWanted) : [];
    },
  };
}
