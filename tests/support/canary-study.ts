// A real study in which ash trains on a registered dataset with the invented patient. Ash is killed after the first round, she withdraws,
// and ash joins again. Its disk is copied at both stops.

import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { expect } from 'vitest';
import { z } from 'zod';
import type { Task } from '../../src-enclave/common/schemas/tasks/index.ts';
import { hospital } from './any-task-hospital.ts';
import { canary } from './canary.ts';
import { copyDisk } from './copied-disk.ts';
import { startCommand } from './hospital-at-work.ts';
import { wardNotes } from './ward-notes.ts';
import { freePort } from './free-port.ts';
import { openSite } from './provenance-site.ts';
import { StudyFolder } from '../../src-enclave/workflows/runs/study-folder.ts';
import { onlyStatedProtections } from './stated-protections.ts';
import { wordsOf } from './command-words.ts';

/** Runs the study up to her withdrawal. The server waits until `resume` is called. */
export async function withdrawDuringStudy(flags: string, task: Task = 'classification') {
  const site = await hospital(task, 'north', canary);
  const folders = { home: site.at('home'), study: site.at('ash'), temporary: site.at('temporary') };
  mkdirSync(folders.temporary);
  const start = (command: string, home: string) =>
    startCommand(site.at(), wordsOf(command), home, home === 'home' ? { TMPDIR: folders.temporary } : {});
  const others = /--recommended|--secure-aggregation/.test(flags) ? ['birch', 'cedar'] : [];
  const address = `127.0.0.1:${await freePort()}`;
  const about = `--title Wards --office Office --purpose Wards --simulated --licence none --server ws://${address}`;
  const learned = `--task ${task} --model ${site.model}${task === 'classification' ? ' --labels north,south' : ''}`;
  const made = await site.succeeds(
    ...onlyStatedProtections(
      wordsOf(`study office ${about} ${learned} --hospitals ${['ash', ...others].join()} --rounds 6 ${flags}`),
    ),
  );
  const { termsHash } = z.object({ termsHash: z.string() }).parse(made.last);
  const server = start(`serve office/send/wards.cloister-server --state server --listen ${address}`, 'operator');
  await server.prints(({ kind }) => kind === 'listening');
  const joinAs = (name: string, dataset: string): string =>
    `join office/send/${name}.cloister-study --approve ${termsHash} --state ${name} --threads 1 --dataset ${dataset} --study pilot --sign Steward`;
  for (const other of others) {
    const theirs = await openSite();
    await theirs.register(other, wardNotes(other, 60));
    start(joinAs(other, other), theirs.at('home'));
  }
  const join = joinAs('ash', 'notes');
  const first = start(join, 'home');
  expect(await first.prints(({ kind }) => kind === 'published'), first.lines.at(-1)?.message).toBe(true);
  server.signal('SIGSTOP');
  first.signal('SIGKILL');
  await first.ended;
  await new StudyFolder(folders.study).expectUnused(30_000);
  const midway = copyDisk(folders);
  writeFileSync(site.at('keys.txt'), canary.key);
  await site.succeeds('consent', 'withdraw', '--keys', 'keys.txt', '--require-match', '--yes', ...site.unlock);
  const resume = async () => {
    const second = start(`${join} --without-withdrawn`, 'home');
    await second.prints(({ kind }) => kind === 'connecting');
    server.signal('SIGCONT');
    return await second.ended;
  };
  return { ...site, folders, termsHash, join, start, midway, resume };
}

/** Finishes the study, and checks the disk at both stops and the models of all rounds. @param secret A file that this mode must have written. */
export async function expectNoTraceOfHer(study: Awaited<ReturnType<typeof withdrawDuringStudy>>, secret: RegExp) {
  const { exitCode, last } = await study.resume();
  expect(exitCode, last.message).toBe(0);
  const disks = [study.midway, copyDisk(study.folders)];
  expect(study.midway.names).toContainEqual(expect.stringMatching(secret));
  const folderKey = await study.steward(async ({ vault }) =>
    Buffer.from(vault.folderKey(study.termsHash).secret, 'hex'),
  );
  for (const { unclassified, plainSecrets, withHerWords, keys, isOpenedBy } of disks) {
    expect({ unclassified, plainSecrets, withHerWords }).toEqual({
      unclassified: [],
      plainSecrets: [],
      withHerWords: [],
    });
    expect(keys.length).toBeGreaterThan(5);
    expect([...keys, folderKey].filter(isOpenedBy)).toEqual([folderKey]);
  }
  expect((await study.start('office follow office', 'office-home').ended).exitCode).toBe(0);
  const rounds = readdirSync(study.at('office/results'))
    .filter((name) => /round/.test(name))
    .map((name) => `office/results/${name}`);
  for (const [place, round] of rounds.entries())
    for (const other of [undefined, ...rounds.slice(place + 1)])
      expect(study.listsHer(round, other), `${round} ${other}`).toEqual([]);
  const withModel = disks.flatMap((disk) => [
    ...disk.plainModel,
    ...rounds.flatMap((round) => disk.withValuesOf(study.at(round))),
  ]);
  return { rounds, withModel: [...new Set(withModel)] };
}
