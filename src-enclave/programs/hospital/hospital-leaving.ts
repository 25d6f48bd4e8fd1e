// Tells the server that a hospital has left, so that no round waits for it. The server's attestation is checked as usual, and the process
// retries until the server has stored the departure and, in a split study, deleted the hospital's hidden states. A hospital whose
// permission has ended (`takesBack`) stays enrolled and only has its hidden states deleted.

import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { readInvitation } from '../../security/channel/invitation.ts';
import { expectPrimitives } from '../../security/channel/self-test.ts';
import { leaving } from '../../federation/participants/leaving.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import type { LeavingJob } from '../../common/schemas/study/hospital-job.ts';
import type { WaitNote } from '../../common/schemas/study/study.ts';
import { hiddenStatesFolder, removeParts } from '../../security/storage/sent-states.ts';
import { gateWithoutRows } from './disclosure-gate.ts';
import type { HospitalSurroundings } from './hospital-enclave.ts';
import { HospitalFolder } from './hospital-folder.ts';
import { hospitalLink, toHospitalEvent, type Route } from './hospital-link.ts';
import { writeLeft } from './hospital-status-file.ts';
import { HospitalConnection } from './hospital-connection.ts';
import { leaveSplit, takeBack } from './split-part.ts';
import { leaveValidation } from '../../federation/counts/count-part.ts';
import type { FolderKey } from '../../common/base/sealed-bytes.ts';
import { hasCode } from '../../common/base/failure.ts';

const seedsRemain =
  'The stored data is locked, so the encrypted seeds of secure aggregation stay in the study’s folder. To delete them, remove the folder after leaving.';

/** @throws Failure if the user must decide something; the signal's reason if it is stopped. */
export async function notifyLeaving(
  job: LeavingJob,
  { emit, log, signal, ...route }: Route & Pick<HospitalSurroundings, 'emit' | 'log' | 'signal'>,
  key: FolderKey | null = null,
): Promise<void> {
  expectPrimitives();
  const checked = readInvitation(Buffer.from(job.invitation, 'utf8'), job.officeKey);
  const { invitation, termsHash } = checked;
  const folder = await HospitalFolder.open(job.folder, checked, new Date(), {
    key,
    needsSecrets: false,
    others: [job.padFolder],
  });
  const tell = async (event: HospitalEvent): Promise<void> => {
    const atMs = Date.now();
    await folder.append(event, atMs);
    emit(event, atMs);
  };
  let told: Pick<WaitNote, 'participation' | 'standing'> = {};
  const states = join(folder.path, hiddenStatesFolder);
  const leave = invitation.validates
    ? leaveValidation
    : invitation.terms.recipe.federation.mode !== 'split'
      ? leaving({ id: invitation.hospital, termsHash })
      : leaveSplit;
  try {
    // Delete the local copies first, whether or not the server can be reached.
    await removeParts(states);
    if (job.takesBack !== true)
      await folder.deleteSecrets().catch(async (error: unknown) => {
        if (!hasCode(error, 'vault-locked')) throw error;
        await tell({ kind: 'status', message: seedsRemain });
      });
    const connection = new HospitalConnection<never, void>({
      ...hospitalLink(invitation, job, folder, route),
      gate: gateWithoutRows(invitation, log),
      // Leaving must not require approval of the server's current software.
      expectApproved: async () => {},
      onWaiting: ({ participation, standing }) => {
        told = { ...told, ...(participation && { participation }), ...(standing && { standing }) };
      },
      takePart: job.takesBack === true ? (transport, ended) => takeBack(transport, termsHash, ended) : leave,
    });
    for await (const event of connection.run(signal))
      switch (event.kind) {
        case 'connecting':
        case 'offline':
        case 'refused':
        case 'verified':
        case 'pad-burned':
          await tell(toHospitalEvent(event));
          break;
        case 'announced':
          await tell(event);
          break;
        case 'round-completed': {
          const { round, hospitals, loss, adapterHash } = event;
          await tell({ kind: 'published', round, hospitals, loss, adapterHash });
          break;
        }
        case 'notice':
          await tell({ kind: 'status', message: event.message });
          break;
        case 'training':
        case 'warning':
        case 'contributed':
        case 'waiting':
      }
    await rm(states, { recursive: true, force: true });
    if (job.takesBack === true) return;
    await tell({ kind: 'left', ...told });
    await writeLeft(folder.path, invitation);
  } finally {
    await folder.close();
  }
}
