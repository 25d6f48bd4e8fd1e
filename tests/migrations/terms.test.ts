import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { StudyTerms } from '../../src-enclave/common/schemas/study/study.ts';
import { hasRetiredTerms } from '../../src-enclave/migrations/terms.ts';
import { readTerms } from '../../src-enclave/security/channel/invitation.ts';
import { sampleTerms } from '../support/federation/sample-terms.ts';

const ofRelease030 = join(import.meta.dirname, '../fixtures/released/terms-0.3.0');

it.each(readdirSync(ofRelease030))('retires the terms %s of release 0.3.0', (name) => {
  expect(hasRetiredTerms(readTerms(readFileSync(join(ofRelease030, name))))).toBe(true);
});

const { release: _none, ...unrecorded } = sampleTerms();
const steps = { leastRows: 4, passes: 1, fitted: [], rates: {} };
const extractor = {
  ...steps,
  linear: { words: true, maxBytes: 1, readsStatements: true },
} satisfies StudyTerms['steps'];
const validation = { given: { name: 'adapter' }, results: 'pooled', countsUnits: true } as const;

it.each<[string, Partial<StudyTerms['recipe']>, Partial<StudyTerms>, boolean]>([
  ['a synchronous classifier of 0.4.0', { tuningPolicy: 3 }, { steps }, true],
  ['a synchronous classifier of 0.5.0', { tuningPolicy: 3, isCompressed: true }, { steps }, false],
  ['a classifier in plain rounds, which both write alike', { tuningPolicy: 3 }, {}, false],
  ['pads of 0.4.0', { tuningPolicy: 3 }, { channel: 'pad' }, true],
  ['pads of 0.5.0', { tuningPolicy: 3 }, { channel: 'pad', waitsForPads: true }, false],
  ['entities of 0.4.0', { task: 'spans', tuningPolicy: 3 }, {}, true],
  ['entities of 0.5.0', { task: 'spans', tuningPolicy: 5 }, {}, false],
  ['a linear extractor of 0.5.0', { task: 'fields' }, { steps: extractor }, false],
  ['a validation of 0.5.0', {}, { counts: validation }, false],
  ['the terms of any simulation', {}, { id: 'simulation' }, false],
  ['any terms that name their release', {}, { release: '0.6.0' }, false],
])('decides about %s', (_, recipe, others, isRetired) => {
  expect(hasRetiredTerms({ ...unrecorded, ...others, recipe: { ...unrecorded.recipe, ...recipe } })).toBe(isRetired);
});
