// Exports a dataset's table, for the app and for `cloister dataset export`. A human value always replaces a prediction. Texts, and values
// that quote them, leave only if the dataset is signed and has a permission in force.

import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { Failure, Phrase } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { sentence, messagesOf } from '../../../common/i18n/sentence.ts';
import type { LabelExport } from '../../../common/ipc/label-calls.ts';
import { needsReview, valueColumns } from '../../../common/schemas/datasets/dataset-table.ts';
import { redcapIdNote } from '../../../common/schemas/datasets/redcap-keys.ts';
import { hasPair, specOf } from '../../../common/schemas/tasks/index.ts';
import { fileOfRow, filesOf } from '../../../data/registry/additions/dataset-files.ts';
import { SecondLabels } from '../../../data/registry/second-labels.ts';
import type { DatasetTable, JoinedRow } from '../../../data/registry/table/dataset-table.ts';
import { identifyingIdsNote } from '../../../data/registry/table/identifying-ids.ts';
import { RandomCheck } from '../../../data/registry/table/random-check.ts';
import { valueCell } from '../fields/form-lines.ts';
import { tableWriter, type TableWriter } from '../predict/table-formats.ts';
import { detailColumns, type Column } from './detail-columns.ts';
import { redcapLines } from './redcap-lines.ts';
import { labelsValue } from '../../../data/registry/table/table-values.ts';

type Request = Omit<LabelExport, 'dataset'>;

/** Excel's limit on the characters in a cell. */
const maxCellLength = 32_767;

const when = (isSo: boolean, ...columns: readonly Column[]): readonly Column[] => (isSo ? columns : []);

function columnsOf(
  table: DatasetTable,
  values: readonly number[],
  { language, includesText }: Request,
): readonly Column[] {
  const { card } = table;
  const [say, { use, testRun }] = [messagesOf('labelTable')[language], messagesOf('table')[language]];
  const [model, { names, annotators }, all] = [table.model(), table.summary(), valueColumns(card)];
  const named = (labels: readonly number[] = []): string => labelsValue(labels.map((label) => names[label] ?? ''));
  const compared = new Map(new SecondLabels(table.data.vault, card).compared().map((one) => [one.row, one]));
  const files = filesOf(table.data, card);
  const hasAddedRows = files.some(({ number, added, state }) => (number > 1 && added > 0) || state !== 'in-use');
  const nameOf = (at: number): string => all[at]?.name ?? (all[at]?.isText ? say.value : say.label);
  const finals = values.map((at): Column => [
    nameOf(at),
    // A model does not settle a letter that a person could not decide.
    ({ human, predicted, isSkipped }) =>
      valueCell((human === null && !isSkipped ? predicted?.[at]?.value : human?.[at]) ?? null, language),
  ]);
  const predictions = values.map((at): Column => [
    `${nameOf(at)} (${say.prediction})`,
    ({ predicted }) => valueCell(predicted?.[at]?.value ?? null, language),
  ]);
  return [
    ...when(card.recordId !== undefined, [card.recordId ?? '', ({ id }) => id ?? '']),
    [say.row, ({ sourceRow }) => sourceRow ?? ''],
    ...finals,
    [say.set, ({ part }) => say[part]],
    [say.status, ({ status }) => say[status]],
    ...when(annotators.length > 0, [say.annotator, ({ by }) => by ?? '']),
    ...when(
      compared.size > 0,
      [say.firstLabel, ({ row }) => named(compared.get(row)?.firstLabels)],
      [say.secondLabel, ({ row }) => named(compared.get(row)?.labels)],
      [say.secondAnnotator, ({ row }) => compared.get(row)?.by ?? ''],
    ),
    ...when(model !== null, ...predictions),
    ...when(model !== null && specOf(card.task).target.kind === 'class', [
      say.confidence,
      ({ predicted }) => predicted?.[0]?.confidence ?? '',
    ]),
    ...when(model?.isTestRun === true, [use, ({ predicted }) => (predicted === null ? '' : testRun)]),
    ...when(includesText, [say.text, ({ source }) => source.first]),
    ...when(includesText && hasPair(card.task), [say.secondText, ({ source }) => source.second ?? '']),
    // These come last, because their number varies and scripts may read the other columns by position.
    ...detailColumns(table, { language, includesText }),
    ...when(hasAddedRows, [say.file, ({ source }) => fileOfRow(files, source)?.fileName ?? '']),
  ];
}

const tooLarge = (what: Phrase): Failure => failureFor('option-invalid', 'tooLargeForExcel', { what });

function plainLines(columns: readonly Column[], { start, line, pack }: TableWriter) {
  // A form may have a field such as "status". Its column comes first, so it keeps its name.
  const heads = columns.map(([head], at) =>
    columns.findIndex(([other]) => other === head) < at ? `${head} (Cloister)` : head,
  );
  async function* linesOf(rows: AsyncIterable<JoinedRow>) {
    for await (const row of rows) {
      const cells = columns.map(([, cell]) => cell(row));
      if (pack !== null && cells.some((cell) => String(cell).length > maxCellLength))
        throw tooLarge(sentence('failures.cellTooLong', { row: String(row.sourceRow ?? row.row + 1) }));
      yield { text: line(cells), hasPrediction: row.predicted !== null };
    }
  }
  return { header: start + line(heads), linesOf };
}

/**
 * Writes the table and its audit log entry. `rows` counts the lines, and `withheld` names the values that need a permission.
 * @param working A private folder. The caller moves `file` out of it and deletes it, also after a failure.
 * @throws Failure option-invalid, not-permitted, dataset-damaged. File system errors are passed on unchanged.
 */
export async function exportTable(table: DatasetTable, request: Request, working: string) {
  const { format, language, includesText } = request;
  const { dataset, version, contentSha256 } = table.card;
  if (includesText && format === 'redcap') throw failureFor('option-invalid', 'redcapWithoutTexts');
  const refusal = table.textExportRefusal();
  if (includesText && refusal !== null) throw refusal;
  const all = valueColumns(table.card);
  const values = all.flatMap(({ isText }, at) => (refusal === null || !isText ? [at] : []));
  if (format === 'redcap' && values.length === 0 && refusal !== null) throw refusal;
  const writer = tableWriter(format === 'xlsx' ? 'xlsx' : 'csv', language);
  const { header, linesOf } =
    format === 'redcap' ? redcapLines(table, values) : plainLines(columnsOf(table, values, request), writer);
  const model = table.model();
  let rows = 0;
  let predictions = 0;
  let toReview = 0;
  async function* countedRows(): AsyncGenerator<JoinedRow> {
    const check = await RandomCheck.of(table);
    for await (const joined of table.rows()) {
      const row = check.applyTo(joined);
      if (needsReview(row.status)) toReview++;
      yield row;
    }
  }
  async function* lines(): AsyncGenerator<string> {
    yield header;
    for await (const { text, hasPrediction } of linesOf(countedRows())) {
      if (++rows >= writer.maxLines) throw tooLarge(sentence('failures.tooManyLines'));
      if (hasPrediction) predictions++;
      yield text;
    }
  }
  const linesFile = join(working, writer.linesFile);
  const file = writer.pack === null ? linesFile : join(working, 'table');
  await pipeline(lines, createWriteStream(linesFile, { mode: 0o600, flush: true }));
  if (rows === 0) throw failureFor('option-invalid', 'nothingToExport');
  await writer.pack?.(linesFile, file);
  const { log } = table.data;
  const entry = {
    role: 'steward',
    outcome: 'done',
    ids: { dataset, format },
    hashes: { content: contentSha256 },
  } as const;
  const texts = includesText || values.some((at) => all[at]?.isText) ? rows : 0;
  await log.append({
    ...entry,
    action: 'labels.exported',
    object: { kind: 'dataset', id: dataset },
    counts: { rows, texts, version },
  });
  if (model !== null && predictions > 0)
    await log.append({
      ...entry,
      action: 'predictions.exported',
      object: { kind: model.from, id: model.id },
      counts: { rows: predictions, version },
    });
  table.expectCurrent();
  return {
    file,
    rows,
    toReview,
    notes: [
      identifyingIdsNote(table.data.vault, table.card),
      format === 'redcap' ? redcapIdNote(table.card) : null,
    ].filter((note) => note !== null),
    withheld: all.flatMap(({ name }, at) => (values.includes(at) ? [] : [name ?? 'value'])),
  };
}
