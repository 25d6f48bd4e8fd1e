// All that happens to a row between two products, as data: a norm, a softmax, a curve, their gradients. It is computed in passes over
// the row, one for each sum or maximum and one for the result, while the row is in the processor's nearest cache.

import { expectDefined } from '../../../base/expect.ts';
import { roundUp } from '../../../base/round-up.ts';
import { blocksOf, lineBytes, type Element } from '../sizes.ts';
import type { Formula } from './formulas.ts';

export type Term = {
  /** Places of earlier terms. */
  readonly inputs: readonly number[];
  /** It differs along the row; else it is one number for the row. */
  readonly isWide: boolean;
} & (
  | { readonly kind: 'number'; readonly bits: number }
  /** The next operand's row. With an input, that is the number of the row in a table. */
  | { readonly kind: 'read'; readonly element: Element }
  | { readonly kind: 'map'; readonly formula: Formula }
  | { readonly kind: 'sum' | 'max'; readonly width: number }
);

/** How rows become blocks of int16, for a product. Halves are those of words that hold whole numbers: lower + 2¹⁶ · upper, mod 2³². */
export type Narrowing = 'rounded' | 'lower halves' | 'upper halves';

export type RowFormula = {
  readonly kind: 'rows';
  /** The last is the result. */
  readonly terms: readonly Term[];
  readonly width: number;
  readonly storedAs: 'float32' | Narrowing;
};

/** Offsets in the memory that a thread has to itself. It begins with room for one vector. */
type RowScratch = {
  /** By term: rows that one pass computes and a later one needs. */
  readonly kept: ReadonlyMap<number, number>;
  /** The result before it is narrowed. */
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
