// cloister export: a trained model in a format of other programs. What cannot be written in the audit log is not exported.

import { basename, resolve } from 'node:path';
import { dataFolders } from '../base/data-root.ts';
import { Failure } from '../base/failure.ts';
import { exportModel } from '../export/export-model.ts';
import type { WrittenFile } from '../export/write-files.ts';
import { openAuditLog } from '../ledger/audit-log.ts';
import { auditName } from '../protocol/datasets/audit-event.ts';
import { exportChoiceSchema, exportFormatSchema } from '../protocol/results/export-formats.ts';
import { formatBytes } from '../report/format.ts';
import type { Asked } from './asked.ts';
import { alignColumns } from './closing-table.ts';
import { neededText, optionalText } from './given-flags.ts';
import { watchInterrupts } from './interrupts.ts';
import { createTransferPresenter } from './transfer-presenter.ts';

/** @throws Failure option-invalid, those of exporting, and those of the audit log. */
export async function runExport(adapter: string | null, { given, isJson, context, print }: Asked): Promise<void> {
  const model = optionalText(given, 'model');
  if (adapter === null && model === null)
    throw new Failure(
      'option-invalid',
      'Name the folder of a run, a study or an adapter: cloister export FOLDER --format … --out …',
    );
  const precision = optionalText(given, 'precision')?.toLowerCase();
  const { data: choice, error } = exportChoiceSchema.safeParse({
    format: optionalText(given, 'format')?.toLowerCase(),
    precision,
  });
  if (choice === undefined)
    throw new Failure(
      'option-invalid',
      error.issues[0]?.path[0] === 'format'
        ? `--format must be one of ${exportFormatSchema.options.join(', ')}.`
        : '--precision must be one of f32, f16, bf16, q8_0.',
    );
  const out = neededText(given, 'out');
  const log = openAuditLog(dataFolders(context.dataRoot).ledger, context.nowMs);
  const beforeShown = async ([weights]: readonly WrittenFile[]) =>
    await log.append({
      action: 'adapter.exported',
      role: 'researcher',
      outcome: 'done',
      object: { kind: adapter === null ? 'model' : 'adapter', id: idOf(adapter ?? model ?? '') },
      ids: { format: choice.format },
      ...(weights && { counts: { bytes: weights.sizeBytes }, hashes: { weights: weights.sha256 } }),
    });
  const presenter = createTransferPresenter(context, isJson);
  const watch = watchInterrupts(context, () => presenter.note('Stopping. Nothing of the export is kept.'));
  const onProgress = (doneBytes: number, totalBytes: number): void =>
    presenter.show({ phase: 'writing', file: basename(out), doneBytes, totalBytes });
  const options = { ...choice, adapter, model, out, storeRoot: context.storeRoot };
  const result = await exportModel(options, { signal: watch.signal, onProgress, beforeShown }).finally(() => {
    watch.stop();
    presenter.close();
  });
  const { files, warnings } = result;
  print({ out, ...result }, [
    ...alignColumns(files.map(({ name, sizeBytes }) => [name, formatBytes(sizeBytes)])),
    ...warnings.map((warning) => `warning: ${warning}`),
    `Saved as ${out}. ${files.at(-1)?.name} says how to load it.`,
  ]);
}

/** The name of its run or study; never a whole path. */
function idOf(path: string): string {
  const isInner = /^(SIMULATED-)?adapter$/.test(basename(resolve(path)));
  return auditName(basename(resolve(path, isInner ? '..' : '.'))) || 'unnamed';
}
