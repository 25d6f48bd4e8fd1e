import { expect, it } from 'vitest';
import type { Masking } from '../../../src-enclave/common/schemas/datasets/masking.ts';
import { otherRedactionNotes } from '../../../src-enclave/programs/hospital/other-redaction.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';

const usual: Masking = { style: 'words', actions: { name: 'mask', date: 'generalise' } };

const notesFor = (redactsInputs: boolean | undefined, own: Masking | undefined) =>
  otherRedactionNotes({ ...sampleTerms(), redactsInputs }, own);

it.each<[boolean | undefined, Masking | undefined]>([
  [true, usual],
  [false, undefined],
  [undefined, undefined],
])('says nothing if the terms’ redaction (%s) fits the hospital’s %j', (redactsInputs, own) => {
  expect(notesFor(redactsInputs, own)).toEqual([]);
});

it.each<[boolean, Masking | undefined, RegExp]>([
  [true, undefined, /keep their identifiers/],
  [false, usual, /Your texts are redacted/],
  [true, { style: 'words', actions: { date: 'mask', place: 'keep' } }, /differs from it for: date, place/],
])('says how the terms’ redaction (%s) differs from the hospital’s %j', (redactsInputs, own, note) => {
  expect(notesFor(redactsInputs, own)).toEqual([expect.stringMatching(note)]);
});
