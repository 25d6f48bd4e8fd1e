import { expect, it } from 'vitest';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { StudyView } from '../../src-main/contract/index.ts';
import { ownLink } from '../../src-renderer/features/live/study-lanes.ts';
import { studyView } from '../support/screens/study-views.ts';
import { padBook } from './records.ts';

const study = studyView();
const proof = { ...expectDefined(study.progress.proof, 'proof'), class: 'hardware', validUntilMs: null };

it.each<[string, Partial<StudyView['progress']>]>([
  ['hardware', { proof }],
  ['pending', { proof: null }],
  ['simulated', { proof: { ...proof, class: 'simulated' } }],
  ['partial', { proof: { ...proof, class: 'device' } }],
  ['expired', { proof: { ...proof, validUntilMs: 1 } }],
  ['refused', { proof, refusal: { atMs: 1, code: 'signature-invalid', checks: [] } }],
])('shows the attestation as %s', (expected, change) => {
  expect(ownLink({ ...study, progress: { ...study.progress, ...change } }, undefined, 2).attestation).toBe(expected);
});

it('shows consent as pending before agreeing, approved after it, and ended after leaving', () => {
  const views: StudyView[] = [{ ...study, agreement: null }, study, { ...study, state: 'left' }];
  expect(views.map((view) => ownLink(view, undefined, 0).consent)).toEqual(['pending', 'approved', 'ended']);
});

it('shows the direction of the pad book that runs out first', () => {
  const book = padBook({ halfBytes: 100, leftToSend: 70, leftToReceive: 40 });
  expect(ownLink(study, book, 0).pad).toEqual({ leftBytes: 40, totalBytes: 100 });
});
