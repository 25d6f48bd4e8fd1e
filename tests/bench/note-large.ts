// Trains a large model on MTS-Dialog through method 2, for one epoch and with the default cut. To fit two cores, it uses all training
// conversations of at most 900 characters and a quarter of the longer ones. It then scores the second test set (MEDIQA-Sum 2023).
// Usage: node tests/bench/note-large.ts DATA_FOLDER MODEL_FOLDER OUT train|score

import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { z } from 'zod';
import { writtenMetrics } from '../../src-enclave/ml/training/evaluation/generation-metrics.ts';
import { builtProgram } from '../support/built-programs.ts';
import { noteConversations, writeConversations } from './note-conversations.ts';

const [data = '', model = '', out = '', asked = 'train'] = process.argv.slice(2);

function cloister(command: string): void {
  execFileSync(process.execPath, [builtProgram('cloister'), ...command.split(' '), '--model', resolve(model)], {
    cwd: out,
    stdio: 'inherit',
  });
}

function train(): void {
  const all = noteConversations(data, 'train', Infinity);
  const long = all.filter((messages) => messages.slice(1).reduce((sum, { content }) => sum + content.length, 0) > 900);
  const heldOut = noteConversations(data, 'TestSet-1', 20, 900);
  mkdirSync(out);
  const split = writeConversations(out, {
    train: all.filter((row) => !long.includes(row) || long.indexOf(row) % 4 === 0),
    val: heldOut.slice(0, 10),
    test: heldOut.slice(10),
  });
  writeFileSync(join(out, 'split.json'), JSON.stringify(split));
  const study = '--method split --hospitals 3 --partition iid --no-local --rounds 1';
  cloister(
    `simulate ${study} --task chat --keep-identifiers --data rows.jsonl --split split.json --answers 0 --out run`,
  );
}

/** It uses `predict`, because `evaluate` would also compute the perplexity. */
function score(): void {
  const rows = noteConversations(data, 'TestSet-2', Infinity);
  const prompts = rows.map((messages) => JSON.stringify({ messages: messages.slice(0, -1) }));
  writeFileSync(join(out, 'prompts.jsonl'), prompts.join('\n'));
  cloister('predict --adapter run --data prompts.jsonl --text conversation --out responses.jsonl');
  const lines = readFileSync(join(out, 'responses.jsonl'), 'utf8').trimEnd().split('\n');
  const answered = rows.map(([, input, wanted], at) => ({
    input: input?.content ?? '',
    wanted: wanted?.content ?? '',
    written: z.object({ answer: z.string() }).parse(JSON.parse(lines[at] ?? '')).answer,
  }));
  const { rouge1, rouge1Interval, rouge2, rougeL } = writtenMetrics(answered, null);
  process.stdout.write(`${JSON.stringify({ rouge1, rouge1Interval, rouge2, rougeL })}\n`);
}

if (z.enum(['train', 'score']).parse(asked) === 'train') train();
else score();
process.stdout.write(`It took ${(performance.now() / 60_000).toFixed(1)} minutes.\n`);
