// What is computed lane by lane. WebAssembly has no instructions for curves: those here are right to a few 10⁻⁷.

import type { BinaryKind, UnaryKind } from '../../../tensor/operation.ts';
import { int, upTo, type KernelWriter, type Vector } from './writer.ts';

/** Comparisons give 1 or 0. */
export type Formula = BinaryKind | UnaryKind | 'equals' | 'atLeast';

/** Added to a float32 below 2²², it leaves the nearest whole number in the last bits. */
export const roundingShift = 1.5 * 2 ** 23;
/** ln 2 as a part that whole numbers multiply exactly, and the rest (Cody & Waite 1980). */
const ln2 = [355 / 512, Math.LN2 - 355 / 512] as const;
const signBit = 1 << 31;

export function multiplyAdd(writer: KernelWriter, a: Vector, b: Vector, addend: Vector): Vector {
  return writer.apply('f32x4.relaxed_madd', a, b, addend);
}

/** @param factors The highest power's first. */
export function polynomial(writer: KernelWriter, x: Vector, factors: readonly number[]): Vector {
  return factors.map((factor) => writer.number(factor)).reduce((sum, factor) => multiplyAdd(writer, sum, x, factor));
}

/** NaN stays so: pmin and pmax hand that of their first operand on. */
function between(writer: KernelWriter, x: Vector, least: number, most: number): Vector {
  return writer.apply('f32x4.pmin', writer.apply('f32x4.pmax', x, writer.number(least)), writer.number(most));
}

/** 2ⁿ · exp(x − n·ln 2). At the bounds the bits of 2ⁿ are those of 0 and of infinity. */
function exp(writer: KernelWriter, given: Vector): Vector {
  const x = between(writer, given, -88, 89);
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

/** A ratio of polynomials, fitted to within 2 · 10⁻⁸ up to 3.9, where float32 takes erf for 1. */
function erf(writer: KernelWriter, given: Vector): Vector {
  const x = between(writer, given, -3.9, 3.9);
  const square = writer.apply('f32x4.mul', x, x);
  const above = [2.05035449e-6, 2.87457885e-4, 3.83695767e-3, 0.0529671612, 0.191943065, 1.12837903];
  const below = [3.82304382e-5, 1.18175209e-3, 0.0151093668, 0.114759025, 0.50343689, 1];
  const odd = writer.apply('f32x4.mul', x, polynomial(writer, square, above));
  return writer.apply('f32x4.div', odd, polynomial(writer, square, below));
}

/** By JavaScript: a model takes one or two logarithms for each label. */
function log(writer: KernelWriter, x: Vector): Vector {
  return writer.vector((half) =>
    upTo(4).reduce(
      (made, lane) => `(f32x4.replace_lane ${lane} ${made} (call $log (f32x4.extract_lane ${lane} ${x[half]})))`,
      '(v128.const i32x4 0 0 0 0)',
    ),
  );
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
