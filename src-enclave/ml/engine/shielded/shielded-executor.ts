// Runs a program with its frozen linear layers outsourced to an accelerator, which sees the activations only under one-time pads. This is
// model slicing, method 1 of arXiv 2401.09796, in exact arithmetic. Everything else runs on an executor in the isolated process.
// This is step 1 of 2 of that method (docs/architecture.md#the-paper). Next, exchanger.ts protects each product.

import { setImmediate } from 'node:timers/promises';
import { elementCount } from '../../../common/base/named-tensors.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { throwIfCancelled } from '../../../common/base/failure.ts';
import type { Tensor } from '../../tensor/graph.ts';
import type { CompiledProgram, Executor, Program, RunInputs, RunOutputs, WeightSource } from '../executor.ts';
import { sharedFloats } from '../parameter-layout.ts';
import type { Block } from '../block-heap.ts';
import { Exchanger, type OnMisbehaviour, type ShieldingCosts } from './exchanger.ts';
import { Kernels } from './kernels.ts';
import { PadQueue } from './mask-book.ts';
import type { Multiplier } from './multiplier.ts';
import { prepareMatrix, type ShieldedMatrix } from './shielded-matrix.ts';
import { cutAtFrozenLinears, type Exchange, type Stage } from './stages.ts';
import { freeWhole } from '../../../common/base/collect-garbage.ts';

type ShieldedParts = {
  readonly weights: WeightSource;
  /** Runs the operations that stay in the enclave. Like the multipliers, it is disposed of with the shielded executor. */
  readonly inner: Executor;
  readonly accelerator: Multiplier;
  /** Multiplies the one-time pads by the matrices (see Exchanger). */
  readonly masks: Multiplier;
  /**
   * Set this if `masks` computes in the enclave. Its pads then cost the enclave more than the products that they hide, so `inner` runs the
   * programs that only read texts.
   */
  readonly readsInside?: boolean;
  readonly onMisbehaviour?: OnMisbehaviour;
};

type ShieldedProgram = CompiledProgram & {
  /** Prepares the one-time pads for the next run during idle time, so that the run waits less. */
  prepare(): Promise<void>;
};

/** A request for `rows` rows of an exchange, starting at row `from`. */
type ReadyExchange = Exchange & { readonly matrix: ShieldedMatrix; readonly from: number; readonly rows: number };
type ReadyStage = Omit<Stage, 'exchanges'> & {
  readonly compiled: CompiledProgram | null;
  readonly exchanges: readonly ReadyExchange[];
};
type Values = Float32Array | Int32Array;

/** A product is requested in parts, so that the enclave protects and verifies some rows while the accelerator multiplies others. */
const [maxParts, minPartRows] = [2, 96];

function partsOf(all: number): readonly { readonly from: number; readonly rows: number }[] {
  const count = Math.max(1, Math.min(maxParts, Math.floor(all / minPartRows)));
  const start = (part: number): number => Math.floor((all * part) / count);
  return Array.from({ length: count }, (_, part) => ({ from: start(part), rows: start(part + 1) - start(part) }));
}

export class ShieldedExecutor implements Executor {
  readonly name: string;
  readonly #parts: ShieldedParts;
  readonly #kernels = new Kernels();
  readonly #exchanger: Exchanger;
  readonly #matrices = new Map<string, ShieldedMatrix>();
  readonly #segments = new Map<string, CompiledProgram>();
  readonly #weights = new Map<string, Float32Array>();

  constructor(parts: ShieldedParts) {
    this.#parts = parts;
    this.#exchanger = new Exchanger(this.#kernels, parts.accelerator, parts.masks, parts.onMisbehaviour);
    this.name = `${parts.inner.name}, shielded`;
  }

  /** The costs since the executor was created. Code that measures them may reset the counters. */
  get costs(): ShieldingCosts {
    return this.#exchanger.costs;
  }

  /** The name that the accelerator has reported for itself. */
  get acceleratorName(): string {
    return this.#parts.accelerator.name;
  }

  async #matrix({ weights, transposed }: Exchange): Promise<ShieldedMatrix> {
    const key = `${transposed} ${weights.join()}`;
    const known = this.#matrices.get(key);
    if (known) return known;
    const { matrix, ring } = prepareMatrix(
      this.#kernels,
      this.#parts.weights,
      this.#matrices.size,
      weights,
      transposed,
    );
    this.#matrices.set(key, matrix);
    await this.#exchanger.load(matrix, ring);
    freeWhole(ring.values);
    return matrix;
  }

  async compile(program: Program): Promise<ShieldedProgram> {
    if (program.isReading && this.#parts.readsInside)
      return { ...(await this.#parts.inner.compile(program)), prepare: async () => undefined };
    const { stages, outputs } = cutAtFrozenLinears(program);
    const ready: ReadyStage[] = [];
    for (const stage of stages) {
      const { segment } = stage;
      let compiled = segment && this.#segments.get(segment.key);
      if (segment && !compiled) {
        compiled = await this.#parts.inner.compile(segment.program);
        this.#segments.set(segment.key, compiled);
      }
      const exchanges: ReadyExchange[] = [];
      for (const exchange of stage.exchanges) {
        const matrix = await this.#matrix(exchange);
        exchanges.push(...partsOf(exchange.x.shape[0] ?? 0).map((part) => ({ ...exchange, matrix, ...part })));
      }
      ready.push({ ...stage, compiled: compiled ?? null, exchanges });
    }
    const book = new PadQueue(
      this.#exchanger,
      ready.flatMap(({ exchanges }) => exchanges),
    );
    return {
      prepare: async () => {
        const startedMs = performance.now();
        await book.finish();
        this.costs.preparingMs += performance.now() - startedMs;
      },
      run: async (inputs, signal) => {
        const run = new Run(this.#kernels, this.#exchanger, (name) => this.#weight(name), program, inputs);
        try {
          book.fill(1);
          for (const stage of ready) {
            throwIfCancelled(signal);
            await run.stage(stage, book, signal);
          }
          return run.results(outputs);
        } finally {
          book.end();
          run.end();
        }
      },
      // Segments are shared with other programs, so they are released only with the executor.
      dispose: async () => book.end(),
    };
  }

  #weight(name: string): Float32Array {
    const known = this.#weights.get(name) ?? this.#parts.weights.read(name);
    this.#weights.set(name, known);
    return known;
  }

  async dispose(): Promise<void> {
    const { inner, accelerator, masks } = this.#parts;
    await Promise.all([inner.dispose(), accelerator.dispose(), masks.dispose()]);
  }
}

/** Holds the values of one run, in memory that the shielding kernels share with the engine. */
class Run {
  readonly #kernels: Kernels;
  readonly #exchanger: Exchanger;
  readonly #weight: (name: string) => Float32Array;
  readonly #program: Program;
  readonly #given: RunInputs;
  readonly #blocks = new Map<Tensor, Block>();

  constructor(
    kernels: Kernels,
    exchanger: Exchanger,
    weight: (name: string) => Float32Array,
    program: Program,
    given: RunInputs,
  ) {
    this.#kernels = kernels;
    this.#exchanger = exchanger;
    this.#weight = weight;
    this.#program = program;
    this.#given = given;
  }

  #take(tensor: Tensor): Block {
    const block = this.#kernels.take(4 * elementCount(tensor.shape));
    this.#blocks.set(tensor, block);
    return block;
  }

  #value(tensor: Tensor): Values {
    const { operation } = tensor.node;
    const length = elementCount(tensor.shape);
    const block = this.#blocks.get(tensor);
    if (block) return this.#kernels.floats(block, length);
    switch (operation.kind) {
      case 'input':
        return expectLength(this.#given.inputs.get(operation.name), length, operation.name);
      case 'weight':
        return this.#weight(operation.name);
      case 'parameter': {
        const entry = this.#program.layout.entries.find(({ name }) => name === operation.name);
        const { offset } = expectDefined(entry, `parameter ${operation.name}`);
        return this.#given.parameters.subarray(offset, offset + length);
      }
      default:
        throw new TypeError(`no value of ${operation.kind}`);
    }
  }

  async stage(stage: ReadyStage, book: PadQueue, signal?: AbortSignal): Promise<void> {
    const { segment, compiled, exchanges, released } = stage;
    if (segment && compiled) {
      const inputs = new Map(segment.inputs.map(({ name, tensor }) => [name, forThread(this.#value(tensor))]));
      const targets = new Map(
        segment.outputs.map(({ name, tensor }) => [
          name,
          this.#kernels.floats(this.#take(tensor), elementCount(tensor.shape)),
        ]),
      );
      await compiled.run({ inputs, parameters: sharedFloats(0), dropout: this.#given.dropout, targets }, signal);
    }
    const startedMs = performance.now();
    const { costs } = this.#exchanger;
    const busyMs = costs.maskingMs;
    const requests: Promise<unknown>[] = [];
    const failures: unknown[] = [];
    const attempt = (work: () => Promise<void>): void =>
      void requests.push(work().catch((error: unknown) => failures.push(error)));
    for (const exchange of exchanges) {
      if (failures.length > 0) break;
      attempt(async () => await this.#exchange(exchange, book));
      // Let the connection send this request before the next one is prepared.
      await setImmediate();
    }
    // Draw further pads now, while the accelerator works.
    attempt(async () => book.fill());
    // Throw only after all exchanges have settled. Otherwise the rest could write into memory that another run is already using.
    await Promise.all(requests);
    if (failures.length > 0) throw failures[0];
    costs.waitingMs += performance.now() - startedMs - (costs.maskingMs - busyMs);
    for (const tensor of released) this.#release(tensor);
  }

  async #exchange({ matrix, from, rows, x, results }: ReadyExchange, book: PadQueue): Promise<void> {
    const operand = this.#blocks.get(x) ?? this.#kernels.keep(this.#value(x));
    this.#blocks.set(x, operand);
    const partOf = ({ address }: Block, width: number): Block => ({
      address: address + 4 * from * width,
      byteLength: 4 * rows * width,
    });
    const targets = results.map((result) => {
      const width = result.shape[1] ?? 0;
      return { y: partOf(this.#blocks.get(result) ?? this.#take(result), width), width };
    });
    await this.#exchanger.multiply(matrix, rows, partOf(operand, matrix.inner), targets, book.take());
  }

  #release(tensor: Tensor): void {
    const block = this.#blocks.get(tensor);
    if (block) this.#kernels.give(block);
    this.#blocks.delete(tensor);
  }

  results(outputs: readonly Tensor[]): RunOutputs {
    const values = outputs.map((tensor) => Float32Array.from(this.#value(tensor)));
    const { layout, gradients: wanted } = this.#program;
    const names = [...this.#program.outputs.keys()];
    const gradients = sharedFloats(wanted.length > 0 ? layout.length : 0);
    for (const [index, { offset }] of wanted.length > 0 ? layout.entries.entries() : [])
      gradients.set(expectDefined(values[names.length + index], 'gradient'), offset);
    return { outputs: new Map(names.map((name, index) => [name, expectDefined(values[index], name)])), gradients };
  }

  end(): void {
    for (const tensor of this.#blocks.keys()) this.#release(tensor);
  }
}

/** Copies a view out of a larger buffer that is not shared. A message to the engine's thread would otherwise clone the whole buffer. */
function forThread(values: Values): Values {
  const { buffer, byteLength } = values;
  return buffer instanceof ArrayBuffer && buffer.byteLength > byteLength ? values.slice() : values;
}

function expectLength(values: Values | undefined, length: number, name: string): Values {
  if (values?.length !== length) throw new RangeError(`input ${name}: ${values?.length ?? 'no'} values, not ${length}`);
  return values;
}
