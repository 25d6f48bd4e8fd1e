// Implements `cloister dataset export`, which writes the same table as the app's export.

import { extname } from 'node:path';
import { Failure } from '../../../common/base/failure.ts';
import { tableFormats } from '../../../common/schemas/results/predictions.ts';
import { resultLanguages } from '../../../common/i18n/result-numbers.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { DatasetTable } from '../../../data/registry/table/dataset-table.ts';
import { formatCount } from '../../../reports/format.ts';
import { expectFreePlace } from '../../../workflows/runs/predict/unfinished-table.ts';
import { saveWholeTable } from '../../../workflows/runs/predict/whole-table.ts';
import { exportTable } from '../../../workflows/runs/table/export-table.ts';
import { pendingThreshold, scorableModel } from '../../../workflows/runs/table/table-models.ts';
import { exitCodes, type ExitCode } from '../exit-codes.ts';
import type { GivenFlags, Invocation } from '../invocation.ts';
import { withHospital } from '../open-hospital.ts';
import { optionalText, requiredText } from '../read-flags.ts';
import { placesForTable } from '../train/output-file.ts';

function requestOf(given: GivenFlags, out: string): Parameters<typeof exportTable>[1] {
  const format = tableFormats.find((one) => `.${one}` === extname(out).toLowerCase());
  const language = resultLanguages.find((one) => one === (optionalText(given, 'language') ?? 'en'));
  const isRedcap = given['redcap'] === true;
  if (format === undefined || (isRedcap && format !== 'csv'))
    throw new Failure('option-invalid', `--out must end in .csv${isRedcap ? ' with --redcap' : ' or .xlsx'}.`);
  if (language === undefined)
    throw new Failure('option-invalid', `--language must be ${resultLanguages.join(' or ')}.`);
  return { format: isRedcap ? 'redcap' : format, language, includesText: given['texts'] === true };
}

/** Predicts the newest table again if the threshold of its model has been moved since. */
async function currentTable(data: HospitalData, dataset: string, version: number | null, asked: Invocation) {
  const { dataRoot, nowMs } = asked.context;
  const table = new DatasetTable(data, dataset, nowMs, version);
  const model = version === null ? table.model() : null;
  if (model && pendingThreshold(dataRoot, model) !== undefined && scorableModel(data, dataRoot, dataset, model)) {
    const { predictAdded } = await import('./model-in-use.ts');
    await predictAdded(data, dataset, asked, new AbortController().signal);
  }
  return table;
}

/** @throws Failure run-exists, dataset-missing, vault-locked, disk-full, and those of `exportTable`. */
export async function runTableCommand(name: string, asked: Invocation): Promise<ExitCode> {
  const [, dataset = name, number] = /^(.+)@(\d+)$/.exec(name) ?? [];
  const version = number === undefined ? null : Number(number);
  const { given, context, print } = asked;
  const out = requiredText(given, 'out');
  const request = requestOf(given, out);
  const place = { path: out, resumes: true, overwrites: given['overwrite'] === true };
  expectFreePlace(place);
  await context.confine?.({ named: { ...given, out: null }, ...placesForTable(out) });
  const result = await saveWholeTable(
    place,
    async (working) =>
      await withHospital(
        asked,
        {},
        async (data) => await exportTable(await currentTable(data, dataset, version, asked), request, working),
      ),
  );
  const { rows, toReview, withheld, notes } = result;
  print({ dataset, out, ...result }, [
    `Rows saved to ${out}: ${formatCount(rows)}. The file is patient data and is not encrypted.`,
    ...(toReview === 0 ? [] : [`Rows of the dataset that still need review: ${formatCount(toReview)}.`]),
    ...(request.format === 'redcap' ? ['Predictions that need review, and those of a test run, are left out.'] : []),
    ...(withheld.length === 0
      ? []
      : [`Left out until the dataset is signed and has a permission in force: ${withheld.join(', ')}.`]),
    ...notes.map(({ message }) => `warning: ${message}`),
  ]);
  return exitCodes.ok;
}
