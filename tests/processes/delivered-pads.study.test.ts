// A study under one-time pads, from the folders that `cloister pad issue` creates, with every party in its own process.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { readPadBookStatus } from '../../src-enclave/security/channel/pad-book.ts';
import { builtProgram } from '../support/built-programs.ts';
import { freePort } from '../support/free-port.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { wardNotes } from '../support/ward-notes.ts';

const hospitals = ['ash', 'birch', 'cedar'];
const madeSchema = z.object({ termsHash: z.string(), terms: z.object({ id: z.string() }) });

async function padStudy(flags: string) {
  const folder = temporaryFolder();
  const start = (line: string) => {
    const env = { ...process.env, CLOISTER_HOME: join(folder, 'home') };
    const child = spawn(process.execPath, [builtProgram('cloister'), ...line.split(' ')], { cwd: folder, env });
    onTestFinished(() => void child.kill('SIGKILL'));
    let printed = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text) => (printed += text));
    const ended = once(child, 'close').then(() => ({ code: child.exitCode, printed }));
    return {
      ended,
      says: async (words: RegExp) => await expect.poll(() => printed, { timeout: 120_000 }).toMatch(words),
    };
  };
  const run = async (line: string): Promise<string> => {
    const { code, printed } = await start(line).ended;
    expect(code, printed).toBe(0);
    return printed;
  };
  const about = `--title Wards --office Office --purpose Test --hospitals ${hospitals.join()} --simulated --channel pad`;
  const task = `--task classification --labels north,south --model ${await writeTinyModel(temporaryFolder())} --licence none`;
  const created = await run(`study study ${about} ${task} ${flags} --server ws://127.0.0.1:${await freePort()} --json`);
  for (const name of hospitals) writeFileSync(join(folder, `${name}.csv`), wardNotes(name, 40));
  const joinAs = (name: string, more = '', { terms, termsHash } = madeSchema.parse(JSON.parse(created))) =>
    start(
      `join drive/${terms.id}-for-${name} --approve ${termsHash} --data ${name}.csv --text note --label ward --threads 1${more}`,
    );
  const paths = (pattern: string): string[] => globSync(pattern, { cwd: folder }).map((path) => join(folder, path));
  return { folder, start, run, joinAs, paths, task };
}

it('waits while pad books are missing or too small, and then trains with the recommended recipe', async () => {
  const { folder, start, run, joinAs, paths, task } = await padStudy('--recommended --rounds 2 --epochs 1');
  expect(await start('serve study/send/wards.cloister-server').ended).toMatchObject({
    code: 2,
    printed: expect.stringContaining('cloister pad issue'),
  });
  expect((await start('pad issue study study/drive').ended).printed).toContain('outside the study’s folder');
  await run('pad issue study drive --hospitals birch,cedar');
  await run('pad issue study drive --hospitals ash --size 2MB');
  expect(readFileSync(join(folder, 'drive/wards-operator/README.txt'), 'utf8')).toContain(
    'cloister serve wards-operator',
  );
  expect(paths('study/**/{pad.bin,server.key,*.cloister-pad}')).toEqual([]);
  const [ofBirch = ''] = paths('drive/wards-operator/pads/birch-*');
  renameSync(ofBirch, join(folder, 'mislaid'));

  const server = start('serve drive/wards-operator');
  await server.says(/"hospital":"birch","reason":"missing".*Serving/s);
  expect(await run('office show study')).toMatch(/ash: Its pad books hold less.*birch: The server has no pad book/s);
  const wrong = await joinAs('cedar', ' --pad drive/wards-for-ash/pads').ended;
  expect(wrong).toMatchObject({ code: 2, printed: expect.stringContaining('holds no pad book for this hospital') });

  const joined = hospitals.map((name) => joinAs(name));
  await joined[0]?.says(/Waiting for a pad book: The pad book has 2\.0 MB left.*The new book should hold \d/);
  await joined[1]?.says(/Waiting for a pad book: The server reports that it does not have its side/);
  const { book, left } = await readPadBookStatus(paths('drive/wards-for-birch/pads/*')[0] ?? '');
  expect(left).toEqual({ send: book.halfBytes, receive: book.halfBytes });

  renameSync(join(folder, 'mislaid'), ofBirch);
  await run('pad issue study drive --hospitals ash');
  for (const { code, printed } of await Promise.all(joined.map(({ ended }) => ended))) {
    expect(code, printed).toBe(0);
    expect(printed).toContain('All 2 rounds are complete');
    expect(printed).not.toMatch(/declines|abandoned|warning: The pad book/);
  }
  const { view } = JSON.parse(await run('office show study --json'));
  expect(view.record).not.toHaveProperty('abandoned');
  expect(view.completed.map((round: { hospitals: number }) => round.hospitals)).toEqual([3, 3]);

  // Ash has used up its first book, and continued with the second.
  const ofAsh = await Promise.all(paths('drive/wards-for-ash/pads/*').map(readPadBookStatus));
  expect(ofAsh.map((one) => one.left.receive < one.book.halfBytes)).toEqual([true, true]);
  const unusedPads = paths('drive/wards-for-*/pads/*/pad.bin').map((file) => readFileSync(file).subarray(-32));
  const keys = paths('drive/wards-for-*/pads/*/server.key').map((file) => readFileSync(file));
  const ofOperator = paths('{drive/wards-operator,wards-server}/**/*.*').filter(
    (path) => !basename(path).startsWith('.'),
  );
  const secrets = [...unusedPads, ...keys].filter((bytes) => bytes.some(Boolean));
  expect(ofOperator.filter((path) => secrets.some((secret) => readFileSync(path).includes(secret)))).toEqual([]);

  // A further study runs on the same server, which only needs its books.
  const further = `study further --after study --title Falls --purpose Test ${task} --adapter head --channel pad --json`;
  const made = madeSchema.parse(JSON.parse(await run(further)));
  await run('pad issue further drive');
  expect(
    paths('drive/falls-operator/*')
      .map((path) => basename(path))
      .toSorted(),
  ).toEqual(['README.txt', 'pads']);
  for (const path of paths('drive/falls-operator/pads/*'))
    renameSync(path, join(folder, 'drive/wards-operator/pads', basename(path)));
  const ends = await Promise.all(hospitals.map(async (name) => await joinAs(name, '', made).ended));
  expect(ends).toMatchObject(hospitals.map(() => ({ code: 0 })));
});
