// A study under one-time pads, on real processes.

import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { z } from 'zod';
import { expect, it, onTestFinished } from 'vitest';
import { termsSchema } from '../../src-enclave/common/schemas/study/study.ts';
import { readTerms, termsHash } from '../../src-enclave/security/channel/invitation.ts';
import { createPadBook } from '../../src-enclave/security/channel/pad-book.ts';
import { startHospital } from '../../src-enclave/workflows/host/hospital-host.ts';
import { startServer } from '../support/federation/server-process.ts';
import { makeStudyOnDisk, simulatedPolicy } from '../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { builtProgram } from '../support/built-programs.ts';

it('a study that requires one-time pads uses them, and refuses a hospital without its own pad book', async () => {
  const folder = temporaryFolder();
  const study = await makeStudyOnDisk(folder, { hospitals: ['ash', 'birch'], rounds: 2, channel: 'pad' });
  for (const side of ['pads', 'own']) mkdirSync(join(folder, side));
  for (const hospital of ['ash', 'birch'])
    await createPadBook(
      { a: join(folder, 'own', hospital), b: join(folder, 'pads', hospital) },
      20_000_000,
      new Date(),
    );
  const server = await startServer({ ...study, state: join(folder, 'state'), more: ['--pads', join(folder, 'pads')] });
  onTestFinished(async () => void (await server.end('SIGKILL')));
  const url = `ws://127.0.0.1:${server.port}`;
  const hashes: string[] = [];
  const take = async (hospital: string, padFolder: string | null): Promise<void> => {
    const job = { ...study.job(hospital, study.invite(hospital, url)), padFolder };
    await startHospital({
      job,
      modulePath: builtProgram('hospital'),
      onEvent: (event) => event.kind === 'finished' && hashes.push(event.adapterHash),
    }).ended;
  };
  await expect(take('ash', null)).rejects.toMatchObject({
    code: 'pad-unusable',
    message: expect.stringMatching(/--pad/),
  });
  // The half of another hospital's book.
  await expect(take('ash', join(folder, 'own/birch'))).rejects.toMatchObject({ code: 'pad-unusable' });
  await Promise.all(['ash', 'birch'].map(async (hospital) => await take(hospital, join(folder, 'own', hospital))));
  expect(new Set(hashes).size).toBe(1);
  expect(hashes).toHaveLength(2);
});

it.each([
  ['of the stated size, a study has the linear stage', true, true],
  ['with two readable sides that is too small for the linear stage, a study finishes without it', false, true],
  ['too small for the linear stage, a study of release 0.4.0 finishes without it', false, undefined],
])('with a pad book %s', async (_, isLarge, waitsForPads) => {
  const folder = temporaryFolder();
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  const place = { cwd: folder, env: { ...process.env, CLOISTER_HOME: join(folder, 'home') }, signal: stop.signal };
  const run = async (line: string): Promise<string> =>
    (await promisify(execFile)(process.execPath, [builtProgram('cloister'), ...line.split(' '), '--json'], place))
      .stdout;
  const rows = Array.from({ length: 60 }, (__, row) => (row % 2 ? `cough on day ${row},yes` : `well on day ${row},no`));
  writeFileSync(join(folder, 'rows.csv'), ['text,label', ...rows].join('\n'));
  writeFileSync(join(folder, 'policy.json'), simulatedPolicy);
  const who = '--title Cough --office Office --purpose Test --hospitals ash,birch --simulated --results none';
  const how = '--task classification --labels no,yes --rank 1 --rounds 2 --epochs 1';
  const { terms: made, padBookBytes } = z
    .object({ terms: termsSchema, padBookBytes: z.int() })
    .parse(JSON.parse(await run(`study study ${who} ${how} --channel pad`)));
  const terms = { ...made, waitsForPads };
  writeFileSync(join(folder, 'study/study.json'), JSON.stringify(terms));
  // The first sum about words alone would need more than the small book has.
  const size = isLarge ? padBookBytes : 3e6;
  const pads = join(folder, 'pads');
  mkdirSync(pads);
  const study = { study: join(folder, 'study'), policyFile: join(folder, 'policy.json') };
  const server = await startServer({ ...study, state: join(folder, 'state'), more: ['--pads', pads] });
  onTestFinished(async () => void (await server.end('SIGKILL')));
  const names = ['ash', 'birch'];
  for (const name of names) {
    await createPadBook({ a: join(folder, name), b: join(pads, name) }, size, new Date());
    await run(`invite --study study --hospital ${name} --policy policy.json --server ws://127.0.0.1:${server.port}`);
  }
  const data = `--approve ${termsHash(readTerms(readFileSync(join(folder, 'study/study.json'))))} --data rows.csv --text text --label label --threads 1`;
  const joined = names.map((name) =>
    run(`join cough-${name}.cloister-study ${data} --pad ${name} --state ${name}-state`),
  );
  for (const output of await Promise.all(joined)) {
    expect(output).toContain('"finished"');
    expect(output.includes('pad-book-small')).toBe(!isLarge);
    expect(output.includes('linear-stage-abandoned')).toBe(!isLarge);
    expect(output.includes('to fit the linear models')).toBe(isLarge);
  }
});
