// Erases letters. The register records an erasure before any file changes, so that the next opening completes it after an interruption or
// a restore.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { commitChange } from '../consent/commit-change.ts';
import { withholdValues } from '../consent/withheld-values.ts';
import { recordChange } from '../history/record-change.ts';
import type { Stores } from '../stores.ts';
import { confirmedCertificates } from '../withdrawal-confirmation.ts';
import { finishErasures } from './finish-erasures.ts';
import type { ErasurePlan } from './plan-erasure.ts';

/** Returns the certificate if a letter was still in use. @throws Failure disk-full, dataset-damaged. */
export async function eraseLetters(data: Stores, { summary, items, withdrawal }: ErasurePlan, atMs: number) {
  const committed = withdrawal && (await commitChange(data, withdrawal, { nowMs: () => atMs }));
  await data.log.use(async (log) => {
    for (const { dataset, rows } of summary.erased)
      await recordChange(
        { vault: data.vault, log },
        {
          action: 'letters.erased',
          role: 'steward',
          outcome: 'done',
          object: { kind: 'dataset', id: dataset },
          counts: { rows },
        },
        { register: items.filter((item) => item.dataset === dataset) },
      );
  });
  await withholdValues(data);
  const damaged = await finishErasures(data);
  if (damaged.length > 0) throw failureFor('dataset-damaged', 'erasureIncomplete', { datasets: damaged });
  const id = committed?.signed?.certificate.id;
  return (await confirmedCertificates(data)).findLast(({ certificate }) => certificate.id === id) ?? null;
}
