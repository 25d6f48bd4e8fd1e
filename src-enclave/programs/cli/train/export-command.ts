// Implements `cloister export`, which writes a trained model in a format that other programs can load. The export fails if it cannot be
// recorded in the audit log.

import { basename } from 'node:path';
import { Failure } from '../../../common/base/failure.ts';
import { exportModel } from '../../../workflows/export/export-model.ts';
import { exportChoiceSchema, exportFormatSchema } from '../../../common/schemas/results/export-formats.ts';
import { formatBytes } from '../../../reports/format.ts';
import type { Invocation } from '../invocation.ts';
import { alignColumns } from './closing-table.ts';
import { requiredText, optionalText } from '../read-flags.ts';
import { watchInterrupts } from '../interrupts.ts';
import { localRecords } from './local-records.ts';
import { createTransferPresenter } from '../transfer-presenter.ts';

/** @throws Failure option-invalid, or any failure of the export or of the audit log. */
export async function runExport(adapter: string | null, asked: Invocation): Promise<void> {
  const { given, isJson, context, print } = asked;
  const model = optionalText(given, 'model');
  if (adapter === null && model === null)
    throw new Failure(
      'option-invalid',
      'Specify the run, study or adapter folder to export: cloister export FOLDER --format … --out …',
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
  const out = requiredText(given, 'out');
  const presenter = createTransferPresenter(context, isJson);
  const watch = watchInterrupts(context, () => presenter.note('Stopping. The incomplete export is discarded.'));
  const onProgress = (doneBytes: number, totalBytes: number): void =>
    presenter.show({ phase: 'writing', file: basename(out), doneBytes, totalBytes });
  const options = { ...choice, adapter, model, out, storeRoot: context.storeRoot };
  const result = await exportModel(options, localRecords(asked), { signal: watch.signal, onProgress }).finally(() => {
    watch.stop();
    presenter.close();
  });
  const { files, warnings } = result;
  print({ out, ...result }, [
    ...alignColumns(files.map(({ name, sizeBytes }) => [name, formatBytes(sizeBytes)])),
    ...warnings.map((warning) => `warning: ${warning}`),
    `Saved to ${out}. See ${files.at(-1)?.name} for how to load the model, and what it can reveal.`,
  ]);
}
