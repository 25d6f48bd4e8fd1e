// Reads the lineage of a stored adapter or run. Without a provenance record, as for an unfinished run or a virtual hospital's copy, it is
// derived from the run's folder, and whatever that does not show is marked as unknown.

import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { z } from 'zod';
import { asFailure } from '../../../common/base/failure.ts';
import { jsonOrNull } from '../../../common/base/json.ts';
import { adapterHash } from '../../../federation/shared/adapter-hash.ts';
import { readSidecar } from '../../../ml/model/adapters/adapter-files.ts';
import { adapterFolder } from '../../../ml/model/adapters/adapter-folder.ts';
import { withoutPlaceholder } from '../../../ml/model/adapters/head-only.ts';
import { weightsFileName } from '../../../ml/model/adapters/revealing-files.ts';
import { floatTensors, readSafetensorsFile } from '../../../ml/model/weights/safetensors-file.ts';
import { parentHashOf, withParents, type Lineage } from '../../../common/schemas/results/provenance.ts';
import type { RunPlan } from '../../../common/schemas/results/run-plan.ts';
import { testRunStudy } from '../../../common/schemas/results/test-run.ts';
import { unrecordedLineage } from '../../../migrations/adapter.ts';
import { appFiles } from '../folder/run-folder.ts';
import { runNameFile } from '../study-permit.ts';
import { trainingOfRun } from './trainings.ts';
import { foldedSchema, trainedTensors } from '../../../ml/model/adapters/folded-lora.ts';
import { migratePlan } from '../../../migrations/plan.ts';
import { folderAround } from '../folder/folder-around.ts';

/** Returns null if the file is missing. An unreadable file is an error, because it may be the one that marks a test run. */
function textIn(folder: string, name: string): string | null {
  const path = join(folder, name);
  try {
    return existsSync(path) ? readFileSync(path, 'utf8') : null;
  } catch (error) {
    throw asFailure(error, `reading ${path}`, 'try again');
  }
}

const jsonIn = (folder: string, name: string): unknown => jsonOrNull(textIn(folder, name) ?? '');

const testRunMarkSchema = z.object({ choice: z.object({ trial: z.object({}) }) });

/** Returns true if the app has marked this run as a test run, which it does in the run's folder before the run starts. */
export const isMarkedAsTestRun = (run: string): boolean =>
  testRunMarkSchema.safeParse(jsonIn(run, appFiles.run)).success;

const text = z.string().nullish();
const optionsSchema = z.object({ run: z.string().optional(), data: text, study: text, from: text });

/** Returns the options of the run in a folder that its provenance depends on, or null if the folder holds no run. */
export const storedRunOptions = (run: string): z.infer<typeof optionsSchema> | null =>
  optionsSchema.safeParse(jsonIn(run, 'options.json')).data ?? null;

/** Returns the hash by which plans, terms and certificates name an adapter. @throws Failure model-corrupt. */
export function storedAdapterHash(adapter: string): string {
  const stored = floatTensors(readSafetensorsFile(join(adapter, weightsFileName)));
  const folded = z.object({ folded: foldedSchema }).safeParse(jsonIn(adapter, 'cloister.json')).data?.folded;
  const trained = folded === undefined ? stored : trainedTensors(stored, folded);
  return adapterHash(withoutPlaceholder(trained) ?? trained);
}

/** Returns the lineage of the parent at the path in a run's options, or null unless the adapter there still has the parent's hash. */
function parentAt(path: string, from: string | undefined, visited: readonly string[]): Lineage | null {
  const [adapter, hash] = [resolve(adapterFolder(path)), parentHashOf(from)];
  try {
    const isParent = hash !== null && !visited.includes(adapter) && storedAdapterHash(adapter).startsWith(hash);
    return isParent ? lineageAt(adapter, visited) : null;
  } catch {
    return null;
  }
}

function planIn(run: string): RunPlan | null {
  try {
    return migratePlan(jsonIn(run, 'plan.json'));
  } catch {
    return null;
  }
}

/** Derives the lineage from the plan and options of a run. Returns null if the folder holds no run. */
function lineageOfRunFolder(run: string, visited: readonly string[]): Lineage | null {
  const [plan, options] = [planIn(run), storedRunOptions(run)];
  if (plan === null || options === null) return null;
  const training = trainingOfRun(plan, {
    run: options.run,
    isSample: !options.data,
    unit: options.data ? (plan.data.fields['person'] ? 'person' : 'row') : 'unknown',
    isTestRun: options.study === testRunStudy || isMarkedAsTestRun(run),
  });
  return withParents(training, options.from ? parentAt(options.from, training.from, visited) : null);
}

function lineageAt(adapter: string, visited: readonly string[], fallback?: Lineage): Lineage {
  const around = folderAround(adapter);
  const [own, ...parents] =
    readSidecar(adapter)?.provenance?.lineage ??
    lineageOfRunFolder(around, [...visited, adapter]) ??
    fallback ??
    unrecordedLineage(textIn(around, runNameFile)?.trim());
  return [{ ...own, isTestRun: own.isTestRun || isMarkedAsTestRun(around) }, ...parents];
}

/**
 * @param path The folder of a run, of a hospital's study or of an adapter.
 * @param fallback What the caller knows about the adapter, in case it has no record.
 * @throws Failure adapter-invalid, no-permission.
 */
export const readLineage = (path: string, fallback?: Lineage): Lineage =>
  lineageAt(resolve(adapterFolder(path)), [], fallback);
