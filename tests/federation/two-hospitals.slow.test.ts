// A study of two hospitals that is created without any flag about its protections.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { cliHere } from '../support/cli-here.ts';
import { wordsOf } from '../support/command-words.ts';
import { serveRecordedStudy } from '../support/federation/recorded-study.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { wardNotes } from '../support/ward-notes.ts';

it.each([
  ['', 'linear-sums'],
  ['--learning-rate 0.02', 'gradient'],
  ['--learning-rate 0.02 --rounds 2', 'adapter'],
  ['--epsilon 3', 'gradient'],
])('with "%s" gives both one members’ code, and the server only totals of %s', async (flags, sentKind) => {
  const folder = temporaryFolder();
  const model = await writeTinyModel(join(folder, 'tiny'));
  const about = '--title Wards --office Office --purpose Test --hospitals ash,birch --server ws://127.0.0.1:1';
  const task = `--task classification --labels north,south --model ${model} --licence none --max-tokens 16`;
  const made = await cliHere(wordsOf(`study study ${about} ${task} --simulated ${flags}`), folder, join(folder, 'own'));
  expect(made.exitCode, made.lines.at(-1)).toBe(0);

  const served = await serveRecordedStudy(folder, (hospital) => {
    const data = join(folder, `${hospital}.csv`);
    writeFileSync(data, wardNotes(hospital, 40));
    const columns = { text: 'note', label: 'ward', person: 'patient', pair: null, answer: null };
    const split = { kind: 'ratio', train: 0.6, validation: 0.1, test: 0.3 };
    return { data: { data, task: 'classification', ...columns, split, rows: null, seed: 1 }, confirmsLabels: true };
  });
  const [news, ...parts] = await Promise.all([served.follow(), served.join('ash'), served.join('birch')]);
  expect(news.findLast((one) => one.kind === 'view')?.view.state).toBe('finished');

  const codes = parts.map(([, { events }]) => events.findLast((event) => event.kind === 'members')?.code);
  expect(codes).toEqual([expect.any(String), codes[0]]);
  for (const [, { logged }] of parts) {
    const read = logged.filter(({ kind, readers }) => kind !== 'presence' && readers.includes('server'));
    expect(read.map(({ kind }) => kind)).toContain(sentKind);
    for (const one of read) expect(one).toMatchObject({ protection: 'secure-sum', minContributors: 2 });
  }
});
