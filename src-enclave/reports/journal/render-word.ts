// Renders a manuscript as a Word file (ECMA-376). Headings and captions use Word's built-in styles, captions are numbered by SEQ fields,
// and each table's header row repeats on every page.

import {
  Document,
  Footer,
  Packer,
  PageNumber,
  Paragraph,
  SimpleField,
  Table,
  TableBorders,
  TableCell,
  TableRow,
  TextRun,
} from 'docx';
import type { IStylesOptions } from 'docx';
import { sumOf } from '../../common/base/sums.ts';
import { printable } from '../render/html-escape.ts';
import { widthOf } from '../render/drawing.ts';
import { linesOf } from '../render/blocks.ts';
import type { Block, Figure, Manuscript, Table as TableBlock } from './exhibits.ts';
import { wordFigure } from './word-figure.ts';

/** An A4 page with margins of 25 mm, in twentieths of a point. */
const [pageWidth, pageHeight, margin] = [11_906, 16_838, 1417];
const textWidth = pageWidth - 2 * margin;
const [twipsPerPixel, cellMargin, minNameWidth] = [15, 70, 1200];
/** A table with at most this many rows is kept on one page. */
const maxUnbrokenRows = 25;
const rule = { style: 'single', size: 6, color: '000000' } as const;

const run = (text: string, more: { readonly bold?: boolean; readonly highlight?: 'yellow' } = {}): TextRun =>
  new TextRun({ text: printable(text).replaceAll(/[\t\n]/gu, ' '), ...more });
const styled = (style: string, text: string): Paragraph => new Paragraph({ style, children: [run(text)] });

function captionOf({ kind, label, number, caption }: TableBlock | Figure): Paragraph {
  const field = new SimpleField(`SEQ ${label} \\* ARABIC`);
  field.addChildElement(run(String(number), { bold: true }));
  return new Paragraph({
    style: 'Caption',
    keepNext: kind === 'table',
    children: [run(`${label} `, { bold: true }), field, run('. ', { bold: true }), run(caption)],
  });
}

/** Gives each column the width that its cells need. If the page is too narrow for that, the widest columns give way first. */
function columnWidths({ head, rows, textColumns }: TableBlock): number[] {
  const needed = head.map((heading, column) => {
    const words = heading.split(' ').map((word) => widthOf(word, true));
    const pixels = Math.max(...words, ...rows.map((row) => widthOf(row[column] ?? '')));
    return twipsPerPixel * pixels + 2 * cellMargin;
  });
  // Names wrap before numbers do.
  const [names = 0, ...numbers] = needed;
  if (textColumns === 1) needed[0] = Math.min(names, Math.max(minNameWidth, textWidth - sumOf(numbers)));
  let limit = Math.max(...needed);
  const limited = (): number[] => needed.map((width) => Math.min(width, limit));
  while (sumOf(limited()) > textWidth) limit *= 0.98;
  const spare = (textWidth - sumOf(limited())) / head.length;
  return limited().map((width) => Math.floor(width + spare));
}

function tableOf(block: TableBlock): (Paragraph | Table)[] {
  const { head, rows, note, textColumns } = block;
  const widths = columnWidths(block);
  const rowOf = (cells: readonly string[], index: number): TableRow => {
    const [isHead, isLast] = [index === 0, index === rows.length];
    const keepNext = isHead || (isLast ? note !== '' : rows.length <= maxUnbrokenRows);
    const cellOf = (cell: string, column: number): TableCell =>
      new TableCell({
        width: { size: widths[column] ?? 0, type: 'dxa' },
        ...(isHead && { borders: { bottom: rule }, verticalAlign: 'bottom' }),
        children: [
          new Paragraph({
            style: 'TableText',
            keepNext,
            alignment: column < textColumns ? 'left' : 'right',
            children: [run(cell, { bold: isHead })],
          }),
        ],
      });
    return new TableRow({ ...(isHead && { tableHeader: true }), cantSplit: true, children: cells.map(cellOf) });
  };
  const table = new Table({
    width: { size: sumOf(widths), type: 'dxa' },
    columnWidths: widths,
    layout: 'fixed',
    margins: { left: cellMargin, right: cellMargin },
    borders: { ...TableBorders.NONE, top: rule, bottom: rule },
    rows: [head, ...rows].map(rowOf),
  });
  return [captionOf(block), table, styled('TableNote', note)];
}

function childrenOf(block: Block): (Paragraph | Table)[] {
  if (block.kind === 'table') return tableOf(block);
  if (block.kind === 'figure')
    return [new Paragraph({ style: 'Figure', children: [wordFigure(block)] }), captionOf(block)];
  if (block.kind !== 'field')
    return [styled({ paragraph: 'BodyText', notice: 'Notice', reference: 'Bibliography' }[block.kind], block.text)];
  const lines = linesOf(block);
  if (block.field === 'title') return [styled('Title', lines.join(' ') || block.placeholder)];
  if (lines.length > 0) return lines.map((said) => styled('BodyText', said));
  return [new Paragraph({ style: 'BodyText', children: [run(block.placeholder, { highlight: 'yellow' })] })];
}

/** Font sizes are in half-points, and spacings in twentieths of a point. */
function stylesIn(language: string): IStylesOptions {
  const heading = (size: number, before: number, outlineLevel?: number) => ({
    run: { font: 'Arial', size, bold: true, color: '000000' },
    paragraph: { keepNext: true, spacing: { before, after: 120 }, ...(outlineLevel !== undefined && { outlineLevel }) },
  });
  const small = { font: 'Arial', size: 18 };
  const body = { spacing: { after: 120, line: 320 }, widowControl: true };
  const border = { ...rule, space: 4 };
  return {
    default: {
      document: { run: { font: 'Times New Roman', size: 22, language: { value: language } } },
      title: heading(36, 0),
      heading1: heading(26, 360, 0),
      heading2: heading(22, 240, 1),
    },
    paragraphStyles: [
      { id: 'BodyText', name: 'Body Text', paragraph: body },
      {
        id: 'Caption',
        name: 'caption',
        run: small,
        paragraph: { keepLines: true, spacing: { before: 200, after: 120 } },
      },
      { id: 'Figure', name: 'Figure', paragraph: { keepNext: true, alignment: 'center', spacing: { before: 240 } } },
      { id: 'FigureText', name: 'Figure Text', run: small },
      { id: 'TableText', name: 'Table Text', run: small, paragraph: { spacing: { before: 30, after: 30 } } },
      {
        id: 'TableNote',
        name: 'Table Note',
        run: { ...small, size: 16 },
        paragraph: { keepLines: true, spacing: { before: 80, after: 240 } },
      },
      {
        id: 'Bibliography',
        name: 'Bibliography',
        paragraph: { spacing: { after: 80 }, indent: { left: 400, hanging: 400 } },
      },
      {
        id: 'Notice',
        name: 'Notice',
        run: { bold: true },
        paragraph: { ...body, border: { top: border, bottom: border } },
      },
    ],
  };
}

export async function renderWord({ language, title, isSimulated, front, sections }: Manuscript): Promise<Uint8Array> {
  const body = sections.flatMap(({ heading, parts }, index) => [
    // The last section is the appendix, which journals want on pages of its own.
    new Paragraph({ heading: 'Heading1', pageBreakBefore: index === sections.length - 1, children: [run(heading)] }),
    ...parts.flatMap((part) => [
      ...(part.heading === null ? [] : [new Paragraph({ heading: 'Heading2', children: [run(part.heading)] })]),
      ...part.blocks.flatMap(childrenOf),
    ]),
  ]);
  const pageNumber = new TextRun({ children: [isSimulated ? 'SIMULATED – ' : '', PageNumber.CURRENT] });
  const document = new Document({
    title: printable(title),
    creator: 'Cloister',
    lastModifiedBy: 'Cloister',
    styles: stylesIn({ en: 'en-GB', de: 'de-DE' }[language]),
    sections: [
      {
        properties: {
          page: {
            size: { width: pageWidth, height: pageHeight },
            margin: { top: margin, right: margin, bottom: margin, left: margin },
          },
        },
        footers: {
          default: new Footer({
            children: [new Paragraph({ style: 'TableText', alignment: 'center', children: [pageNumber] })],
          }),
        },
        children: [...front.flatMap(childrenOf), ...body],
      },
    ],
  });
  return await Packer.toBuffer(document);
}
