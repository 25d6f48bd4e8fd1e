// Finds the final model of a study among the results of this computer's study offices, for an office that is not also a hospital.

import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { hasCode } from '../../../common/base/failure.ts';
import { jsonOrNull } from '../../../common/base/json.ts';
import { knownOffices } from '../../../workflows/host/known-offices.ts';
import { officeFolders } from '../../../common/schemas/study/office-work.ts';
import { officeViewSchema } from '../../../common/schemas/study/office.ts';
import { studyFiles } from '../../../common/schemas/study/study.ts';
import { readTerms } from '../../../security/channel/invitation.ts';
import type { StudyAdapter } from '../studies/study-service.ts';

/** Reads the files that office-results.ts writes. A folder that the confined enclave cannot read is skipped. */
async function finalAdapter(dataRoot: string, study: string): Promise<StudyAdapter | null> {
  for (const office of await knownOffices(dataRoot)) {
    const results = join(office, officeFolders.results);
    const ended = await readFile(join(results, 'study-ended.json'), 'utf8').catch(() => '');
    const view = officeViewSchema.safeParse(jsonOrNull(ended)).data;
    const last = view?.study === study ? view.completed.findLast(({ hasAdapter }) => hasAdapter) : undefined;
    if (last === undefined) continue;
    const folder = ['', 'SIMULATED-'].map((mark) => join(results, `${mark}round-${last.round}`)).find(existsSync);
    if (folder === undefined) continue;
    // If the terms do not state the redaction, the office's copy does not record it either.
    const terms = readTerms(await readFile(join(office, studyFiles.terms)));
    return { folder, isRedacted: terms.redactsInputs === undefined };
  }
  return null;
}

/**
 * Returns this hospital's adapter of a study or, if it has none, the study office's.
 * @throws The failure of `ofHospital` if the office has none either.
 */
export async function adapterOfStudy(
  dataRoot: string,
  study: string,
  ofHospital: (id: string) => Promise<StudyAdapter>,
): Promise<StudyAdapter> {
  try {
    return await ofHospital(study);
  } catch (error) {
    const found = hasCode(error, 'study-invalid', 'run-nothing-to-export') ? await finalAdapter(dataRoot, study) : null;
    if (found === null) throw error;
    return found;
  }
}
