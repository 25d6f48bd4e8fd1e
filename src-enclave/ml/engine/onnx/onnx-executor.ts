// The default executor. It runs ONNX Runtime in a worker thread, so that the caller's event loop never blocks, and a whole training step is
// one call. Weights stored as float32 are memory-mapped from their file; the others are read once into shared memory for all sessions.

import { basename, dirname } from 'node:path';
import { expectDefined, expectPositiveInteger } from '../../../common/base/expect.ts';
import { elementCount } from '../../../common/base/named-tensors.ts';
import { ownModule } from '../../../common/base/source-program.ts';
import { sumOf } from '../../../common/base/sums.ts';
import type { Graph } from '../../tensor/graph.ts';
import { isDirectMl } from '../../../common/options/gpu-providers.ts';
import type { Arithmetic } from '../../../common/schemas/results/run-plan.ts';
import { EngineThread } from '../engine-thread.ts';
import {
  expectInputs,
  minBatchRows,
  type CompiledProgram,
  type Executor,
  type Program,
  type RunInputs,
  type RunOutputs,
  type WeightSource,
} from '../executor.ts';
import { columnsOfRows, quantiseRows, sharedRows, type Int8Rows } from '../int8-rows.ts';
import { withWeightPieces } from '../weight-pieces.ts';
import { emitOnnx } from './emit.ts';
import { packGroups } from './held-weights.ts';
import { type MaxQuantisedValue, needsSecondByte } from './integer-products.ts';
import {
  columnsOf,
  integersOf,
  scalesOf,
  withConstantWeights,
  type QuantisedFormat,
  type WeightPlacement,
} from './emitted-program.ts';
import type { MemorySetting, Provider, WorkerAnswer, WorkerOptions, WorkerRequest } from './messages.ts';
import { writeOnnxModel } from './model-writer.ts';
import { onnxRuntimeVersion } from './runtime-version.ts';
import { withRotatedWeights, rotateBlocks } from '../rotated-weights.ts';

export type OnnxExecutorOptions = {
  /** The number of intra-operator threads. Results are bit-identical for the same number of threads. */
  readonly threads: number;
  /** By default, this is chosen from the size of the model. */
  readonly memory?: MemorySetting;
  /**
   * The idle time after which a session that retains memory is closed until it is needed again. The default is three seconds, because a
   * hospital waits for the others at every step, and recreating a session takes a large part of a small step.
   */
  readonly sleepAfterMs?: number;
  /** Defaults to the CPU. */
  readonly provider?: Provider;
  /** The arithmetic for products with frozen matrices. Defaults to float32; int8 is for the CPU. */
  readonly arithmetic?: Exclude<Arithmetic, 'int16'>;
};

/** A quantised matrix with at least this many values stays quantised. This needs at most a quarter of the memory and is slightly slower. */
const minQuantisedValues = 750_000;
/** Up to this number of frozen values, pre-packed copies of the weights are cheap enough for the `speed` setting. */
const maxPackedValues = 50_000_000;
/** Up to this number of frozen values, an arena is cheap enough for the `medium` setting. That covers BERT-base and SmolLM2-135M. */
const maxArenaValues = 200_000_000;

const workerFile = ownModule(import.meta.url, './worker.ts', 'onnx-worker');

/**
 * Returns the names of the frozen matrices used in products. Inference has none if every product has fewer than `minBatchRows` rows. A
 * small training batch still uses integers, because it would otherwise load all matrices again without their rotation.
 */
function multipliedWeights({ graph: { nodes }, gradients }: Program): ReadonlySet<string> {
  const products = nodes.filter(({ operation: { kind } }) => kind === 'frozenLinear' || kind === 'linearCrossEntropy');
  if (gradients.length === 0 && products.every(({ inputs }) => (inputs[0]?.shape[0] ?? 0) < minBatchRows))
    return new Set();
  const weights = products.map(({ inputs }) => inputs[1]?.node.operation);
  return new Set(weights.flatMap((weight) => (weight?.kind === 'weight' ? [weight.name] : [])));
}

const isWide = ({ nodes }: Graph): boolean =>
  nodes.some(({ operation, inputs }) => operation.kind === 'frozenLinear' && inputs[1]?.shape.every(needsSecondByte));

/** Returns the names of the weights that are used only as lookup tables. */
function lookedUpWeights({ nodes }: Graph): ReadonlySet<string> {
  const uses = nodes.flatMap(({ operation: { kind }, inputs }) =>
    inputs.flatMap(({ node: { operation } }, input) =>
      operation.kind === 'weight' ? [{ name: operation.name, isTable: kind === 'gather' && input === 0 }] : [],
    ),
  );
  const others = new Set(uses.flatMap(({ name, isTable }) => (isTable ? [] : [name])));
  return new Set(uses.flatMap(({ name }) => (others.has(name) ? [] : [name])));
}

export class OnnxExecutor implements Executor {
  readonly name: string;
  readonly #thread: EngineThread<WorkerRequest, WorkerAnswer>;
  readonly #weights: WeightSource;
  readonly #memory: MemorySetting | null;
  readonly #provider: Provider;
  readonly #arithmetic: Arithmetic;
  #largestStep: Promise<MaxQuantisedValue> | null = null;
  readonly #sentWeights = new Set<string>();
  readonly #forms = new Map<string, QuantisedFormat | null>();
  /** Getters for the integers and scales that may still have to be sent to the worker, by name. */
  readonly #integers = new Map<string, () => Int8Array | Uint8Array | Float32Array>();
  #nextId = 0;

  constructor(weights: WeightSource, options: OnnxExecutorOptions) {
    this.#weights = weights;
    this.#memory = options.memory ?? null;
    this.#provider = options.provider ?? 'cpu';
    this.name = `onnxruntime-node ${onnxRuntimeVersion()}${this.#provider === 'cpu' ? '' : ` on ${this.#provider}`}`;
    this.#arithmetic = options.arithmetic ?? 'float32';
    const workerOptions: WorkerOptions = {
      threads: expectPositiveInteger(options.threads, 'threads'),
      sleepAfterMs: options.sleepAfterMs ?? 3000,
      provider: this.#provider,
    };
    this.#thread = new EngineThread(workerFile, 'onnx', workerOptions);
  }

  #memoryFor({ graph }: Program): MemorySetting {
    if (this.#memory !== null) return this.#memory;
    const weights = graph.nodes.flatMap(({ operation }) => (operation.kind === 'weight' ? [operation] : []));
    const values = sumOf(weights.map(({ shape }) => elementCount(shape)));
    if (values <= maxPackedValues) return 'speed';
    // Whoever chooses rounded weights wants to save memory.
    const isRounded = weights.some(({ name }) => this.#weights.isRounded?.(name));
    return values <= maxArenaValues && !isRounded && this.#provider === 'cpu' ? 'medium' : 'low';
  }

  #quantisedFormat(name: string, shape: readonly number[]): QuantisedFormat | null {
    if (elementCount(shape) < minQuantisedValues) return null;
    const known = this.#forms.get(name);
    if (known !== undefined) return known;
    const groups = this.#weights.groups?.(name) ?? null;
    const rows = groups ? null : this.#weights.int8Rows(name);
    if (rows) return this.#holdRows(name, rows);
    const held = groups && packGroups(groups, shape[1] ?? 0, this.#provider !== 'cpu');
    const form = held?.form ?? null;
    if (held) this.#hold(name, held);
    this.#forms.set(name, form);
    return form;
  }

  #hold(
    name: string,
    { values, scales }: { readonly values: Int8Array | Uint8Array; readonly scales: Float32Array },
  ): void {
    this.#integers.set(integersOf(name), () => values).set(scalesOf(name), () => scales);
  }

  #holdRows(name: string, read: Int8Rows): 'int8 rows' {
    const rows = sharedRows(read);
    this.#hold(name, rows);
    this.#integers.set(columnsOf(name), () => columnsOfRows(rows));
    this.#forms.set(name, 'int8 rows');
    return 'int8 rows';
  }

  /** Stores a matrix as int8 rows for integer products. A 4-bit matrix keeps its format to save memory. */
  #integerForm(name: string, shape: readonly number[]): QuantisedFormat {
    const form = this.#forms.get(name) ?? this.#quantisedFormat(name, shape);
    if (form === 'int4 groups' || form === 'int8 rows') return form;
    return this.#holdRows(name, this.#weights.int8Rows(name) ?? quantiseRows(this.#weights.read(name), shape[0] ?? 0));
  }

  /** Rounds rotated copies of a program's matrices. A matrix that is stored in integers stays as it is. */
  #withRotation(program: Program): Program {
    let buffer: Float32Array | undefined;
    return withRotatedWeights(program, (name, shape) => {
      const copy = `${name} rotated`;
      if (this.#forms.has(copy)) return copy;
      if (this.#weights.isRounded?.(name)) return null;
      const values = this.#weights.readOwn?.(name, buffer) ?? this.#weights.read(name).slice();
      if (values.length > (buffer?.length ?? 0)) buffer = values;
      this.#holdRows(copy, quantiseRows(rotateBlocks(values), shape[0] ?? 0));
      return copy;
    });
  }

  async findMaxQuantisedValue(): Promise<MaxQuantisedValue> {
    const answer = await this.#thread.ask({ kind: 'largest-step' });
    if (answer.kind !== 'largest-step') throw new TypeError(`unexpected response ${answer.kind}`);
    return answer.step;
  }

  async compile(whole: Program): Promise<CompiledProgram> {
    const inPieces = withWeightPieces(whole, (name) => this.#weights.pieces?.(name, false) ?? null);
    const trainsInIntegers = this.#arithmetic === 'int8' && whole.gradients.length > 0;
    const program = trainsInIntegers ? this.#withRotation(inPieces) : inPieces;
    let weightFolder: string | null = null;
    const memory = this.#memoryFor(program);
    const isOnGpu = this.#provider !== 'cpu';
    // The runtime loads a session's constants either all from files or all from memory.
    const isFromMemory =
      (memory === 'speed' || isOnGpu) &&
      program.graph.nodes.some(
        ({ operation }) => operation.kind === 'weight' && this.#weights.region(operation.name) === null,
      );
    const multiplied = this.#arithmetic === 'int8' ? multipliedWeights(program) : new Set<string>();
    // Without an arena, the runtime needs fixed shapes to know which results can share memory. DirectML and Core ML compile for fixed
    // shapes. On other GPUs, one session with one copy of the weights serves all shapes.
    const hasFixedSizes = isOnGpu ? isDirectMl(this.#provider) || this.#provider === 'coreml' : memory === 'low';
    const lookedUp = isFromMemory && !isOnGpu ? lookedUpWeights(program.graph) : new Set<string>();
    const placement: WeightPlacement = (name, shape) => {
      if (multiplied.has(name)) return this.#integerForm(name, shape);
      if (lookedUp.has(name) && this.#quantisedFormat(name, shape) === 'int8 rows') return 'int8 rows';
      if (isFromMemory && isOnGpu) return memory === 'speed' ? null : this.#quantisedFormat(name, shape);
      if (isFromMemory) {
        return { file: name, offset: 0, byteLength: 4 * elementCount(shape) };
      }
      const form = memory === 'speed' ? null : this.#quantisedFormat(name, shape);
      if (form) return form;
      const region = this.#weights.region(name);
      weightFolder ??= region && dirname(region.path);
      return region && dirname(region.path) === weightFolder
        ? { file: basename(region.path), offset: region.offset, byteLength: region.byteLength }
        : null;
    };
    const largestStep = multiplied.size > 0 ? await (this.#largestStep ??= this.findMaxQuantisedValue()) : null;
    const fed = emitOnnx(program, placement, {
      hasFixedSizes,
      largestStep,
      hasSecondByte: trainsInIntegers && isWide(program.graph),
      provider: this.#provider,
      hasOwnIntegers: isFromMemory && !isOnGpu,
    });
    const emitted = isFromMemory && isOnGpu ? withConstantWeights(fed) : fed;
    const constantWeights = emitted.model.initializers.flatMap(({ data }) =>
      isFromMemory && 'file' in data ? [data.file] : [],
    );
    const fedWeights = emitted.leaves.flatMap((leaf) => (leaf.kind === 'weight' ? [leaf.name] : []));
    for (const name of [...constantWeights, ...fedWeights]) {
      if (this.#sentWeights.has(name)) continue;
      this.#sentWeights.add(name);
      await this.#thread.ask({
        kind: 'weight',
        name,
        values: this.#integers.get(name)?.() ?? this.#weights.read(name),
      });
      this.#integers.delete(name);
    }
    const id = this.#nextId++;
    const { layout } = program;
    await this.#thread.ask({
      kind: 'compile',
      program: id,
      model: writeOnnxModel(emitted.model),
      memory,
      weightFolder,
      constantWeights,
      leaves: emitted.leaves,
      parameters: Object.fromEntries(layout.entries.map(({ name, offset, length }) => [name, { offset, length }])),
      outputs: emitted.outputs,
      gradients: emitted.gradients.map((gradient, index) => {
        const { offset, length } = expectDefined(layout.entries[index], 'layout entry');
        return { ...gradient, offset, length };
      }),
      gradientLength: program.gradients.length > 0 ? layout.length : 0,
    });
    return this.#compiled(
      id,
      emitted.leaves.filter((leaf) => leaf.kind === 'input'),
    );
  }

  /** This is a separate method so that its closures do not keep the graph in memory, which would slow down every garbage collection. */
  #compiled(id: number, inputs: Parameters<typeof expectInputs>[1]): CompiledProgram {
    return {
      run: async (values: RunInputs, signal?: AbortSignal): Promise<RunOutputs> => {
        expectInputs(values.inputs, inputs);
        const answer = await this.#thread.ask({ kind: 'run', program: id, ...values }, signal);
        if (answer.kind !== 'ran') throw new TypeError(`unexpected response ${answer.kind}`);
        return answer;
      },
      dispose: async () => {
        await this.#thread.ask({ kind: 'release', program: id });
      },
    };
  }

  async dispose(): Promise<void> {
    await this.#thread.end();
  }
}
