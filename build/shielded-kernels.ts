// The source of the shielded executor's inner loops, as WebAssembly text with SIMD: one pass over memory each, where
// plain JavaScript would need several times as long. `node build/shielded-kernels.ts` writes the module that the program
// loads; a test keeps the two equal. What each function does is documented where it is called: engine/shielded/kernels.ts.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import wabt from 'wabt';

const four = [0, 1, 2, 3] as const;
const each = (make: (index: number) => string): string => four.map(make).join('\n');
const vectors = [0, 1] as const;

/** Adds the products of a vector of int32 and the two check vectors at `table` to the sums $s0 and $s1, mod 2^64. */
const addProducts = (value: string, table: string, stride: number): string =>
  vectors
    .map(
      (check) => `
        (local.set $t (v128.load (i32.add (local.get ${table}) (i32.const ${check * stride}))))
        (local.set $s${check} (i64x2.add (local.get $s${check}) (i64x2.add
          (i64x2.extmul_low_i32x4_s (local.get ${value}) (local.get $t))
          (i64x2.extmul_high_i32x4_s (local.get ${value}) (local.get $t)))))`,
    )
    .join('');

const laneSum = (sum: string): string =>
  `(i64.add (i64x2.extract_lane 0 (local.get ${sum})) (i64x2.extract_lane 1 (local.get ${sum})))`;
const laneSum32 = (sum: string): string =>
  `(i32.add (i32.add (i32x4.extract_lane 0 (local.get ${sum})) (i32x4.extract_lane 1 (local.get ${sum})))
    (i32.add (i32x4.extract_lane 2 (local.get ${sum})) (i32x4.extract_lane 3 (local.get ${sum}))))`;

/** Stores the bytes of sixteen int32 in $v0 … $v3 to four planes that are $width bytes apart, from $to on. */
const storePlanes = `
        (local.set $a (i8x16.shuffle 0 4 8 12 16 20 24 28 1 5 9 13 17 21 25 29 (local.get $v0) (local.get $v1)))
        (local.set $b (i8x16.shuffle 2 6 10 14 18 22 26 30 3 7 11 15 19 23 27 31 (local.get $v0) (local.get $v1)))
        (local.set $c (i8x16.shuffle 0 4 8 12 16 20 24 28 1 5 9 13 17 21 25 29 (local.get $v2) (local.get $v3)))
        (local.set $d (i8x16.shuffle 2 6 10 14 18 22 26 30 3 7 11 15 19 23 27 31 (local.get $v2) (local.get $v3)))
        (v128.store (local.get $to)
          (i8x16.shuffle 0 1 2 3 4 5 6 7 16 17 18 19 20 21 22 23 (local.get $a) (local.get $c)))
        (v128.store (i32.add (local.get $to) (local.get $width))
          (i8x16.shuffle 8 9 10 11 12 13 14 15 24 25 26 27 28 29 30 31 (local.get $a) (local.get $c)))
        (v128.store (i32.add (local.get $to) (i32.shl (local.get $width) (i32.const 1)))
          (i8x16.shuffle 0 1 2 3 4 5 6 7 16 17 18 19 20 21 22 23 (local.get $b) (local.get $d)))
        (v128.store (i32.add (local.get $to) (i32.mul (local.get $width) (i32.const 3)))
          (i8x16.shuffle 8 9 10 11 12 13 14 15 24 25 26 27 28 29 30 31 (local.get $b) (local.get $d)))
        (local.set $to (i32.add (local.get $to) (i32.const 16)))`;

const advance = (name: string, bytes: number): string =>
  `(local.set ${name} (i32.add (local.get ${name}) (i32.const ${bytes})))`;

/** What threads share is one kind of memory, what one of them has to itself another: a module works on one of the two. */
const kernelSource = (isShared: boolean): string => `
(module
  (import "given" "memory" (memory 1 65536${isShared ? ' shared' : ''}))

  ;; Quantises and masks; returns 0, or 1 + the row that has a value that is not finite. The bound keeps every value within
  ;; int32, where the relaxed truncation has the same result on every processor.
  (func (export "mask") (param $x i32) (param $rows i32) (param $width i32) (param $factors i32) (param $bound f64)
      (param $masks i32) (param $checks i32) (param $to i32) (param $sums i32) (param $scales i32) (result i32)
    (local $row i32) (local $i i32) (local $p i32) (local $f i32) (local $k i32)
    (local $norm f64) (local $exponent i32) (local $scale v128) (local $square v128)
    (local $v0 v128) (local $v1 v128) (local $v2 v128) (local $v3 v128) (local $t v128)
    (local $a v128) (local $b v128)
    (local $s0 v128) (local $s1 v128) (local $h0 v128) (local $h1 v128)
    (loop $nextRow
      (local.set $square (f64x2.splat (f64.const 0)))
      (local.set $p (local.get $x))
      (local.set $f (local.get $factors))
      (local.set $i (local.get $width))
      (loop $next
        (local.set $t (f32x4.mul (v128.load (local.get $p)) (v128.load (local.get $f))))
        (local.set $a (f64x2.promote_low_f32x4 (local.get $t)))
        (local.set $b (f64x2.promote_low_f32x4
          (i8x16.shuffle 8 9 10 11 12 13 14 15 8 9 10 11 12 13 14 15 (local.get $t) (local.get $t))))
        (local.set $square (f64x2.add (local.get $square) (f64x2.add
          (f64x2.mul (local.get $a) (local.get $a)) (f64x2.mul (local.get $b) (local.get $b)))))
        ${advance('$p', 16)}
        ${advance('$f', 16)}
        (br_if $next (local.tee $i (i32.sub (local.get $i) (i32.const 4)))))
      (local.set $norm (f64.sqrt (f64.add
        (f64x2.extract_lane 0 (local.get $square)) (f64x2.extract_lane 1 (local.get $square)))))
      (if (i32.eqz (f64.lt (local.get $norm) (f64.const inf)))
        (then (return (i32.add (local.get $row) (i32.const 1)))))
      ;; The largest power of two that keeps the norm below the bound; 1 for a row of zeros.
      (local.set $exponent (i32.const 0))
      (if (f64.gt (local.get $norm) (f64.const 0))
        (then (local.set $exponent (i32.sub (i32.wrap_i64 (i64.and (i64.const 2047) (i64.shr_u
          (i64.reinterpret_f64 (f64.div (local.get $bound) (local.get $norm))) (i64.const 52)))) (i32.const 1023)))))
      (if (i32.gt_s (local.get $exponent) (i32.const 100)) (then (local.set $exponent (i32.const 100))))
      (if (i32.lt_s (local.get $exponent) (i32.const -126))
        (then (return (i32.add (local.get $row) (i32.const 1)))))
      (local.set $scale (i32x4.splat (i32.shl (i32.add (local.get $exponent) (i32.const 127)) (i32.const 23))))
      (f32.store (local.get $scales) (f32.div (f32.const 1) (f32x4.extract_lane 0 (local.get $scale))))
      ${advance('$scales', 4)}

      (local.set $s0 (i64x2.splat (i64.const 0)))
      (local.set $s1 (i64x2.splat (i64.const 0)))
      (local.set $h0 (i32x4.splat (i32.const 0)))
      (local.set $h1 (i32x4.splat (i32.const 0)))
      (local.set $k (local.get $checks))
      (local.set $f (local.get $factors))
      (local.set $i (local.get $width))
      (loop $next
        ${each(
          (n) => `
        (local.set $v${n} (i32x4.relaxed_trunc_f32x4_s (f32x4.nearest (f32x4.mul (local.get $scale) (f32x4.mul
          (v128.load offset=${16 * n} (local.get $x)) (v128.load offset=${16 * n} (local.get $f)))))))
        ${addProducts(`$v${n}`, '$k', 16)}
        ${vectors
          .map(
            (check) => `(local.set $h${check} (i32x4.add (local.get $h${check})
          (i32x4.mul (local.get $v${n}) (v128.load offset=${32 + 16 * check} (local.get $k)))))`,
          )
          .join('\n')}
        (v128.store offset=${16 * n} (local.get $to) (i32x4.add (local.get $v${n}) (v128.load offset=${16 * n} (local.get $masks))))
        ${advance('$k', 64)}`,
        )}
        ${advance('$to', 64)}
        ${advance('$x', 64)}
        ${advance('$f', 64)}
        ${advance('$masks', 64)}
        (br_if $next (local.tee $i (i32.sub (local.get $i) (i32.const 16)))))
      ${vectors
        .map(
          (
            check,
          ) => `(i64.store offset=${8 * check} (local.get $sums) (i64.sub (i64.const 0) (i64.add ${laneSum(`$s${check}`)}
        (i64.shl (i64.extend_i32_u ${laneSum32(`$h${check}`)}) (i64.const 32)))))`,
        )
        .join('\n')}
      ${advance('$sums', 16)}
      (br_if $nextRow (i32.lt_u (local.tee $row (i32.add (local.get $row) (i32.const 1))) (local.get $rows))))
    (i32.const 0))

  ;; Multiplies rows of int8 by the check vectors, and adds the squares of each column's values.
  (func (export "summarise") (param $values i32) (param $rows i32) (param $width i32) (param $checks i32) (param $sums i32)
      (param $squares i32)
    (local $i i32) (local $k i32) (local $q i32) (local $v v128) (local $t v128) (local $s0 v128) (local $s1 v128)
    (loop $nextRow
      (local.set $s0 (i64x2.splat (i64.const 0)))
      (local.set $s1 (i64x2.splat (i64.const 0)))
      (local.set $k (local.get $checks))
      (local.set $q (local.get $squares))
      (local.set $i (local.get $width))
      (loop $next
        (local.set $v (i32x4.extend_low_i16x8_s (i16x8.extend_low_i8x16_s (v128.load32_zero (local.get $values)))))
        ${addProducts('$v', '$k', 16)}
        (v128.store (local.get $q) (i32x4.add (v128.load (local.get $q)) (i32x4.mul (local.get $v) (local.get $v))))
        ${advance('$values', 4)}
        ${advance('$k', 32)}
        ${advance('$q', 16)}
        (br_if $next (local.tee $i (i32.sub (local.get $i) (i32.const 4)))))
      ${vectors.map((check) => `(i64.store offset=${8 * check} (local.get $sums) ${laneSum(`$s${check}`)})`).join('\n')}
      ${advance('$sums', 16)}
      (br_if $nextRow (local.tee $rows (i32.sub (local.get $rows) (i32.const 1))))))

  (func (export "erase") (param $at i32) (param $bytes i32)
    (memory.fill (local.get $at) (i32.const 0) (local.get $bytes)))

  ;; Rows of int32 as byte planes.
  (func (export "split") (param $x i32) (param $rows i32) (param $width i32) (param $to i32)
    (local $i i32) (local $v0 v128) (local $v1 v128) (local $v2 v128) (local $v3 v128)
    (local $a v128) (local $b v128) (local $c v128) (local $d v128)
    (loop $nextRow
      (local.set $i (local.get $width))
      (loop $next
        ${each((n) => `(local.set $v${n} (v128.load offset=${16 * n} (local.get $x)))`)}
        ${storePlanes}
        ${advance('$x', 64)}
        (br_if $next (local.tee $i (i32.sub (local.get $i) (i32.const 16)))))
      (local.set $to (i32.add (local.get $to) (i32.mul (local.get $width) (i32.const 3))))
      (br_if $nextRow (local.tee $rows (i32.sub (local.get $rows) (i32.const 1))))))

  ;; Adds products of four byte planes as one product mod 2^32.
  (func (export "combine") (param $products i32) (param $rows i32) (param $width i32) (param $to i32)
    (local $i i32) (local $bytes i32)
    (local.set $bytes (i32.shl (local.get $width) (i32.const 2)))
    (loop $nextRow
      (local.set $i (local.get $width))
      (loop $next
        (v128.store (local.get $to) (i32x4.add (v128.load (local.get $to)) (i32x4.add
          (i32x4.add (v128.load (local.get $products))
            (i32x4.shl (v128.load (i32.add (local.get $products) (local.get $bytes))) (i32.const 8)))
          (i32x4.add
            (i32x4.shl (v128.load (i32.add (local.get $products) (i32.mul (local.get $bytes) (i32.const 2)))) (i32.const 16))
            (i32x4.shl (v128.load (i32.add (local.get $products) (i32.mul (local.get $bytes) (i32.const 3)))) (i32.const 24))))))
        ${advance('$products', 16)}
        ${advance('$to', 16)}
        (br_if $next (local.tee $i (i32.sub (local.get $i) (i32.const 4)))))
      (local.set $products (i32.add (local.get $products) (i32.mul (local.get $bytes) (i32.const 3))))
      (br_if $nextRow (local.tee $rows (i32.sub (local.get $rows) (i32.const 1))))))

  ;; Takes the masks off, adds what is left times the check vectors to the sums, and gives it back as floats.
  (func (export "unmask") (param $answer i32) (param $masks i32) (param $stride i32) (param $rows i32) (param $width i32)
      (param $checks i32) (param $sums i32) (param $scales i32) (param $factors i32) (param $y i32)
    (local $i i32) (local $k i32) (local $f i32) (local $scale v128) (local $v v128) (local $t v128)
    (local $s0 v128) (local $s1 v128)
    (local.set $stride (i32.shl (i32.sub (local.get $stride) (local.get $width)) (i32.const 2)))
    (loop $nextRow
      (local.set $s0 (i64x2.splat (i64.const 0)))
      (local.set $s1 (i64x2.splat (i64.const 0)))
      (local.set $scale (f32x4.splat (f32.load (local.get $scales))))
      (local.set $k (local.get $checks))
      (local.set $f (local.get $factors))
      (local.set $i (local.get $width))
      (loop $next
        (local.set $v (i32x4.sub (v128.load (local.get $answer)) (v128.load (local.get $masks))))
        ${addProducts('$v', '$k', 16)}
        (v128.store (local.get $y) (f32x4.mul (v128.load (local.get $f))
          (f32x4.mul (local.get $scale) (f32x4.convert_i32x4_s (local.get $v)))))
        ${advance('$answer', 16)}
        ${advance('$masks', 16)}
        ${advance('$k', 32)}
        ${advance('$f', 16)}
        ${advance('$y', 16)}
        (br_if $next (local.tee $i (i32.sub (local.get $i) (i32.const 4)))))
      ${vectors
        .map(
          (check) =>
            `(i64.store offset=${8 * check} (local.get $sums) (i64.add (i64.load offset=${8 * check} (local.get $sums)) ${laneSum(`$s${check}`)}))`,
        )
        .join('\n')}
      ${advance('$sums', 16)}
      ${advance('$scales', 4)}
      (local.set $answer (i32.add (local.get $answer) (local.get $stride)))
      (local.set $masks (i32.add (local.get $masks) (local.get $stride)))
      (br_if $nextRow (local.tee $rows (i32.sub (local.get $rows) (i32.const 1)))))))
`;

const features = { simd: true, threads: true, relaxed_simd: true, bulk_memory: true };

/** The module's bytes. */
export async function compileKernels(isShared: boolean): Promise<Uint8Array> {
  const compiler = await wabt();
  const parsed = compiler.parseWat('shielded-kernels.wat', kernelSource(isShared), features);
  try {
    return parsed.toBinary({}).buffer;
  } finally {
    parsed.destroy();
  }
}

const literal = async (isShared: boolean): Promise<string> => {
  const text = Buffer.from(await compileKernels(isShared)).toString('base64');
  return ['[', ...(text.match(/.{1,110}/g)?.map((line) => `  '${line}',`) ?? []), "].join('')"].join('\n');
};

if (import.meta.main)
  writeFileSync(
    join(import.meta.dirname, '../src-enclave/ml/engine/shielded/kernel-bytes.ts'),
    `// Made by build/shielded-kernels.ts, which is its source; a test keeps them equal.

/** For memory that threads share. */
export const sharedKernelBytes = ${await literal(true)};

/** For memory that one thread has to itself. */
export const ownKernelBytes = ${await literal(false)};
`,
  );
