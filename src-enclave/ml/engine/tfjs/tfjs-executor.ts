// Executes a graph operator by operator in TensorFlow.js. It serves as an independent check of results, and as the engine on platforms
// without ONNX Runtime. It runs on the calling thread and yields to the event loop between operators.

import type { Tensor as Value } from '@tensorflow/tfjs-core';
import { setImmediate as letOthersWork } from 'node:timers/promises';
import { expectDefined, expectPositiveInteger } from '../../../common/base/expect.ts';
import { cancellation } from '../../../common/base/failure.ts';
import { elementCount } from '../../../common/base/named-tensors.ts';
import { reachableNodes, type GraphNode, type Tensor } from '../../tensor/graph.ts';
import { lowerGraph, type LoweredGraph } from '../../tensor/lowering.ts';
import { dropoutMask } from '../dropout.ts';
import type { CompiledProgram, Executor, Program, RunInputs, RunOutputs, WeightSource } from '../executor.ts';
import { loadLibrary, type LoadedLibrary, type TensorBackend } from './load-library.ts';
import { applyPrimitive } from './operators.ts';

/** The executor yields to the event loop after this long, once the current operator has finished. */
const maxBlockingMs = 20;

type TfjsExecutorOptions = {
  /** The number of threads for the native library. It is process-wide, so the first executor's value applies. */
  readonly threads: number;
  /** Null selects the native backend if it can be loaded, otherwise wasm. */
  readonly backend?: TensorBackend | null;
};

/** The nodes in execution order, each with the nodes whose values can be freed after it. */
type Plan = LoweredGraph & {
  readonly steps: readonly { readonly node: GraphNode; readonly done: readonly GraphNode[] }[];
};

function planOf(program: Program): Plan {
  const lowered = lowerGraph(program.graph, [...program.outputs.values(), ...program.gradients]);
  const nodes = reachableNodes(lowered.graph, lowered.outputs);
  const lastUse = new Map<GraphNode, GraphNode>();
  for (const node of nodes) for (const input of node.inputs) lastUse.set(input.node, node);
  for (const output of lowered.outputs) lastUse.delete(output.node);
  const done = new Map<GraphNode, GraphNode[]>();
  for (const [node, last] of lastUse) done.set(last, [...(done.get(last) ?? []), node]);
  return { ...lowered, steps: nodes.map((node) => ({ node, done: done.get(node) ?? [] })) };
}

export class TfjsExecutor implements Executor {
  readonly #weights: WeightSource;
  readonly #wanted: Parameters<typeof loadLibrary>[0];
  #library: LoadedLibrary | null = null;
  readonly #loaded = new Map<string, Value>();
  #isClosed = false;

  constructor(weights: WeightSource, { threads, backend = null }: TfjsExecutorOptions) {
    this.#weights = weights;
    this.#wanted = { threads: expectPositiveInteger(threads, 'threads'), backend };
  }

  /** The name identifies the backend only after the first program has been compiled. */
  get name(): string {
    return this.#library?.name ?? 'TensorFlow.js';
  }

  /** The number of live tensors in the whole library, for detecting leaks. */
  get heldTensors(): number {
    return this.#library?.tf.memory().numTensors ?? 0;
  }

  #tensor(values: Float32Array | Int32Array, shape: readonly number[]): Value {
    // Copy the values, because the library keeps the array and does not accept shared memory.
    const { tf } = expectDefined(this.#library, 'library');
    return tf.tensor(values.slice(), [...shape], values instanceof Int32Array ? 'int32' : 'float32');
  }

  #weight(name: string, shape: readonly number[]): Value {
    const known = this.#loaded.get(name) ?? this.#tensor(this.#weights.read(name), shape);
    this.#loaded.set(name, known);
    return known;
  }

  /** Returns the value of a leaf, or null if the node is not a leaf. */
  #leaf({ operation }: GraphNode, plan: Plan, program: Program, run: RunInputs): Value | null {
    switch (operation.kind) {
      case 'input':
        return this.#tensor(expectDefined(run.inputs.get(operation.name), operation.name), operation.shape);
      case 'parameter': {
        const place = program.layout.entries.find(({ name }) => name === operation.name);
        const { offset, length } = expectDefined(place, `parameter ${operation.name}`);
        return this.#tensor(run.parameters.subarray(offset, offset + length), operation.shape);
      }
      case 'weight':
        return this.#weight(operation.name, operation.shape);
      case 'constant':
        return this.#tensor(plan.graph.table(operation.label), operation.shape);
      case 'dropoutMask': {
        const { shape, rate, site } = operation;
        return this.#tensor(dropoutMask(elementCount(shape), rate, run.dropout, site), shape);
      }
      default:
        return null;
    }
  }

  async #run(plan: Plan, program: Program, run: RunInputs, signal?: AbortSignal): Promise<RunOutputs> {
    const known = new Map<GraphNode, Value>();
    const valueOf = (tensor: Tensor): Value => expectDefined(known.get(tensor.node), 'value');
    const forget = (node: GraphNode): void => {
      if (node.operation.kind !== 'weight') known.get(node)?.dispose();
      known.delete(node);
    };
    const library = expectDefined(this.#library, 'library');
    let since = performance.now();
    try {
      for (const { node, done } of plan.steps) {
        if (performance.now() - since > maxBlockingMs) {
          await letOthersWork();
          since = performance.now();
        }
        if (signal?.aborted || this.#isClosed) throw cancellation();
        const leaf = this.#leaf(node, plan, program, run);
        known.set(node, leaf ?? applyPrimitive(library, node, node.inputs.map(valueOf)));
        for (const last of done) forget(last);
      }
      const results = plan.outputs.map((output) => Float32Array.from(valueOf(output).dataSync()));
      const names = [...program.outputs.keys()];
      const gradients = new Float32Array(program.gradients.length > 0 ? program.layout.length : 0);
      for (const [index, values] of results.slice(names.length).entries())
        gradients.set(values, expectDefined(program.layout.entries[index], 'entry').offset);
      return {
        outputs: new Map(names.map((name, index) => [name, expectDefined(results[index], name)])),
        gradients,
      };
    } finally {
      for (const node of known.keys()) forget(node);
    }
  }

  /** @throws Failure engine-failed if no backend can be loaded. */
  async compile(program: Program): Promise<CompiledProgram> {
    this.#library ??= await loadLibrary(this.#wanted);
    const plan = planOf(program);
    const inputs = plan.steps.flatMap(({ node: { operation } }) => (operation.kind === 'input' ? [operation] : []));
    return {
      run: async (values, signal) => {
        for (const { name, shape } of inputs) {
          const given = values.inputs.get(name)?.length;
          if (given !== elementCount(shape))
            throw new RangeError(`input ${name}: ${given ?? 'no'} values for [${shape.join()}]`);
        }
        return await this.#run(plan, program, values, signal);
      },
      dispose: async () => {},
    };
  }

  async dispose(): Promise<void> {
    this.#isClosed = true;
    for (const weight of this.#loaded.values()) weight.dispose();
    this.#loaded.clear();
  }
}
