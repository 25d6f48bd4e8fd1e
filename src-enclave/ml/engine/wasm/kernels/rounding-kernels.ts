// The loops that convert a float32 matrix to int16 (int16-rows.ts). In JavaScript, they would dominate the start of a large model. They
// compute in float64, in a small memory of their own, on rows that are padded with zeros to a multiple of eight values.

import { lineBytes } from '../sizes.ts';
import { upTo } from './writer.ts';

/** All addresses are in bytes. Each loop reads the floats from `from` to `end`. */
export type RoundingKernels = {
  readonly memory: WebAssembly.Memory;
  readonly sumSquares: (from: number, end: number) => number;
  /** Adds each value's square, times the factor, to the float64 sums at `to`. */
  readonly addSquares: (from: number, end: number, to: number, factor: number) => void;
  /** Rounds each value times the factor, and writes each pair of integers as a word, one line after the previous word. */
  readonly round: (from: number, end: number, to: number, factor: number) => void;
};

const pairs = upTo(4);
const advance = (name: string, bytes: number): string =>
  `(local.set $${name} (i32.add (local.get $${name}) (i32.const ${bytes})))`;

/** Runs `body` with each pair of values in `$x`. */
function eachPair(body: (pair: number) => string, afterwards = ''): string {
  const steps = pairs.map(
    (pair) =>
      `(local.set $x (f64x2.promote_low_f32x4 (v128.load64_zero offset=${8 * pair} (local.get $from)))) ${body(pair)}`,
  );
  return `(loop ${steps.join('\n')} ${afterwards} ${advance('from', 8 * pairs.length)}
    (br_if 0 (i32.lt_u (local.get $from) (local.get $end))))`;
}

const square = '(f64x2.mul (local.get $x) (local.get $x))';
const range = '(param $from i32) (param $end i32)';

const sumSquares = `(func (export "sumSquares") ${range} (result f64)
  (local $x v128) ${pairs.map((pair) => `(local $sum${pair} v128)`).join(' ')}
  ${eachPair((pair) => `(local.set $sum${pair} (f64x2.add (local.get $sum${pair}) ${square}))`)}
  (local.set $x ${pairs.map((pair) => `(local.get $sum${pair})`).reduce((a, b) => `(f64x2.add ${a} ${b})`)})
  (f64.add (f64x2.extract_lane 0 (local.get $x)) (f64x2.extract_lane 1 (local.get $x))))`;

const addSquare = (pair: number): string => `(v128.store offset=${16 * pair} (local.get $to)
  (f64x2.add (v128.load offset=${16 * pair} (local.get $to)) (f64x2.mul ${square} (local.get $factors))))`;

const addSquares = `(func (export "addSquares") ${range} (param $to i32) (param $factor f64)
  (local $x v128) (local $factors v128)
  (local.set $factors (f64x2.splat (local.get $factor)))
  ${eachPair(addSquare, advance('to', 16 * pairs.length))})`;

// Adding 1.5 · 2⁵² to a whole number leaves its two's complement in the lowest bits.
const roundPair = (pair: number): string => `
  (local.set $x (f64x2.floor (f64x2.add (f64x2.mul (local.get $x) (local.get $factors)) (local.get $half))))
  (v128.store32_lane offset=${lineBytes * pair} 0 (local.get $to)
    (i8x16.relaxed_swizzle (f64x2.add (local.get $x) (local.get $shift)) (local.get $lowest)))`;

const round = `(func (export "round") ${range} (param $to i32) (param $factor f64)
  (local $x v128) (local $factors v128) (local $half v128) (local $shift v128) (local $lowest v128)
  (local.set $factors (f64x2.splat (local.get $factor)))
  (local.set $half (f64x2.splat (f64.const 0.5)))
  (local.set $shift (f64x2.splat (f64.const 0x1.8p52)))
  (local.set $lowest (i32x4.splat (i32.const 0x09080100)))
  ${eachPair(roundPair, advance('to', lineBytes * pairs.length))})`;

export const roundingKernelsText = `(module (memory (export "memory") 1) ${sumSquares} ${addSquares} ${round})`;
