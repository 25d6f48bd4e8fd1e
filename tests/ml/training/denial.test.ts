// The passage for a label that says that a finding is absent.

import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { joinNotes, notesOfParts, notesOfPassage } from '../../../src-enclave/common/schemas/datasets/patient-notes.ts';
import { openCheckpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import { absentLabel, denyingPassages } from '../../../src-enclave/ml/training/attribution/denial.ts';
import { cutIntoWindows } from '../../../src-enclave/ml/training/batching/cut-windows.ts';
import { predictedClass } from '../../../src-enclave/ml/training/evaluation/metrics.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

/** A stand-in for a model of clots, which is surest of "no" where a sentence is about something else. */
function logitsOf(wording: string): number[] {
  if (!/clot|thrombose/i.test(wording)) return [2, 0];
  return /\b(?:no|ruled|mother|family|prevent|keine)\b/i.test(wording) ? [1, 0] : [0, 9];
}

async function passageOf(text: string) {
  const checkpoint = openCheckpoint(await writeTinyModel(join(temporaryFolder(), 'tiny')));
  onTestFinished(() => checkpoint.close());
  const [{ config }, tokenizer] = [checkpoint, checkpoint.tokenizer()];
  const reading = {
    task: 'classification',
    maxTokens: 1000,
    window: 64,
    statements: 'separate',
    patientLevel: true,
  } as const;
  const windowLogits = (first = ''): Float32Array => {
    const { windows } = cutIntoWindows({ first, second: null }, tokenizer, config, reading);
    return Float32Array.from(windows.flatMap(({ wording = '' }) => logitsOf(wording)));
  };
  const [passage] = await denyingPassages(
    {
      reader: { definition: { config, words: null }, tokenizer, reading },
      absent: 0,
      windowLogitsOf: (texts) => Promise.resolve(texts.map(({ source }) => windowLogits(source?.[0]))),
      labelOf: predictedClass,
    },
    [{ text, windowLogits: windowLogits(text) }],
  );
  return expectDefined(passage, 'passage');
}

describe('the passage for "no"', () => {
  it.each([
    ['There is no clot.', 'There is no clot.'],
    ['A clot was ruled out.', 'A clot was ruled out.'],
    ['Her mother had a clot.', 'Her mother had a clot.'],
    ['Heparin was given to prevent a clot.', 'Heparin was given to prevent a clot.'],
    ['Family history:\n- a clot in the leg', '- a clot in the leg'],
    ['Clot: no', 'Clot: no'],
    ['Keine Thrombose.', 'Keine Thrombose.'],
  ])('is the statement that denies or qualifies the finding: %j', async (statement, expected) => {
    expect((await passageOf(`She is well.\nShe has no fever.\n\n${statement}`)).text).toBe(expected);
  });

  it.each(['She is well.\nShe has no fever.', 'She is well.', 'No.'])('is empty for %j', async (text) => {
    expect((await passageOf(text)).text).toBe('');
  });

  it('is traced to its note', async () => {
    const notes = ['She has no fever.', 'There is no clot.', 'She is well.'];
    const joined = joinNotes(notes);
    expect(notesOfPassage(joined, await passageOf(joined), notesOfParts(notes))).toEqual([1]);
  });
});

describe('the label that says that the finding is absent', () => {
  it.each([
    [['no', 'yes'], 0],
    [['ja', 'nein'], 1],
    [['cancer', 'no cancer'], 1],
    [['mild', 'none', 'severe'], 1],
    [['medicine', 'surgery'], null],
    [['north', 'south'], null],
    [['no', 'not stated', 'yes'], null],
  ])('of %j is %j', (labels, expected) => {
    expect(absentLabel(labels, null)).toBe(expected);
  });

  it('is not a rare "no", which is the finding', () => {
    const finding = { label: 0 };
    expect(absentLabel(['no', 'yes'], { finding })).toBeNull();
  });
});
