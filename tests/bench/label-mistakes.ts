// Flips 5% of the labels of the built-in sample letters, and counts how many of the flips are at the top of the list of likely mistakes.
//
//   node tests/bench/label-mistakes.ts [LETTERS]        (default: 300)

import { readFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { assetPath } from '../../src-enclave/common/base/assets.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { disagreementOf, outOfFoldOdds } from '../../src-enclave/workflows/runs/label-mistakes.ts';
import { openTextReader } from '../../src-enclave/workflows/runs/labelling/text-reader.ts';

const sample = readFileSync(assetPath('samples', 'sample-letters.csv'));
const letters = createRandom(1, 'letters')
  .shuffle(parse<{ letter: string; thrombosis: string }>(sample, { columns: true }))
  .slice(0, Number(process.argv[2] ?? 300));
const reader = await openTextReader({ cores: availableParallelism(), storeRoot: join(tmpdir(), 'no-models') });
const texts = await reader.read(letters.map(({ letter }) => ({ first: letter, second: null })));
await reader.dispose();

for (const seed of [1, 2, 3]) {
  const flips = Math.round(letters.length / 20);
  const flipped = new Set(
    createRandom(seed, 'flips')
      .shuffle([...letters.keys()])
      .slice(0, flips),
  );
  const labelled = texts.map((text, row) => {
    const isPositive = (letters[row]?.thrombosis === 'yes') !== flipped.has(row);
    return { ...text, person: null, labels: [isPositive ? 0 : 1] };
  });
  const odds = await outOfFoldOdds(labelled, { width: reader.width, classes: 2, isMultiLabel: false });
  const listed = labelled
    .flatMap(({ labels }, row) => {
      const disagreement = disagreementOf(odds[row] ?? [], labels, false);
      return disagreement === null ? [] : [{ row, ...disagreement }];
    })
    .toSorted((a, b) => b.strength - a.strength);
  const found = (top: number): string =>
    `${listed.slice(0, top).filter(({ row }) => flipped.has(row)).length} in the top ${top}`;
  process.stdout.write(
    `seed ${seed}: of ${flips} flips, ${[flips, 2 * flips, listed.length].map(found).join(', ')} (the whole list)\n`,
  );
}
