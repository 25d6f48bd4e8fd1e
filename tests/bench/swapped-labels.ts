// `node tests/bench/swapped-labels.ts FOLDER [STUDIES]` counts the hospitals that the linear stage warns of swapped labels, with the built-in
// model. The folder holds ade.csv. Each setting has STUDIES random studies (default: 10).

import { readFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { assetPath } from '../../src-enclave/common/base/assets.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { dot } from '../../src-enclave/common/base/sums.ts';
import { classTarget } from '../../src-enclave/ml/model/objectives/objective.ts';
import { openTextReader } from '../../src-enclave/workflows/runs/labelling/text-reader.ts';
import type { Encoder } from '../../src-enclave/ml/training/linear/site.ts';
import { checkedLabels } from '../support/label-checks.ts';
import { shapes } from '../support/linear-rows.ts';

const [folder = '.', studies = 10] = process.argv.slice(2);
const sets = [
  { file: join(folder, 'ade.csv'), text: 'sentence', label: 'adverse', hospitals: 3, rows: 240 },
  { file: assetPath('samples', 'sample-letters.csv'), text: 'letter', label: 'thrombosis', hospitals: 4, rows: 75 },
];
const reader = await openTextReader({ cores: availableParallelism(), storeRoot: join(tmpdir(), 'no-models') });
const { width } = reader;

for (const { file, text, label, hospitals, rows } of sets) {
  const table = parse<Record<string, string>>(readFileSync(file), { columns: true }).slice(0, 2000);
  const read = await reader.read(table.map((row) => ({ first: row[text] ?? '', second: null })));
  const vectorsOf = (row = 0): Float32Array => read[row]?.vectors ?? new Float32Array(0);
  const encoder: Encoder = { width, vectors: (texts) => Promise.resolve(texts.map(({ ids }) => vectorsOf(ids[0]))) };
  const isCase = (row: number): boolean => table[row]?.[label] === 'yes';
  for (const setting of ['one swapped', 'one with 80% cases', 'different topics'] as const) {
    const warned = { swapped: 0, honest: 0 };
    for (let seed = 0; seed < Number(studies); seed++) {
      const all = createRandom(seed, setting).shuffle([...read.keys()]);
      const cases = setting === 'one with 80% cases' ? all.filter(isCase).slice(-0.8 * rows) : [];
      const chosen = [...new Set([...cases, ...all])].slice(0, hospitals * rows);
      const topic = (row: number): number => dot(vectorsOf(all.at(-1)).subarray(0, width), vectorsOf(row));
      if (setting === 'different topics') chosen.sort((a, b) => topic(a) - topic(b));
      const isSwapped = (site: number): boolean => setting === 'one swapped' && site === 0;
      const sites = Array.from({ length: hospitals }, (_, site) =>
        chosen.slice(site * rows, (site + 1) * rows).map((row) => ({
          ids: [row],
          typeIds: [],
          source: read[row]?.source ?? [],
          target: classTarget(Number(isCase(row) !== isSwapped(site))),
        })),
      );
      for (const [site, labels] of (await checkedLabels(shapes.binary, sites, encoder)).entries())
        warned[isSwapped(site) ? 'swapped' : 'honest'] += Number(labels.length > 0);
    }
    process.stdout.write(
      `${label}, ${studies} studies of ${hospitals} × ${rows} rows, ${setting}: ${warned.swapped} swapped and ${warned.honest} honest hospitals were warned\n`,
    );
  }
}
await reader.dispose();
