// Multiplies a few quantised rows by a frozen matrix in its packed form, for text generation, where memory bandwidth limits the speed. Each
// group is summed in integers and then multiplied by its factor. Without groups, results are bit-identical to those of product-kernel.ts.

import { expectDefined } from '../../../../common/base/expect.ts';
import { panelBytesOf, pairShifts, stretchBytesOf, type Packing } from '../packed-matrix.ts';
import { blocksOf, lanes, lineBytes, stretchColumns, vectorBytes } from '../sizes.ts';
import { multiplyAdd } from './formulas.ts';
import { factorAndOffset, groupsOf, pairOf, type Group } from './packed-words.ts';
import { get, int, KernelWriter, plus, times, upTo, type Vector } from './writer.ts';

export type DirectProduct = {
  readonly kind: 'direct';
  readonly packing: Packing;
  readonly bank: number;
  readonly rows: number;
  readonly depth: number;
  /** The number of columns in each panel. */
  readonly columns: number;
};

/** The kernel's arguments. Strides are in bytes between rows, and `addendStep` is in bytes between panels. */
const parameters = [
  'panels',
  'left',
  'matrix',
  'scales',
  'result',
  'resultStride',
  'addend',
  'addendStride',
  'addendStep',
  'scratch',
];
/** The number of rows processed at once. Their integer and float accumulators for one panel fill the registers. */
const rowsTogether = 2;
/** A constant load offset, needed because V8 merges the two halves of a splat load only if the load has an offset. */
const bias = 4;

/** Returns the row strides in bytes of the quantised rows and of their group sums in scratch memory. */
export function stridesOf({ packing: { groupLength }, depth }: Pick<DirectProduct, 'packing' | 'depth'>) {
  const { count, bytes, terms } = blocksOf(depth);
  return { left: count * bytes, sums: groupLength === null ? 0 : (4 * count * terms) / groupLength };
}

/** Sums the activations of each group into scratch memory. The group's offset is later multiplied by that sum. */
function sumGroups(writer: KernelWriter, { rows, depth }: DirectProduct, groupLength: number): void {
  const { count, terms, bytes } = blocksOf(depth);
  const [from, to] = [writer.local('i32', get('left')), writer.local('i32', get('scratch'))];
  writer.repeat(int(rows * count), () => {
    writer.repeat(int(terms / groupLength), () => {
      const four = writer.local(
        'v128',
        upTo(groupLength / lanes)
          .map((part) => `(i32x4.extadd_pairwise_i16x8_s (v128.load $memory offset=${16 * part} ${from}))`)
          .reduce((a, b) => `(i32x4.add ${a} ${b})`),
      );
      const sum = upTo(4)
        .map((lane) => `(i32x4.extract_lane ${lane} ${four})`)
        .reduce(plus);
      writer.line(`(f32.store $memory ${to} (f32.convert_i32_s ${sum}))`);
      writer.advance(from, int(2 * groupLength));
      writer.advance(to, int(4));
    });
    writer.advance(from, int(bytes - 2 * terms));
  });
}

/** Emits a store that never runs (there is always a panel), because V8 finds vector halves to merge from stores to the first memory. */
function hintRevectorisation(writer: KernelWriter, vector: Vector): void {
  const stores = vector.map((half, place) => `(v128.store $bank offset=${16 * place} ${get('matrix')} ${half})`);
  writer.when(`(i32.eqz ${get('panels')})`, () => writer.line(stores.join(' ')));
}

/** Accumulators, indexed by [row][vector]. */
type Sums = readonly (readonly Vector[])[];
const sumAt = (sums: Sums, row: number, vector: number): Vector => expectDefined(sums[row]?.[vector], 'sum');

/** Emits the product of `rows` rows with one panel. The pointers in `at` start at the first row and are advanced past the last. */
function strip(
  writer: KernelWriter,
  product: DirectProduct,
  rows: number,
  at: Readonly<Record<'left' | 'sums' | 'result' | 'addend', string>>,
): void {
  const { packing, depth, columns } = product;
  const [blocks, strides, vectors] = [blocksOf(depth), stridesOf(product), upTo(Math.ceil(columns / lanes))];
  const copy = (of: string): string => writer.local('i32', of);
  const [words, left, groupSums] = [copy(get('matrix')), copy(at.left), copy(at.sums)];
  const [addend, addendStride] = [copy(at.addend), copy(get('addendStride'))];
  const zeros = (): Sums => upTo(rows).map(() => vectors.map(() => writer.vector(() => '(v128.const i32x4 0 0 0 0)')));

  const addSteps = (sums: Sums, { lines, firstPair }: Group): void => {
    let pair = firstPair;
    for (const line of lines) {
      const packed = vectors.map((vector) => writer.loadHeld(words, line + vector * vectorBytes));
      for (const inWord of pairShifts[packing.bits].keys()) {
        const given = upTo(rows).map((row) => writer.loadWord(left, bias + row * strides.left + 4 * pair));
        for (const [vector, ofVector] of packed.entries()) {
          const steps = pairOf(writer, packing.bits, ofVector, inWord);
          for (const [row, word] of given.entries()) {
            const sum = sumAt(sums, row, vector);
            writer.assign(sum, writer.apply('i32x4.add', sum, writer.apply('i32x4.dot_i16x8_s', word, steps)));
          }
        }
        pair++;
      }
    }
  };
  const addGroup = (sums: Sums, group: Group, place: number): void => {
    if (group.head === null) return addSteps(sums, group);
    const ofSteps = zeros();
    addSteps(ofSteps, group);
    for (const vector of vectors) {
      const head = writer.loadHeld(words, group.head + vector * vectorBytes);
      const [factor, offset] = factorAndOffset(writer, packing.bits, head);
      for (const row of upTo(rows)) {
        const sum = sumAt(sums, row, vector);
        const steps = writer.apply('f32x4.convert_i32x4_s', sumAt(ofSteps, row, vector));
        const given = writer.loadWord(groupSums, bias + row * strides.sums + 4 * place);
        writer.assign(sum, multiplyAdd(writer, steps, factor, multiplyAdd(writer, given, offset, sum)));
      }
    }
  };

  const groups = groupsOf(packing);
  const rest = copy(int(Math.ceil(depth / stretchColumns)));
  writer.repeat(int(blocks.count), () => {
    const [sums, block, most] = [zeros(), copy(left), int(blocks.terms / stretchColumns)];
    writer.repeat(`(select ${rest} ${most} (i32.lt_u ${rest} ${most}))`, () => {
      for (const [place, group] of groups.entries()) addGroup(sums, group, place);
      writer.advance(words, int(stretchBytesOf(packing)));
      writer.advance(left, int(2 * stretchColumns));
      writer.advance(groupSums, int(4 * groups.length));
    });
    for (const row of upTo(rows)) {
      const from = copy(plus(addend, times(addendStride, int(row))));
      const to = copy(plus(at.result, times(get('resultStride'), int(row))));
      for (const vector of vectors) {
        const [sum, offset] = [sumAt(sums, row, vector), vector * vectorBytes];
        const steps = packing.groupLength === null ? writer.apply('f32x4.convert_i32x4_s', sum) : sum;
        hintRevectorisation(writer, steps);
        const scaled = writer.apply('f32x4.mul', steps, writer.load(get('scales'), offset));
        const step = writer.loadWord(block, bias + row * strides.left + 2 * blocks.terms);
        const value = multiplyAdd(writer, scaled, step, writer.load(from, offset));
        writer.store(to, offset, value, Math.min(lanes, columns - vector * lanes));
      }
    }
    writer.set(left, plus(block, int(blocks.bytes)));
    writer.advance(rest, int(-blocks.terms / stretchColumns));
    writer.set(addend, at.result);
    writer.set(addendStride, get('resultStride'));
  });
  for (const name of ['left', 'sums'] as const) writer.advance(at[name], int(rows * strides[name]));
  for (const name of ['result', 'addend'] as const) writer.advance(at[name], times(get(`${name}Stride`), int(rows)));
}

export function directKernel(product: DirectProduct): string {
  const { packing, rows, depth } = product;
  const writer = new KernelWriter(['bank', 'memory']);
  for (const name of parameters) writer.parameter(name);
  if (packing.groupLength !== null) sumGroups(writer, product, packing.groupLength);
  writer.repeat(get('panels'), () => {
    const copy = (name: string, by = 0): string => writer.local('i32', plus(get(name), int(by)));
    const at = {
      left: copy('left', -bias),
      sums: copy('scratch', -bias),
      result: copy('result'),
      addend: copy('addend'),
    };
    if (rows >= rowsTogether)
      writer.repeat(int(Math.floor(rows / rowsTogether)), () => strip(writer, product, rowsTogether, at));
    if (rows % rowsTogether > 0) strip(writer, product, rows % rowsTogether, at);
    writer.advance(get('matrix'), int(panelBytesOf({ packing, rows, columns: depth })));
    writer.advance(get('addend'), get('addendStep'));
    for (const name of ['result', 'scales']) writer.advance(get(name), int(lineBytes));
  });
  return writer.text();
}
