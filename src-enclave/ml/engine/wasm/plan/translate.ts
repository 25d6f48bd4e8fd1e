// Translates the primitives of a tensor graph into the values of the WebAssembly engine. This is where frozen matrices are switched to
// integers.

import { expectDefined } from '../../../../common/base/expect.ts';
import { elementCount } from '../../../../common/base/named-tensors.ts';
import { reachableNodes, type Graph, type GraphNode, type Tensor } from '../../../tensor/graph.ts';
import { lowerGraph } from '../../../tensor/lowering.ts';
import type { OperationOf } from '../../../tensor/operation.ts';
import { dropoutScale, dropoutThreshold } from '../../dropout.ts';
import type { Program } from '../../executor.ts';
import type { ParameterLayout } from '../../parameter-layout.ts';
import { attentionValues } from './attention-step.ts';
import { denseStrides, inputOf, isDense, Values, widthOf, windowOf, type Value } from './values.ts';

/** A matrix with at least this many values is stored as integers, however it is used. */
const minQuantisedValues = 750_000;

class Translation {
  readonly values = new Values();
  readonly #graph: Graph;
  readonly #offsets: ReadonlyMap<string, number>;
  readonly #parameters: Value;
  readonly #uses = new Map<Tensor, number>();
  readonly #made = new Map<Tensor, Value>();
  /** Caches quantised rows, because the query, key and value projections share the same input. */
  readonly #rounded = new Map<Value, Value>();

  constructor(graph: Graph, outputs: readonly Tensor[], layout: ParameterLayout) {
    this.#graph = graph;
    this.#offsets = new Map(layout.entries.map(({ name, offset }) => [name, offset]));
    this.#parameters = this.values.given({ kind: 'parameters' }, [layout.length]);
    const nodes = reachableNodes(graph, outputs);
    for (const tensor of [...nodes.flatMap(({ inputs }) => inputs), ...outputs])
      this.#uses.set(tensor, (this.#uses.get(tensor) ?? 0) + 1);
    for (const node of nodes) if (node.inputs.length > 0) this.of(expectDefined(node.outputs[0], 'result'));
  }

  of(tensor: Tensor): Value {
    const value = this.#made.get(tensor) ?? this.#translate(tensor);
    this.#made.set(tensor, value);
    return value;
  }

  #matrix({ name, shape }: OperationOf<'weight'>): { readonly integers: Value; readonly scales: Value } {
    return {
      integers: this.values.given({ kind: 'weight', name, part: 'integers' }, shape, 'int16'),
      scales: this.values.given({ kind: 'weight', name, part: 'scales' }, shape.slice(0, 1)),
    };
  }

  /** Returns the rows that `ids` select, or all rows. If the tensor is stored in fewer bits, only those rows are converted to float32. */
  #rowsOf(tensor: Tensor, ids?: Value): Value {
    const { values } = this;
    const pick = (table: Value): Value => (ids ? values.lookup(table, ids) : table);
    const [{ operation }, { shape }] = [tensor.node, tensor];
    if (operation.kind === 'dropoutMask') {
      const threshold = dropoutThreshold(operation.rate);
      const draws = pick(values.add({ kind: 'draws', site: operation.site, shape, inputs: [] }));
      const isKept = values.map('atLeast', draws, values.number(threshold));
      return values.map('mul', isKept, values.number(dropoutScale(threshold)));
    }
    if (operation.kind !== 'weight') return pick(this.of(tensor));
    if (shape.length !== 2 || elementCount(shape) < minQuantisedValues)
      return pick(values.given({ kind: 'weight', name: operation.name, part: 'floats' }, shape));
    const { integers, scales } = this.#matrix(operation);
    const all = (): Int32Array => Int32Array.from({ length: shape[0] ?? 0 }, (_, row) => row);
    const rows = values.dense(ids ?? values.given({ kind: 'table', values: all() }, scales.shape));
    const unpacked = values.add({
      kind: 'unpacked',
      shape: [...rows.shape, widthOf(integers)],
      inputs: [integers, rows],
    });
    return values.map('mul', unpacked, pick(values.reshape(scales, [...scales.shape, 1])));
  }

  #round(rows: Value): Value {
    const rounded = this.#rounded.get(rows) ?? this.values.narrowed(rows, 'rounded');
    this.#rounded.set(rows, rounded);
    return rounded;
  }

  #frozenLinear(x: Value, weight: Tensor, isTransposed: boolean): Value {
    const { values } = this;
    const { operation } = weight.node;
    if (operation.kind !== 'weight' || weight.shape.includes(1))
      return values.product(x, isTransposed ? this.of(weight) : values.turned(this.of(weight)));
    const { integers, scales } = this.#matrix(operation);
    // Each output of the layer has its own scale. The backward pass sums over the outputs, so it must apply the scales first.
    return isTransposed
      ? values.product(this.#round(values.map('mul', x, scales)), integers)
      : values.product(this.#round(x), values.turned(integers), 1, scales);
  }

  /** Translates an addition, fusing it into an input that is a product with no other use. Of two such products, the later one is chosen. */
  #add({ inputs }: GraphNode): Value {
    const isFree = (tensor: Tensor): boolean =>
      this.#uses.get(tensor) === 1 && ['matmul', 'frozenLinear'].includes(tensor.node.operation.kind);
    const [product] = inputs.filter(isFree).toSorted((a, b) => b.node.id - a.node.id);
    const addend = inputs.find((tensor) => tensor !== product);
    if (product && addend) return this.values.sum(this.of(product), this.of(addend));
    return this.values.map('add', ...inputs.map((tensor) => this.of(tensor)));
  }

  #softmax(x: Value): Value {
    const { values } = this;
    // If x is only a reshape with the same rows, work on the original, so that the softmax is fused with the kernel that produces it.
    const whole = x.kind === 'view' && isDense(x) ? inputOf(x, 0) : x;
    const rows =
      widthOf(whole) === widthOf(x) && elementCount(whole.shape) === elementCount(x.shape) && whole.shape.length > 0
        ? whole
        : x;
    const powers = values.map('exp', values.map('sub', rows, values.reduce('max', rows)));
    return values.reshape(values.map('mul', powers, values.map('reciprocal', values.reduce('sum', powers))), x.shape);
  }

  #translate(result: Tensor): Value {
    const { values } = this;
    const { node, shape } = result;
    const { operation } = node;
    const tensor = (index: number): Tensor => expectDefined(node.inputs[index], operation.kind);
    const input = (index: number): Value => this.of(tensor(index));
    const inputs = (): readonly Value[] => node.inputs.map((one) => this.of(one));
    const withAddend = (product: Value): Value => (node.inputs.length > 2 ? values.sum(product, input(2)) : product);

    switch (operation.kind) {
      case 'input':
        return values.given({ kind: 'input', name: operation.name }, shape);
      case 'parameter': {
        const offset = expectDefined(this.#offsets.get(operation.name), `parameter ${operation.name}`);
        return values.view(this.#parameters, shape, denseStrides(shape), offset);
      }
      case 'constant': {
        const table = this.#graph.table(operation.label);
        return shape.length === 0
          ? values.number(table[0] ?? 0)
          : values.given({ kind: 'table', values: table }, shape);
      }
      case 'weight':
      case 'dropoutMask':
        return this.#rowsOf(result);
      case 'gather':
      case 'selectRows':
        return this.#rowsOf(tensor(0), input(1));
      case 'scatterAddRows':
        return values.add({ kind: 'scatter', shape, inputs: inputs().map((one) => values.dense(one)) });
      case 'add':
        return this.#add(node);
      case 'sub':
      case 'mul':
      case 'div':
      case 'neg':
      case 'exp':
      case 'log':
      case 'sqrt':
      case 'reciprocal':
      case 'sigmoid':
      case 'tanh':
      case 'erf':
        return values.map(operation.kind, ...inputs());
      case 'matmul': {
        const side = (index: number, isTurned: boolean): Value =>
          isTurned ? values.turned(input(index)) : input(index);
        return withAddend(
          values.product(side(0, operation.transposeA), side(1, operation.transposeB), operation.alpha),
        );
      }
      case 'frozenLinear':
        return withAddend(this.#frozenLinear(input(0), tensor(1), operation.transposed));
      case 'toFloat':
      case 'reshape':
        return values.reshape(input(0), shape);
      // `after` needs no dependency here: values are computed in graph order, in which its consumers already come late.
      case 'after':
      case 'expand':
        return values.expand(input(0), shape);
      case 'transpose':
        return values.transpose(input(0), operation.permutation);
      case 'slice': {
        const { strides } = windowOf(input(0));
        return values.view(input(0), shape, strides, operation.start * (strides[operation.axis] ?? 0));
      }
      case 'concat':
        return values.add({
          kind: 'joined',
          axis: operation.axis,
          shape,
          inputs: inputs().map((one) => values.inRows(one)),
        });
      case 'reduceSum':
      case 'reduceMax': {
        const kind = operation.kind === 'reduceSum' ? 'sum' : 'max';
        return operation.axes.toSorted((a, b) => b - a).reduce((x, axis) => values.reduce(kind, x, axis), input(0));
      }
      case 'attention':
      case 'attentionGradient': {
        const wanted = node.outputs.map((output) => this.#uses.has(output));
        const made = attentionValues(values, operation, inputs(), wanted);
        for (const [index, output] of node.outputs.entries())
          this.#made.set(output, expectDefined(made[index], 'output'));
        return this.of(result);
      }
      case 'softmax':
        return this.#softmax(input(0));
      case 'oneHot': {
        const columns = Int32Array.from({ length: operation.depth }, (_, column) => column);
        const ids = values.reshape(input(0), shape.with(1, 1));
        return values.map('equals', ids, values.given({ kind: 'table', values: columns }, [operation.depth]));
      }
      default:
        throw new TypeError(`the WebAssembly executor has no operator for ${operation.kind}`);
    }
  }
}

/** Returns the composites to keep as tiled kernels. There are none for a single query token, whose one row of scores fills no tile. */
export function tiledKindsOf({ graph }: Program): ReadonlySet<string> {
  const kinds = new Set(['attention', 'attentionGradient']);
  const isTiled = graph.nodes.some(({ operation, inputs }) => kinds.has(operation.kind) && inputs[0]?.shape[2] !== 1);
  return isTiled ? kinds : new Set();
}

/** `results` are the program's outputs, then its gradients. */
export type Translated = { readonly values: Values; readonly results: readonly Value[] };

/** @param needless The `after` nodes to ignore (see `lowerGraph`). */
export function translate(program: Program, needless?: ReadonlySet<GraphNode>): Translated {
  const wanted = [...program.outputs.values(), ...program.gradients];
  const { graph, outputs } = lowerGraph(program.graph, wanted, tiledKindsOf(program), needless);
  const translation = new Translation(graph, outputs, program.layout);
  const { values } = translation;
  return { values, results: outputs.map((tensor) => values.dense(translation.of(tensor))) };
}
