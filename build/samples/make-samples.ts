// Composes the files of assets/samples from the phrases beside this script, the same bytes every time.
// It does not write sample-letters.csv and its split, which are frozen because earlier runs read them.
//
// Usage: node build/samples/make-samples.ts [FOLDER]

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { heartLetters } from './heart-letters.ts';
import { letters, refusedLetters } from './letters.ts';
import { notes } from './notes.ts';
import { answers, pairs } from './questions.ts';
import { asCsv, asJsonLines, asSplit } from './rows.ts';

const folder = process.argv[2] ?? join(import.meta.dirname, '../../assets/samples');

for (const [name, compose, ending] of [
  ['discharge-letters', letters, 'csv'],
  ['notes', notes, 'csv'],
  ['pairs', pairs, 'csv'],
  ['answers', answers, 'jsonl'],
] as const) {
  const rows = compose(createRandom(1, name));
  writeFileSync(join(folder, `sample-${name}.${ending}`), ending === 'csv' ? asCsv(rows) : asJsonLines(rows));
  writeFileSync(join(folder, `sample-${name}.split.json`), asSplit(rows));
}
writeFileSync(join(folder, 'sample-heart-letters.csv'), asCsv(heartLetters(createRandom(1, 'heart-letters'))));

const all = letters(createRandom(1, 'discharge-letters'));
const refused = refusedLetters(createRandom(1, 'refused-letters'));
const decisions = Object.entries({ yes: all, no: refused }).flatMap(([decision, rows]) =>
  rows.map(({ cells: { id = '' } }) => ({ cells: { id, research_consent: decision } })),
);
writeFileSync(join(folder, 'sample-discharge-letters.further.csv'), asCsv(refused));
writeFileSync(join(folder, 'sample-discharge-letters.consent.csv'), asCsv(decisions));

// The tutorials use three hospitals' letters, and some of the fourth's as a new month without labels. Each letter has its own patient.
const lettersOf = (name: string) =>
  all.flatMap(({ cells: { hospital, id = '', ...cells } }) =>
    hospital?.toLowerCase() === name ? { cells: { patient_id: id, ...cells } } : [],
  );
for (const name of ['ash', 'birch', 'cedar'])
  writeFileSync(join(folder, `tutorial-${name}.csv`), asCsv(lettersOf(name)));
const unlabelled = lettersOf('elm')
  .slice(0, 30)
  .map(({ cells }) => ({ cells: { ...cells, thrombosis: '' } }));
writeFileSync(join(folder, 'tutorial-next-month.csv'), asCsv(unlabelled));
