// Emits element-wise functions. WebAssembly has no instructions for transcendental functions, so these approximate them to a few times
// 10⁻⁷.

import type { BinaryKind, UnaryKind } from '../../../tensor/operation.ts';
import { int, type KernelWriter, type Vector } from './writer.ts';

/** An element-wise function. Comparisons return 1 or 0. */
export type Formula = BinaryKind | UnaryKind | 'equals' | 'atLeast';

/** Adding this to a float32 below 2²² leaves the nearest integer in the low bits of the sum. */
export const roundingShift = 1.5 * 2 ** 23;
/** ln 2, split into a part whose integer multiples are exact and a remainder (Cody & Waite 1980). */
const ln2 = [355 / 512, Math.LN2 - 355 / 512] as const;
const signBit = 1 << 31;

export function multiplyAdd(writer: KernelWriter, a: Vector, b: Vector, addend: Vector): Vector {
  return writer.apply('f32x4.relaxed_madd', a, b, addend);
}

/** Evaluates a polynomial. @param factors The coefficients, highest power first. */
export function polynomial(writer: KernelWriter, x: Vector, factors: readonly number[]): Vector {
  return factors.map((factor) => writer.number(factor)).reduce((sum, factor) => multiplyAdd(writer, sum, x, factor));
}

/** Clamps x. NaN is preserved, because pmin and pmax propagate a NaN in their first operand. */
function clamp(writer: KernelWriter, x: Vector, least: number, most: number): Vector {
  return writer.apply('f32x4.pmin', writer.apply('f32x4.pmax', x, writer.number(least)), writer.number(most));
}

/** Computes exp(x) as 2ⁿ · exp(x − n·ln 2). At the clamping bounds, the bit pattern of 2ⁿ is that of 0 or of infinity. */
function exp(writer: KernelWriter, given: Vector): Vector {
  const x = clamp(writer, given, -88, 89);
  const shift = writer.number(roundingShift + 127);
  const exponent = multiplyAdd(writer, x, writer.number(Math.LOG2E), shift);
  const n = writer.apply('f32x4.sub', exponent, shift);
  const rest = ln2.reduce((left, part) => multiplyAdd(writer, n, writer.number(-part), left), x);
  const series = polynomial(writer, rest, [1 / 720, 1 / 120, 1 / 24, 1 / 6, 1 / 2, 1, 1]);
  return writer.apply('f32x4.mul', series, writer.apply('i32x4.shl', exponent, int(23)));
}

const negative = (writer: KernelWriter, x: Vector): Vector => writer.apply('v128.xor', x, writer.bits(signBit));
const reciprocal = (writer: KernelWriter, x: Vector): Vector => writer.apply('f32x4.div', writer.number(1), x);

function sigmoid(writer: KernelWriter, x: Vector): Vector {
  return reciprocal(writer, writer.apply('f32x4.add', exp(writer, negative(writer, x)), writer.number(1)));
}

/** A rational approximation with an error below 2 · 10⁻⁸ up to 3.9, beyond which erf rounds to 1 in float32. */
function erf(writer: KernelWriter, given: Vector): Vector {
  const x = clamp(writer, given, -3.9, 3.9);
  const square = writer.apply('f32x4.mul', x, x);
  const above = [2.05035449e-6, 2.87457885e-4, 3.83695767e-3, 0.0529671612, 0.191943065, 1.12837903];
  const below = [3.82304382e-5, 1.18175209e-3, 0.0151093668, 0.114759025, 0.50343689, 1];
  const odd = writer.apply('f32x4.mul', x, polynomial(writer, square, above));
  return writer.apply('f32x4.div', odd, polynomial(writer, square, below));
}

/** Computes ln x as n · ln 2 + ln m, with m from √½ to √2 and ln m = 2 artanh((m − 1) / (m + 1)). */
function log(writer: KernelWriter, given: Vector): Vector {
  const choose = (is: Vector, yes: Vector, no: Vector): Vector => writer.apply('v128.bitselect', yes, no, is);
  const isSmall = writer.apply('f32x4.lt', given, writer.number(2 ** -126));
  const x = choose(isSmall, writer.apply('f32x4.mul', given, writer.number(2 ** 23)), given);
  const power = writer.apply('i32x4.shr_s', writer.apply('i32x4.sub', x, writer.number(Math.SQRT1_2)), int(23));
  const m = writer.apply('i32x4.sub', x, writer.apply('i32x4.shl', power, int(23)));
  const n = writer.apply('i32x4.sub', power, writer.apply('v128.and', isSmall, writer.bits(23)));
  const one = writer.number(1);
  const t = writer.apply('f32x4.div', writer.apply('f32x4.sub', m, one), writer.apply('f32x4.add', m, one));
  const series = polynomial(writer, writer.apply('f32x4.mul', t, t), [2 / 9, 2 / 7, 2 / 5, 2 / 3, 2]);
  const ofPower = writer.apply('f32x4.mul', writer.apply('f32x4.convert_i32x4_s', n), writer.number(Math.LN2));
  // √x − 1/√x equals ln x in the special cases (0, infinity, negative values, NaN) and is finite for all other inputs.
  const root = writer.apply('f32x4.sqrt', writer.apply('f32x4.add', given, writer.number(0)));
  const edge = writer.apply('f32x4.sub', root, reciprocal(writer, root));
  const isFinite = writer.apply('f32x4.lt', writer.apply('f32x4.abs', edge), writer.number(Infinity));
  return choose(isFinite, multiplyAdd(writer, t, series, ofPower), edge);
}

export function applyFormula(writer: KernelWriter, formula: Formula, x: Vector, y: Vector = x): Vector {
  switch (formula) {
    case 'add':
    case 'sub':
    case 'mul':
    case 'div':
      return writer.apply(`f32x4.${formula}`, x, y);
    case 'equals':
      return writer.apply('v128.and', writer.apply('f32x4.eq', x, y), writer.number(1));
    case 'atLeast':
      return writer.apply('v128.and', writer.apply('f32x4.le', y, x), writer.number(1));
    case 'sqrt':
      return writer.apply('f32x4.sqrt', x);
    case 'neg':
      return negative(writer, x);
    case 'reciprocal':
      return reciprocal(writer, x);
    case 'exp':
      return exp(writer, x);
    case 'log':
      return log(writer, x);
    case 'sigmoid':
      return sigmoid(writer, x);
    case 'tanh':
      return polynomial(writer, sigmoid(writer, writer.apply('f32x4.add', x, x)), [2, -1]);
    case 'erf':
      return erf(writer, x);
  }
}
