// Exports a hospital's copy of a study's adapter from the app.

import { dirname } from 'node:path';
import { dataFolders } from '../../../common/base/data-root.ts';
import type { Saved } from '../../../common/ipc/app-records.ts';
import type { ExportChoice } from '../../../common/schemas/results/export-formats.ts';
import { withParents, type Lineage } from '../../../common/schemas/results/provenance.ts';
import { resultOfHospital } from '../../../common/schemas/results/result-model.ts';
import { progressOf } from '../../../common/schemas/study/study-progress.ts';
import type { StudyRecord } from '../../../common/schemas/study/study-record.ts';
import { trainingOfStudy } from '../../../workflows/runs/provenance/trainings.ts';
import type { LocalRecords } from '../../../workflows/runs/release/withdrawals.ts';
import { runOfStudy } from '../../../workflows/runs/study-permit.ts';
import { eventsOfFolder } from '../../../security/storage/study-events.ts';
import { exportAs, exportAsPeft } from '../export-as.ts';
import { hospitalCardContent } from '../../office/study-card.ts';
import { studyFolder } from '../../../workflows/runs/study-folder.ts';

type Source = { readonly study: StudyRecord; readonly adapter: string; readonly dataRoot: string };

/**
 * Rebuilds the training history of an adapter without a provenance record, from the study's terms. Returns undefined if the study only
 * validated an external adapter, because the terms do not say how that was trained.
 */
async function lineageFromTerms({ study, dataRoot }: Source): Promise<Lineage | undefined> {
  const { id, terms, hospital, agreement } = study;
  if (terms.counts?.given !== undefined) return undefined;
  const { run } = await runOfStudy({ terms, hospital, folder: studyFolder(dataRoot, id) });
  const registered = agreement?.registered ? { dataset: agreement.registered.dataset, run } : null;
  return withParents(trainingOfStudy(terms, { registered, unit: 'unknown' }), null);
}

/**
 * @param as The format of another program. Defaults to PEFT's layout.
 * @throws Failure from `exportAs` or `exportAsPeft`.
 */
export async function exportStudyAdapter(
  source: Source,
  target: { readonly folder: string; readonly records: LocalRecords },
  as: ExportChoice | undefined,
): Promise<Saved> {
  const { id, terms, hospital } = source.study;
  const destination = { ...target, name: `${terms.isSimulated ? 'SIMULATED-' : ''}${terms.id}-${hospital}` };
  const request = { adapter: source.adapter, object: { kind: 'study', id }, fallback: await lineageFromTerms(source) };
  const result = resultOfHospital(source.study, progressOf(await eventsOfFolder(dirname(source.adapter))));
  if (as === undefined)
    return await exportAsPeft(destination, { ...request, card: hospitalCardContent(terms, hospital, result) });
  const storeRoot = dataFolders(source.dataRoot).models;
  return await exportAs(destination, { ...as, ...request, model: terms.model.name, storeRoot });
}
