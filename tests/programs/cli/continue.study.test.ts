// A study loses a hospital, and its office continues it with one command or call on the same server. The hospitals are real processes.

import { spawn } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { officeViewSchema } from '../../../src-enclave/common/schemas/study/office.ts';
import { termsSchema } from '../../../src-enclave/common/schemas/study/study.ts';
import { continueForApp } from '../../../src-enclave/programs/office/continue-for-app.ts';
import { openAuditLog } from '../../../src-enclave/security/ledger/audit-log.ts';
import { builtProgram } from '../../support/built-programs.ts';
import { shortRows } from '../../support/cli-data.ts';
import { wordsOf } from '../../support/command-words.ts';
import { freePort } from '../../support/free-port.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { openApp } from '../../support/open-app.ts';
import { studyForm } from '../../support/study-form.ts';

const everyone = ['ash', 'birch', 'cedar', 'elm'];
const others = everyone.slice(0, 3);
const patiently = { timeout: 60_000 };
const madeSchema = z.object({ termsHash: z.string(), terms: termsSchema, warnings: z.array(z.string()).default([]) });

it('continues a study without the hospital that left, from its last model and without exact sums', async () => {
  const folder = temporaryFolder();
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  /** Runs a command of one party until it ends or prints `until`, and returns its last line. */
  async function run(party: string, words: string, until?: { text: string; isKilled: boolean }): Promise<unknown> {
    const env = { ...process.env, CLOISTER_HOME: join(folder, `${party}-home`) };
    const child = spawn(process.execPath, [builtProgram('cloister'), ...wordsOf(words), '--json'], {
      cwd: folder,
      env,
      signal: stop.signal,
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    child.on('error', () => undefined);
    let last = 'null';
    for await (last of createInterface({ input: child.stdout })) {
      if (until === undefined || !last.includes(until.text)) continue;
      if (!until.isKilled) break;
      child.kill('SIGKILL');
    }
    return JSON.parse(last);
  }
  const rows = shortRows(96);
  for (const [place, name] of everyone.entries())
    writeFileSync(
      join(folder, `${name}.csv`),
      ['pid,chq,faq,entails', ...rows.slice(24 * place, 24 * place + 24), ''].join('\n'),
    );
  const joining = (name: string, hash: string): string =>
    `--approve ${hash} --data ${name}.csv --text chq --pair faq --label entails --threads 1 --confirm-labels`;

  const model = `--model ${await writeTinyModel(join(folder, 'tiny'))} --licence none --max-tokens 16`;
  const training = `--purpose Test --task pair --labels false,true ${model} --mode rounds --rounds 6`;
  const members = `--hospitals ${everyone.join()} --minimum 4 --closed --simulated --server ws://127.0.0.1:${await freePort()}`;
  const first = madeSchema.parse(await run('office', `study one --title One --office Office ${members} ${training}`));
  await run('server', 'serve one/send/one.cloister-server', { text: '"listening"', isKilled: false });
  expect(await run('office', 'office continue one')).toMatchObject({
    message: expect.stringMatching(/^No hospital has left/),
  });

  const joinFirst = (name: string): string => `join one/send/${name}.cloister-study ${joining(name, first.termsHash)}`;
  const remaining = Promise.all(others.map(async (name) => await run(name, joinFirst(name))));
  await run('elm', joinFirst('elm'), { text: '"published"', isKilled: true });
  await run('elm', 'leave one/send/elm.cloister-study');
  await remaining;

  const continued = await run('office', 'office continue one');
  const { terms, termsHash } = madeSchema.parse(continued);
  const ended = officeViewSchema.parse(JSON.parse(readFileSync(join(folder, 'one/results/study-ended.json'), 'utf8')));
  expect(continued).toMatchObject({ offered: { hospitals: expect.arrayContaining(others), files: [] } });
  expect(terms).toMatchObject({
    title: 'One',
    hospitals: others,
    minimumHospitals: 3,
    consortium: { isSubmitted: true },
  });
  expect(terms.recipe.federation).toEqual({
    ...first.terms.recipe.federation,
    rounds: 6 - ended.completed.length,
    linear: undefined,
  });
  expect([first.terms.counts?.results, terms.counts]).toEqual(['pooled', undefined]);
  expect(terms.recipe.from).toMatch(/^SIMULATED-final/);
  expect(terms.initialAdapter).not.toBe(first.terms.initialAdapter);

  const ends = await Promise.all(others.map(async (name) => await run(name, `join ${joining(name, termsHash)}`)));
  expect(ends).toMatchObject(others.map(() => ({ study: 'one-continued', adapterHash: expect.any(String) })));

  // The app continues the same study with one call, and its form omits the same sums as the command line.
  const app = await openApp(join(folder, 'office-home'));
  const { office } = app.api;
  const shown = async (folderName: string) => (await office.list()).find((one) => one.folderName === folderName);
  await expect.poll(async () => (await shown('one'))?.state, patiently).toBe('over');
  const id = (await shown('one'))?.id ?? '';
  const inApp = await office.continue({ id });
  expect(inApp.study?.terms).toMatchObject({ hospitals: others, recipe: terms.recipe });
  expect(inApp.study?.terms.initialAdapter).toBe(terms.initialAdapter);
  expect(inApp.notes).toContainEqual(expect.objectContaining({ code: 'continuation.noExactSums' }));
  const isOffered = async () => (await office.list()).find((one) => one.id === inApp.id)?.view?.hospitals.length;
  await expect.poll(isOffered, patiently).toBe(3);
  const labels = ['chest', 'skin'].map((name) => ({ name, meaning: '' }));
  const form = studyForm({ after: id, serving: 'simulated', labels, hospitals: others.join('\n') });
  expect(await office.draft(form)).toMatchObject({ notes: [{ code: 'continuation.omitted' }] });
  expect(await office.draft({ ...form, otherPatients: true })).not.toHaveProperty('notes');
  await app.dispose();

  // The app refers to the command line for a study whose server needs further pad books.
  await run('office', `study padded --title Padded --office Office ${members} ${training} --channel pad`);
  const earlier = { folder: join(folder, 'padded'), passphrase: [] };
  const work = { kind: 'continue', earlier, view: ended, folder: join(folder, 'never'), dataRoot: folder } as const;
  await expect(continueForApp(work, 1)).rejects.toThrow(/needs new ones. Continue it on the command line/);

  // It also does so if this computer has stored data against which the model must be checked.
  const dataRoot = join(folder, 'office-home');
  const log = openAuditLog(join(dataRoot, 'ledger'), Date.now);
  await log.append({ action: 'records.withdrawn', role: 'steward', outcome: 'done' });
  const unchecked = { ...work, dataRoot, earlier: { ...earlier, folder: join(folder, 'one') } };
  await expect(continueForApp(unchecked, 1)).rejects.toThrow(/must be checked against its withdrawals/);
  expect(existsSync(work.folder)).toBe(false);

  const after = `--after one --title Two --hospitals ${others.join()} ${training}`;
  const omitting = madeSchema.parse(await run('office', `study two ${after}`));
  expect([omitting.terms.recipe.federation.linear, omitting.terms.counts]).toEqual([undefined, undefined]);
  expect(omitting.warnings.join()).toMatch(/omits the linear stage and the pooled results.*--other-patients/);
  const keeping = madeSchema.parse(await run('office', `study three ${after} --other-patients`));
  expect(keeping.terms).toMatchObject({ counts: { results: 'pooled' }, recipe: { federation: { linear: {} } } });
});
