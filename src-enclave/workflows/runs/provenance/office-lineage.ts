// The lineage of a study's model as its office knows it. The terms only name the parent adapter (`study --from`), so the office keeps
// the parent's lineage in the study's folder.

import { join } from 'node:path';
import { writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { jsonOrNull } from '../../../common/base/json.ts';
import { readTextIfThere } from '../../../common/base/read-if-exists.ts';
import { lineageSchema, withParents, type Lineage } from '../../../common/schemas/results/provenance.ts';
import type { StudyTerms } from '../../../common/schemas/study/study.ts';
import { trainingOfStudy } from './trainings.ts';

const fileName = 'parent-lineage.json';

export async function keepParentLineage(study: string, parents: Lineage): Promise<void> {
  await writeFileAtomically(join(study, fileName), `${JSON.stringify(parents, null, 2)}\n`);
}

/** Returns the lineage of a study's model. The parent is marked as unknown if the folder does not hold its lineage. */
export async function officeLineage(study: string, terms: StudyTerms): Promise<Lineage> {
  const parents = lineageSchema.safeParse(jsonOrNull((await readTextIfThere(join(study, fileName))) ?? ''));
  return withParents(trainingOfStudy(terms, null), parents.data ?? null);
}
