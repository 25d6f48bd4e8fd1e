// The engine of a shielded run: our own kernels in this process, and accelerators elsewhere for the frozen linears.

import { createExecutor } from '../../engine/choose-engine.ts';
import type { Executor, WeightSource } from '../../engine/executor.ts';
import { Accelerator } from '../../engine/shielded/accelerator.ts';
import type { OnMisbehaviour } from '../../engine/shielded/exchanger.ts';
import { RingThread } from '../../engine/shielded/ring-thread.ts';
import { ShieldedExecutor } from '../../engine/shielded/shielded-executor.ts';
import type { Accelerators } from '../../host/accelerator-host.ts';
import type { AuditLog } from '../../ledger/audit-log.ts';
import { weightSource } from '../../model/weights/weight-source.ts';
import { auditName, type AuditEvent } from '../../protocol/datasets/audit-event.ts';
import type { MaskMode } from '../../protocol/results/run-events.ts';
import { openPlainEngine, type OpenEngine } from './run-engine.ts';

type ShieldingParts = {
  /** Starts accelerators on this computer. @throws Failure accelerator-failed. */
  readonly start: (count: number, threads: number) => Promise<Accelerators>;
  /** Where a process without a network reaches those of other computers. */
  readonly relayed?: ReadonlyMap<string, string>;
  /** Is told of accelerators that a person named, and of one that was caught. */
  readonly log: Pick<AuditLog, 'append'>;
};

type ComputedFor = Pick<AuditEvent, 'object' | 'study'>;

export type AcceleratorChoice = {
  readonly threads: number;
  readonly masks: MaskMode;
  /** Where they listen; none: they are started here. */
  readonly named: readonly string[];
  readonly of: ComputedFor;
};

/** @throws Failure accelerator-failed. */
export async function openAccelerators(
  { start, log, relayed }: ShieldingParts,
  { threads, masks, named, of }: AcceleratorChoice,
): Promise<Accelerators> {
  if (named.length === 0) return await start(masks === 'book' ? 1 : 2, threads);
  await logUsed(log, of, named);
  return { addresses: named.map((address) => relayed?.get(address) ?? address), stop: async () => undefined };
}

/** Writes down where accelerators are, before they are used. What cannot be logged is not done: it may be another computer. */
export async function logUsed(
  log: Pick<AuditLog, 'append'>,
  of: ComputedFor,
  addresses: readonly string[],
): Promise<void> {
  await log.append({
    action: 'accelerator.used',
    role: 'researcher',
    outcome: 'done',
    ...of,
    ids: namedFrom('address', addresses.map(auditName)),
  });
}

/** Writes down that an accelerator gave a wrong answer. @param layers Of the model, as far as they are known. */
export async function logRefused(
  log: Pick<AuditLog, 'append'>,
  of: ComputedFor,
  layers: readonly string[] = [],
): Promise<void> {
  await log.append({
    action: 'accelerator.refused',
    role: 'system',
    outcome: 'refused',
    ...of,
    ids: namedFrom('layer', layers),
  });
}

type ExecutorChoice = {
  readonly threads: number;
  /** One, or a second that multiplies the masks. */
  readonly addresses: readonly string[];
  readonly onMisbehaviour?: OnMisbehaviour;
};

/** For what stays inside: the kernels of int16, for their attention. No frozen matrix reaches them. */
export const innerExecutor = (weights: WeightSource, threads: number): Executor =>
  createExecutor({ engine: 'onnx', arithmetic: 'int16' }, weights, threads);

/** What goes wrong with an accelerator is told by the first program. */
export function createShieldedExecutor(
  weights: WeightSource,
  { threads, addresses: [first = '', second], onMisbehaviour }: ExecutorChoice,
): Executor {
  return new ShieldedExecutor({
    weights,
    inner: innerExecutor(weights, threads),
    accelerator: new Accelerator(first),
    masks: second === undefined ? new RingThread(threads) : new Accelerator(second),
    ...(onMisbehaviour === undefined ? {} : { onMisbehaviour }),
  });
}

export function anyEngine(parts: ShieldingParts): OpenEngine {
  return async (checkpoint, choice) => {
    const { threads, shielding: masks, accelerator: named, run } = choice;
    if (masks === null) return await openPlainEngine(checkpoint, choice);
    const of = run === undefined ? {} : { object: { kind: 'run', id: run } };
    const { addresses, stop } = await openAccelerators(parts, { threads, masks, named, of });
    const executor = createShieldedExecutor(weightSource(checkpoint.weights), {
      threads,
      addresses,
      onMisbehaviour: async (layers) => await logRefused(parts.log, of, layers),
    });
    return {
      executor,
      dispose: async () => {
        await executor.dispose();
        await stop();
      },
    };
  };
}

/** `layer1`, `layer2` … */
function namedFrom(name: string, values: readonly string[]): Record<string, string> {
  return Object.fromEntries(values.map((value, index) => [`${name}${index + 1}`, value]));
}
