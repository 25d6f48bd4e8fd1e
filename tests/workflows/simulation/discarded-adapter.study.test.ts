// A run that keeps its linear stage still tests the adapter, wherever its coordinator ran.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { closingTable } from '../../../src-enclave/programs/cli/train/closing-table.ts';
import { parseSimulateOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { createProtocolRounds } from '../../../src-enclave/programs/desktop/runs/protocol-rounds.ts';
import { simulateHere } from '../../support/simulate-here.ts';
import { inFolder, runHere } from '../../support/cli-here.ts';
import { resultOf } from '../../support/cli-process.ts';
import { collect } from '../../support/collect.ts';
import { flagsOf } from '../../support/combinations.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { growingDataset, letters } from '../../support/growing-dataset.ts';

const flags =
  '--data rows.csv --task classification --text text --label sign --split 50/20/30 --model ./tiny --epochs 1 --confirm-reading';

/** Word features solve these rows, so an adapter has nothing to add. */
async function workplace(): Promise<string> {
  const folder = temporaryFolder();
  await writeTinyModel(join(folder, 'tiny'));
  const random = createRandom(1, 'rows');
  const rows = Array.from({ length: 100 }, (_, row) => {
    const sign = row % 2 === 0 ? 'cough' : 'fever';
    return `${Array.from({ length: 8 }, () => random.integer(90)).join(' ')} ${sign},${sign}`;
  });
  writeFileSync(join(folder, 'rows.csv'), ['text,sign', ...rows].join('\n'));
  return folder;
}

it.each([
  ['train', /Linear stage \(kept\).*\n *Adapter alone \(discarded\) +\d/],
  ['train --folds 2', /Adapter alone \(discarded; not cross-validated\) +\d/],
])('%s shows the discarded adapter’s score', async (command, shown) => {
  expect(closingTable(resultOf(await runHere(`${command} ${flags}`.split(' '), await workplace())))).toMatch(shown);
});

async function expectSameScore(mode: string): Promise<void> {
  const folder = await workplace();
  const line = `${flags} ${mode} --hospitals 2 --rounds 2 --partition iid`;
  const scored = async (out: string, parts: Parameters<typeof simulateHere>[2]) => {
    const options = parseSimulateOptions({ ...flagsOf(line), local: false, out }, { cores: 1, storeRoot: folder });
    const events = await inFolder(
      folder,
      async () => await collect(simulateHere(options, new AbortController().signal, parts)),
    );
    return events.find((event) => event.kind === 'result')?.federated;
  };
  const here = await scored('here', {});
  expect(here?.fineTuning).toBe('discarded');
  expect(here?.discardedAdapter?.auroc).toBeLessThan(Number(here?.auroc));
  expect((await scored('served', createProtocolRounds()))?.discardedAdapter).toEqual(here?.discardedAdapter);
}

it.each(['--method split'])(
  'simulate %s gives the discarded adapter the same score with and without a server',
  expectSameScore,
);
it.each(['--together steps', '--together rounds'])(
  'simulate %s gives the discarded adapter the same score with and without a server',
  { tags: ['release'] },
  expectSameScore,
);

it.each(['--together steps', '--method split'])(
  'simulate %s reads the discarded adapter from an encrypted server folder',
  async (mode) => {
    const folder = await workplace();
    const split = { kind: 'ratio', train: 0.5, validation: 0.25, test: 0.25, seed: 1 } as const;
    const { service } = await growingDataset({
      rows: letters(0, 80),
      answers: { split: { split, duplicates: 'one-side' } },
    });
    const given = flagsOf(`--dataset letters --study pilot ${mode} --hospitals 1 --rounds 2 --epochs 1`);
    const options = parseSimulateOptions(
      { ...given, local: false, model: join(folder, 'tiny'), out: join(folder, 'run') },
      { cores: 1, storeRoot: folder, datasetTask: 'classification' },
    );
    const parts = { ...createProtocolRounds(), datasets: service.open };
    const events = await collect(simulateHere(options, new AbortController().signal, parts));
    expect(events.at(-1)).toMatchObject({
      federated: { fineTuning: 'discarded', discardedAdapter: { auroc: expect.any(Number) } },
    });
  },
);
