// Implements `cloister flower-steps`, which the Flower app starts for a study with synchronous training. For each input line of JSON with
// the nodes' responses, it writes one line with the messages to send to them.

import { existsSync } from 'node:fs';
import { copyFile, mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { z } from 'zod';
import { writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { systemClock as clock } from '../../../common/base/clock.ts';
import { Failure } from '../../../common/base/failure.ts';
import { takeFolder } from '../../../common/base/folder-lock.ts';
import { readTerms } from '../../../security/channel/invitation.ts';
import { adapterHash } from '../../../federation/shared/adapter-hash.ts';
import { packFrames, unpackFrames } from '../../../federation/flower/carried-frames.ts';
import { requiredSchema } from '../../../ml/model/adapters/sidecar-versions.ts';
import { writeDecision } from '../../../ml/model/adapters/decision-file.ts';
import { wordFileName, writeWordHead } from '../../../ml/model/adapters/word-file.ts';
import { floatTensors, readSafetensorsFile, writeSafetensorsFile } from '../../../ml/model/weights/safetensors-file.ts';
import { provenanceSchema, withFineTuning } from '../../../common/schemas/results/provenance.ts';
import { studyFiles } from '../../../common/schemas/study/study.ts';
import { StudyDatabase, studyDatabaseFile } from '../../../federation/server/study-database.ts';
import { readNamedFile } from '../../../federation/server/study-files.ts';
import { FlowerSteps } from '../../../workflows/studies/flower-steps.ts';
import { unpackModel, fineTuningIn, type PublishedModel } from '../../../ml/training/linear/published-model.ts';
import type { Invocation } from '../invocation.ts';
import type { FineTuning } from '../../../common/schemas/results/kept-model.ts';
import { listsTerms } from '../../../ml/model/heads/word-head.ts';

const [adapterFile, configFile, sidecarFile] = ['adapter_model.safetensors', 'adapter_config.json', 'cloister.json'];

const newsSchema = z.strictObject({
  online: z.array(z.string()),
  answers: z.array(z.strictObject({ node: z.string(), frames: z.string() })),
});

/** Saves a round's adapter in PEFT format, together with its word head, its decision rule and the metadata files of the initial adapter. */
async function saveRound(
  study: string,
  folder: string,
  { adapter, words, decision, keptRound }: PublishedModel,
  fineTuning: FineTuning | undefined,
): Promise<void> {
  await mkdir(folder, { recursive: true });
  if (existsSync(join(study, configFile))) await copyFile(join(study, configFile), join(folder, configFile));
  await writeSafetensorsFile(join(folder, adapterFile), adapter, { format: 'pt' });
  await writeWordHead(folder, words);
  await writeDecision(folder, decision);
  const sidecar = z
    .looseObject({ schema: z.int(), provenance: provenanceSchema.optional() })
    .parse(JSON.parse(await readFile(join(study, sidecarFile), 'utf8')));
  const { provenance: first } = sidecar;
  const provenance = first && {
    ...first,
    lineage: withFineTuning(first.lineage, fineTuning, keptRound),
    revealsText: [...first.revealsText, ...(listsTerms(words) ? [wordFileName] : [])],
  };
  const described = { ...sidecar, schema: requiredSchema(sidecar, words), ...(words && { words: true }), provenance };
  await writeFileAtomically(join(folder, sidecarFile), `${JSON.stringify(described, null, 2)}\n`);
}

/** Coordinates the study until standard input ends. @throws Failure. */
export async function flowerSteps(study: string, out: string, { context }: Invocation): Promise<void> {
  const terms = readTerms(
    readNamedFile(join(study, studyFiles.terms), 'in the “flower” folder of a study with synchronous training'),
  );
  const initialAdapter = floatTensors(readSafetensorsFile(join(study, adapterFile)));
  if (
    terms.flower === undefined ||
    terms.recipe.federation.mode !== 'steps' ||
    adapterHash(initialAdapter) !== terms.initialAdapter
  )
    throw new Failure(
      'study-invalid',
      `${study} is not the “flower” folder that cloister study creates for a study with synchronous training.`,
    );
  await mkdir(out, { recursive: true });
  const lock = await takeFolder(
    out,
    'Another run of this Flower app is using the output folder. Stop that run first.',
    15_000,
  );
  const database = StudyDatabase.open(join(out, studyDatabaseFile));
  const steps = new FlowerSteps({ terms, initialAdapter, folder: out, database, clock });
  let savedRound = 0;
  try {
    for await (const line of createInterface({ input: process.stdin })) {
      const { online, answers } = newsSchema.parse(JSON.parse(line));
      const carried = answers.map(({ node, frames }) => ({
        node,
        frames: unpackFrames(Buffer.from(frames, 'base64')),
      }));
      const messages = steps
        .exchange(online, carried)
        .map(({ node, frames }) => ({ node, frames: Buffer.from(packFrames(frames)).toString('base64') }));
      const { coordinator, state } = steps.rounds;
      if (state.round - 1 > savedRound)
        await saveRound(
          study,
          join(out, `round-${state.round - 1}`),
          unpackModel(coordinator.adapter, terms.recipe.labels.length),
          fineTuningIn(terms, coordinator.adapter),
        );
      savedRound = state.round - 1;
      context.stdout.write(`${JSON.stringify({ messages, status: coordinator.status(), isOver: steps.isOver })}\n`);
    }
  } finally {
    steps.rounds.close();
    database.close();
    lock.release();
  }
}
