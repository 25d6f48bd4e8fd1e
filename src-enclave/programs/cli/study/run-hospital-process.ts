// Runs a hospital's study process from the command that acts as its relay. With a registered dataset, the process runs only while the
// dataset's use is permitted. The outgoing bytes, as counted by both processes, are written to the audit log, and sending stops if that
// fails.

import { dataFolders } from '../../../common/base/data-root.ts';
import { Failure } from '../../../common/base/failure.ts';
import { startAccelerators } from '../../../workflows/host/accelerator-host.ts';
import { startHospital, type HospitalProcessOptions } from '../../../workflows/host/hospital-host.ts';
import { PermittedHospital, type Permit } from '../../../workflows/host/permitted-hospital.ts';
import { openAuditLog, type AuditLog } from '../../../security/ledger/audit-log.ts';
import { EgressLog, egressOf, type CountedBytes } from '../../../security/ledger/egress.ts';
import type { EventListener } from '../../../common/schemas/study/hospital-events.ts';
import { leavingJobSchema } from '../../../common/schemas/study/hospital-job.ts';
import type { AcceleratorChoice } from '../../../workflows/runs/compute/shielded-engine.ts';
import { printable } from '../invocation.ts';
import type { CliContext } from '../cli-context.ts';
import { watchInterrupts } from '../interrupts.ts';
import { keepAwake } from '../keep-awake.ts';

type Shielding = Omit<AcceleratorChoice, 'of'>;

export type TakePartOptions = Pick<
  HospitalProcessOptions,
  'job' | 'grantKey' | 'member' | 'onBytes' | 'onAnswer' | 'makeEvidence'
> & {
  readonly onEvent: EventListener;
  /** The permission to use a registered dataset. Null if the rows come from a file. */
  readonly permit: Permit | null;
  readonly study: string;
  /** The accelerators for shielded training. If absent, the hospital's process computes the frozen layers itself. */
  readonly shielding?: Shielding;
};

/** Returns a handler that forwards what libraries print in the hospital's process to stderr. */
const outputTo =
  ({ stderr }: CliContext) =>
  (line: string): void =>
    void stderr.write(`${printable(line)}\n`);

/**
 * Runs a study process that reads no rows, and waits for it to end.
 * @param study The study under which outgoing bytes are recorded in the audit log. If absent, they are not recorded.
 * @throws Failure cancelled with the message `stopped` if it was interrupted, or the failure that the process reported.
 */
export async function runHospital(
  { study, ...options }: HospitalProcessOptions & { readonly study?: string },
  context: CliContext,
  stopped: string,
): Promise<void> {
  const logOf = (): AuditLog => openAuditLog(dataFolders(context.dataRoot).ledger, context.nowMs);
  const egress = study === undefined ? null : writeEgress(study, logOf(), () => hospital.stop());
  const onCounted = egress === null ? {} : { onCounted: egress.take };
  const hospital = startHospital({ ...options, ...onCounted, onOutput: outputTo(context) });
  const watch = watchInterrupts(context, () => hospital.stop());
  try {
    await hospital.ended;
  } finally {
    watch.stop();
    await egress?.written();
  }
  if (watch.signal.aborted) throw new Failure('cancelled', stopped);
}

/** @throws Failure cancelled if it was interrupted, not-permitted, or the failure that the process reported. */
export async function takePart(
  { permit, study, shielding, ...options }: TakePartOptions,
  context: CliContext,
): Promise<void> {
  await keepAwake();
  const log = openAuditLog(dataFolders(context.dataRoot).ledger, context.nowMs);
  const accelerated = shielding === undefined ? null : await acceleratorsFor(shielding, study, log);
  const counts: Egress[] = [];
  const optionsFor = (isTakingBack: boolean): HospitalProcessOptions => {
    const egress = writeEgress(study, log, () => hospital.stop());
    counts.push(egress);
    return {
      ...options,
      ...(isTakingBack && {
        job: leavingJobSchema.strip().parse({ ...options.job, isLeaving: true, takesBack: true }),
      }),
      ...(accelerated !== null && { openAccelerators: accelerated.open }),
      onOutput: outputTo(context),
      onCounted: egress.take,
    };
  };
  const hospital = permit === null ? startHospital(optionsFor(false)) : new PermittedHospital({ permit, optionsFor });
  const watch = watchInterrupts(context, () => {
    context.stderr.write('Stopping after this step. Run the same command to resume.\n');
    hospital.stop();
  });
  try {
    await hospital.ended;
  } catch (error) {
    if (error instanceof Failure && error.code === 'accelerator-wrong') await accelerated?.refused();
    throw error;
  } finally {
    watch.stop();
    for (const { written } of counts) await written();
  }
  if (watch.signal.aborted)
    throw new Failure('cancelled', 'Stopped. Progress is saved; run the same command to resume.');
}

/**
 * Returns the bytes that this computer has sent in a study, including those before it resumed.
 * @param sentNow The bytes of this invocation, which stand in if the audit log cannot be read.
 */
export async function sentInStudy(
  study: string,
  sentNow: number,
  { dataRoot }: Pick<CliContext, 'dataRoot'>,
): Promise<number> {
  const logged = await egressOf(dataFolders(dataRoot).ledger).catch(() => []);
  return Math.max(sentNow, logged.find((one) => one.study === study)?.relayTotal ?? 0);
}

type Egress = {
  readonly take: (counted: CountedBytes) => Promise<void>;
  /** Resolves once all counts are in the audit log. @throws The error that prevented writing them. */
  readonly written: () => Promise<void>;
};

/**
 * Writes the counts of outgoing bytes to the audit log, in order.
 * @param stop Called if a write fails, because nothing more may be sent then.
 */
function writeEgress(study: string, log: AuditLog, stop: () => void): Egress {
  const egress = new EgressLog(study, log);
  let written: Promise<void> = Promise.resolve();
  return {
    take: async (counted) => {
      written = written.then(async () => await egress.take(counted));
      written.catch(stop);
      await written;
    },
    written: async () => await written,
  };
}

/** Returns functions that open accelerators for a study's process, and that log an accelerator which returned a wrong result. */
async function acceleratorsFor(choice: Shielding, study: string, log: AuditLog) {
  const { logRefused, openAccelerators } = await import('../../../workflows/runs/compute/shielded-engine.ts');
  return {
    open: async () => await openAccelerators({ start: startAccelerators, log }, { ...choice, of: { study } }),
    refused: async () => await logRefused(log, { study }),
  };
}
