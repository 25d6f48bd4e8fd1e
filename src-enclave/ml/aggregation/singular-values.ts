// Computes the singular value decomposition of a product B·A without forming the product. Both factors are orthogonalised (Gram–Schmidt,
// applied twice), and the remaining rank × rank core is decomposed by one-sided Jacobi rotations (Hestenes 1958). It uses only basic
// arithmetic and square roots in a fixed order, so the result is bit-identical on every machine.

import { expectDefined } from '../../common/base/expect.ts';
import { dot } from '../../common/base/sums.ts';

export type Columns = readonly Float64Array[];

type SingularTriplet = { readonly value: number; readonly left: Float64Array; readonly right: Float64Array };

/**
 * Returns the singular triplets of B·A, largest value first. `left` [out] and `right` [in] are unit vectors, or zero if the product has no
 * such direction.
 * @param b The columns of B, each of shape [out].
 * @param a The same number of rows of A, each of shape [in].
 */
export function singularTriplets(b: Columns, a: Columns): readonly SingularTriplet[] {
  const [left, right] = [qrDecomposition(b), qrDecomposition(a)];
  // B·A = Qb · (Rb · Raᵀ) · Qaᵀ
  const core = right.coefficients.map((_, column) => {
    const result = new Float64Array(b.length);
    for (let k = column; k < a.length; k++) {
      const factor = right.coefficients[k]?.[column] ?? 0;
      const own = expectDefined(left.coefficients[k], 'column');
      for (let row = 0; row <= k; row++) result[row] = (result[row] ?? 0) + factor * (own[row] ?? 0);
    }
    return result;
  });
  const turned = rotateUntilOrthogonal(core);
  return core
    .map((column, index) => {
      const value = Math.sqrt(dot(column, column));
      const unit = value === 0 ? column : column.map((entry) => entry / value);
      return { value, left: combine(left.basis, unit), right: combine(right.basis, expectDefined(turned[index], 'v')) };
    })
    .sort((one, other) => other.value - one.value);
}

/** Computes a QR decomposition: columns = basis · coefficients. A linearly dependent column gets a basis vector of zeros. */
function qrDecomposition(columns: Columns): { readonly basis: Columns; readonly coefficients: Columns } {
  const basis: Float64Array[] = [];
  const coefficients: Float64Array[] = [];
  for (const column of columns) {
    const rest = column.slice();
    const own = new Float64Array(columns.length);
    for (let pass = 0; pass < 2; pass++)
      for (const [index, direction] of basis.entries()) {
        const along = dot(direction, rest);
        own[index] = (own[index] ?? 0) + along;
        addScaled(rest, direction, -along);
      }
    const length = Math.sqrt(dot(rest, rest));
    const isNew = length > 1e-14 * Math.sqrt(dot(column, column));
    if (isNew) own[basis.length] = length;
    basis.push(isNew ? rest.map((entry) => entry / length) : rest.fill(0));
    coefficients.push(own);
  }
  return { basis, coefficients };
}

/** Rotates pairs of columns in place until all are mutually orthogonal. Returns the columns of the accumulated rotation. */
function rotateUntilOrthogonal(columns: Columns): Columns {
  const turned = columns.map((_, index) => {
    const unit = new Float64Array(columns.length);
    unit[index] = 1;
    return unit;
  });
  for (let sweep = 0, isDone = false; !isDone && sweep < 60; sweep++) {
    isDone = true;
    for (let p = 0; p < columns.length; p++)
      for (let q = p + 1; q < columns.length; q++) {
        const [first, second] = [expectDefined(columns[p], 'column'), expectDefined(columns[q], 'column')];
        const [alpha, beta, gamma] = [dot(first, first), dot(second, second), dot(first, second)];
        if (Math.abs(gamma) <= 1e-15 * Math.sqrt(alpha * beta)) continue;
        isDone = false;
        const zeta = (beta - alpha) / (2 * gamma);
        const tangent = (zeta < 0 ? -1 : 1) / (Math.abs(zeta) + Math.sqrt(1 + zeta * zeta));
        const cosine = 1 / Math.sqrt(1 + tangent * tangent);
        rotate(first, second, cosine, cosine * tangent);
        rotate(expectDefined(turned[p], 'v'), expectDefined(turned[q], 'v'), cosine, cosine * tangent);
      }
  }
  return turned;
}

function rotate(first: Float64Array, second: Float64Array, cosine: number, sine: number): void {
  for (let index = 0; index < first.length; index++) {
    const [x, y] = [first[index] ?? 0, second[index] ?? 0];
    first[index] = cosine * x - sine * y;
    second[index] = sine * x + cosine * y;
  }
}

function combine(basis: Columns, factors: Float64Array): Float64Array {
  const result = new Float64Array(basis[0]?.length ?? 0);
  for (const [index, direction] of basis.entries()) addScaled(result, direction, factors[index] ?? 0);
  return result;
}

function addScaled(target: Float64Array, source: Float64Array, factor: number): void {
  for (let index = 0; index < target.length; index++)
    target[index] = (target[index] ?? 0) + factor * (source[index] ?? 0);
}
