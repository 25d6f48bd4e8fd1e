import { expect, it } from 'vitest';
import { wordLogits } from '../../../src-enclave/ml/model/heads/word-head.ts';
import { wordLogitsOf } from '../../../src-enclave/ml/training/linear/site-jobs.ts';
import { fittedWordHead, labelledText } from '../../support/word-models.ts';

it('fits and tests the word models on the statements that a prediction reads', async () => {
  // Only the boxes tell the labels apart, and the plain text has the same words for both.
  const notes = ['Rash [ ] Yes [x] No', 'Rash [x] Yes [ ] No'];
  const rows = Array.from({ length: 40 }, (_, row) => ({
    ...labelledText(notes[row % 2] ?? '', row % 2, row),
    hasStatements: true as const,
  }));
  const head = await fittedWordHead(rows);
  const predicted = notes.map((note) => wordLogits(head, [{ note }]));
  expect(await wordLogitsOf(head, rows.slice(0, 2), {})).toEqual(predicted);
  expect(predicted.map(([no = 0, yes = 0]) => yes > no)).toEqual([false, true]);
});
