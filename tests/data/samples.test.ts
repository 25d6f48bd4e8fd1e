import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { assetPath } from '../../src-enclave/common/base/assets.ts';
import { hospitalName } from '../../src-enclave/common/i18n/hospital-names.ts';
import { formerLettersFile, hospitalsOfLetters, samples } from '../../src-enclave/common/schemas/datasets/samples.ts';
import { loadSample, samplePath } from '../../src-enclave/workflows/runs/run-data.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const clot = /\b(dvt|pe|vte|clots?|thromb(us|osis|oembolism)|embol\w+)\b/;

/** Returns the largest absolute correlation (phi) between the label and a word or pair of words in sentences that name no clot. */
function strongestShortcut(file: string): number {
  const rows = parse<{ letter: string; thrombosis: string }>(readFileSync(assetPath('samples', file)), {
    columns: true,
  });
  const rowsWith = new Map<string, typeof rows>();
  for (const row of rows) {
    const sentences = row.letter.toLowerCase().split(/\. |\n/);
    const words = sentences.flatMap((sentence) => (clot.test(sentence) ? [] : (sentence.match(/\w+/g) ?? [])));
    const terms = new Set(words.flatMap((word, at) => [word, words.slice(at, at + 2).join(' ')]));
    for (const term of terms) rowsWith.set(term, [...(rowsWith.get(term) ?? []), row]);
  }
  const positiveShare = (some: typeof rows): number =>
    some.filter(({ thrombosis }) => thrombosis === 'yes').length / some.length;
  const share = positiveShare(rows);
  const correlations = [...rowsWith.values()].map((withTerm) => {
    const odds = withTerm.length / Math.max(1, rows.length - withTerm.length);
    return Math.abs(positiveShare(withTerm) - share) * Math.sqrt(odds / (share * (1 - share)));
  });
  return Math.max(...correlations);
}

describe('the samples', () => {
  it.each([
    ['letters', [400, 64, 176]],
    ['notes', [400, 64, 176]],
    ['pairs', [800, 200, 600]],
    ['answers', [120, 0, 30]],
  ] as const)('%s are read completely, and no training text is in another set', async (name, sizes) => {
    const { examples, labels, rowsDropped, notes } = await loadSample(name);
    expect(labels).toEqual(samples[name].labels);
    expect([examples.train.length, examples.validation.length, examples.test.length]).toEqual(sizes);
    expect(rowsDropped).toEqual({ withoutText: 0, withoutLabel: 0, outsideSplit: 0 });
    expect(notes).toEqual([]);
    const trained = new Set(examples.train.map(({ first }) => first));
    expect([...examples.validation, ...examples.test].filter(({ first }) => trained.has(first))).toEqual([]);
  });

  it.each(['letters', 'notes'] as const)('give each hospital its own %s, and have positive test rows', async (name) => {
    const { examples, partitions } = await loadSample(name);
    const cells: string[][] = parse(readFileSync(samplePath(name)), { from: 2 });
    const hospitals = partitions.get('hospital') ?? [];
    expect(hospitals).toHaveLength(hospitalsOfLetters);
    expect(hospitals.flat()).toHaveLength(examples.train.length);
    for (const [at, own] of hospitals.entries()) {
      const names = new Set(own.map((index) => cells[examples.train[index]?.row ?? -1]?.[1]));
      expect([...names]).toEqual([hospitalName(`hospital-${at + 1}`, String)]);
    }
    expect(examples.test.filter(({ label }) => label === 1)).toHaveLength(54);
  });

  it.each([
    ['sample-letters.csv', '8984bd6bc09cfc5e7014e9206cf00c110e2d04da808bbf3e7cb516fa416b6c64'],
    ['sample-letters.split.json', '5697106ead744d83a803e7134f8fe7b0de978ce45704379bef8e090e3a27b04e'],
  ])('keep %s unchanged, because earlier runs read it', (file, sha256) => {
    const bytes = readFileSync(assetPath('samples', file));
    expect(createHash('sha256').update(bytes).digest('hex')).toBe(sha256);
  });

  it('have no word or pair of words that predicts the label outside the sentences about clots', () => {
    // Among thousands of terms in 640 letters, chance alone gives a correlation of about 0.15.
    expect(strongestShortcut(samples.letters.file)).toBeLessThan(0.18);
    expect(strongestShortcut(samples.notes.file)).toBeLessThan(0.18);
    expect(strongestShortcut(formerLettersFile)).toBeGreaterThan(0.3);
  });

  it('leave the findings of the held-out notes out of the sample notes', () => {
    expect(readFileSync(samplePath('notes'), 'utf8')).not.toMatch(/pneumothora|pancreatitis/i);
  });

  it('equal the output of the script that generates them', () => {
    const folder = temporaryFolder();
    execFileSync(process.execPath, [join(import.meta.dirname, '../../build/samples/make-samples.ts'), folder]);
    expect(readdirSync(folder)).toHaveLength(15);
    for (const file of readdirSync(folder))
      expect(readFileSync(join(folder, file)).equals(readFileSync(assetPath('samples', file))), file).toBe(true);
  });
});
