// A real study in which three hospitals with secure aggregation learn to write the sections of a note from MTS-Dialog's conversations. It
// prints the pooled test results. Run again with PYTHON, it trains PEFT on the pooled rows, from the study's initial adapter and settings.
// Usage: node tests/bench/note-study.ts DATA_FOLDER MODEL_FOLDER OUT [PYTHON]

import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { readStudyFiles } from '../../src-enclave/federation/server/study-files.ts';
import { runRealStudy } from '../support/real-study.ts';
import { noteConversations } from './note-conversations.ts';

const [data = '', model = '', out = '', python] = process.argv.slice(2);
const folder = resolve(out);
const hospitals = ['ash', 'birch', 'cedar'];
/** The subset is the first rows of each part whose conversation and section together have at most `maxCharacters`. */
const [maxCharacters, trainingRows, testRows, batch] = [500, 120, 60, 16];

const [train, test] = [
  noteConversations(data, 'train', trainingRows, maxCharacters),
  noteConversations(data, 'test', testRows, maxCharacters),
];

async function runStudy(): Promise<void> {
  mkdirSync(folder);
  const all = [...train, ...test];
  writeFileSync(join(folder, 'rows.jsonl'), all.map((messages) => `${JSON.stringify({ messages })}\n`).join(''));
  const flags = hospitals.map((name, place) => {
    const own = [...all.keys()].filter((row) => row % hospitals.length === place);
    const split = {
      train: own.filter((row) => row < train.length),
      val: [],
      test: own.filter((row) => row >= train.length),
    };
    writeFileSync(join(folder, `${name}.json`), JSON.stringify(split));
    return [name, ['--data', 'rows.jsonl', '--split', `${name}.json`, '--threads', '1']] as const;
  });
  const study = [
    '--task chat --licence Apache-2.0 --together steps --secure-aggregation --results pooled',
    `--rounds 1 --epochs 1 --batch ${batch} --learning-rate 0.002 --warmup 0 --dropout 0 --targets q,v`,
  ].flatMap((line) => line.split(' '));
  const { view } = await runRealStudy({
    folder,
    study: [...study, '--model', resolve(model)],
    hospitals: Object.fromEntries(flags),
  });
  process.stdout.write(`${JSON.stringify(view.counts?.[0]?.pooled, null, 2)}\n`);
}

function runPeer(program: string): number {
  const { terms, initialAdapter } = readStudyFiles(join(folder, 'study'));
  const shuffled = createRandom(terms.recipe.seed, 'pooled').shuffle(train);
  const job = {
    model,
    learningRate: terms.recipe.learningRate,
    initial: Object.fromEntries([...initialAdapter].map(([name, { values }]) => [name, [...values]])),
    batches: Array.from({ length: Math.ceil(train.length / batch) }, (_, step) =>
      shuffled.slice(step * batch, (step + 1) * batch),
    ),
    test,
    skipsUntrained: true,
  };
  const peer = [join(import.meta.dirname, 'chat_peer.py')];
  return spawnSync(program, peer, { input: JSON.stringify(job), stdio: ['pipe', 'inherit', 'inherit'] }).status ?? 1;
}

if (python === undefined) await runStudy();
else process.exitCode = runPeer(python);
