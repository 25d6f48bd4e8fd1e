// Writes the files that the ServerApp of a Flower study needs (integrations/flower): the hash of the terms, and the initial adapter in
// PEFT's layout. For synchronous training it also writes the terms, which the coordinator needs.

import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { termsHash } from '../../security/channel/invitation.ts';
import type { Checkpoint } from '../../ml/model/checkpoint.ts';
import type { ModelDefinition } from '../../ml/model/model-definition.ts';
import { studyFiles, type StudyTerms } from '../../common/schemas/study/study.ts';
import { factsOfTerms, saveTrainedAdapter } from '../runs/folder/run-adapter.ts';
import { officeLineage } from '../runs/provenance/office-lineage.ts';
import { withPlainSession } from '../../federation/local/open-model.ts';

type Model = { readonly definition: ModelDefinition; readonly checkpoint: Checkpoint };

/** Writes the subfolder `flower` of a study. @throws Failure disk-full, no-permission. */
export async function writeFlowerStudy(
  study: string,
  terms: StudyTerms,
  { definition, checkpoint }: Model,
  initial: Float32Array,
): Promise<void> {
  const folder = join(study, 'flower');
  const { recipe, model, hospitals, minimumHospitals, title } = terms;
  const { mode, rounds } = recipe.federation;
  // The Flower app copies this folder's cloister.json, and with it the provenance record, to the result of each round.
  const facts = { ...factsOfTerms(terms), lineage: await officeLineage(study, terms) };
  // Flower sends every tensor of the file to the hospitals as a parameter to train.
  const saved = { definition, baseModel: model.name, omitsPlaceholder: true };
  await withPlainSession(checkpoint, definition, (session) =>
    saveTrainedAdapter(folder, { ...saved, session }, facts, initial),
  );
  const told = { schema: 1, terms: termsHash(terms), title, rounds, hospitals: hospitals.length, minimumHospitals };
  const write = (name: string, content: object): Promise<void> =>
    writeFileAtomically(join(folder, name), `${JSON.stringify(content, null, 2)}\n`);
  if (mode === 'steps') await write(studyFiles.terms, terms);
  await write('flower-study.json', {
    ...told,
    officeKey: terms.flower?.officeKey,
    ...(mode === 'steps' && { together: mode }),
    recipe,
  });
}
