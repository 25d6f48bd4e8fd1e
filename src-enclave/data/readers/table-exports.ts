// From the rows that a hospital's system exports to one row for each text: numbered pieces are joined, REDCap's forms get what was
// asked once, and what a database wrote out or encoded is read as it was. A table that is none of this passes as it is.

import { joinLines, linesIn } from './numbered-lines.ts';
import type { ReadContext, Records } from './read-context.ts';
import { filledForms, isOfRedcap } from './redcap-rows.ts';
import { RowLog } from './row-log.ts';
import type { SourceRecord } from './source-types.ts';
import { WrittenCells } from './written-cells.ts';

const [lookedAtBytes, lookedAtRows] = [1_000_000, 2000];

/** @param read Gives the rows of the table, each time it is called. */
export async function* exportedRecords(read: (context: ReadContext) => Records, context: ReadContext): Records {
  const quietly = (sampleBytes: number): Records =>
    read({ ...context, sampleBytes, progress: context.progress.unseen(), log: new RowLog('skip', Infinity) });
  // Read apart, and only where there is something to decide: a look at a table and its import must decide alike.
  let beginning: Promise<readonly SourceRecord[]> | null = null;
  const sample = async (): Promise<readonly SourceRecord[]> => await (beginning ??= firstOf(quietly(lookedAtBytes)));
  const rows = read(context);
  try {
    const first = await rows.next();
    if (first.done === true) return;
    const columns = [...first.value.fields.keys()];
    const lines = await linesIn(columns, sample, context);
    let records = following(first.value, rows);
    if (lines !== null) records = joinLines(records, quietly(context.sampleBytes), lines, context);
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
  for await (const record of records) if (found.push(record) === lookedAtRows) break;
  return found;
}
