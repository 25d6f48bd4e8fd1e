// Reads and writes sparse_deltas.safetensors, which holds the trained changes to selected rows of the base model. PEFT has no place for
// them; assets/export/merge.py adds them to the base model.

import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { z } from 'zod';
import { expectDefined } from '../../../common/base/expect.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { NamedTensors } from '../../../common/base/named-tensors.ts';
import type { ModelDefinition } from '../model-definition.ts';
import { floatTensors, readSafetensorsFile, writeSafetensorsFile } from '../weights/safetensors-file.ts';
import { sparseName, type SparseRows } from './sparse.ts';

export const sparseFile = 'sparse_deltas.safetensors';
/** The changed output rows of each module, stored as JSON in the file's metadata. */
const rowsSchema = z.record(z.string(), z.array(z.int().nonnegative()).min(1));

export async function writeSparseDeltas(
  folder: string,
  definition: ModelDefinition,
  parameters: NamedTensors,
): Promise<void> {
  const rows = [...expectDefined(definition.sparseRows, 'sparse rows')].map(
    ([path, chosen]) => [definition.moduleName(path), chosen] as const,
  );
  const tensors = new Map(
    rows.map(([module]) => {
      const name = sparseName(module);
      return [name, expectDefined(parameters.get(name), name)];
    }),
  );
  const metadata = { format: 'pt', rows: JSON.stringify(Object.fromEntries(rows)) };
  await writeSafetensorsFile(join(folder, sparseFile), tensors, metadata);
}

/** Returns null if the adapter has no sparse deltas. @throws Failure adapter-invalid, adapter-mismatch, model-corrupt. */
export function readSparseDeltas(
  folder: string,
  definition: ModelDefinition,
): { readonly rows: SparseRows; readonly tensors: NamedTensors } | null {
  const path = join(folder, sparseFile);
  if (!existsSync(path)) return null;
  const file = readSafetensorsFile(path);
  const named = rowsOf(file.metadata.get('rows'));
  if (named === null)
    throw failureFor('adapter-invalid', 'sparseRowsUnlisted', { file: sparseFile, folder: basename(folder) });
  const rows = new Map<string, readonly number[]>();
  for (const site of definition.linears) {
    const chosen = named[definition.moduleName(site.path)];
    if (chosen?.every((row, index) => row < site.outputSize && row > (chosen[index - 1] ?? -1)) === true)
      rows.set(site.path, chosen);
  }
  if (rows.size !== Object.keys(named).length)
    throw failureFor('adapter-mismatch', 'sparseRowsUnknown', { file: sparseFile });
  return { rows, tensors: floatTensors(file) };
}

function rowsOf(text: string | undefined): z.output<typeof rowsSchema> | null {
  try {
    return rowsSchema.parse(JSON.parse(text ?? ''));
  } catch {
    return null;
  }
}
