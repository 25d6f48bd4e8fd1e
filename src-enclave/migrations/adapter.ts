// Supplies what an adapter's files lack if an earlier release wrote them. The rules by which an adapter predicts, such as word pairs, are
// not migrated: its weights were fitted to them.

import { z } from 'zod';
import type { Masking, MaskStyle } from '../common/schemas/datasets/masking.ts';
import { unknownTraining, type Lineage, type Provenance } from '../common/schemas/results/provenance.ts';
import { needsEntityScript } from '../ml/model/heads/window-head.ts';

/** All releases that did not record an adapter's redaction used padded placeholders. */
export const unrecordedMaskStyle: MaskStyle = 'padded';

const optionsSchema = z.looseObject({ maskIdentifiers: z.boolean().optional(), dataset: z.string().nullish() });

/** Infers the redaction from the options of the adapter's run. Returns null if it redacted nothing. A registered dataset is always redacted. */
export function maskingOfRunOptions(options: unknown): Masking | null {
  const { maskIdentifiers, dataset } = optionsSchema.safeParse(options).data ?? {};
  return maskIdentifiers === true || typeof dataset === 'string' ? { style: unrecordedMaskStyle } : null;
}

/**
 * Returns the lineage of an adapter that has neither a provenance record nor a run's plan beside it.
 * @param run The name in the folder around it. For a hospital's adapter from before provenance records, withdrawals are found by this name.
 */
export const unrecordedLineage = (run: string | undefined): Lineage => [{ ...unknownTraining, ...(run && { run }) }];

type Settings = { readonly provenance?: Provenance | undefined; readonly tagger?: string | undefined };

/**
 * Returns an adapter's files with what a copy needs outside its folder: the provenance record, and the mark that stops PEFT from loading an
 * entity model without its window head.
 * @param provenance The record that was rebuilt for the adapter.
 */
export function migrateAdapterFiles(
  stored: ReadonlyMap<string, Buffer>,
  settings: Settings | null,
  provenance: Provenance,
): ReadonlyMap<string, Uint8Array> {
  const files = new Map(stored);
  const update = (name: string, fields: object): void => {
    const bytes = files.get(name);
    if (bytes === undefined) return;
    const updated: unknown = Object.assign({}, JSON.parse(bytes.toString('utf8')), fields);
    files.set(name, Buffer.from(`${JSON.stringify(updated, null, 2)}\n`));
  };
  if (settings?.provenance === undefined) update('cloister.json', { provenance });
  if (settings?.tagger !== undefined) update('adapter_config.json', { task_type: needsEntityScript });
  return files;
}
