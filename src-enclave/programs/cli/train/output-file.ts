// Checks the path of a table that a command is asked to write, before any work is done, and says what the confinement must allow for it.

import { accessSync, constants, existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { Failure, orFail } from '../../../common/base/failure.ts';
import { unfinishedFolder } from '../../../workflows/runs/predict/unfinished-table.ts';
import { programFormatOf } from '../../../workflows/runs/predict/whole-table.ts';
import type { CommandPlaces } from '../cli-context.ts';

const real = (path: string): string =>
  existsSync(path) || dirname(path) === path ? realpathSync(path) : join(real(dirname(path)), basename(path));

const nearestExisting = (path: string): string =>
  existsSync(path) || dirname(path) === path ? path : nearestExisting(dirname(path));

const isWithin = (path: string, folder: string): boolean =>
  `${real(resolve(path))}${sep}`.startsWith(`${real(resolve(folder))}${sep}`);

/** @throws Failure option-invalid if the output path is the input data or lies inside it. */
export function expectOutputOutsideData(data: string, out: string, flag = '--out'): void {
  if (isWithin(out, data))
    throw new Failure(
      'option-invalid',
      `${flag} must not be the input file or be inside the input folder. Choose another path.`,
    );
}

export const placesForTable = (out: string) =>
  ({ own: [unfinishedFolder(out)], writableFolders: [dirname(out)] }) satisfies Partial<CommandPlaces>;

/** @param run The folder of the run, if it is known yet. @throws Failure option-invalid, run-exists, no-permission. */
export function expectPredictionsPath(path: string, data: string | null, run: string | null): void {
  programFormatOf(path);
  if (data !== null) expectOutputOutsideData(data, path, '--predictions');
  if (run !== null && isWithin(path, run))
    throw new Failure(
      'option-invalid',
      '--predictions must be outside the run’s folder, which is passed on with the model and must hold no patient data. Choose another path.',
    );
  if (existsSync(path))
    throw new Failure('run-exists', `${path} already exists. Remove it, or pass another file to --predictions.`);
  // With the separator, a file in place of the folder fails too.
  const folder = `${nearestExisting(resolve(path))}${sep}`;
  orFail('no-permission', `Cannot write to ${folder}. Pass another path to --predictions.`, () =>
    accessSync(folder, constants.W_OK),
  );
}
