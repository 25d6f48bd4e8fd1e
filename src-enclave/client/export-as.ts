// An adapter of a run or a study in a format of other programs, in a new folder inside the one that a person chose.

import { exportModel, type ExportOptions } from '../export/export-model.ts';
import type { Saved } from '../protocol/contracts/app-records.ts';
import { underFreeName } from '../host/save-place.ts';

/** @throws Failure as `exportModel`. */
export async function exportAs(folder: string, name: string, options: Omit<ExportOptions, 'out'>): Promise<Saved> {
  return await underFreeName(
    folder,
    [`${name}-${options.format}`, ''],
    async (out) => await exportModel({ ...options, out }),
  );
}
