// A hospital's process in a study, from the command that is its relay; with a registered dataset, for as long as that permits.
// What left is written into the audit log as both counted it; where that cannot be written, nothing more leaves.

import { dataFolders } from '../base/data-root.ts';
import { Failure } from '../base/failure.ts';
import { startAccelerators } from '../host/accelerator-host.ts';
import { startHospital, type HospitalProcessOptions } from '../host/hospital-host.ts';
import { PermittedHospital, type Permit } from '../host/permitted-hospital.ts';
import { openAuditLog, type AuditLog } from '../ledger/audit-log.ts';
import { EgressLog, type CountedBytes } from '../ledger/egress.ts';
import type { HospitalEvent } from '../protocol/study/hospital-events.ts';
import { leavingJobSchema } from '../protocol/study/hospital-job.ts';
import type { AcceleratorChoice } from '../runs/compute/shielded-engine.ts';
import { printable } from './asked.ts';
import type { CliContext } from './cli-context.ts';
import { watchInterrupts } from './interrupts.ts';
import { keepAwake } from './keep-awake.ts';

type Shielding = Omit<AcceleratorChoice, 'of'>;

export type TakePartOptions = Pick<HospitalProcessOptions, 'job' | 'onBytes' | 'onAnswer' | 'makeEvidence'> & {
  /** `atMs`: of an earlier start where it is before this one. */
  readonly onEvent: (event: HospitalEvent, atMs: number) => void;
  /** Null: the rows are of a file. */
  readonly permit: Permit | null;
  readonly study: string;
  /** Left out: the hospital's process computes the frozen layers itself. */
  readonly shielding?: Shielding;
};

/** What libraries print in a hospital's process. */
const outputTo =
  ({ stderr }: CliContext) =>
  (line: string): void =>
    void stderr.write(`${printable(line)}\n`);

/**
 * A process without rows, to its end.
 * @param study Whose log of what left it is written into; left out: none.
 * @throws Failure cancelled with `stopped` when it was interrupted, and what the process said.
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

/** @throws Failure cancelled when it was interrupted, not-permitted, and what the process said. */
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
    context.stderr.write('Stopping after this step. The same command goes on from there.\n');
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
    throw new Failure('cancelled', 'Stopped. Run the same command again to go on; nothing is lost.');
}

type Egress = {
  readonly take: (counted: CountedBytes) => Promise<void>;
  /** Resolves once all of it is in the log. @throws what kept it from there. */
  readonly written: () => Promise<void>;
};

/** @param stop Called where it cannot be written: then nothing more may leave. */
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

/** Opens accelerators for a study's process, and writes down one that was caught. */
async function acceleratorsFor(choice: Shielding, study: string, log: AuditLog) {
  const { logRefused, openAccelerators } = await import('../runs/compute/shielded-engine.ts');
  return {
    open: async () => await openAccelerators({ start: startAccelerators, log }, { ...choice, of: { study } }),
    refused: async () => await logRefused(log, { study }),
  };
}
