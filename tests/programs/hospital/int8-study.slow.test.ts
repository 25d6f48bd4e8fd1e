// A hospital that trains in int8 must report the scores that the study's adapter has in `evaluate`.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runHere } from '../../support/cli-here.ts';
import { resultOf } from '../../support/cli-process.ts';
import { recordStudy } from '../../support/federation/recorded-study.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { wardNotes } from '../../support/ward-notes.ts';

it.each(['--together steps', '--cut 1'])('reports the scores of its adapter with %s', async (mode) => {
  const folder = temporaryFolder();
  const { hospitals } = await recordStudy({
    folder,
    flags: `--hospitals ash,birch --max-tokens 16 --rounds 1 --epochs 1 --learning-rate 0.02 ${mode}`,
    rowsOf: (name) => wardNotes(name, 40),
    ash: { arithmetic: 'int8' },
  });
  const lossIn = async (arithmetic: string) => {
    const rows =
      '--data ash.csv --task classification --text note --label ward --person patient --split 60/10/30 --seed 1';
    const line = `evaluate --adapter ${join('ash', 'SIMULATED-adapter')} ${rows} --threads 1 --arithmetic ${arithmetic}`;
    return resultOf(await runHere(line.split(' '), folder)).test?.loss ?? Number.NaN;
  };
  const reported = hospitals
    .get('ash')
    ?.events.filter((event) => event.kind === 'evaluation')
    .findLast(({ split }) => split === 'test')?.metrics.loss;
  expect(reported).toBeCloseTo(await lossIn('auto'), 6);
  expect(reported).not.toBeCloseTo(await lossIn('int8'), 6);
});
