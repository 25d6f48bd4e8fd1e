// Describes the fused operations on a row between two matrix products, such as a normalisation, a softmax, an activation or their
// gradients. The row is processed while it is in the L1 cache, with one pass for each sum or maximum and one for the result.

import { expectDefined } from '../../../../common/base/expect.ts';
import { roundUp } from '../../../../common/base/round-up.ts';
import { blocksOf, lineBytes, type Element } from '../sizes.ts';
import type { Formula } from './formulas.ts';

export type Term = {
  /** The indices of earlier terms. */
  readonly inputs: readonly number[];
  /** True if the term varies along the row; false if it is one scalar per row. */
  readonly isWide: boolean;
} & (
  | { readonly kind: 'number'; readonly bits: number }
  /** Reads a row of the next operand. If the term has an input, that input is the row's index in a table. */
  | { readonly kind: 'read'; readonly element: Element }
  | { readonly kind: 'map'; readonly formula: Formula }
  | { readonly kind: 'sum' | 'max'; readonly width: number }
);

/**
 * How rows are converted to blocks of int16 for a product: by rounding, or by splitting 32-bit integers into lower + 2¹⁶ · upper, mod 2³².
 */
export type Narrowing = 'rounded' | 'lower halves' | 'upper halves';

export type RowFormula = {
  readonly kind: 'rows';
  /** The terms in evaluation order. The last one is the result. */
  readonly terms: readonly Term[];
  readonly width: number;
  readonly storedAs: 'float32' | Narrowing;
};

/** Offsets into a thread's private scratch memory, whose start is reserved for one vector. */
type RowScratch = {
  /** The offsets, by term index, of rows that one pass computes and a later pass needs. */
  readonly kept: ReadonlyMap<number, number>;
  /** The offset of the float32 result before it is converted to int16. */
  readonly wide: number;
  readonly bytes: number;
};

export function scratchOf({ terms, width, storedAs }: RowFormula): RowScratch {
  const kept = new Map<number, number>();
  const passOf = new Map<number, number>();
  let bytes = lineBytes;
  const visit = (place: number, pass: number, length: number): void => {
    const { kind, isWide, inputs } = expectDefined(terms[place], 'term');
    if (kind !== 'map' || !isWide || kept.has(place) || passOf.get(place) === pass) return;
    if (passOf.has(place)) {
      kept.set(place, bytes);
      bytes += roundUp(4 * length, lineBytes);
      return;
    }
    passOf.set(place, pass);
    for (const input of inputs) visit(input, pass, length);
  };
  for (const [pass, term] of terms.entries())
    if ('width' in term) for (const input of term.inputs) visit(input, pass, term.width);
  visit(terms.length - 1, terms.length, width);
  const blocks = blocksOf(width);
  return { kept, wide: bytes, bytes: bytes + (storedAs === 'float32' ? 0 : 4 * blocks.count * blocks.terms) };
}
