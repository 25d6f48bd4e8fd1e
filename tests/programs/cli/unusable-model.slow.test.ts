// Trains on labels that the texts do not state, and tries every way of using the model.

import { cpSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { dataFolders } from '../../../src-enclave/common/base/data-root.ts';
import { readEntries } from '../../../src-enclave/security/ledger/read-chain.ts';
import { cliHere } from '../../support/cli-here.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

it.each(['train', 'simulate --hospitals 2 --rounds 1 --no-local'])(
  'refuses a model of %s that learned nothing, until the user overrides that',
  async (command) => {
    const folder = temporaryFolder();
    const home = join(folder, 'home');
    const run = async (line: string): Promise<unknown> =>
      JSON.parse((await cliHere(line.split(' '), folder, home)).lines.at(-1) ?? '');
    await writeTinyModel(join(folder, 'tiny'));
    const rows = Array.from({ length: 160 }, (_, row) => `${row % 4 < 2 ? 'fever' : 'well'},${row % 2 ? 'yes' : 'no'}`);
    writeFileSync(join(folder, 'notes.csv'), ['note,found', ...rows].join('\n'));
    const data = '--data notes.csv --text note --threads 1';
    const recipe = '--label found --task classification --model ./tiny --adapter head --split 50/10/40';
    expect(await run(`${command} ${data} ${recipe} --out run`)).toMatchObject({ kind: 'result', unusable: true });

    cpSync(join(folder, 'run/adapter'), join(folder, 'copy'), { recursive: true });
    const uses = [
      `predict --adapter run ${data} --out table.csv`,
      'answer fever --adapter copy --threads 1',
      'export run --format onnx --out exported',
    ];
    const refusal = { code: 'not-permitted', message: expect.stringMatching(/not usable.*--allow-unusable/) };
    for (const use of uses) expect(await run(use)).toMatchObject(refusal);
    expect(['table.csv', 'exported'].filter((name) => existsSync(join(folder, name)))).toEqual([]);
    expect(await run(`evaluate --adapter run ${data} --label found --task classification`)).toMatchObject({
      kind: 'result',
    });

    for (const use of uses) {
      const { exitCode, lines } = await cliHere(`${use} --allow-unusable`.split(' '), folder, home);
      expect(exitCode, lines.at(-1)).toBe(0);
    }
    const entries = await readEntries(dataFolders(home).ledger, { limit: 1000 });
    expect(JSON.stringify(entries).match(/"allowUnusable":1/g)).toHaveLength(uses.length);
  },
);
