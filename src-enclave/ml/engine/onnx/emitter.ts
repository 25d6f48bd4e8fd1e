// Writes tensor graph nodes as ONNX nodes, keeping composite operators whole if ONNX Runtime has a kernel for them. Batch dimensions can be
// fed as inputs, so that programs which differ only in those become the same model.

import { isSameShape } from '../../tensor/shapes.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import type { Graph, GraphNode, Tensor } from '../../tensor/graph.ts';
import { addBatchedProduct } from './batched-product.ts';
import type { Provider } from './messages.ts';
import { addDropoutMask } from './dropout-nodes.ts';
import type { LeafInput, WeightPlacement } from './emitted-program.ts';
import { GraphConstants } from './graph-constants.ts';
import { QuantisedWeights } from './held-weights.ts';
import { IntegerProducts, type MaxQuantisedValue } from './integer-products.ts';
import { ScaledTensors, type ScaledRows } from './scaled-rows.ts';
import type { OnnxAttribute, OnnxInitializer, OnnxNode } from './model-writer.ts';
import type { NodeWriter } from './node-writer.ts';
import { addScatter } from './scatter-nodes.ts';

const elementwise: Readonly<Record<string, string>> = {
  add: 'Add',
  sub: 'Sub',
  mul: 'Mul',
  div: 'Div',
  neg: 'Neg',
  exp: 'Exp',
  log: 'Log',
  sqrt: 'Sqrt',
  reciprocal: 'Reciprocal',
  sigmoid: 'Sigmoid',
  tanh: 'Tanh',
  erf: 'Erf',
};

export type EmitOptions = {
  readonly provider?: Provider;
  /** True to embed all dimensions in the model, for providers that compile it for fixed shapes. */
  readonly hasFixedSizes: boolean;
  /** The activation range for integer products with int8-row matrices. Null to dequantise those matrices to float32. */
  readonly largestStep: MaxQuantisedValue | null;
  /** True to give each activation of an integer product two bytes. */
  readonly hasSecondByte?: boolean;
  /** True if int8-row matrices are session constants loaded from memory, rather than inputs. */
  readonly hasOwnIntegers?: boolean;
};

function int(value: number | boolean): { readonly int: number } {
  return { int: Number(value) };
}

const drawsOf = (mask: string): string => `${mask}_draws`;

function isProductKind(kind: string): boolean {
  return kind === 'matmul' || kind === 'frozenLinear';
}

function isProduct(node: GraphNode): boolean {
  const { kind } = node.operation;
  return (
    node.inputs.length === 2 && (kind === 'frozenLinear' || (kind === 'matmul' && node.outputs[0]?.shape.length === 2))
  );
}

export class Emitter {
  readonly nodes: OnnxNode[] = [];
  readonly leaves: LeafInput[] = [];
  readonly #graph: Graph;
  readonly #placement: WeightPlacement;
  readonly #hasFixedSizes: boolean;
  /** The nodes that consume each tensor. A null entry means that the tensor is a graph output. */
  readonly #users = new Map<Tensor, (GraphNode | null)[]>();
  readonly #outputNames = new Map<Tensor, string>();
  readonly #emitted = new Set<string>();
  readonly #constants: GraphConstants;
  readonly #writer: NodeWriter;
  readonly #held: QuantisedWeights;
  readonly #integerProducts: IntegerProducts | null;
  readonly #scaled: ScaledTensors;

  constructor(
    graph: Graph,
    placement: WeightPlacement,
    { hasFixedSizes, largestStep, hasOwnIntegers = false, hasSecondByte = false, provider = 'cpu' }: EmitOptions,
  ) {
    this.#graph = graph;
    this.#placement = placement;
    this.#hasFixedSizes = hasFixedSizes;
    this.#constants = new GraphConstants(hasFixedSizes, this.leaves);
    const { integers, sizes, byte, float, floatRow, bytes } = this.#constants;
    const add: NodeWriter['add'] = (...node) => this.#add(...node);
    this.#writer = {
      provider,
      add,
      name: (tensor) => this.name(tensor),
      integers,
      sizes,
      byte,
      float,
      floatRow,
      bytes,
    };
    this.#held = new QuantisedWeights(this.#writer, hasOwnIntegers);
    this.#scaled = new ScaledTensors(this.#writer);
    this.#integerProducts = largestStep === null ? null : new IntegerProducts(this.#writer, largestStep, hasSecondByte);
  }

  countUses(nodes: readonly GraphNode[], outputs: readonly Tensor[]): void {
    const use = (tensor: Tensor, user: GraphNode | null): void => {
      const users = this.#users.get(tensor) ?? [];
      users.push(user);
      this.#users.set(tensor, users);
    };
    for (const node of nodes) for (const input of node.inputs) use(input, node);
    for (const output of outputs) use(output, null);
  }

  get initializers(): Map<string, OnnxInitializer> {
    return this.#constants.initializers;
  }

  #nameOf(tensor: Tensor): string {
    return this.#outputNames.get(tensor) ?? `t${tensor.node.id}_${tensor.index}`;
  }

  /** Returns the ONNX name under which a tensor can be read, first applying any deferred scaling. */
  name(tensor: Tensor): string {
    this.#scaled.write(tensor);
    return this.#nameOf(tensor);
  }

  #onlyUser(tensor: Tensor): GraphNode | null {
    const users = this.#users.get(tensor) ?? [];
    return users.length === 1 ? (users[0] ?? null) : null;
  }

  /** Names a graph output. For a leaf or a tensor requested twice, returns a function that emits a copy at the end. */
  result(tensor: Tensor, onnxName: string): (() => void) | null {
    if (tensor.node.inputs.length > 0 && !this.#outputNames.has(tensor)) {
      this.#outputNames.set(tensor, onnxName);
      return null;
    }
    return () => this.#add('Identity', [this.name(tensor)], [onnxName]);
  }

  #add(
    type: string,
    inputs: readonly string[],
    outputs: readonly string[],
    attributes: Record<string, OnnxAttribute> = {},
    domain: OnnxNode['domain'] = '',
  ): void {
    this.nodes.push({ type, domain, inputs, outputs, attributes });
    this.#emitted.add(expectDefined(outputs[0], type));
  }

  #cast(tensor: Tensor): string {
    const name = `${this.name(tensor)}_int64`;
    if (!this.#emitted.has(name)) this.#add('Cast', [this.name(tensor)], [name], { to: int(7) });
    return name;
  }

  /** Returns a matrix product that can be fused with this addition: it has no other consumer and the same shape as the sum. */
  absorbed(node: GraphNode): Tensor | null {
    if (node.operation.kind !== 'add') return null;
    const sum = expectDefined(node.outputs[0], 'sum');
    const candidates = node.inputs.filter(
      (input) => isProduct(input.node) && this.#onlyUser(input) !== null && isSameShape(input.shape, sum.shape),
    );
    return candidates.toSorted((a, b) => b.node.id - a.node.id)[0] ?? null;
  }

  /** Returns the ONNX name of an input of `node`, dequantising it if needed. `output` is the name of the node's result. */
  #operand(tensor: Tensor, output: string, node: GraphNode): string {
    return this.#held.operand(
      tensor,
      output,
      node.inputs.find((input) => input !== tensor),
    );
  }

  /** Emits the product in integer arithmetic if possible, and returns whether it did. */
  #integerProduct(node: GraphNode, addend: Tensor | undefined, made: Tensor): boolean {
    const output = this.#nameOf(made);
    const { operation } = node;
    const [x, weight] = node.inputs;
    if (this.#integerProducts === null || operation.kind !== 'frozenLinear' || !x || !weight) return false;
    // Most probabilities over a vocabulary would be quantised to zero, although their sum matters.
    if ((x.node.operation.kind === 'slice' ? x.node.inputs[0] : x)?.node.operation.kind === 'softmax') return false;
    const matrix = this.#held.integerMatrix(weight, operation.transposed ? 'rows' : 'columns', output, x);
    if (matrix === null) return false;
    const given = this.#scaled.rowsOf(x) ?? { rows: this.name(x), scale: null };
    const next = operation.transposed && !addend ? this.#nextScales(made) : null;
    const rows = this.#integerProducts.product(given, matrix, operation.transposed, next, output);
    if (!addend || addend.shape.length === 1) this.#putRows(made, rows, addend);
    else {
      this.#add('Mul', [rows.rows, rows.scale], [`${output}_product`]);
      this.#add('Add', [`${output}_product`, this.#operand(addend, output, node)], [output]);
    }
    return true;
  }

  /** Records a result with deferred scaling. A graph output is scaled at once, even if no other node reads it. */
  #putRows(made: Tensor, rows: ScaledRows, bias?: Tensor): void {
    this.#scaled.put(made, this.#nameOf(made), rows, bias ? this.name(bias) : null);
    if (this.#outputNames.has(made)) this.#scaled.write(made);
  }

  /** If `dy` feeds only a GELU gradient, which feeds only a transposed product, returns the scales of that product's matrix. */
  #nextScales(dy: Tensor): string | null {
    const curve = this.#onlyUser(dy);
    const [slope] = curve?.outputs ?? [];
    if (curve?.operation.kind !== 'geluGradient' || curve.inputs[0] === dy || !slope) return null;
    const next = this.#onlyUser(slope);
    const weight = next?.inputs[1];
    const isNext = next?.operation.kind === 'frozenLinear' && next.operation.transposed && next.inputs[0] === slope;
    return isNext && weight ? this.#held.scalesOfRows(weight) : null;
  }

  product(node: GraphNode, addend: Tensor | null, made: Tensor): void {
    const { operation } = node;
    if (this.#integerProduct(node, addend ?? node.inputs[2], made)) return;
    const output = this.#nameOf(made);
    const inputs = [...node.inputs.slice(0, 2), ...(addend ? [addend] : node.inputs.slice(2))].map((input) =>
      this.#operand(input, output, node),
    );
    if (operation.kind === 'frozenLinear') {
      this.#add('Gemm', inputs, [output], { transB: int(!operation.transposed), alpha: 1, beta: 1 });
    } else if (operation.kind === 'matmul') {
      const { transposeA, transposeB, alpha } = operation;
      if (node.outputs[0]?.shape.length === 2)
        this.#add('Gemm', inputs, [output], { transA: int(transposeA), transB: int(transposeB), alpha, beta: 1 });
      else {
        const factor = (at: number, isTransposed: boolean) => ({
          name: expectDefined(inputs[at], 'factor'),
          rank: expectDefined(node.inputs[at], 'factor').shape.length,
          isTransposed,
        });
        addBatchedProduct(this.#writer, [factor(0, transposeA), factor(1, transposeB)], alpha, output);
      }
    }
  }

  #leaf(node: GraphNode, output: string): void {
    const { operation } = node;
    switch (operation.kind) {
      case 'input':
      case 'parameter':
        this.leaves.push({ ...operation, onnxName: output });
        return;
      case 'dropoutMask': {
        const { site, shape, rate } = operation;
        const onnxName = drawsOf(output);
        this.leaves.push({ kind: 'dropoutDraws', site, onnxName, shape });
        if (!this.#isPacked(node)) addDropoutMask(this.#writer, rate, onnxName, output);
        return;
      }
      case 'weight': {
        const place = this.#placement(operation.name, operation.shape);
        if (typeof place === 'string')
          this.leaves.push(...this.#held.leaves(expectDefined(node.outputs[0], 'weight'), operation.name, place));
        else if (place)
          this.initializers.set(output, { name: output, type: 'float32', shape: operation.shape, data: place });
        else this.leaves.push({ ...operation, onnxName: output, dtype: 'float32' });
        return;
      }
      case 'constant': {
        const values = this.#graph.table(operation.label);
        if (operation.shape.length > 0 && !this.#hasFixedSizes) {
          this.leaves.push({ kind: 'constant', onnxName: output, shape: operation.shape, values });
          return;
        }
        const bytes = new Uint8Array(values.buffer, values.byteOffset, values.byteLength);
        this.initializers.set(output, { name: output, type: operation.dtype, shape: operation.shape, data: { bytes } });
        return;
      }
      default:
        throw new TypeError(`the ONNX executor has no operator for ${operation.kind}`);
    }
  }

  /** Returns whether only some rows of a dropout mask are used. They are then selected from its random bytes. */
  #isPacked({ operation, outputs: [mask] }: GraphNode): boolean {
    return operation.kind === 'dropoutMask' && !!mask && this.#onlyUser(mask)?.operation.kind === 'selectRows';
  }

  node(node: GraphNode): void {
    const { operation } = node;
    const result = expectDefined(node.outputs[0], operation.kind);
    if (isProductKind(operation.kind)) return this.product(node, null, result);
    const made = this.#nameOf(result);
    const [table, rows] = node.inputs;
    if (operation.kind === 'gelu' && table) return this.#scaled.gelu(table, operation, made);
    if (operation.kind === 'geluGradient' && table && rows)
      return this.#putRows(result, this.#scaled.geluGradient(table, rows, operation, made));
    if (operation.kind === 'gather' && table && rows && this.#held.has(table))
      return this.#held.gather(table, rows, made);
    if (operation.kind === 'selectRows' && table?.node.operation.kind === 'dropoutMask' && this.#isPacked(table.node)) {
      this.#add('Gather', [drawsOf(this.name(table)), this.name(expectDefined(rows, 'rows'))], [drawsOf(made)], {
        axis: int(0),
      });
      return addDropoutMask(this.#writer, table.node.operation.rate, drawsOf(made), made);
    }
    const inputs = node.inputs.map((input) => this.#operand(input, made, node));
    const outputs = node.outputs.map((output, index) =>
      index === 0 || this.#users.has(output) ? this.#nameOf(output) : '',
    );
    while (outputs.at(-1) === '') outputs.pop();
    const input = (index: number): Tensor => expectDefined(node.inputs[index], operation.kind);
    const inputName = (index: number): string => expectDefined(inputs[index], operation.kind);
    const output = expectDefined(outputs[0], operation.kind);

    switch (operation.kind) {
      case 'reshape':
        return this.#add('Reshape', [inputName(0), this.#constants.sizes(operation.shape)], outputs);
      case 'transpose':
        return this.#add('Transpose', inputs, outputs, { perm: operation.permutation.map(int) });
      case 'concat':
        return this.#add('Concat', inputs, outputs, { axis: int(operation.axis) });
      case 'slice':
        return this.#add(
          'Slice',
          [
            inputName(0),
            this.#constants.sizes([operation.start]),
            this.#constants.sizes([operation.end]),
            this.#constants.integers([operation.axis]),
          ],
          outputs,
        );
      case 'expand':
        return this.#add('Expand', [inputName(0), this.#constants.sizes(operation.shape)], outputs);
      case 'gather':
        return this.#add('Gather', inputs, outputs, { axis: int(0) });
      case 'after':
        // Reshaping to the same shape copies nothing but waits for the tensor that supplies the shape. If the shapes differ, an empty slice
        // of that shape is used. That is not done always, as the extra node makes the runtime start earlier and use more memory.
        if (isSameShape(input(0).shape, input(1).shape)) this.#add('Shape', [inputName(1)], [`${output}_shape`]);
        else {
          this.#add('Shape', [inputName(1)], [`${output}_wait`], { start: int(0), end: int(0) });
          this.#add('Concat', [`${output}_wait`, this.#constants.sizes(input(0).shape)], [`${output}_shape`], {
            axis: int(0),
          });
        }
        return this.#add('Reshape', [inputName(0), `${output}_shape`], outputs);
      case 'selectRows':
        return this.#add('Gather', inputs.slice(0, 2), outputs, { axis: int(0) });
      case 'scatterAddRows': {
        const [ids, updates] = [input(0), input(1)];
        const source = ids.node.operation;
        const mayRepeat = source.kind !== 'constant' || new Set(this.#graph.table(source.label)).size !== ids.shape[0];
        const names = { ids: this.#cast(ids), updates: this.name(updates) };
        return addScatter(
          this.#writer,
          { ...names, updateShape: updates.shape, rows: operation.rows, mayRepeat },
          output,
        );
      }
      case 'reduceSum':
        return this.#add('ReduceSum', [inputName(0), this.#constants.integers(operation.axes)], outputs, {
          keepdims: int(1),
        });
      case 'reduceMax':
        return this.#add('ReduceMax', [inputName(0), this.#constants.integers(operation.axes)], outputs, {
          keepdims: int(1),
        });
      case 'softmax':
        return this.#add('Softmax', inputs, outputs, { axis: int(-1) });
      case 'toFloat':
        return this.#add('Cast', inputs, outputs, { to: int(1) });
      case 'oneHot': {
        const values = new Uint8Array(Float32Array.of(0, 1).buffer);
        this.initializers.set('zero_one', { name: 'zero_one', type: 'float32', shape: [2], data: { bytes: values } });
        return this.#add(
          'OneHot',
          [this.#cast(input(0)), this.#constants.integers([operation.depth]), 'zero_one'],
          outputs,
          {
            axis: int(-1),
          },
        );
      }
      case 'layerNorm':
        return this.#add('LayerNormalization', inputs, outputs, { axis: int(-1), epsilon: operation.epsilon });
      case 'rmsNorm':
        return this.#add('SimplifiedLayerNormalization', inputs, outputs, {
          axis: int(-1),
          epsilon: operation.epsilon,
          stash_type: int(1),
        });
      case 'rope': {
        const sine = operation.inverse ? `${inputName(3)}_negative` : inputName(3);
        if (operation.inverse && !this.#emitted.has(sine)) this.#add('Neg', [inputName(3)], [sine]);
        return this.#add(
          'RotaryEmbedding',
          [inputName(0), this.#cast(input(1)), inputName(2), sine],
          outputs,
          {},
          'com.microsoft',
        );
      }
      default: {
        const type = elementwise[operation.kind];
        if (type) return this.#add(type, inputs, outputs);
        return this.#leaf(node, output);
      }
    }
  }
}
