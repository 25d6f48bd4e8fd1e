// Copies a tile of a product's right operand into panels. Frozen matrices use widening-kernel.ts instead. The kernel may read up to
// `rowsBeyond` rows past the end, and pads panels to a multiple of four words.
// Its arguments are the number of words along the summed axis, the number of columns, the tile's address and stride, the panels' address,
// and the bytes per panel.

import { elementBytes, lanes, lineBytes, panelColumns, vectorBytes, type Element } from '../sizes.ts';
import { get, int, KernelWriter, plus, times, upTo } from './writer.ts';

export type PanelCopy = {
  readonly kind: 'panels';
  /** Which is contiguous in memory: the words of a column (`columns`) or the columns of a row (`rows`). */
  readonly from: 'columns' | 'rows';
  /** The element type. Byte elements are supported only when `from` is `rows`. */
  readonly element: Element;
};

export const rowsBeyond = 3;

export const partsOf = (name: string, size: number): string =>
  `(i32.div_u ${plus(get(name), int(size - 1))} ${int(size)})`;

/** Interleaves pieces of `bytes` bytes from the lower or the upper halves of two vectors. */
function interleaved(a: string, b: string, bytes: number, half: number): string {
  const places = upTo(16).map((place) => {
    const piece = Math.floor(place / bytes);
    return 16 * (piece % 2) + 8 * half + bytes * (piece >> 1) + (place % bytes);
  });
  return `(i8x16.shuffle ${places.join(' ')} ${a} ${b})`;
}

/** Copies from contiguous columns by transposing blocks of four columns by four words. */
function fromColumns(writer: KernelWriter): void {
  const column = writer.local('i32', int(0));
  writer.repeat(partsOf('columns', 4), () => {
    const from = writer.local('i32', plus(get('source'), times(column, get('stride'))));
    const panel = plus(get('target'), times(`(i32.div_u ${column} ${int(panelColumns)})`, get('panelBytes')));
    const to = writer.local('i32', plus(panel, times(`(i32.rem_u ${column} ${int(panelColumns)})`, int(4))));
    writer.repeat(partsOf('words', 4), () => {
      const [a = '', b = '', c = '', d = ''] = upTo(4).map((row) =>
        writer.local('v128', `(v128.load ${plus(from, times(get('stride'), int(row)))})`),
      );
      for (const word of upTo(4)) {
        const turned = interleaved(interleaved(a, b, 4, word >> 1), interleaved(c, d, 4, word >> 1), 8, word % 2);
        writer.line(`(v128.store offset=${word * lineBytes} ${to} ${turned})`);
      }
      writer.advance(from, int(16));
      writer.advance(to, int(4 * lineBytes));
    });
    writer.advance(column, int(4));
  });
}

function fromRows(writer: KernelWriter, element: Element): void {
  const [rowsInWord, bytes] = [element === 'float32' ? 1 : 2, elementBytes[element]];
  const instruction = element === 'int8' ? 'v128.load8x8_s' : 'v128.load';
  writer.repeat(get('words'), () => {
    const [from, to] = [writer.local('i32', get('source')), writer.local('i32', get('target'))];
    const paired = (vector: number, half: number): string => {
      const load = (address: string): string => `(${instruction} offset=${lanes * bytes * vector} ${address})`;
      return interleaved(load(from), load(plus(from, get('stride'))), 2, half);
    };
    writer.repeat(partsOf('columns', panelColumns), () => {
      for (const vector of upTo(2)) {
        const offset = vector * vectorBytes;
        writer.store(
          to,
          offset,
          rowsInWord === 1 ? writer.load(from, offset) : writer.vector((half) => paired(vector, half)),
        );
      }
      writer.advance(from, int(panelColumns * bytes));
      writer.advance(to, get('panelBytes'));
    });
    writer.advance(get('source'), times(get('stride'), int(rowsInWord)));
    writer.advance(get('target'), int(lineBytes));
  });
}

export function panelKernel({ from, element }: PanelCopy): string {
  const writer = new KernelWriter();
  for (const name of ['words', 'columns', 'source', 'stride', 'target', 'panelBytes']) writer.parameter(name);
  if (from === 'columns') fromColumns(writer);
  else fromRows(writer, element);
  return writer.text();
}
