// Builds an ONNX model with dynamic batch size and sequence length from the engine's graphs, each of which has one fixed size.
// Every dimension in such a graph is a polynomial in batch and tokens, which is fitted to graphs of a few sizes, checked on one more, and
// evaluated at run time from the input's shape. Tables that grow with the tokens (rotary angles, distances) are stored for the longest text
// and sliced to size.

import { isDeepStrictEqual } from 'node:util';
import { expectDefined } from '../../common/base/expect.ts';
import { elementCount } from '../../common/base/named-tensors.ts';
import type { OnnxInitializer, OnnxModel, OnnxNode } from '../../ml/engine/onnx/model-writer.ts';
import { bytesOf } from '../../ml/model/weights/float-buffer.ts';

/** The coefficients of 1, t, t², b, b·t and b·t², for a batch of b texts with t tokens each. */
type Polynomial = readonly number[];

/** The probe sizes differ from a model's other dimensions, so that no reshape is omitted because two sizes happen to be equal. */
const [firstBatch, firstTokens, step] = [7, 101, 6];
const probes = [0, 1].flatMap((b) => [0, 1, 2].map((t) => [firstBatch + b * step, firstTokens + t * step] as const));
const checkedBatch = 11;

/** Returns the polynomial that takes the given values at the `probes`. */
function fitPolynomial(values: readonly number[]): Polynomial {
  const inTokens = ([y0 = 0, y1 = 0, y2 = 0]: readonly number[]): readonly number[] => {
    const square = (y2 - 2 * y1 + y0) / (2 * step * step);
    const linear = (y1 - y0) / step - square * (2 * firstTokens + step);
    return [y0 - linear * firstTokens - square * firstTokens ** 2, linear, square];
  };
  const [low, high] = [inTokens(values.slice(0, 3)), inTokens(values.slice(3))];
  const perText = high.map((factor, power) => (factor - (low[power] ?? 0)) / step);
  return [...low.map((factor, power) => factor - (perText[power] ?? 0) * firstBatch), ...perText];
}

const valueOf = (polynomial: Polynomial, batch: number, tokens: number): number =>
  polynomial.reduce((sum, factor, at) => sum + factor * tokens ** (at % 3) * (at < 3 ? 1 : batch), 0);

export function integers(name: string, values: readonly number[], shape = [values.length]): OnnxInitializer {
  return { name, type: 'int64', shape, data: { bytes: bytesOf(BigInt64Array.from(values, BigInt)) } };
}

export function node(
  type: string,
  inputs: readonly string[],
  output: string,
  attributes: OnnxNode['attributes'] = {},
): OnnxNode {
  return { type, domain: '', inputs, outputs: [output], attributes };
}

const bytesIn = ({ data }: OnnxInitializer): Uint8Array => ('bytes' in data ? data.bytes : new Uint8Array());
const numbersIn = (given: OnnxInitializer): readonly number[] =>
  Array.from(new BigInt64Array(bytesIn(given).slice().buffer), Number);

/** Returns true if `small` equals the slice of `large` that begins at `starts`. Both tables must hold 32-bit values. */
function isSliceAt(small: OnnxInitializer, large: OnnxInitializer, starts: readonly number[]): boolean {
  const [part, whole] = [small, large].map((table) => new Uint32Array(bytesIn(table).slice().buffer));
  const placeOf = (index: number): number =>
    small.shape.reduce((place, size, axis) => {
      const own = Math.floor(index / elementCount(small.shape.slice(axis + 1))) % size;
      return place * (large.shape[axis] ?? 0) + (starts[axis] ?? 0) + own;
    }, 0);
  return part?.every((value, index) => value === whole?.[placeOf(index)]) ?? false;
}

/**
 * Returns the nodes and initialisers of a graph that accepts any batch size, and texts of up to `mostTokens` tokens.
 * @param emit Builds the model for one fixed size.
 * @param shaped The name of an input of the new model that has the shape [batch, tokens].
 * @throws TypeError if the graph depends on its size in an unsupported way.
 */
export function withDynamicShapes(
  emit: (batch: number, tokens: number) => OnnxModel,
  shaped: string,
  mostTokens: number,
): Pick<OnnxModel, 'nodes' | 'initializers'> {
  const models = [...probes.map(([batch, tokens]) => emit(batch, tokens)), emit(checkedBatch, mostTokens)];
  const known = models.map(({ initializers }) => new Map(initializers.map((one) => [one.name, one])));
  const initializers = new Map([['one', integers('one', [1])]]);
  const nodes = [
    node('Shape', [shaped], 'batch', { end: { int: 1 } }),
    node('Shape', [shaped], 'tokens', { start: { int: 1 } }),
    node('Mul', ['tokens', 'tokens'], 'square'),
    node('Concat', ['one', 'tokens', 'square'], 'powers', { axis: { int: 0 } }),
    node('Mul', ['powers', 'batch'], 'powers_of_batch'),
    node('Concat', ['powers', 'powers_of_batch'], 'terms', { axis: { int: 0 } }),
  ];
  const constant = (given: OnnxInitializer): string => initializers.set(given.name, given) && given.name;
  /** Adds nodes that compute a list of dimensions at run time, and returns their output's name. @param lists That list in each model. */
  const sizes = (lists: readonly (readonly number[])[]): string => {
    const last = expectDefined(lists.at(-1), 'sizes');
    const polynomials = last.map((_, at) => fitPolynomial(lists.slice(0, -1).map((list) => list[at] ?? 0)));
    if (
      !isDeepStrictEqual(
        polynomials.map((one) => valueOf(one, checkedBatch, mostTokens) + 0),
        last.map((size) => size + 0),
      )
    )
      throw new TypeError('a dimension of the graph is not a polynomial in batch size and sequence length');
    const name = `sizes_${polynomials.map((one) => one.join('_')).join('__')}`;
    if (!initializers.has(`${name}_factors`)) {
      const factors = constant(integers(`${name}_factors`, polynomials.flat(), [last.length, 6]));
      nodes.push(node('Mul', [factors, 'terms'], `${name}_terms`));
      nodes.push(node('ReduceSum', [`${name}_terms`, 'one'], name, { keepdims: { int: 0 } }));
    }
    return name;
  };
  const cutTable = (all: readonly OnnxInitializer[], large: OnnxInitializer): string => {
    const name = `${large.name}_cut`;
    if (initializers.has(large.name)) return name;
    const corner = ({ shape }: OnnxInitializer) => shape.map(() => 0);
    const centre = ({ shape }: OnnxInitializer) => shape.map((size, axis) => ((large.shape[axis] ?? 0) - size) / 2);
    const small = expectDefined(all[0], 'table');
    const startsOf = [corner, centre].find((way) => isSliceAt(small, large, way(small)));
    if (startsOf === undefined)
      throw new TypeError('a table of the graph is not a slice of the table for the longest sequence');
    const ends = all.map((table) => startsOf(table).map((start, axis) => start + (table.shape[axis] ?? 0)));
    nodes.push(node('Slice', [constant(large), sizes(all.map(startsOf)), sizes(ends)], name));
    return name;
  };
  for (const [index, own] of expectDefined(models.at(-1), 'model').nodes.entries()) {
    const twins = models.map((model) => model.nodes[index]);
    if (!twins.every((twin) => isDeepStrictEqual({ ...twin, inputs: [] }, { ...own, inputs: [] })))
      throw new TypeError("the graph's nodes differ between input sizes");
    const inputs = own.inputs.map((input, place) => {
      const all = twins.flatMap((twin, model) => known[model]?.get(twin?.inputs[place] ?? '') ?? []);
      const last = all.at(-1);
      if (last === undefined) return input;
      if (all.some(({ name }) => name !== input)) return sizes(all.map(numbersIn));
      return all.every(({ shape }) => isDeepStrictEqual(shape, last.shape)) ? constant(last) : cutTable(all, last);
    });
    nodes.push({ ...own, inputs });
  }
  return { nodes, initializers: [...initializers.values()] };
}
