import { generateKeyPairSync } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { termsSchema } from '../../src-enclave/common/schemas/study/study.ts';
import { formerTermsSchema, migrateTerms } from '../../src-enclave/migrations/terms.ts';
import { makeInvitation, readInvitation, readTerms, termsHash } from '../../src-enclave/security/channel/invitation.ts';
import { sampleTerms } from '../support/federation/sample-terms.ts';

const released = join(import.meta.dirname, '../fixtures/released');
const ofRelease030 = join(released, 'terms-0.3.0');
const storedJson = (path: string): unknown => JSON.parse(readFileSync(join(released, path), 'utf8'));

it.each(readdirSync(ofRelease030))('retires the terms %s of release 0.3.0', (name) => {
  expect(readTerms(readFileSync(join(ofRelease030, name))).isRetired).toBe(true);
});

const plain = formerTermsSchema.parse(storedJson('stored/study/study.json'));
const migrated = (recipe: object, others: object) =>
  migrateTerms(formerTermsSchema.parse({ ...plain, ...others, recipe: { ...plain.recipe, ...recipe } }));
const steps = { leastRows: 4, passes: 1, fitted: [], rates: {} };
const extractor = { ...steps, linear: { words: true, maxBytes: 1, readsStatements: true } };
const validation = { given: { name: 'adapter' }, results: 'pooled', countsUnits: true, hidesSmallCounts: true };

it.each<[string, object, object, boolean]>([
  ['a synchronous classifier of 0.4.0', { tuningPolicy: 3 }, { steps }, true],
  ['a synchronous classifier of 0.5.0', { tuningPolicy: 3, isCompressed: true }, { steps }, false],
  ['a classifier in plain rounds, which both write alike', { tuningPolicy: 3 }, {}, false],
  ['pads of 0.4.0', { tuningPolicy: 3 }, { channel: 'pad' }, true],
  ['pads of 0.5.0', { tuningPolicy: 3 }, { channel: 'pad', waitsForPads: true }, false],
  ['entities of 0.4.0', { task: 'spans', tuningPolicy: 3 }, {}, true],
  ['entities of 0.5.0', { task: 'spans', tuningPolicy: 5 }, {}, false],
  ['a linear extractor of 0.5.0', { task: 'fields' }, { steps: extractor }, false],
  ['a validation of 0.5.0', {}, { counts: validation }, false],
  ['exact small counts', { tuningPolicy: 3 }, { counts: { results: 'pooled' } }, true],
  ['the terms of any simulation', {}, { id: 'simulation', isSimulated: true }, false],
  ['any terms that name their release', {}, { release: '0.6.0' }, false],
])('decides whether to retire %s', (_, recipe, others, isRetired) => {
  expect(migrated(recipe, others).isRetired ?? false).toBe(isRetired);
});

const privacy = { epsilon: 3, delta: 1e-5 };
const split = { cut: 1, format: 'fp16', noise: 0 };

it.each<[string, object, object, number]>([
  ['a classifier in rounds', { tuningPolicy: 3 }, {}, 0],
  ['a synchronous classifier', { tuningPolicy: 3 }, { steps }, 0.06],
  ['entities in rounds', { task: 'spans', tuningPolicy: 5 }, {}, 0.06],
  ['entities with DP-SGD in rounds', { task: 'spans', tuningPolicy: 5, privacy }, {}, 0],
  ['a split linear stage', { split: { ...split, linear: { words: false, epochs: 1, fitted: [] } } }, {}, 0.06],
  ['a chosen warm-up', { warmup: 0.25 }, {}, 0.25],
])('writes out the warm-up of %s', (_, recipe, others, warmupFraction) => {
  expect(migrated(recipe, others).recipe.warmupFraction).toBe(warmupFraction);
});

it('gathers the recipe of synchronous training, with the exact epochs of a round', () => {
  const stated = { ...steps, passes: 5, restarts: 2, startSeconds: 60, rates: { head: 0.1 } };
  const { recipe, stepping } = migrated({ epochs: 3, keptLayers: 4 }, { rounds: 2, steps: stated });
  expect(recipe).toMatchObject({ epochs: 2.5, frozenLayers: 4, restarts: 2, federation: { mode: 'steps', rounds: 2 } });
  expect(stepping).toEqual({ leastRows: 4, startSeconds: 60, rates: { head: 0.1 } });
});

it('invites a hospital with the document that the others approved', () => {
  const terms = termsSchema.parse(plain);
  const invited = {
    terms,
    hospital: 'ash',
    server: 'ws://127.0.0.1:1',
    expiresAt: '2036-01-01T00:00:00Z',
    policy: '{}',
  };
  const text = makeInvitation(invited, new Uint8Array(32), generateKeyPairSync('ed25519').privateKey);
  expect(JSON.parse(text)).toHaveProperty('invitation.terms', storedJson('stored/study/study.json'));
  expect(readInvitation(Buffer.from(text)).termsHash).toBe(termsHash(terms));
});

it('never gives other terms the hash of a migrated document', () => {
  const approved = termsSchema.parse(plain);
  const altered = { ...approved, recipe: { ...approved.recipe, epochs: 99 } };
  expect(termsSchema.parse(altered)).toEqual(approved);
  expect(termsSchema.parse({ ...sampleTerms(), signedAs: plain })).toEqual(approved);
});
