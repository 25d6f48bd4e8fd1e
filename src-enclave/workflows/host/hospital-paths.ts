// Lists the files that a hospital's process can still access after it confines itself. Its relay needs access to them too, because a child
// process inherits its parent's restrictions.

import { dirname } from 'node:path';
import { dataFolders } from '../../common/base/data-root.ts';
import { readInvitation } from '../../security/channel/invitation.ts';
import type { Places } from '../../security/confinement/landlock.ts';
import { textsIn } from '../../security/confinement/allowed-paths.ts';
import type { HospitalJob } from '../../common/schemas/study/hospital-job.ts';

export function hospitalPlaces(job: HospitalJob): Required<Pick<Places, 'reads' | 'own'>> {
  const { invitation, folder, storeRoot, padFolder, data } = job;
  // The model's name may be the path of a folder.
  const { model } = readInvitation(Buffer.from(invitation)).invitation.terms;
  // The process can open every encrypted file in the vault, but it is given the decryption key of only one.
  const stored = data.dataset === null ? null : dataFolders(dirname(storeRoot)).vault;
  const split = data.split?.kind === 'file' ? data.split.path : null;
  return {
    reads: textsIn([model.name, data.data, data.labelTable, split, stored]),
    own: textsIn([folder, storeRoot, padFolder]),
  };
}
