// Continues a study after a departure for the app, using the code of `cloister office continue`.

import { dataFolders } from '../../common/base/data-root.ts';
import type { Wording } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { OfficeWork } from '../../common/schemas/study/office-work.ts';
import { readOfficeFolder, unlocked } from '../../federation/server/office-folder.ts';
import { openAuditLog } from '../../security/ledger/audit-log.ts';
import { continueStudy } from '../../workflows/studies/continue-study.ts';
import { planStudy } from '../cli/study/study-choices.ts';

/** Returns what the office has to know about the new study. @throws Failure as for `continueStudy`. */
export async function continueForApp(
  { earlier, view, folder, dataRoot }: Extract<OfficeWork, { kind: 'continue' }>,
  cores: number,
): Promise<Wording[]> {
  const before = await unlocked(readOfficeFolder(earlier.folder), earlier.passphrase);
  // The app cannot give a running server the books of a further study.
  if (before.terms.channel === 'pad')
    throw failureFor('option-invalid', 'continueNeedsPads', { folder: earlier.folder });
  const { models: storeRoot, ledger } = dataFolders(dataRoot);
  // This process never opens the stored data, so it passes on no model that has to be checked against it.
  const refuse = (): never => {
    throw failureFor('not-permitted', 'continueNeedsStoredData', { folder: earlier.folder });
  };
  const records = { log: openAuditLog(ledger, () => Date.now()), reconcile: refuse, lookUp: refuse };
  const warnings: string[] = [];
  const { notes } = await continueStudy(before, folder, {
    fetchView: async () => await Promise.resolve(view),
    plan: async (flags, labels, form) => await planStudy(flags, { cores, storeRoot }, labels, form && { form }),
    release: { records, warn: (warning) => warnings.push(warning) },
  });
  return [...notes, ...warnings];
}
