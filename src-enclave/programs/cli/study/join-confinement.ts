// Confines `cloister join` before it starts the hospital's process. docs/security.md says what this relay can still do.

import { dirname, join } from 'node:path';
import { dataFolders } from '../../../common/base/data-root.ts';
import { hospitalPlaces } from '../../../workflows/host/hospital-paths.ts';
import type { HospitalJob } from '../../../common/schemas/study/hospital-job.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { studyEventsFile } from '../../../security/storage/study-events.ts';
import type { Invocation } from '../invocation.ts';
import { providerOptionsOf } from '../server/evidence-flags.ts';

/** @param stored Null if the rows come from a file. */
export async function confineJoin(
  job: HospitalJob,
  stored: Pick<HospitalData, 'datasets'> | null,
  { given, context }: Invocation,
): Promise<void> {
  const { ledger, vault, simulatedMembers } = dataFolders(context.dataRoot);
  const { reads, own } = hospitalPlaces(job);
  const { tpm, tsmFolder, collateralFiles } = providerOptionsOf(given);
  const evidence = given['evidence'] === 'tsm' ? [tsmFolder] : given['evidence'] === 'tpm' && tpm ? [tpm] : [];
  await context.confineRelay?.({
    // An operator replaces collateral files while the study runs, and a rule for the old file would not cover the new one.
    reads: [...reads, ...collateralFiles.map(dirname), ...(stored === null ? [] : eventsOfStudies(stored))],
    own: [...own, ...evidence, ...(stored === null ? [] : [vault])],
    made: [ledger, job.folder, job.storeRoot, simulatedMembers],
  });
}

/** A withdrawal certificate may name several studies, and is confirmed from the events of each. */
function eventsOfStudies({ datasets }: Pick<HospitalData, 'datasets'>): readonly string[] {
  const uses = datasets.names().flatMap((name) => datasets.placesOf(name));
  return uses.flatMap(({ kind, folder }) =>
    kind === 'join' && folder !== null ? [join(folder, studyEventsFile)] : [],
  );
}
