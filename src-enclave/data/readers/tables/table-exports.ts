// Turns the rows that hospital systems export into one row for each text. It joins numbered pieces, fills in REDCap's repeating forms, and
// decodes escaped or encoded cells. Any other table passes through unchanged.

import { joinLines, linesIn } from './numbered-lines.ts';
import { quietly, type ReadContext, type Records } from '../read-context.ts';
import { filledForms, isOfRedcap } from '../clinical/redcap-rows.ts';
import type { SourceRecord } from '../source-types.ts';
import { WrittenCells } from './escaped-cells.ts';

const [maxSampleBytes, maxSampleRows] = [1_000_000, 2000];

/** @param read Reads the table's rows from the start on every call. */
export async function* exportedRecords(read: (context: ReadContext) => Records, context: ReadContext): Records {
  // The sample is read separately and only when needed, so that a preview and the full import make the same decisions.
  let beginning: Promise<readonly SourceRecord[]> | null = null;
  const sample = async (): Promise<readonly SourceRecord[]> =>
    await (beginning ??= firstOf(read(quietly(context, maxSampleBytes))));
  const rows = read(context);
  try {
    const first = await rows.next();
    if (first.done === true) return;
    const columns = [...first.value.fields.keys()];
    const lines = await linesIn(columns, sample, context);
    let records = following(first.value, rows);
    if (lines !== null) records = joinLines(records, read(quietly(context)), lines, context);
    else if (isOfRedcap(columns)) records = filledForms(records, await sample(), context);
    const cells = new WrittenCells(sample, context.log);
    for await (const record of records)
      yield context.options.isVerbatim !== true && cells.mayChange(record) ? await cells.read(record) : record;
  } finally {
    await rows.return();
  }
}

async function* following(first: SourceRecord, others: Records): Records {
  yield first;
  yield* others;
}

async function firstOf(records: Records): Promise<readonly SourceRecord[]> {
  const found: SourceRecord[] = [];
  for await (const record of records) if (found.push(record) === maxSampleRows) break;
  return found;
}
