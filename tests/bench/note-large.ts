// Trains a large model on MTS-Dialog through method 2, for one epoch and with the default cut. To fit two cores, it uses all training
// conversations of at most 900 characters and a quarter of the longer ones. It then scores the second test set (MEDIQA-Sum 2023).
// Usage: node tests/bench/note-large.ts DATA_FOLDER MODEL_FOLDER OUT train|score

import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { z } from 'zod';
import { builtProgram } from '../support/built-programs.ts';
import { noteConversations, writeConversations } from './note-conversations.ts';

const [data = '', model = '', out = '', asked = 'train'] = process.argv.slice(2);

function cloister(folder: string, command: string): void {
  const common = ['--model', resolve(model), ...'--task chat --keep-identifiers --data rows.jsonl'.split(' ')];
  execFileSync(process.execPath, [builtProgram('cloister'), ...command.split(' '), ...common], {
    cwd: folder,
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
  cloister(out, `simulate ${study} --split split.json --answers 0 --out run`);
}

function score(): void {
  const folder = join(out, 'scored');
  mkdirSync(folder);
  writeConversations(folder, { train: [], val: [], test: noteConversations(data, 'TestSet-2', Infinity) });
  cloister(folder, 'evaluate --adapter ../run/adapter --part all --answers 200 --show 200');
}

if (z.enum(['train', 'score']).parse(asked) === 'train') train();
else score();
process.stdout.write(`It took ${(performance.now() / 60_000).toFixed(1)} minutes.\n`);
