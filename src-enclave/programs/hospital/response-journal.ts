// Records on disk which requests a hospital has responded to in a study, one line for each. A line is written before the response is
// sent, so a line that a crash left incomplete stands for a response that never left. It holds hashes and counts, and no patient data.

import { open, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { syncFolder } from '../../common/base/atomic-file.ts';
import { whileDoing } from '../../common/base/failure.ts';
import { jsonOrNull } from '../../common/base/json.ts';
import { readTextIfThere } from '../../common/base/read-if-exists.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { disclosureKinds } from '../../common/schemas/study/disclosures.ts';

/** The stages of a round, in their order. The first three belong to round 1, and the test to the last round. */
export const stages = ['linear', 'count', 'head', 'training', 'selection', 'evaluation', 'test'] as const;

const responseSchema = z.object({
  kind: z.enum(disclosureKinds),
  round: z.int(),
  stage: z.enum(stages),
  /** The place within the stage, such as the number of a step. */
  index: z.int(),
  /** The hash of the model and the settings that the server sent. */
  request: z.string(),
  /** The hash of the contributing hospitals and of their rows, as far as this hospital knows them. */
  contributors: z.string(),
  /** The outcome of the linear stage that the request presupposes. */
  linearStage: z.enum(['fitted', 'abandoned']).optional(),
  /** The number of rows in a step's secure sum. */
  batch: z.int().optional(),
  /** The number of training rows that the limit on gradients was computed for. */
  studyRows: z.int().optional(),
  isRollback: z.literal(true).optional(),
});
export type StudyResponse = z.infer<typeof responseSchema>;

export type ResponseJournal = {
  readonly earlier: readonly StudyResponse[];
  /** Resolves once the entry is on disk. Calls must not overlap. */
  readonly append: (response: StudyResponse) => Promise<void>;
};

/** The journal of a process that responds to no request. */
export const noJournal: ResponseJournal = { earlier: [], append: () => Promise.resolve() };

async function appendDurably(file: string, text: string): Promise<void> {
  const handle = await open(file, 'a', 0o600);
  try {
    await handle.appendFile(text);
    await handle.sync();
  } finally {
    await handle.close();
  }
}

/** @throws Failure run-invalid if a complete line is damaged; disk-full, no-permission. */
export async function openResponseJournal(folder: string): Promise<ResponseJournal> {
  const file = join(folder, 'responses.jsonl');
  await appendDurably(file, '');
  await syncFolder(folder);
  const text = (await readTextIfThere(file)) ?? '';
  const complete = text.slice(0, text.lastIndexOf('\n') + 1);
  const { data: earlier } = z.array(responseSchema).safeParse(complete.split('\n').slice(0, -1).map(jsonOrNull));
  if (earlier === undefined) throw failureFor('run-invalid', 'responseJournalDamaged', { file });
  if (complete !== text) await truncate(file, Buffer.byteLength(complete));
  return {
    earlier,
    append: (response) =>
      whileDoing(`writing ${file}`, appendDurably(file, `${JSON.stringify(response)}\n`), 'join again'),
  };
}
