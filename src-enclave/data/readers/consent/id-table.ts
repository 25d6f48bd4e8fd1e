// Reads the patient IDs in a table or workbook with the readers of an import. Unlike an import, it tolerates no row that cannot be read,
// because that row may hold a refusal.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { findColumn } from '../column-names.ts';
import { probeFile } from '../probe-file.ts';
import { readProbed } from '../read-probed.ts';
import { ReadProgress } from '../read-progress.ts';
import { RowLog } from '../row-log.ts';
import { fileInMemory } from '../source-file.ts';
import type { ReadOptions } from '../source-types.ts';

/**
 * Returns the IDs at the positions of their lines. Without a column, the cells of each row are joined as on a line of text.
 * @throws Failure data-invalid, data-empty.
 */
export async function readIdTable(bytes: Buffer, column: string | undefined, isWorkbook: boolean) {
  const layout: ReadOptions = column === undefined ? { hasHeader: false } : { named: [column], hasHeader: true };
  const options: ReadOptions = isWorkbook ? layout : { ...layout, kind: 'csv' };
  const probed = await probeFile(fileInMemory(isWorkbook ? 'list.xlsx' : 'list.csv', bytes), options);
  const { form } = probed;
  if (form.kind !== 'csv' && form.kind !== 'workbook') throw failureFor('data-invalid', 'listNotText');
  const name = column === undefined ? undefined : findColumn(form.columns, column);
  if (column !== undefined && name === undefined) throw failureFor('data-invalid', 'listColumn', { column });
  if (form.kind === 'workbook' && form.sheets.length > 1) throw failureFor('data-invalid', 'listPartlyShown');
  const log = new RowLog('stop');
  const context = { options, log, progress: new ReadProgress({}, () => 0), sampleBytes: Infinity };
  const keys: string[] = [];
  // An ID need not look like the others, so the patterns by which an import tells rows from footnotes are not used.
  for await (const { line, fields } of readProbed({ ...probed, form: { ...form, key: null, begins: null } }, context)) {
    const cells = name === undefined ? [...fields.values()] : [fields.get(name) ?? ''];
    while (keys.length < line - 1) keys.push('');
    keys.push(cells.filter((cell) => cell.trim() !== '').join(';'));
  }
  const notes = new Set(log.summary(true).notes.map(({ code }) => code));
  if (notes.has('hidden-rows')) throw failureFor('data-invalid', 'listPartlyShown');
  return {
    keys,
    firstFooterLine: notes.has('footer-rows') ? keys.length + 1 : undefined,
    ...(form.kind === 'csv' && !form.encoding.startsWith('utf-') && { codePage: form.encoding }),
  };
}
