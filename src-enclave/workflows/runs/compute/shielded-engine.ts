// Opens the engine of a shielded run. The frozen linear layers run on external accelerators, and everything else runs on our own kernels in
// this process.

import { createExecutor } from '../../../ml/engine/choose-engine.ts';
import type { WeightSource } from '../../../ml/engine/executor.ts';
import { Accelerator } from '../../../ml/engine/shielded/accelerator.ts';
import type { OnMisbehaviour } from '../../../ml/engine/shielded/exchanger.ts';
import { sharingThreads } from '../../../ml/engine/shielded/multiplier.ts';
import { RingThread } from '../../../ml/engine/shielded/ring-thread.ts';
import { ShieldedExecutor } from '../../../ml/engine/shielded/shielded-executor.ts';
import type { Accelerators } from '../../host/accelerator-host.ts';
import type { AuditLog } from '../../../security/ledger/audit-log.ts';
import { weightSource } from '../../../ml/model/weights/weight-source.ts';
import { auditName, type AuditEvent } from '../../../common/schemas/datasets/audit-event.ts';
import type { MaskMode } from '../../../common/schemas/results/run-plan.ts';
import { openPlainEngine, type OpenEngine } from './run-engine.ts';
import { engineThreads } from '../../../ml/engine/engine-threads.ts';

type ShieldingParts = {
  /** Starts accelerators on this computer. @throws Failure accelerator-failed. */
  readonly start: (count: number, threads: number) => Promise<Accelerators>;
  /** Maps the address of a remote accelerator to the relay address through which a process without network access reaches it. */
  readonly relayed?: ReadonlyMap<string, string>;
  /** The audit log. It records the use of accelerators that the user named, and any accelerator that returns a wrong result. */
  readonly log: Pick<AuditLog, 'append'>;
};

type ComputedFor = Pick<AuditEvent, 'object' | 'study'>;

export type AcceleratorChoice = {
  readonly threads: number;
  readonly masks: MaskMode;
  /** The accelerator addresses that the user gave. If the list is empty, accelerators are started on this computer. */
  readonly named: readonly string[];
  readonly of: ComputedFor;
};

/** Starts local accelerators, or logs and returns those that the user named. @throws Failure accelerator-failed. */
export async function openAccelerators(
  { start, log, relayed }: ShieldingParts,
  { threads, masks, named, of }: AcceleratorChoice,
): Promise<Accelerators> {
  if (named.length === 0) return await start(masks === 'book' ? 1 : 2, threads);
  await logUsed(log, of, named);
  return { addresses: named.map((address) => relayed?.get(address) ?? address), stop: async () => undefined };
}

/** Logs the accelerators' addresses before they are used. They may be on other computers, so they must not be used if logging fails. */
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
    ids: numberedKeys('address', addresses.map(auditName)),
  });
}

/** Logs that an accelerator returned a wrong result. @param layers The affected layers of the model, if they are known. */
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
    ids: numberedKeys('layer', layers),
  });
}

type ExecutorChoice = {
  readonly threads: number;
  /** The address of the accelerator, optionally followed by that of a second one, which multiplies the one-time pads. */
  readonly addresses: readonly string[];
  readonly onMisbehaviour?: OnMisbehaviour;
};

/** Creates a shielded executor. A problem with an accelerator is reported not here, but by the first program that runs. */
export function createShieldedExecutor(
  weights: WeightSource,
  { threads, addresses: [first = '', second], onMisbehaviour }: ExecutorChoice,
): ShieldedExecutor {
  return new ShieldedExecutor({
    weights,
    // The work that stays in this process uses the int16 kernels for their attention.
    inner: createExecutor({ engine: 'onnx', arithmetic: 'int16' }, weights, threads),
    accelerator: new Accelerator(first),
    masks: second === undefined ? new RingThread(sharingThreads(threads)) : new Accelerator(second),
    readsInside: second === undefined,
    ...(onMisbehaviour === undefined ? {} : { onMisbehaviour }),
  });
}

export function anyEngine(parts: ShieldingParts): OpenEngine {
  return async (checkpoint, choice) => {
    const { shielding: masks, accelerator: named, run } = choice;
    if (masks === null) return await openPlainEngine(checkpoint, choice);
    const threads = engineThreads(choice, checkpoint.config);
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

/** Returns the values under numbered keys, such as `layer1` and `layer2`. */
function numberedKeys(name: string, values: readonly string[]): Record<string, string> {
  return Object.fromEntries(values.map((value, index) => [`${name}${index + 1}`, value]));
}
