// Helpers with which kernels decode a packed matrix (packed-matrix.ts), eight rows of a panel at a time.

import { factorUnit, offsetUnit, pairShifts, type Packing } from '../packed-matrix.ts';
import { lineBytes, stretchColumns } from '../sizes.ts';
import { int, upTo, type KernelWriter, type Vector } from './writer.ts';

export type Group = {
  /**
   * Byte offsets within a stretch (32 packed columns): `head` for the group's factors and offsets (null if none), and `lines` for its
   * quantised values.
   */
  readonly head: number | null;
  readonly lines: readonly number[];
  /** The index of the group's first column pair within the stretch. */
  readonly firstPair: number;
};

/** Returns the groups in a stretch of 32 columns. A matrix without groups is treated as having one per stretch. */
export function groupsOf({ bits, groupLength }: Packing): readonly Group[] {
  const length = groupLength ?? stretchColumns;
  const [heads, lines] = [groupLength === null ? 0 : 1, (length * bits) / 32];
  return upTo(stretchColumns / length).map((group) => {
    const start = group * (heads + lines) * lineBytes;
    return {
      head: heads === 0 ? null : start,
      lines: upTo(lines).map((line) => start + (heads + line) * lineBytes),
      firstPair: (group * length) / 2,
    };
  });
}

/** Extracts one pair of quantised values from each word, as two int16. */
export function pairOf(writer: KernelWriter, bits: Packing['bits'], words: Vector, pair: number): Vector {
  const shift = pairShifts[bits][pair] ?? 0;
  if (bits === 16) return words;
  if (bits === 8)
    return writer.apply('i16x8.shr_s', shift === 0 ? writer.apply('i16x8.shl', words, int(8)) : words, int(8));
  const down = shift === 0 ? words : writer.apply('i16x8.shr_u', words, int(shift));
  return shift === 12 ? down : writer.apply('v128.and', down, writer.bits(0x00_0f_00_0f));
}

/** Returns the low and the high 16 bits of each word, converted to float32. */
export function halvesOf(writer: KernelWriter, words: Vector): readonly [Vector, Vector] {
  const upper = (of: Vector): Vector => writer.apply('f32x4.convert_i32x4_s', writer.apply('i32x4.shr_s', of, int(16)));
  return [upper(writer.apply('i32x4.shl', words, int(16))), upper(words)];
}

export function factorAndOffset(writer: KernelWriter, bits: Packing['bits'], head: Vector): readonly [Vector, Vector] {
  const [factor, offset] = halvesOf(writer, head);
  return [
    writer.apply('f32x4.mul', factor, writer.number(factorUnit(bits))),
    writer.apply('f32x4.mul', offset, writer.number(offsetUnit)),
  ];
}
