// Saves the adapter of a run or a study in a new folder inside the one that the user chose.

import { exportAdapter } from '../../workflows/export/export-adapter.ts';
import { exportModel, type ExportOptions } from '../../workflows/export/export-model.ts';
import type { Saved } from '../../common/ipc/app-records.ts';
import { underFreeName } from '../../workflows/host/save-place.ts';
import type { LocalRecords } from '../../workflows/runs/release/withdrawals.ts';

type Destination = { readonly folder: string; readonly name: string; readonly records: LocalRecords };

/** Saves the model in another program's format. @throws Failure from `exportModel`. */
export async function exportAs(
  { folder, name, records }: Destination,
  options: Omit<ExportOptions, 'out'>,
): Promise<Saved> {
  const save = async (out: string) => await exportModel({ ...options, out }, records);
  return await underFreeName(folder, [`${name}-${options.format}`, ''], save);
}

/** Saves the adapter in PEFT's layout. @throws Failure from `exportAdapter`. */
export async function exportAsPeft(
  { folder, name, records }: Destination,
  options: Omit<Parameters<typeof exportAdapter>[0], 'out'>,
): Promise<Saved> {
  return await underFreeName(folder, [name, ''], async (out) => await exportAdapter({ ...options, out }, records));
}
