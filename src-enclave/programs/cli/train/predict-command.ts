// Implements `cloister predict`, which writes a table with an adapter's prediction for each row of a file.

import { predictSchema } from '../../../common/options/run-options.ts';
import { basename, extname } from 'node:path';
import { Failure, isAbort } from '../../../common/base/failure.ts';
import { keepHeapFlat } from '../../../common/base/source-program.ts';
import { sayPredicted } from '../../../common/i18n/prediction-messages.ts';
import type { PredictionProgress, PredictionSummary } from '../../../common/schemas/results/predictions.ts';
import { formatCount } from '../../../reports/format.ts';
import { longerResponsesAdvice } from '../../../workflows/runs/plan/run-warnings.ts';
import { EmptySource } from '../../../data/readers/source-failure.ts';
import type { OutputFormat } from '../../../workflows/runs/predict/table-formats.ts';
import { emptyPrediction, planPrediction, predictFile } from '../../../workflows/runs/predict/predict-file.ts';
import { openPredictor } from '../../../workflows/runs/predict/predictor.ts';
import { expectFreePlace, unfinishedFolder } from '../../../workflows/runs/predict/unfinished-table.ts';
import type { Invocation } from '../invocation.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { watchInterrupts } from '../interrupts.ts';
import { expectOutputOutsideData, placesForTable } from './output-file.ts';
import { parseOnMachine } from './parse-options.ts';
import { createReadingLine } from './reading-line.ts';
import type { WithDatasets } from './run-datasets.ts';
import { withModelKey } from './sealed-model.ts';
import { reportError } from '../report-error.ts';
import { createTransferPresenter } from '../transfer-presenter.ts';
import { patientOptions } from '../../../workflows/runs/fields/patient-table.ts';
import { projectForm } from '../../../workflows/runs/fields/redcap-file.ts';
import { atPrevalence } from '../../../ml/tasks/single-label/prevalence.ts';
import { expectUsable } from '../../../ml/model/adapters/unusable-mark.ts';

/** @throws Failure option-invalid if the name promises a format that is not written. */
function formatOf(out: string): OutputFormat {
  const extension = extname(out).toLowerCase();
  if (/^\.(?:json|tsv|tab|psv|parquet|xlsm?|ods|xml|html?|gz|zst|zip)$/.test(extension))
    throw new Failure('option-invalid', `predict cannot write ${extension} files. End --out in .csv, .xlsx or .jsonl.`);
  return extension === '.xlsx' ? 'xlsx' : ['.jsonl', '.ndjson'].includes(extension) ? 'jsonl' : 'csv';
}

const nothingAnswered = (summary: PredictionSummary): Failure =>
  new Failure(
    'data-invalid',
    ['No prediction could be made for any row.', ...sayPredicted(summary, 'en').cautions].join(' '),
  );

function summaryLines(summary: PredictionSummary, out: string): readonly string[] {
  if (summary.rows === 0) return [`The input has no rows, so an empty table was saved to ${out}.`];
  const { done, cautions, remarks } = sayPredicted(summary, 'en');
  const width = Math.max(0, ...summary.labels.map(({ label }) => label.length));
  const labels = summary.labels.map(({ label, predicted, truly, right }) => {
    const found = truly === 0 ? '' : `  (true positives: ${formatCount(right)} of ${formatCount(truly)})`;
    return `  ${label.padEnd(width)}  ${formatCount(predicted).padStart(9)}${found}`;
  });
  const notes = summary.notes.map(({ message }) => `note: ${message}`);
  const advice = summary.cutOff ? [longerResponsesAdvice] : [];
  return [
    done,
    ...labels,
    ...remarks,
    ...notes,
    ...cautions.map((line) => `warning: ${line}`),
    ...advice,
    `Saved to ${out}.`,
  ];
}

/** @throws Failure option-invalid, run-exists before anything starts. */
export async function runPredict(asked: Invocation): Promise<ExitCode> {
  return await withModelKey(asked, async (datasets) => await predict(asked, datasets));
}

async function predict({ isJson, context, print }: Invocation, { flags, open }: WithDatasets): Promise<ExitCode> {
  const options = parseOnMachine(predictSchema, flags, context);
  const { data, out, text, pair, id, label, encoding, sheet, hiddenRows, language, prevalence } = options;
  const { person, consentColumn, consentValues, notConsent, idKind } = options;
  const place = { path: out, resumes: options.resume, overwrites: options.overwrite };
  expectOutputOutsideData(data, out);
  const format = formatOf(out);
  expectFreePlace(place);
  if (!options.allowUnusable) expectUsable(options.adapter);
  // The stored data is opened now, because the confined process cannot reach the file with its passphrase.
  await open.refusals();
  keepHeapFlat();
  await context.confine?.({ named: { ...options, out: null }, ...placesForTable(out) });
  // An adapter has its own form, so a schema only says how REDCap stores its fields.
  const dictionary = options.redcap && options.adapter !== null ? options.schema : null;
  const choice = dictionary === null ? options : { ...options, schema: null };
  const model = await openPredictor({ ...choice, engine: 'auto', hasPair: pair !== null });
  const reading = createReadingLine(context, isJson, data);
  const presenter = createTransferPresenter(context, isJson);
  const watch = watchInterrupts(context, () => presenter.note('Stopping. Press Ctrl-C again to quit immediately.'));
  const { signal } = watch;
  let written = 0;
  try {
    const project = model.form && dictionary !== null ? await projectForm(model.form, dictionary) : undefined;
    const patients = patientOptions(model.form, { ...options, project, isCsv: format === 'csv' });
    const decision = prevalence === null ? model.decision : atPrevalence(model.decision, prevalence / 100);
    const adjusted =
      prevalence === null
        ? []
        : [
            `The probabilities assume that ${prevalence}% of the rows are “${model.labels[decision?.finding?.label ?? 1]}”.`,
          ];
    const predictor = {
      ...model,
      decision,
      ...(options.keepIdentifiers && !options.maskIdentifiers && { masking: null }),
    };
    const request = {
      path: data,
      reading: { encoding, sheet, hiddenRows, ...(options.join && { fileColumn: options.join }) },
      columns: { text, pair, id, label },
      answers: { person, consentColumn, consentValues, notConsent, idKind },
      format,
      language,
      patients,
      hasSources: options.sources,
      maxNewTokens: options.maxNewTokens,
    };
    const job = await planPrediction(predictor, request, {
      signal,
      refusals: open.refusals,
      onProgress: (done, total) => reading.show('reading', done, total),
    })
      .catch((error: unknown) => {
        if (error instanceof EmptySource && error.concerns(data)) return emptyPrediction(predictor, request);
        throw error;
      })
      .finally(reading.close);
    const onProgress = ({ done, of, secondsLeft }: PredictionProgress): void => {
      written = done;
      const file = basename(data);
      presenter.show({ phase: 'answering', file, unit: 'rows', doneBytes: done, totalBytes: of, secondsLeft });
    };
    const summary = await predictFile(job, place, { signal, onProgress }).finally(() => presenter.close());
    if (summary.rows > 0 && summary.withoutText + summary.tooLong === summary.rows)
      return reportError(nothingAnswered(summary), context, isJson, 'running cloister predict');
    const withheld =
      options.redcap && summary.toReview
        ? [
            'The REDCap file leaves out the values that are marked for review. To see them, run the command without --redcap.',
          ]
        : [];
    print({ out, ...summary }, [...summaryLines(summary, out), ...adjusted, ...withheld]);
    return exitCodes.ok;
  } catch (error) {
    const kept = `${formatCount(written)} finished rows are saved in ${unfinishedFolder(out)}. To continue, run the same command with --resume.`;
    const cause: unknown = isAbort(error, signal) ? signal.reason : error;
    return reportError(cause, context, isJson, 'running cloister predict', written === 0 ? null : kept);
  } finally {
    watch.stop();
    await model.dispose();
  }
}
