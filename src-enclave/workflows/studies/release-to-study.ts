// A study that continues an adapter (`--from`) or validates one (`--validate`) sends it to the server's operator and to all hospitals.
// The adapter therefore leaves through the same checks as an export.

import { rmdir } from 'node:fs/promises';
import { expectDefined } from '../../common/base/expect.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { makeNewFolder } from '../../common/base/new-folder.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import { keepParentLineage } from '../runs/provenance/office-lineage.ts';
import { releaseModel } from '../runs/release/release-model.ts';
import { logAncestors, type LocalRecords } from '../runs/release/withdrawals.ts';

export type StudyRelease = {
  readonly records: LocalRecords;
  /** Receives what the office has to know before it sends the study's files. */
  readonly warn: (warning: string) => void;
};

type NewStudy = { readonly folder: string; readonly terms: StudyTerms; readonly write: () => Promise<void> };

/**
 * Creates the study's folder and writes its files, unless the adapter may not be released.
 * @throws Failure run-exists, and as `releaseModel` does.
 */
export async function releaseToStudy(
  adapter: string,
  { folder, terms, write }: NewStudy,
  options: StudyRelease | undefined,
): Promise<void> {
  if (options === undefined) throw failureFor('not-permitted', 'adapterStudyNotLogged');
  const { records, warn } = options;
  const isContinued = terms.counts?.given === undefined;
  const request = { adapter, format: isContinued ? 'study-from' : 'study-validate', study: terms.id };
  await releaseModel(request, records, async (release) => {
    const { lineage } = expectDefined(release.adapter ?? undefined, 'adapter').provenance;
    await makeNewFolder(folder);
    try {
      await release.log({ sha256: terms.initialAdapter, sizeBytes: terms.adapterBytes });
      if (isContinued)
        await logAncestors(
          records.log,
          { kind: 'study', id: terms.id, rounds: terms.recipe.federation.rounds },
          lineage,
        );
    } catch (error) {
      await rmdir(folder);
      throw error;
    }
    if (isContinued) await keepParentLineage(folder, lineage);
    await write();
    // No model card goes with a study's files.
    for (const risk of release.risks) warn(risk);
  });
}
