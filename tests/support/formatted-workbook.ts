// Workbooks whose cells have number formats and whose rows may be hidden, as Excel and LibreOffice write them.

import { zipFile } from './zip-file.ts';

/** A text, or what a cell stores with its format: a built-in id or a code. */
export type Cell = string | readonly [stored: string, format: number | string];
export type Row = readonly Cell[] | { readonly hidden: readonly Cell[] };

const escaped = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');

/** @param settings Elements of the workbook beside its sheets. */
export function formattedWorkbook(rows: readonly Row[], settings = ''): Buffer {
  const formats: (number | string)[] = [0];
  const cellOf = (cell: Cell): string =>
    typeof cell === 'string'
      ? `<c t="inlineStr"><is><t>${escaped(cell)}</t></is></c>`
      : `<c s="${formats.push(cell[1]) - 1}"><v>${cell[0]}</v></c>`;
  const sheet = rows.map((row) =>
    'hidden' in row
      ? `<row hidden="1">${row.hidden.map(cellOf).join('')}</row>`
      : `<row>${row.map(cellOf).join('')}</row>`,
  );
  const codes = formats.map((code, at) =>
    typeof code === 'string' ? `<numFmt numFmtId="${164 + at}" formatCode="${escaped(code)}"/>` : '',
  );
  const styles = formats.map((code, at) => `<xf numFmtId="${typeof code === 'string' ? 164 + at : code}"/>`);
  const conditional = '<dxfs><dxf><numFmt numFmtId="165" formatCode="yyyy"/></dxf></dxfs>';
  return zipFile({
    'xl/workbook.xml': `<workbook xmlns:r="r">${settings}<sheets><sheet name="Notes" r:id="a"/></sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': '<Relationships><Relationship Id="a" Target="worksheets/one.xml"/></Relationships>',
    'xl/styles.xml': `<styleSheet><numFmts>${codes.join('')}</numFmts><cellXfs>${styles.join('')}</cellXfs>${conditional}</styleSheet>`,
    'xl/worksheets/one.xml': `<worksheet><sheetData>${sheet.join('')}</sheetData></worksheet>`,
  });
}

/** @param body Its tables, and the styles before them. */
export const openDocument = (body: string): Buffer =>
  zipFile({
    mimetype: 'application/vnd.oasis.opendocument.spreadsheet',
    'content.xml': `<office:document-content xmlns:office="o" xmlns:table="t" xmlns:text="x" xmlns:style="s">${body}</office:document-content>`,
  });
