// `node tests/bench/languages.ts DATA_FOLDER` counts the texts that a model would mark as being in another language: wrongly, if it was
// trained on their language, and rightly, if it was trained on the other of English and Spanish.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { z } from 'zod';
import { otherLanguageOf } from '../../src-enclave/data/identifiers/language-detector.ts';
import { samplePath } from '../../src-enclave/workflows/runs/run-data.ts';

const [dataFolder] = process.argv.slice(2);
if (dataFolder === undefined) throw new Error('usage: node tests/bench/languages.ts DATA_FOLDER');

function textsIn(path: string, column: string): readonly string[] {
  const content = readFileSync(path, 'utf8');
  const rows: unknown = path.endsWith('.csv')
    ? parse(content, { columns: true })
    : JSON.parse(`[${content.trimEnd().replaceAll('\n', ',')}]`);
  return z
    .array(z.record(z.string(), z.unknown()))
    .parse(rows)
    .map((row) => z.string().parse(row[column]));
}

const sets = [
  ['sample letters', 'en', textsIn(samplePath('letters'), 'letter')],
  ['CodiEsp in English', 'en', textsIn(join(dataFolder, 'codiesp-en.jsonl'), 'text')],
  ['ADE', 'en', textsIn(join(dataFolder, 'ade.csv'), 'sentence')],
  ['MTS-Dialog, conversations', 'en', textsIn(join(dataFolder, 'mts-dialog.jsonl'), 'text')],
  ['MTS-Dialog, notes', 'en', textsIn(join(dataFolder, 'mts-dialog.jsonl'), 'answer')],
  ['CodiEsp in Spanish', 'es', textsIn(join(dataFolder, 'codiesp-es.jsonl'), 'text')],
] as const;

process.stdout.write('| set | unit | count | wrongly marked | rightly marked |\n| --- | --- | --- | --- | --- |\n');
for (const [name, language, texts] of sets) {
  const sentences = [...new Set(texts.flatMap((text) => text.split(/(?<=[.?!])\s+|\n/)))].filter((one) => one.trim());
  for (const [unit, all] of Object.entries({ texts, sentences })) {
    const marked = (trained: string): number => all.filter((text) => otherLanguageOf(text, [trained]) !== null).length;
    const cells = [name, unit, all.length, marked(language), marked(language === 'en' ? 'es' : 'en')];
    process.stdout.write(`| ${cells.join(' | ')} |\n`);
  }
}
