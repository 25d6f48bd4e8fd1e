// Checks that every "cannot" in docs/data-protection.md is backed by a test that exists. The page links here for the list.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const textOf = (path: string): string => readFileSync(join(import.meta.dirname, '../..', path), 'utf8');
const page = textOf('docs/data-protection.md').replaceAll(/\s+/g, ' ');

/** The page's claims in order. `words` quotes the claim from its "cannot" on, and `title` is a test's title in `file`, or a part of it. */
const claims = [
  {
    words: 'cannot read messages',
    file: 'tests/security/channel/records.test.ts',
    title: 'hide their payload from anybody without the key',
  },
  {
    words: "cannot read one hospital's update from its message",
    file: 'tests/ml/training/words-in-span.slow.test.ts',
    title: 'from one secure aggregation message of a step, but can from the sum',
  },
  {
    words: 'cannot obtain data if the hospital rejects the attestation',
    file: 'tests/security/channel/handshake.test.ts',
    title: 'before the hospital creates its own evidence, if the server’s evidence is not accepted',
  },
  {
    words: "cannot pose as them if all hospitals compare the members' code",
    file: 'tests/processes/own-keys.study.test.ts',
    title: 'an office posing as the server and the other hospitals gets only a public key',
  },
  {
    words: 'cannot reduce the rest to fewer than eight texts',
    file: 'tests/federation/step-rows.test.ts',
    title: 'puts at least 16 rows into every sum, and at least 8 outside any one hospital',
  },
  {
    words:
      "cannot read a patient's words from the word weights of a rare label, or by comparing the model with its replacement",
    file: 'tests/processes/differential-canary.release.test.ts',
    title: 'neither a released model nor its difference from its replacement reveals the canary patient’s words',
  },
  {
    words: 'cannot leave a hospital out of a total that needs all of them',
    file: 'tests/processes/unattested.study.test.ts',
    title: 'leaves a live hospital out',
  },
  {
    words: 'cannot exceed the agreed schedule',
    file: 'tests/federation/schedule-properties.slow.test.ts',
    title: 'no hospital responds beyond its terms',
  },
  {
    words: 'cannot tell from the terms which rows a step covers',
    file: 'tests/processes/unattested.study.test.ts',
    title: 'samples rows with a secret',
  },
  {
    words: 'cannot obtain the hidden states',
    file: 'tests/processes/split-study.release.test.ts',
    title: 'sends no hidden states to a server with simulated evidence',
  },
  {
    words: 'cannot export the parameters or read them from the disk',
    file: 'tests/processes/copied-disk.study.test.ts',
    title: 'lets a hospital use the office’s model, but not export it',
  },
  {
    words: 'cannot exceed a daily number of queries',
    file: 'tests/processes/copied-disk.release.test.ts',
    title: 'stops answering at the limit',
  },
];

/** Returns the listed words for each "cannot" in `text`, or the text that follows it if the claim is not listed. */
const claimsIn = (text: string): string[] =>
  [...text.matchAll(/\bcannot\b/gi)].map(
    ({ index }) => claims.find(({ words }) => text.startsWith(words, index))?.words ?? text.slice(index, index + 60),
  );

it('every “cannot” on the data protection page is a listed claim, and every listed claim is on the page', () => {
  expect(claimsIn(page)).toEqual(claims.map(({ words }) => words));
});

it.each(claims)('the test behind $words exists', ({ file, title }) => {
  expect(textOf(file)).toContain(title);
});

it('finds a claim that is not listed', () => {
  expect(claimsIn('It cannot read messages, and cannot lie.')).toEqual(['cannot read messages', 'cannot lie.']);
});
