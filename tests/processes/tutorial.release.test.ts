// Runs the commands of docs/first-model.md on small made-up files, and those of paper-methods.md on a tiny model.

import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { cliHere } from '../support/cli-here.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { assetPath } from '../../src-enclave/common/base/assets.ts';
import { builtProgram } from '../support/built-programs.ts';
import { goldenJson } from '../support/golden.ts';
import { tinyQwen2 } from '../support/tiny-chats.ts';
import { writeRandomModel } from '../support/random-model.ts';

/** Runs a command of a page in a process of its own, and returns what it printed. */
function run(folder: string, command: string): string {
  const words = (command.match(/"[^"]*"|\S+/g) ?? []).map((word) => word.replaceAll('"', ''));
  const { status, stdout, stderr } = spawnSync(process.execPath, [builtProgram('cloister'), ...words], {
    cwd: folder,
    env: { ...process.env, CLOISTER_HOME: join(folder, 'home') },
    encoding: 'utf8',
  });
  expect(status, stderr).toBe(0);
  return stdout + stderr;
}

const warningsIn = (output: string): readonly string[] => output.match(/^warning: .*/gm) ?? [];

it('runs the tutorial from a file to predictions and a simulation', async () => {
  const folder = temporaryFolder();
  const rows = Array.from({ length: 200 }, (_, row) =>
    row % 2 === 0 ? `${row},A clot in the calf vein on day ${row}.,yes` : `${row},A dry cough since day ${row}.,no`,
  );
  writeFileSync(join(folder, 'letters.csv'), ['id,letter,thrombosis', ...rows].join('\n'));
  writeFileSync(join(folder, 'new.csv'), 'id,letter\n007,A clot in the thigh vein.\n008,A dry cough.\n');
  const page = readFileSync(join(import.meta.dirname, '../../docs/first-model.md'), 'utf8');
  const results: unknown[] = [];
  const commands = Array.from(page.matchAll(/```sh\ncloister (.*)\n```/g), ([, command = '']) => command);
  for (const command of commands) {
    const { lines } = await cliHere(command.split(' '), folder, join(folder, 'home'));
    expect(lines.filter((line) => line.includes('"kind":"warning"'))).toEqual([]);
    results.push(JSON.parse(lines.at(-1) ?? ''));
  }
  expect(results).toMatchObject([
    { kind: 'result', test: { accuracy: 1 } },
    { kind: 'result' },
    { kind: 'result', rows: 2, withoutText: 0, labels: [{ label: 'no' }, { label: 'yes' }] },
    { kind: 'result', federated: { accuracy: 1 } },
  ]);
  const [, privacyFlags] = /add\s`(--epsilon .*?)`/.exec(page) ?? [];
  const privateRun = `${commands.at(-1)?.replace('federated', 'private')} ${privacyFlags}`;
  expect(warningsIn(run(folder, privateRun))).toEqual([]);
  expect(run(folder, 'answer "A clot in the thigh vein." --adapter mine')).toMatch(/^yes \(probability \d/);
  expect(['mine/report.html', 'predictions.csv'].filter((name) => !existsSync(join(folder, name)))).toEqual([]);
}, 600_000);

it('trains a generative model with both methods, and queries it', async () => {
  const folder = temporaryFolder();
  const model = join(folder, 'decoder');
  await writeRandomModel(model, tinyQwen2, goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'));
  copyFileSync(assetPath('samples', 'sample-answers.jsonl'), join(folder, 'sample-answers.jsonl'));
  const page = readFileSync(join(import.meta.dirname, '../../docs/paper-methods.md'), 'utf8');
  const outputs = [...page.matchAll(/^cloister (?!model add)(.*)/gm)].map(([, command = '']) =>
    run(folder, command.replace('SmolLM2-135M-Instruct', model)),
  );
  expect(outputs).toEqual([
    expect.stringMatching(/Shield .*second accelerator[^]*Adapter +.*method-1/),
    expect.stringMatching(/Split [^]*Adapter +.*method-2/),
    expect.stringMatching(/\S/),
  ]);
  expect(outputs.slice(0, 2).flatMap(warningsIn)).toEqual([]);
}, 600_000);
