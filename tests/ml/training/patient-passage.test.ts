// The passage of a patient-level prediction is traced to its note, even if other notes contain the same words.

import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { joinNotes, notesOfParts, notesOfPassage } from '../../../src-enclave/common/schemas/datasets/patient-notes.ts';
import { openCheckpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import { decidingPassage } from '../../../src-enclave/ml/training/attribution/passage.ts';
import { cutIntoWindows } from '../../../src-enclave/ml/training/batching/cut-windows.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

it.each([{ window: 10 }, { window: 64, statements: 'separate' as const }])('finds the note with %j', async (own) => {
  const checkpoint = openCheckpoint(await writeTinyModel(join(temporaryFolder(), 'tiny')));
  onTestFinished(() => checkpoint.close());
  const [{ config }, tokenizer] = [checkpoint, checkpoint.tokenizer()];
  const notes = ['No chest pain.', '☐ fever ☒ cough', 'Family history:\nchest pain.', 'chest pain.'];
  const texts = { first: joinNotes(notes), second: null };
  const reading = { task: 'classification', maxTokens: 1000, patientLevel: true, ...own } as const;
  const { windows } = cutIntoWindows(texts, tokenizer, config, reading);
  const lastWins = new Float32Array(2 * windows.length).fill(1, -1);
  const passage = decidingPassage({ definition: { config, words: null }, tokenizer, reading }, texts, lastWins, 1);
  expect(notesOfPassage(texts.first, passage, notesOfParts(notes))).toEqual([3]);
});
