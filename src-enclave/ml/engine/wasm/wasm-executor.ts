// The executor for `--arithmetic int16`. It multiplies frozen matrices in 16-bit integers and computes everything else in float32, with
// WebAssembly kernels generated for each program (docs/design.md#arithmetic). Results are bit-identical for any number of threads.
//
// The kernels do not use 8-bit dot products. V8 13.6 accelerates those only with AVX-VNNI, and they would round activations to 7 bits.

import { expectDefined, expectPositiveInteger } from '../../../common/base/expect.ts';
import { createSerialQueue } from '../../../common/base/serial-queue.ts';
import { ownModule } from '../../../common/base/source-program.ts';
import type { Shape } from '../../tensor/operation.ts';
import { EngineThread } from '../engine-thread.ts';
import { expectInputs, type CompiledProgram, type Executor, type Program, type WeightSource } from '../executor.ts';
import { sharedFloats } from '../parameter-layout.ts';
import { withWeightPieces } from '../weight-pieces.ts';
import { fittingPlan, planWithin } from './plan/fitting-plan.ts';
import { makePlan } from './plan/make-plan.ts';
import { translate, type Translated } from './plan/translate.ts';
import { encodeSteps } from './run/stored-plans.ts';
import { WeightLoader } from './weight-loader.ts';
import type { WasmAnswer, WasmOptions, WasmRequest } from './worker.ts';

const workerFile = ownModule(import.meta.url, './worker.ts', 'wasm-worker');

export type WasmExecutorOptions = WasmOptions & {
  /** A training step that would need more memory recomputes some of its layers instead. The results are the same. */
  readonly stepBytes?: number | undefined;
};

export class WasmExecutor implements Executor {
  readonly name = `WebAssembly on V8 ${process.versions.v8.split('.', 2).join('.')}`;
  readonly #weights: WeightSource;
  readonly #threads: number;
  readonly #stepBytes: number | undefined;
  readonly #thread: EngineThread<WasmRequest, WasmAnswer>;
  readonly #loader: WeightLoader;
  readonly #inTurn = createSerialQueue();
  #gradients = sharedFloats(0);
  #nextId = 0;

  constructor(weights: WeightSource, { threads, bankBytes, stepBytes }: WasmExecutorOptions) {
    this.#stepBytes = stepBytes;
    this.#weights = weights;
    this.#threads = expectPositiveInteger(threads, 'threads');
    this.#thread = new EngineThread(workerFile, 'kernels', { threads, bankBytes });
    this.#loader = new WeightLoader(weights, this.#thread);
  }

  async compile(whole: Program): Promise<CompiledProgram> {
    const program = withWeightPieces(whole, (name) => this.#weights.pieces?.(name, true) ?? null);
    const translated = translate(program);
    const given = translated.values.all.filter((value) => value.kind === 'given');
    await this.#inTurn(async () => await this.#loader.load(given));
    const id = this.#nextId++;
    const planOf = ({ values, results }: Translated) => makePlan(values, results, this.#threads, this.#loader.matrices);
    const plan =
      this.#stepBytes === undefined
        ? fittingPlan(program, planOf(translated), planOf)
        : planWithin(program, planOf(translated), planOf, this.#stepBytes);
    await this.#thread.ask({ kind: 'load', id, plan: { ...plan, steps: encodeSteps(plan.steps) } });
    return this.#compiled(id, {
      inputs: given.flatMap(({ source, shape }) => (source.kind === 'input' ? [{ name: source.name, shape }] : [])),
      outputs: [...program.outputs.keys()],
      parameters: program.layout.length,
      gradients: program.gradients.length > 0 ? program.layout.length : 0,
    });
  }

  /** This is a separate method so that its closures do not keep the graph in memory. */
  #compiled(id: number, signature: Signature): CompiledProgram {
    if (signature.gradients > this.#gradients.length) this.#gradients = sharedFloats(signature.gradients);
    return {
      run: async ({ inputs, parameters, dropout, filling, targets: named }, signal) => {
        expectInputs(inputs, signature.inputs);
        const given = { inputs, parameters: parameters.subarray(0, signature.parameters), dropout, filling };
        const targets = signature.outputs.map((name) => named?.get(name) ?? null);
        const gradients = this.#gradients.subarray(0, signature.gradients);
        const answer = await this.#thread.ask({ kind: 'run', id, given, targets, gradients }, signal);
        const outputs = signature.outputs.map(
          (name, index) => [name, expectDefined(targets[index] ?? answer.outputs?.[index], name)] as const,
        );
        return { outputs: new Map(outputs), gradients };
      },
      dispose: async () => {
        await this.#thread.ask({ kind: 'release', id });
      },
    };
  }

  async dispose(): Promise<void> {
    await this.#thread.end();
  }
}

/** A program's inputs and outputs, and the numbers of values in its parameters and gradients. */
type Signature = {
  readonly inputs: readonly { readonly name: string; readonly shape: Shape }[];
  readonly outputs: readonly string[];
  readonly parameters: number;
  readonly gradients: number;
};
