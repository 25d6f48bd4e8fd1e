import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { assetPath } from '../../src-enclave/base/assets.ts';
import { hospitalName } from '../../src-enclave/protocol/words/hospital-names.ts';
import { hospitalsOfLetters, samples } from '../../src-enclave/protocol/datasets/samples.ts';
import { loadSample, samplePath } from '../../src-enclave/runs/run-data.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

describe('the samples', () => {
  it.each([
    ['letters', [400, 64, 176]],
    ['pairs', [800, 200, 600]],
    ['answers', [120, 0, 30]],
  ] as const)('%s are read whole, and no text that is trained on is held out', async (name, sizes) => {
    const { examples, labels, rowsDropped, notes } = await loadSample(name);
    expect(labels).toEqual(samples[name].labels);
    expect([examples.train.length, examples.validation.length, examples.test.length]).toEqual(sizes);
    expect(rowsDropped).toEqual({ withoutText: 0, withoutLabel: 0, outsideSplit: 0 });
    expect(notes).toEqual([]);
    const trained = new Set(examples.train.map(({ first }) => first));
    expect([...examples.validation, ...examples.test].filter(({ first }) => trained.has(first))).toEqual([]);
  });

  it('give each virtual hospital the letters that bear its name, and leave cases to test on', async () => {
    const { examples, partitions } = await loadSample('letters');
    const cells: string[][] = parse(readFileSync(samplePath('letters')), { from: 2 });
    const hospitals = partitions.get('hospital') ?? [];
    expect(hospitals).toHaveLength(hospitalsOfLetters);
    expect(hospitals.flat()).toHaveLength(examples.train.length);
    for (const [at, own] of hospitals.entries()) {
      const names = new Set(own.map((index) => cells[examples.train[index]?.row ?? -1]?.[1]));
      expect([...names]).toEqual([hospitalName(`hospital-${at + 1}`, String)]);
    }
    expect(examples.test.filter(({ label }) => label === 1)).toHaveLength(22);
  });

  it('are what their script composes', () => {
    const folder = temporaryFolder();
    execFileSync(process.execPath, [join(import.meta.dirname, '../../build/samples/make-samples.ts'), folder]);
    expect(readdirSync(folder)).toHaveLength(6);
    for (const file of readdirSync(folder))
      expect(readFileSync(join(folder, file)).equals(readFileSync(assetPath('samples', file))), file).toBe(true);
  });
});
