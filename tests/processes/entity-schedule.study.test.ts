// The server of an entity study adapts the training to the rows, and each hospital learns how often its own were read.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { rowsUsed } from '../../src-enclave/common/schemas/study/rows-used.ts';
import { readSidecar } from '../../src-enclave/ml/model/adapters/adapter-files.ts';
import { wordsOf } from '../support/command-words.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { runStudyHere } from '../support/federation/study-here.ts';
import { readStudyFiles } from '../../src-enclave/federation/server/study-files.ts';

async function expectSchedule(mode: string, epochs: number, kind: string, steps: number): Promise<void> {
  const folder = temporaryFolder();
  const model = await writeTinyModel(join(folder, 'tiny'));
  const spans = [0, 6].map((start) => ({ start, end: start + 5, label: 'Sign' }));
  const rows = Array.from({ length: 50 }, (_, day) => JSON.stringify({ text: `cough\nfever\nday ${day}`, spans }));
  writeFileSync(join(folder, 'lists.jsonl'), rows.join('\n'));
  const own = wordsOf(`--data ${join(folder, 'lists.jsonl')} --text text --label spans --confirm-reading`);
  const { events, saved } = await runStudyHere({
    folder,
    study: wordsOf(`--task spans --labels Sign --model ${model} --licence MIT ${mode}`),
    hospitals: { ash: own, birch: own },
  });
  const ofAsh = events.get('ash') ?? [];
  const last = ofAsh.findLast((event) => event.kind === 'step' || event.kind === 'server-step');
  expect([last?.kind, (last?.before ?? 0) + (last?.steps ?? 0)]).toEqual([kind, steps]);
  expect(rowsUsed(readStudyFiles(join(folder, 'study')).terms, ofAsh, false).passes).toBeCloseTo(epochs, 0);
  expect(readSidecar(join(folder, saved.at(-1) ?? ''))).toMatchObject({ schema: 4, tagger: 'window' });
}

it.each([['--cut 1', 32, 'server-step', 640]])(
  'with %s, trains for %i epochs on 80 rows of entity lists',
  expectSchedule,
);
it.each([['--together steps', 16, 'step', 162]])(
  'with %s, trains for %i epochs on 80 rows of entity lists',
  { tags: ['release'] },
  expectSchedule,
);
