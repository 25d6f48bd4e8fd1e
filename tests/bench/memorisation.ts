// Overfits a generative model on 20 of the sample's made-up letters, and prints the memorisation test of its export and of the base model.
// Usage: node tests/bench/memorisation.ts MODEL_FOLDER [EPOCHS]

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { loadSample } from '../../src-enclave/workflows/runs/run-data.ts';
import { prepareRun } from '../../src-enclave/workflows/runs/prepare-run.ts';
import { parseTrainOptions } from '../../src-enclave/programs/cli/train/parse-options.ts';
import { testMemorisation } from '../../src-enclave/ml/training/evaluation/memorisation.ts';
import { describeMemorisation } from '../../src-enclave/workflows/runs/release/privacy-statements.ts';

const [model = '', epochs = '15'] = process.argv.slice(2);
const folder = mkdtempSync(join(tmpdir(), 'cloister-memorisation-'));
const at = (name: string): string => join(folder, name);
const cloister = (...words: readonly string[]): Buffer =>
  execFileSync(process.execPath, [join(import.meta.dirname, '../../src-enclave/programs/cli/main.ts'), ...words], {
    env: { ...process.env, CLOISTER_HOME: at('home') },
  });

try {
  // The shortest letters keep the run to a few minutes.
  const letters = (await loadSample('letters')).examples.train
    .toSorted((a, b) => a.first.length - b.first.length)
    .slice(0, 40);
  const rows = [...letters.keys()];
  writeFileSync(at('letters.jsonl'), letters.map(({ first }) => `${JSON.stringify({ text: first })}\n`).join(''));
  writeFileSync(at('split.json'), JSON.stringify({ train: rows.slice(0, 20), val: [], test: rows.slice(20) }));
  const data = {
    task: 'pretraining',
    text: 'text',
    data: at('letters.jsonl'),
    split: at('split.json'),
    model: resolve(model),
  };
  const flags = { ...data, epochs, batch: '2', targets: 'all', out: at('run') };

  const base = await prepareRun(
    parseTrainOptions({ ...flags, keepIdentifiers: true }, { cores: 1, storeRoot: at('home/models') }),
    null,
  );
  const untrained = await testMemorisation(base.session, base.initial, base.texts);
  await base.dispose();
  process.stdout.write(`Base model: ${untrained && describeMemorisation(untrained)}\n`);

  cloister(
    'train',
    '--keep-identifiers',
    '--learning-rate',
    '0.003',
    ...Object.entries(flags).flatMap(([name, value]) => [`--${name}`, value]),
  );
  cloister('export', at('run'), '--format', 'gguf-lora', '--out', at('export'));
  process.stdout.write(
    `Card after ${epochs} epochs: ${/^- (.*memoris.*)/m.exec(readFileSync(at('export/README.md'), 'utf8'))?.[1]}\n`,
  );
} finally {
  rmSync(folder, { recursive: true });
}
