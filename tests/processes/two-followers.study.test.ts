// The app and `cloister office follow` save the results of one study at the same time.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openRecordedStudy } from '../support/federation/recorded-study.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { wardNotes } from '../support/ward-notes.ts';

it('saves each round and report once, and lets both followers finish', async () => {
  const folder = temporaryFolder();
  const flags = '--hospitals ash --cut 1 --spf 0.5 --rounds 2 --epochs 1 --learning-rate 0.002';
  const study = await openRecordedStudy({ folder, flags, rowsOf: (hospital) => wardNotes(hospital, 60) });
  await study.join('ash');
  const news = (await Promise.all([study.follow(), study.follow()])).flat();
  const rounds = news.flatMap((one) => (one.kind === 'saved' ? one.round : []));
  expect(rounds.toSorted((left, right) => left - right)).toEqual([1, 2]);
  expect(news.filter(({ kind }) => kind === 'reported')).toHaveLength(2);
  const files = readdirSync(join(folder, 'study/results')).toSorted();
  expect(files.filter((name) => name.endsWith('.docx'))).toHaveLength(2);
  expect(files.filter((name) => !name.startsWith('report'))).toEqual([
    'SIMULATED-final',
    'SIMULATED-round-1',
    'SIMULATED-round-2',
    'study-ended.json',
  ]);
});
