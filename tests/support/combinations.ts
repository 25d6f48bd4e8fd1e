// The dimensions that the pairwise tests cross, and a covering array over them. The table of combinations decides which rows are allowed.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Failure } from '../../src-enclave/common/base/failure.ts';
import type { GivenFlags } from '../../src-enclave/programs/cli/invocation.ts';
import { goldenJson } from './golden.ts';
import { writeRandomModel } from './random-model.ts';
import { tinyQwen2 } from './tiny-chats.ts';
import { writeTinyModel } from './tiny-model.ts';
import { wordsOf } from './command-words.ts';

/** Each dimension lists the flags of its values. An empty value is the default. */
type Dimensions = readonly (readonly string[])[];

/** Reads flags as commander does. */
export function flagsOf(line: string): GivenFlags {
  const entries = wordsOf(line).flatMap((word, index, words) => {
    const [, no, name] = /^--(no-)?([\w-]+)/.exec(word) ?? [];
    if (name === undefined) return [];
    const next = words[index + 1];
    const value = next === undefined || next.startsWith('--') ? no === undefined : next;
    return [[name.replaceAll(/-(\w)/g, (_, letter: string) => letter.toUpperCase()), value] as const];
  });
  return Object.fromEntries(entries);
}

/** Returns the message with which `check` refuses its options, if it does. */
export function refusalBy(check: () => unknown): string | undefined {
  try {
    check();
    return undefined;
  } catch (error) {
    if (error instanceof Failure && error.code === 'option-invalid') return error.message;
    throw error;
  }
}

const pairsOf = (row: readonly string[], leading: number): string[] =>
  row.flatMap((one, at) =>
    row.slice(0, Math.min(at, leading)).map((other, before) => `${before} ${other}, ${at} ${one}`),
  );

/**
 * Greedily picks allowed rows until they contain every pair of values that occurs in any allowed row.
 * @param leading Only pairs that involve one of this many first dimensions are covered.
 */
export function coveringArray(
  dimensions: Dimensions,
  isAllowed: (line: string) => boolean,
  leading = Infinity,
): string[] {
  const candidates = dimensions
    .reduce<string[][]>((rows, values) => rows.flatMap((row) => values.map((value) => [...row, value])), [[]])
    .map((row) => ({ line: wordsOf(row.join(' ')).join(' '), pairs: pairsOf(row, leading) }))
    .filter(({ line }) => isAllowed(line));
  const missing = new Set(candidates.flatMap(({ pairs }) => pairs));
  const lines: string[] = [];
  while (missing.size > 0) {
    const best = candidates
      .map((row) => ({ row, gain: row.pairs.filter((pair) => missing.has(pair)).length }))
      .reduce((one, other) => (other.gain > one.gain ? other : one)).row;
    for (const pair of best.pairs) missing.delete(pair);
    lines.push(best.line);
  }
  return lines;
}

/** The flags that select each task, and those that name its columns in rows.jsonl. The last one is the linear extractor. */
const columnsByTask = {
  '--task classification --model ./encoder --labels cough,fever': '--text text --label sign',
  '--task pair --model ./encoder --labels cough,fever': '--text text --pair answer --label sign',
  '--task context --model ./encoder --labels cough,fever': '--text text --pair answer --label sign',
  '--task multi-label --model ./encoder --labels cough,fever': '--text text --label signs',
  '--task spans --model ./encoder --labels cough,fever': '--text text --label spans',
  '--task generation --model ./decoder': '--text text --answer answer',
  '--task chat --model ./decoder': '',
  '--task pretraining --model ./decoder': '--text text',
  '--task fields --model ./decoder --schema form.json': '--text text',
  '--task fields --model minilm-med --schema form.json': '--text text',
};

export const tasks = Object.keys(columnsByTask);
export const adapters = [
  '',
  '--adapter prefix',
  '--adapter prompt',
  '--adapter head',
  '--dora',
  '--adapter prefix --projection',
  '--spf 0.25',
  '--targets q,embeddings',
];
export const toggles = ['--frozen-layers 1', '--shielded', '--secure-aggregation', '--epsilon 8'].map((flags) => [
  '',
  flags,
]);

export function dataFlags(line: string): string {
  const [, columns] = Object.entries(columnsByTask).find(([task]) => line.includes(task)) ?? [];
  return `--data ${line.includes('--task chat') ? 'chats' : 'rows'}.jsonl ${columns} --split 75/0/25 --confirm-reading --threads 1`;
}

/** Writes two tiny models, and made-up rows for every task. */
export async function writeEveryTask(folder: string): Promise<void> {
  await writeTinyModel(join(folder, 'encoder'));
  await writeRandomModel(
    join(folder, 'decoder'),
    tinyQwen2,
    goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'),
  );
  const rows = Array.from({ length: 32 }, (_, row) => {
    const [sign, days] = [row % 2 === 0 ? 'cough' : 'fever', 10 + row];
    const spans = [{ start: 0, end: sign.length, label: sign }];
    return { text: `${sign} for ${days} days`, sign, signs: [sign], spans, days, answer: `Treat the ${sign}.` };
  });
  const chats = rows.map(({ text, answer }) => ({
    messages: [
      { role: 'user', content: text },
      { role: 'assistant', content: answer },
    ],
  }));
  for (const [name, lines] of Object.entries({ rows, chats }))
    writeFileSync(join(folder, `${name}.jsonl`), lines.map((line) => JSON.stringify(line)).join('\n'));
  writeFileSync(join(folder, 'form.json'), JSON.stringify({ properties: { days: { type: 'integer' } } }));
}
