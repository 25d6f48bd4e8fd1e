// A model that reads keywords predicts the same in ONNX Runtime and in PEFT. It needs CLOISTER_PYTHON, which .ci/peft provides.

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { readSafetensorsFile } from '../../../src-enclave/ml/model/weights/safetensors-file.ts';
import { cliHere } from '../../support/cli-here.ts';
import { loaderEnvironment as env, manualLoader } from '../../support/manual-python.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const python = process.env['CLOISTER_PYTHON'];
const base = join(import.meta.dirname, '../../../assets/models/minilm-med');
const program = `
import json, sys
sys.path.insert(0, "onnx")
import classify
given = json.load(sys.stdin.buffer)
exec(given["loader"], manual := {})
model = manual["load"](given["base"], "run/adapter")
ofOnnx = [one["probabilities"][given["label"]] for one in classify.Classifier().many([[text] for text in given["texts"]])]
place = model[3]["labels"].index(given["label"])
print(json.dumps({"onnx": ofOnnx, "peft": [manual["predict"](*model, text)[1][place] for text in given["texts"]]}))`;

const signs = 'cough rash fever nausea headache pallor wheeze'.split(' ');
const rows = Array.from({ length: 240 }, (_, row) => {
  const [hasEffusion, hasGout] = [row % 3 === 0, row % 4 === 0];
  const chest = hasEffusion ? 'There is a pleural effusion.' : 'No pleural effusion.';
  const findings = [...(hasEffusion ? ['effusion'] : []), ...(hasGout ? ['gout'] : [])];
  const note = `Day ${row} of ${signs[row % 7]}. ${chest}${hasGout ? ' Known gout.' : ''}`;
  return { note, label: hasEffusion ? 'yes' : 'no', findings };
});
const texts = [
  'A left hydrothorax.',
  'The pleural spaces have no effusions.',
  'Possible pleural effusion.\nProblems:\n- podagra\n- œdème',
  'Her father had a pleural effusion, and gout.',
  'Normal heart size.',
  `${'He has a dry cough and a rash. '.repeat(40)}Small pleural effusions.`,
];
const asLines = (all: readonly object[]): string => all.map((row) => JSON.stringify(row)).join('\n');

const effusion = 'pleural effusion, hydrothorax';
const yesOrNo = ['--task', 'classification', '--label', 'label', '--meanings', `yes=${effusion}`];
const both = ['--task', 'multi-label', '--label', 'findings', '--meanings', `effusion=${effusion}; gout=gout, podagra`];

it.runIf(python).each([
  ['a head', [...yesOrNo, '--adapter', 'head'], 'yes'],
  ['LoRA', [...yesOrNo, '--epochs', '1'], 'yes'],
  ['a private head', [...yesOrNo, '--epsilon', '8'], 'yes'],
  ['several labels', [...both, '--adapter', 'head'], 'gout'],
])('%s with keywords gives the probabilities of predict in Python', async (_, flags, label) => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'notes.jsonl'), asLines(rows));
  writeFileSync(join(folder, 'new.jsonl'), asLines(texts.map((note) => ({ note }))));
  const reading = '--text note --arithmetic float32';
  for (const words of [
    [...`train --data notes.jsonl ${reading} --keep-identifiers --out run`.split(' '), ...flags],
    `predict --adapter run --data new.jsonl ${reading} --out said.csv`.split(' '),
    'export run --format onnx --out onnx'.split(' '),
  ])
    expect(await cliHere(words, folder, join(folder, 'home'))).toMatchObject({ exitCode: 0 });
  const { tensors } = readSafetensorsFile(join(folder, 'run/adapter/word_head.safetensors'));
  expect([...tensors.keys()]).toContain('keyword_weight');

  const expected = z
    .array(z.record(z.string(), z.string()))
    .parse(parse(readFileSync(join(folder, 'said.csv')), { columns: true, bom: true }))
    .map((row) => expect.closeTo(Number(row[`p(${label})`]), 3));
  const input = JSON.stringify({ loader: manualLoader, base, texts, label });
  const printed = execFileSync(python ?? '', ['-c', program], { input, encoding: 'utf8', env, cwd: folder });
  expect(JSON.parse(printed)).toEqual({ onnx: expected, peft: expected });
});
