// Expands a tile of a packed frozen matrix to the int16 panels that a product needs, so that one copy of the matrix serves both passes. Its
// arguments are those of panel-kernel.ts, with `stride` the size of one matrix panel in bytes. It always writes whole stretches of whole
// panels.

import { pairShifts, stretchBytesOf, type Packing } from '../packed-matrix.ts';
import { lanes, lineBytes, panelColumns, stretchColumns, vectorBytes } from '../sizes.ts';
import { multiplyAdd, roundingShift } from './formulas.ts';
import { factorAndOffset, groupsOf, halvesOf, pairOf } from './packed-words.ts';
import { partsOf } from './panel-kernel.ts';
import { get, int, KernelWriter, plus, upTo, type Vector } from './writer.ts';

export type Widening = {
  readonly kind: 'widening';
  readonly packing: Packing;
  readonly bank: number;
  /** True if the matrix's rows become the product's columns; false if the product sums over them. */
  readonly isForward: boolean;
};

const pairsInStretch = stretchColumns / 2;

/** Decodes eight rows of the stretch at `from`, and passes each pair of columns to `take` in order. */
function widen(
  writer: KernelWriter,
  packing: Packing,
  from: string,
  vector: number,
  take: (integers: Vector, pair: number) => void,
): void {
  const { bits } = packing;
  for (const { head, lines, firstPair } of groupsOf(packing)) {
    const load = (offset: number): Vector => writer.loadHeld(from, offset + vector * vectorBytes);
    const scaling = head === null ? null : factorAndOffset(writer, bits, load(head));
    const scaled = (steps: Vector): Vector => {
      if (scaling === null) return steps;
      const rounded = (half: Vector): Vector =>
        writer.apply('f32x4.add', multiplyAdd(writer, half, ...scaling), writer.number(roundingShift));
      const [lower, upper] = halvesOf(writer, steps);
      const first = writer.apply('v128.and', rounded(lower), writer.bits(0xff_ff));
      return writer.apply('v128.or', first, writer.apply('i32x4.shl', rounded(upper), int(16)));
    };
    let pair = firstPair;
    for (const line of lines) {
      const words = load(line);
      for (const inWord of pairShifts[bits].keys()) take(scaled(pairOf(writer, bits, words, inWord)), pair++);
    }
  }
}

function forward(writer: KernelWriter, packing: Packing): void {
  writer.repeat(partsOf('columns', panelColumns), () => {
    const [from, to] = [writer.local('i32', get('source')), writer.local('i32', get('target'))];
    writer.repeat(partsOf('words', pairsInStretch), () => {
      for (const vector of upTo(2))
        widen(writer, packing, from, vector, (integers, pair) =>
          writer.store(to, pair * lineBytes + vector * vectorBytes, integers),
        );
      writer.advance(from, int(stretchBytesOf(packing)));
      writer.advance(to, int(pairsInStretch * lineBytes));
    });
    writer.advance(get('source'), get('stride'));
    writer.advance(get('target'), get('panelBytes'));
  });
}

const shuffled = (a: string, b: string, places: readonly number[], bytes: number): string =>
  `(i8x16.shuffle ${places.flatMap((place) => upTo(bytes).map((byte) => place * bytes + byte)).join(' ')} ${a} ${b})`;

/** Transposes four rows of two column pairs each into four columns of two row pairs each. */
function transposePairs(writer: KernelWriter, first: string, second: string): readonly string[] {
  const [a = '', b = ''] = [first, second].map((half) =>
    writer.local('v128', shuffled(half, half, [0, 2, 1, 3, 4, 6, 5, 7], 2)),
  );
  return [shuffled(a, b, [0, 2], 8), shuffled(a, b, [1, 3], 8)];
}

function backward(writer: KernelWriter, packing: Packing): void {
  writer.repeat(partsOf('words', lanes), () => {
    const [from, to] = [writer.local('i32', get('source')), writer.local('i32', get('target'))];
    writer.repeat(partsOf('columns', stretchColumns), () => {
      const next = writer.local('i32', plus(to, get('panelBytes')));
      for (const vector of upTo(2)) {
        let before: Vector = ['', ''];
        widen(writer, packing, from, vector, (integers, pair) => {
          if (pair % 2 === 1)
            for (const half of [0, 1] as const)
              for (const [word, columns] of transposePairs(writer, before[half], integers[half]).entries()) {
                const offset = (4 * vector + 2 * half + word) * lineBytes + 8 * ((pair - 1) % lanes);
                writer.line(`(v128.store offset=${offset} ${pair < lanes ? to : next} ${columns})`);
              }
          before = integers;
        });
      }
      writer.advance(from, int(stretchBytesOf(packing)));
      writer.set(to, plus(next, get('panelBytes')));
    });
    writer.advance(get('source'), get('stride'));
    writer.advance(get('target'), int(lanes * lineBytes));
  });
}

export function wideningKernel({ packing, isForward }: Widening): string {
  const writer = new KernelWriter(['memory', 'bank']);
  for (const name of ['words', 'columns', 'source', 'stride', 'target', 'panelBytes']) writer.parameter(name);
  (isForward ? forward : backward)(writer, packing);
  return writer.text();
}
