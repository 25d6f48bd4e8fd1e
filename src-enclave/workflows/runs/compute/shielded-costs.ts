// Measures the overhead of shielding on this computer. The same training step runs with and without shielding in turn, so that background
// load affects all variants equally. The texts are synthetic, but the model and its shapes are real.

import { expectDefined } from '../../../common/base/expect.ts';
import { createRandom } from '../../../common/base/random.ts';
import type { CompiledProgram } from '../../../ml/engine/executor.ts';
import { noCosts, type ShieldingCosts } from '../../../ml/engine/shielded/exchanger.ts';
import type { ShieldedExecutor } from '../../../ml/engine/shielded/shielded-executor.ts';
import { cpuExecutor } from '../../../ml/engine/processor-executor.ts';
import type { Accelerators } from '../../host/accelerator-host.ts';
import { withInt8Rows } from '../../../ml/model/weights/int8-store.ts';
import { weightSource } from '../../../ml/model/weights/weight-source.ts';
import { plainReading } from '../../../common/options/reading.ts';
import type { Arithmetic } from '../../../common/schemas/results/run-plan.ts';
import type { TrainOptions } from '../../../common/options/run-options.ts';
import { batchInputs } from '../../../ml/training/batching/collate.ts';
import { ModelSession } from '../../../ml/training/model-session.ts';
import { expectRoom } from '../plan/choose-reading.ts';
import { chooseArithmetic } from './model-computing.ts';
import { createShieldedExecutor } from './shielded-engine.ts';
import { withPooling } from '../choose-pooling.ts';
import { defineModel, initialParameters, openNamedModel } from '../run-model.ts';
import { kindOf } from '../../../ml/tasks/index.ts';
import { engineThreads } from '../../../ml/engine/engine-threads.ts';

/**
 * The variants to measure. `plain` is unshielded, `book` uses one accelerator and prepares the one-time pads in a local thread, and
 * `two-accelerators` gives that work to a second accelerator. `ready` is like `book`, but the pads are prepared before the step and that
 * time is reported separately.
 */
export type CostKind = 'plain' | 'ready' | 'book' | 'two-accelerators';

type StepCost = ShieldingCosts & {
  readonly kind: CostKind;
  /** The time of a step. This and the inherited costs are medians over the steps. */
  readonly milliseconds: number;
  /** The step's time divided by the time of the unshielded step. */
  readonly ratio: number;
  /** The CPU time of all threads of this process, including precomputed pads. It excludes the accelerators. */
  readonly enclaveCpuMs: number;
};

export type CostTable = {
  readonly model: string;
  readonly accelerator: string;
  /** The arithmetic of the unshielded step. */
  readonly arithmetic: Arithmetic;
  readonly batch: number;
  readonly tokens: number;
  readonly steps: number;
  readonly threads: number;
  readonly rows: readonly StepCost[];
};

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;

type CostRequest = {
  readonly steps: number;
  readonly kinds: readonly CostKind[];
  /** Starts accelerators on this computer. @throws Failure accelerator-failed. */
  readonly start: (count: number, threads: number) => Promise<Accelerators>;
};

type Subject = { readonly step: CompiledProgram & { prepare?(): Promise<void> }; readonly costs: ShieldingCosts };

/**
 * Times each variant. A BERT model gets a classification head, and any other model a language-model head.
 * @param options The same options as for a training run. @throws Failure.
 */
export async function measureShieldedCosts(
  options: TrainOptions,
  { steps, kinds, start }: CostRequest,
): Promise<CostTable> {
  const { model, batch, storeRoot } = options;
  const tokens = options.maxTokens ?? plainReading.maxTokens;
  const checkpoint = await openNamedModel(storeRoot, model, options.weights);
  const task = checkpoint.config.modelType === 'bert' ? 'pair' : 'generation';
  const definition = defineModel(checkpoint, withPooling(checkpoint, options), { task, classes: 2 });
  expectRoom(definition, { maxTokens: tokens });
  const arithmetic = options.arithmetic === 'auto' ? await chooseArithmetic(checkpoint, options) : options.arithmetic;
  const threads = engineThreads(options, checkpoint.config);
  const host = await start(kinds.includes('two-accelerators') ? 2 : 1, threads);
  const shielded = (count: number): ShieldedExecutor =>
    createShieldedExecutor(weightSource(withInt8Rows(checkpoint.weights)), {
      threads,
      addresses: host.addresses.slice(0, count),
    });
  // Only the requested variants get an executor, so that the memory of a single variant can be measured.
  const book = kinds.includes('book') || kinds.includes('ready') ? shielded(1) : null;
  const two = kinds.includes('two-accelerators') ? shielded(2) : null;
  // The other variants take their turns between this executor's steps, so idle sessions must be kept for longer than usual.
  const plain = kinds.includes('plain')
    ? cpuExecutor(arithmetic, weightSource(checkpoint.weights), { threads, sleepAfterMs: 60_000 })
    : null;
  try {
    const random = createRandom(options.seed, 'costs');
    const texts = Array.from({ length: batch }, () => ({
      ids: Array.from({ length: tokens }, () => random.integer(checkpoint.config.vocabSize)),
      typeIds: Array.from({ length: tokens }, () => 0),
      target: kindOf(task).anyTarget(tokens),
    }));
    const session = new ModelSession(definition, expectDefined(plain ?? book ?? two, 'executor'));
    const { bucket, inputs } = batchInputs(texts, session.shape(batch), batch);
    const program = definition.program(bucket, 'train');
    const parameters = initialParameters(definition, options.seed, checkpoint);
    const inBook = book && { step: await book.compile(program), costs: book.costs };
    const subjects: Readonly<Record<CostKind, Subject | null>> = {
      plain: plain && { step: await plain.compile(program), costs: noCosts() },
      ready: inBook,
      book: inBook,
      'two-accelerators': two && { step: await two.compile(program), costs: two.costs },
    };
    const measured = new Map<CostKind, { milliseconds: number; cpuMs: number; costs: ShieldingCosts }[]>();
    for (let step = 0; step <= steps; step++)
      for (const kind of kinds) {
        const subject = expectDefined(subjects[kind], kind);
        const usage = process.cpuUsage();
        if (kind === 'ready') await subject.step.prepare?.();
        const startedMs = performance.now();
        await subject.step.run({ inputs, parameters, dropout: { seed: options.seed, step } });
        const milliseconds = performance.now() - startedMs;
        const { user, system } = process.cpuUsage(usage);
        const cpuMs = (user + system) / 1000;
        // The first step of each variant is a warm-up and is not counted.
        if (step > 0)
          measured.set(kind, [...(measured.get(kind) ?? []), { milliseconds, cpuMs, costs: { ...subject.costs } }]);
        Object.assign(subject.costs, noCosts());
      }
    const plainMs = median((measured.get('plain') ?? []).map(({ milliseconds }) => milliseconds));
    const rows = [...measured].map(([kind, taken]): StepCost => {
      const middle = (of: (one: (typeof taken)[number]) => number): number => median(taken.map(of));
      const milliseconds = middle((one) => one.milliseconds);
      return {
        kind,
        milliseconds,
        ratio: milliseconds / plainMs,
        enclaveCpuMs: middle(({ cpuMs }) => cpuMs),
        exchanges: middle(({ costs }) => costs.exchanges),
        bytesOut: middle(({ costs }) => costs.bytesOut),
        bytesIn: middle(({ costs }) => costs.bytesIn),
        multiplyAdds: middle(({ costs }) => costs.multiplyAdds),
        maskingMs: middle(({ costs }) => costs.maskingMs),
        preparingMs: middle(({ costs }) => costs.preparingMs),
        waitingMs: middle(({ costs }) => costs.waitingMs),
      };
    });
    const accelerator = (book ?? two)?.acceleratorName ?? '';
    return { model: checkpoint.name, accelerator, arithmetic, batch, tokens, steps, threads, rows };
  } finally {
    await Promise.all([plain?.dispose(), book?.dispose(), two?.dispose()]);
    await host.stop();
    checkpoint.close();
  }
}
