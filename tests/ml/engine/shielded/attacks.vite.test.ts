// What someone learns who has the accelerator's whole view: nothing, as long as every mask is used once. The same attacks are run
// on a variant that breaks this rule, to show that they are able to find something.

import { afterEach, describe, expect, it, vi } from 'vitest';
import { createRandom } from '../../../../src-enclave/common/base/random.ts';
import { Kernels } from '../../../../src-enclave/ml/engine/shielded/kernels.ts';
import { PlainMultiplier, Recorder, wordsOf } from '../../../support/multipliers.ts';

const [inner, outer, span] = [48, 16, 4];
const random = createRandom(21, 'attacks');
const word = (): number => random.integer(2 ** 32) | 0;

/** As a system does that prepares a few secret rows once and masks with sums of them (arXiv 2602.11088, section 3). */
class FewMasks {
  readonly #basis = Array.from({ length: span }, () => Int32Array.from({ length: inner }, word));

  fill(target: Uint8Array): void {
    for (let start = 0; start < target.length; start += 4 * inner) {
      const factors = this.#basis.map(word);
      const row = Int32Array.from({ length: inner }, (_, column) =>
        this.#basis.reduce((sum, mask, i) => (sum + Math.imul(factors[i] ?? 0, mask[column] ?? 0)) | 0, 0),
      );
      target.set(new Uint8Array(row.buffer), start);
    }
  }
}

/** What the accelerator sees of rows that are multiplied one after another; `isBroken` masks them with few masks. */
async function viewOf(rows: readonly Float32Array[], isBroken: boolean): Promise<readonly Int32Array[]> {
  vi.resetModules();
  const few = new FewMasks();
  const drawPads = (target: Uint8Array): void => few.fill(target);
  if (isBroken) vi.doMock('../../../../src-enclave/ml/engine/shielded/mask-stream.ts', () => ({ drawPads }));
  const { Exchanger } = await import('../../../../src-enclave/ml/engine/shielded/exchanger.ts');
  const { prepareMatrix } = await import('../../../../src-enclave/ml/engine/shielded/shielded-matrix.ts');
  const kernels = new Kernels();
  const [accelerator, masks] = [new Recorder(new PlainMultiplier()), new PlainMultiplier()];
  const exchanger = new Exchanger(kernels, accelerator, masks);
  const values = Int8Array.from({ length: inner * outer }, () => random.integer(255) - 127);
  const source = {
    region: () => null,
    read: () => new Float32Array(),
    int8Rows: () => ({ values, scales: new Float32Array(outer).fill(1) }),
  };
  const { matrix, ring } = prepareMatrix(kernels, source, 0, ['layer.weight'], false);
  await Promise.all([masks.load(0, ring), accelerator.load(0, ring)]);
  const y = kernels.take(4 * outer);
  for (const row of rows)
    await exchanger.multiply(matrix, 1, kernels.keep(row), [{ y, width: outer }], exchanger.beginPage(matrix, 1));
  return accelerator.seen.map(({ question }) => wordsOf(question));
}

afterEach(() => {
  vi.doUnmock('../../../../src-enclave/ml/engine/shielded/mask-stream.ts');
  vi.resetModules();
});

/** Rows that a step scales by the same power of two, whole numbers after it: what an attacker who guesses a text would compute. */
const activations = (): Float32Array => {
  const row = Float32Array.from({ length: inner }, () => random.integer(2001) - 1000);
  row[0] = 3000;
  return row;
};

/** The inverse of an odd number mod 2³², by Newton's iteration. */
function inverse(odd: number): number {
  let found = odd;
  for (let i = 0; i < 5; i++) found = Math.imul(found, 2 - Math.imul(odd, found));
  return found;
}

/**
 * Gauss-Jordan mod 2³² over rows that hold masks alone. In a span of few rows, every column is a sum of the pivots': returns
 * the pivots and the factors of every other column.
 */
function columnsOf(masks: readonly Int32Array[]): {
  readonly pivots: readonly number[];
  readonly rows: readonly Int32Array[];
} {
  const left = masks.map((row) => row.slice());
  const found: Int32Array[] = [];
  const pivots: number[] = [];
  for (let step = 0; step < span; step++) {
    const row = left.find((candidate) => candidate.some((value) => (value & 1) === 1));
    if (row === undefined) break;
    const pivot = row.findIndex((value) => (value & 1) === 1);
    const factor = inverse(row[pivot] ?? 1);
    const unit = row.map((value) => Math.imul(value, factor));
    for (const other of [...left, ...found]) {
      const times = other[pivot] ?? 0;
      for (let i = 0; i < inner; i++) other[i] = ((other[i] ?? 0) - Math.imul(times, unit[i] ?? 0)) | 0;
    }
    found.push(unit);
    pivots.push(pivot);
  }
  return { pivots, rows: found };
}

/** Which of the candidates a masked row hides: the one whose difference from it lies in the span of the known masks. */
function guess(masked: Int32Array, candidates: readonly Int32Array[], known: readonly Int32Array[]): number {
  const { pivots, rows } = columnsOf(known);
  return candidates.findIndex((candidate) => {
    const rest = masked.map((value, i) => value - (candidate[i] ?? 0));
    const factors = pivots.map((pivot) => rest[pivot] ?? 0);
    return rest.every(
      (value, i) =>
        (value - rows.reduce((sum, row, at) => sum + Math.imul(factors[at] ?? 0, row[i] ?? 0), 0)) % 2 ** 32 === 0,
    );
  });
}

describe('what an accelerator sees', () => {
  it.each([
    ['gives a text away where masks are sums of few secret rows', true],
    ['gives nothing away where every mask is used once', false],
  ])('%s', async (_name, isBroken) => {
    // The attacker knows some rows (of words that every text has) and guesses among candidates for the others.
    const known = Array.from({ length: 12 }, activations);
    const secrets = Array.from({ length: 8 }, () => [activations(), activations()] as const);
    const chosen = secrets.map(() => random.integer(2));
    const rows = [...known, ...secrets.map((pair, i) => pair[chosen[i] ?? 0] ?? pair[0])];
    const view = await viewOf(rows, isBroken);
    // The scale is a power of two that the attacker can try out; with zeros as masks the view would show it.
    const scales = Array.from({ length: 31 }, (_, exponent) => 2 ** exponent);
    const guesses = scales.map((scale) => {
      const scaled = (row: Float32Array): Int32Array => Int32Array.from(row, (value) => value * scale);
      const masks = known.map((row, i) => scaled(row).map((value, column) => (view[i]?.[column] ?? 0) - value));
      return secrets.map((pair, i) => guess(view[known.length + i] ?? new Int32Array(inner), pair.map(scaled), masks));
    });
    const isFound = guesses.some((found) => found.join() === chosen.join());
    expect(isFound).toBe(isBroken);
  });

  it('is uniform and uncorrelated with the activations', async () => {
    const rows = Array.from({ length: 600 }, activations);
    const view = await viewOf(rows, false);
    const counts = new Float64Array(256);
    let [product, squares, seenSquares] = [0, 0, 0];
    for (const [index, masked] of view.entries()) {
      for (const byte of new Uint8Array(masked.buffer)) counts[byte] = (counts[byte] ?? 0) + 1;
      for (const [column, value] of masked.entries()) {
        const activation = rows[index]?.[column] ?? 0;
        if (column === 0) continue;
        product += value * activation;
        squares += activation ** 2;
        seenSquares += value ** 2;
      }
    }
    const expected = (view.length * inner * 4) / 256;
    const chiSquare = counts.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0);
    // 255 degrees of freedom: beyond 255 ± 7·√510 once in 10⁹ runs or less.
    expect(Math.abs(chiSquare - 255)).toBeLessThan(7 * Math.sqrt(510));
    expect(Math.abs(product / Math.sqrt(squares * seenSquares))).toBeLessThan(7 / Math.sqrt(view.length * (inner - 1)));
  });

  it('tells labels apart no better than chance', async () => {
    // Two classes whose rows are alike within and far apart: any mask that is less than uniform would show it.
    const centres = [activations(), activations()] as const;
    const labels = Array.from({ length: 800 }, () => random.integer(2));
    const view = await viewOf(
      labels.map((label) => (label === 0 ? centres[0] : centres[1])),
      false,
    );
    const half = labels.length / 2;
    const means = [0, 1].map((label) => {
      const own = view.slice(0, half).filter((_, i) => labels[i] === label);
      return Array.from({ length: inner }, (_, i) => own.reduce((sum, row) => sum + (row[i] ?? 0), 0) / own.length);
    });
    const right = view.slice(half).filter((row, i) => {
      const [first = 0, second = 0] = means.map((mean) =>
        row.reduce((sum, value, at) => sum + (value - (mean[at] ?? 0)) ** 2, 0),
      );
      return (first < second ? 0 : 1) === labels[half + i];
    });
    expect(Math.abs(right.length / half - 0.5)).toBeLessThan(6 * Math.sqrt(0.25 / half));
  });
});
