// Runs plans on the calling thread, which it blocks, and on helper threads. They share one memory that holds float32 weights and scales,
// then the running plan's arena, then each thread's scratch; it grows to fit the largest plan and is freed when the threads end. Frozen
// matrices are stored in as many additional memories ("banks") as they need.
//
// Banks are used instead of memory64, which V8 limits to 16 GB, so that all kernels keep their trap-guarded 32-bit addresses.

import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { expectDefined } from '../../../../common/base/expect.ts';
import { ownModule, sourceOptions } from '../../../../common/base/source-program.ts';
import { roundUp } from '../../../../common/base/round-up.ts';
import { copyBytes } from '../../bulk-memory.ts';
import type { IncrementalInputs, RunInputs } from '../../executor.ts';
import { compileKernel, openAssembler, type Assemble, type KernelDesign } from '../kernels/compile.ts';
import type { Plan } from '../plan/steps.ts';
import { lineBytes, pageBytes, zerosAddress } from '../sizes.ts';
import { hasFailed, Runner, startProgress, type Command } from './runner.ts';
import type { EncodedPlan } from './stored-plans.ts';

/** One page less than the maximum, so that no address reaches 2³². */
const maxPages = 65_535;
const helperFile = ownModule(import.meta.url, './helper.ts', 'wasm-helper');

const newMemory = (): WebAssembly.Memory => new WebAssembly.Memory({ initial: 1, maximum: maxPages, shared: true });

/** Grows the memory to at least `end` bytes. @throws RangeError if that is more than WebAssembly can address. */
function growTo(memory: WebAssembly.Memory, end: number): ArrayBufferLike {
  const pages = Math.ceil(end / pageBytes);
  if (pages > maxPages) throw new RangeError('a step needs more than the 4 GB of memory available to the int16 engine');
  const missing = pages - memory.buffer.byteLength / pageBytes;
  if (missing > 0) memory.grow(missing);
  return memory.buffer;
}

async function startHelper(memory: WebAssembly.Memory, thread: number): Promise<Worker> {
  const helper = new Worker(helperFile, {
    workerData: { memory, thread },
    name: 'kernels',
    execArgv: [...sourceOptions],
    resourceLimits: { maxYoungGenerationSizeMb: 3 },
  });
  await once(helper, 'message');
  helper.unref();
  return helper;
}

export class Machine {
  readonly assemble: Assemble;
  readonly #memory: WebAssembly.Memory;
  readonly #runner: Runner;
  readonly #helpers: readonly Worker[];
  readonly #kernels = new Map<string, number>();
  readonly #weights = new Map<string, number>();
  readonly #plans = new Map<number, Omit<Plan, 'kernels' | 'steps'>>();
  readonly #banks: { readonly memory: WebAssembly.Memory; end: number }[] = [];
  /** The previous run, whose inputs are still in the arena. */
  #last: { readonly plan: number; readonly arena: number; readonly filling: IncrementalInputs | undefined } | null =
    null;
  #arena = zerosAddress + lineBytes;

  private constructor(memory: WebAssembly.Memory, helpers: readonly Worker[], assemble: Assemble) {
    this.#memory = memory;
    this.#runner = new Runner(memory, 0);
    this.#helpers = helpers;
    this.assemble = assemble;
  }

  static async open(threads: number): Promise<Machine> {
    const memory = newMemory();
    const starting = Array.from({ length: threads - 1 }, async (_, index) => await startHelper(memory, index + 1));
    const [assemble, ...helpers] = await Promise.all([openAssembler(), ...starting]);
    return new Machine(memory, helpers, assemble);
  }

  #order(order: Command): void {
    for (const helper of this.#helpers) helper.postMessage(order);
    this.#runner.obey(order);
  }

  /** Allocates space for a float32 weight, which the caller fills. */
  keepFloats(name: string, part: 'floats' | 'scales', length: number): Float32Array {
    const address = this.#arena;
    const memory = growTo(this.#memory, address + 4 * length);
    this.#weights.set(`${part} ${name}`, address);
    this.#arena += roundUp(4 * length, lineBytes);
    return new Float32Array(memory, address, length);
  }

  /**
   * Allocates zeroed space for a packed matrix, which the caller fills.
   * @param bankBytes The size limit of a bank. A larger matrix gets a bank of its own.
   */
  keepMatrix(name: string, bytes: number, bankBytes = maxPages * pageBytes) {
    let last = this.#banks.at(-1);
    if (last === undefined || last.end + bytes > bankBytes) {
      last = { memory: newMemory(), end: 0 };
      this.#banks.push(last);
      this.#order({ kind: 'bank', memory: last.memory });
    }
    const words = new Int32Array(growTo(last.memory, last.end + bytes), last.end, bytes / 4);
    this.#weights.set(`integers ${name}`, last.end);
    last.end += bytes;
    return { bank: this.#banks.length - 1, words };
  }

  #kernel(design: KernelDesign): number {
    const key = JSON.stringify(design);
    const known = this.#kernels.get(key);
    if (known !== undefined) return known;
    this.#order({
      kind: 'kernel',
      module: compileKernel(this.assemble, design),
      bank: 'bank' in design ? design.bank : 0,
    });
    return this.#kernels.set(key, this.#kernels.size).size - 1;
  }

  load(id: number, { kernels, steps, ...plan }: EncodedPlan): void {
    const numbers = kernels.map((design) => this.#kernel(design));
    this.#order({ kind: 'plan', plan: id, steps, kernels: numbers });
    this.#plans.set(id, plan);
  }

  release(id: number): void {
    if (this.#plans.delete(id)) this.#order({ kind: 'release', plan: id });
  }

  /**
   * Runs a plan and returns its results, which are valid until the next call. Inputs must have the lengths that the plan was made for.
   * @throws RangeError if there is not enough memory or an ID refers to a row that does not exist.
   */
  run(id: number, { inputs, parameters, dropout, filling }: RunInputs): readonly Float32Array[] {
    const { buffers, results, arenaBytes, scratchBytes } = expectDefined(this.#plans.get(id), 'plan');
    const scratchOf = (thread: number): number => this.#arena + arenaBytes + thread * scratchBytes;
    const scratches = Array.from({ length: this.#helpers.length + 1 }, (_, thread) => scratchOf(thread));
    const memory = growTo(this.#memory, scratchOf(scratches.length));
    const addresses = Uint32Array.from(buffers, ({ offset, source }) =>
      source?.kind === 'weight'
        ? expectDefined(this.#weights.get(`${source.part} ${source.name}`), source.name)
        : this.#arena + offset,
    );
    const last = this.#last?.plan === id && this.#last.arena === this.#arena ? this.#last.filling : undefined;
    const goesOn = filling !== undefined && last?.id === filling.id && last.changes + 1 === filling.changes;
    const filled = new Set(goesOn ? filling.names : []);
    this.#last = { plan: id, arena: this.#arena, filling };
    for (const [buffer, { source }] of buffers.entries()) {
      if (source === null || source.kind === 'weight') continue;
      const values =
        source.kind === 'input'
          ? expectDefined(inputs.get(source.name), source.name)
          : source.kind === 'table'
            ? source.values
            : parameters;
      const target = new Float32Array(memory, addresses[buffer], values.length);
      if (filling && source.kind === 'input' && filled.has(source.name))
        for (const start of filling.starts) target.set(values.subarray(start, start + filling.length), start);
      else if (values instanceof Float32Array) copyBytes(values, target);
      else target.set(values);
    }
    const progress = startProgress(scratches.length);
    this.#order({ kind: 'run', plan: id, progress, addresses, scratches, dropout });
    if (hasFailed(progress)) throw new RangeError('an index is out of range for its lookup table');
    return results.map(
      ({ buffer, offset, length }) => new Float32Array(memory, (addresses[buffer] ?? 0) + offset, length),
    );
  }

  async dispose(): Promise<void> {
    await Promise.all(this.#helpers.map(async (helper) => await helper.terminate()));
  }
}
