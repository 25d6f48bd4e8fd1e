// Generates the kernel for a row formula. Its arguments are the number of rows, the thread's scratch address and, for the result and each
// operand, an address, a row stride in bytes and (for a table) a row count. An out-of-range table lookup traps.

import { expectDefined } from '../../../../common/base/expect.ts';
import { roundUp } from '../../../../common/base/round-up.ts';
import { activationNorm, blocksOf, elementBytes, lanes, vectorBytes } from '../sizes.ts';
import { applyFormula, multiplyAdd, roundingShift } from './formulas.ts';
import { scratchOf, type Narrowing, type RowFormula, type Term } from './row-formula.ts';
import { int, KernelWriter, plus, times, upTo, type Vector } from './writer.ts';

type Operand = { readonly address: string; readonly stride: string; readonly rows: string };
/** Receives each vector of a pass, with its byte offset in a float32 row and the number of its lanes that belong to the row. */
type Take = (value: Vector, at: string, count: number) => void;

const reductions = {
  sum: { instruction: 'f32x4.add', start: 0 },
  max: { instruction: 'f32x4.pmax', start: -Infinity },
} as const;
/** A floor for the sum of squares. It avoids division by zero for a block of zeros, and outweighs squares that underflow in float32. */
const minSumOfSquares = 1e-33;

class RowKernel {
  readonly #writer = new KernelWriter();
  readonly #count = this.#writer.parameter('count');
  readonly #scratch = this.#writer.parameter('scratch');
  readonly #formula: RowFormula;
  readonly #offsets: ReturnType<typeof scratchOf>;
  /** The current row's scalar values and row addresses, by term index. */
  readonly #numbers = new Map<number, Vector>();
  readonly #rows = new Map<number, string>();

  constructor(formula: RowFormula) {
    this.#formula = formula;
    this.#offsets = scratchOf(formula);
  }

  text(): string {
    const writer = this.#writer;
    const { terms, width, storedAs } = this.#formula;
    const operand = (name: string): Operand => ({
      address: writer.parameter(name),
      stride: writer.parameter(`${name}Stride`),
      rows: writer.parameter(`${name}Rows`),
    });
    const result = operand('result');
    const moving = [result];
    writer.repeat(this.#count, () => {
      for (const [place, term] of terms.entries()) {
        if (term.kind === 'read') {
          const [read, [id]] = [operand(`operand${place}`), term.inputs];
          if (id === undefined) moving.push(read);
          this.#rows.set(place, id === undefined ? read.address : this.#lookUp(read, this.#number(id)));
        }
        if (!term.isWide) this.#numbers.set(place, this.#forRow(term, place));
      }
      if (storedAs !== 'float32') this.#narrow(result.address, storedAs);
      else
        this.#pass(terms.length - 1, width, (value, at, count) =>
          writer.store(this.#at(result.address, at), 0, value, count),
        );
      for (const { address, stride } of moving) writer.advance(address, stride);
    });
    return writer.text();
  }

  #at(address: string, bytes: string): string {
    return this.#writer.local('i32', plus(address, bytes));
  }

  #number(place: number): Vector {
    return expectDefined(this.#numbers.get(place), 'number');
  }

  #lookUp({ address, stride, rows }: Operand, [id]: Vector): string {
    const writer = this.#writer;
    const row = writer.local('i32', `(i32.trunc_f32_s (f32x4.extract_lane 0 ${id}))`);
    writer.when(`(i32.ge_u ${row} ${rows})`, () => writer.line('(unreachable)'));
    return this.#at(address, times(row, stride));
  }

  /** Broadcasts the first lane to all lanes. */
  #broadcast(half: string): Vector {
    return this.#writer.twice(`(f32x4.splat (f32x4.extract_lane 0 ${half}))`);
  }

  #forRow(term: Term, place: number): Vector {
    const writer = this.#writer;
    switch (term.kind) {
      case 'number':
        return writer.bits(term.bits);
      case 'read':
        return this.#broadcast(writer.load(expectDefined(this.#rows.get(place), 'row'), 0, term.element)[0]);
      case 'map': {
        const [x, y] = term.inputs.map((input) => this.#number(input));
        return this.#broadcast(applyFormula(writer, term.formula, expectDefined(x, 'operand'), y)[0]);
      }
      case 'sum':
      case 'max': {
        const { instruction, start } = reductions[term.kind];
        const all = writer.variable(writer.number(start));
        this.#pass(expectDefined(term.inputs[0], 'row'), term.width, (value, _, count) =>
          writer.assign(all, writer.apply(instruction, all, writer.first(count, value, writer.number(start)))),
        );
        return this.#broadcast(this.#acrossLanes(instruction, all));
      }
    }
  }

  /** Reduces a vector across its lanes. It goes through memory, because V8 finds vector halves to merge from their stores. */
  #acrossLanes(instruction: string, vector: Vector): string {
    const writer = this.#writer;
    writer.store(this.#scratch, 0, vector);
    const turned = (half: string, bytes: number): string =>
      `(i8x16.shuffle ${upTo(16)
        .map((byte) => (byte + bytes) % 16)
        .join(' ')} ${half} ${half})`;
    return [8, 4].reduce(
      (half, bytes) => writer.local('v128', `(${instruction} ${half} ${turned(half, bytes)})`),
      writer.local('v128', `(${instruction} ${writer.load(this.#scratch).join(' ')})`),
    );
  }

  /** Returns the term's vector at offset `at`. @param known The vectors that this pass has already computed at that offset. */
  #vector(place: number, at: string, known: Map<number, Vector>): Vector {
    const found = this.#numbers.get(place) ?? known.get(place);
    if (found) return found;
    const writer = this.#writer;
    const term = expectDefined(this.#formula.terms[place], 'term');
    const row = this.#rows.get(place);
    let made: Vector;
    if (term.kind === 'map' && row === undefined) {
      const [x, y] = term.inputs.map((input) => this.#vector(input, at, known));
      made = applyFormula(writer, term.formula, expectDefined(x, 'operand'), y);
      const kept = this.#offsets.kept.get(place);
      if (kept !== undefined) writer.store(this.#at(this.#scratch, at), kept, made);
    } else {
      const element = term.kind === 'read' ? term.element : 'float32';
      const bytes = `(i32.div_u ${at} ${int(4 / elementBytes[element])})`;
      made = writer.load(this.#at(expectDefined(row, 'row'), bytes), 0, element);
    }
    known.set(place, made);
    return made;
  }

  #pass(place: number, width: number, take: Take): void {
    const writer = this.#writer;
    const at = writer.local('i32', int(0));
    const known = new Map<number, Vector>();
    const once = (count: number): void => {
      known.clear();
      take(this.#vector(place, at, known), at, count);
      writer.advance(at, int(vectorBytes));
    };
    if (width >= lanes) writer.repeat(int(Math.floor(width / lanes)), () => once(lanes));
    if (width % lanes > 0) once(width % lanes);
    for (const [term, offset] of this.#offsets.kept)
      if (known.has(term)) this.#rows.set(term, plus(this.#scratch, int(offset)));
  }

  #narrow(result: string, narrowing: Narrowing): void {
    const writer = this.#writer;
    const { terms, width } = this.#formula;
    const blocks = blocksOf(width);
    const zero = writer.number(0);
    const from = this.#at(this.#scratch, int(this.#offsets.wide));
    this.#pass(terms.length - 1, width, (value, at, count) =>
      writer.store(this.#at(from, at), 0, writer.first(count, value, zero)),
    );
    for (let column = roundUp(width, lanes); column < blocks.count * blocks.terms; column += lanes)
      writer.store(from, 4 * column, zero);
    const to = writer.local('i32', result);
    writer.repeat(int(blocks.count), () => {
      const wholeOf = this.#wholeNumbers(narrowing, from, to, blocks.terms);
      writer.repeat(int(blocks.terms / lanes), () => {
        const whole = wholeOf(writer.load(from));
        writer.line(`(v128.store ${to} (i16x8.narrow_i32x4_s ${whole.join(' ')}))`);
        writer.advance(from, int(vectorBytes));
        writer.advance(to, int(2 * lanes));
      });
      writer.advance(to, int(blocks.bytes - 2 * blocks.terms));
    });
  }

  /**
   * Returns the conversion to integers for one block. For rounding, every block is scaled to the same Euclidean norm, and a value that is
   * not finite makes the block's scale non-finite too.
   */
  #wholeNumbers(narrowing: Narrowing, from: string, to: string, terms: number): (words: Vector) => Vector {
    const writer = this.#writer;
    const upper = (words: Vector): Vector => writer.apply('i32x4.shr_s', words, int(16));
    if (narrowing === 'lower halves') return (words) => upper(writer.apply('i32x4.shl', words, int(16)));
    // Add 2¹⁵ to compensate for the lower half being signed.
    if (narrowing === 'upper halves') return (words) => upper(writer.apply('i32x4.add', words, writer.bits(2 ** 15)));
    const step = writer.local('f32', `(f32.div ${this.#norm(from, terms)} (f32.const ${activationNorm}))`);
    writer.line(`(f32.store offset=${2 * terms} ${to} ${step})`);
    const scale = writer.twice(`(f32x4.splat (f32.div (f32.const 1) ${step}))`);
    const shift = writer.number(roundingShift);
    return (words) => writer.apply('i32x4.sub', multiplyAdd(writer, words, scale, shift), shift);
  }

  /** Computes a block's Euclidean norm. Two accumulators are used, so that an addition need not wait for the previous one. */
  #norm(block: string, terms: number): string {
    const writer = this.#writer;
    const at = writer.local('i32', block);
    const sums = upTo(2).map(() => writer.variable(writer.number(minSumOfSquares)));
    writer.repeat(int(terms / lanes / sums.length), () => {
      for (const [index, sum] of sums.entries()) {
        const value = writer.load(at, index * vectorBytes);
        writer.assign(sum, multiplyAdd(writer, value, value, sum));
      }
      writer.advance(at, int(sums.length * vectorBytes));
    });
    return `(f32x4.extract_lane 0 (f32x4.sqrt ${this.#acrossLanes('f32x4.add', writer.apply('f32x4.add', ...sums))}))`;
  }
}

export function rowKernel(formula: RowFormula): string {
  return new RowKernel(formula).text();
}
