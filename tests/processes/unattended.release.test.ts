// One study moves between the app, `cloister join` and the service's command, and pauses for its training hours.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { startHospital } from '../../src-enclave/workflows/host/hospital-host.ts';
import { nodeFork } from '../../src-enclave/workflows/host/node-fork.ts';
import type { HospitalEvent, WorkEvent } from '../../src-enclave/common/schemas/study/hospital-events.ts';
import { builtProgram } from '../support/built-programs.ts';
import { cliHere } from '../support/cli-here.ts';
import { startServer } from '../support/federation/server-process.ts';
import { makeStudyOnDisk, type StudyChanges, type StudyOnDisk } from '../support/federation/study-on-disk.ts';
import { openApp } from '../support/open-app.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const inHours = (hours: number): string => new Date(Date.now() + hours * 3_600_000).toISOString().slice(11, 16);

async function served(study: StudyOnDisk): Promise<string> {
  const server = await startServer({ ...study, state: temporaryFolder() });
  onTestFinished(async () => void (await server.end('SIGKILL')));
  return `ws://127.0.0.1:${server.port}`;
}

function command(words: readonly string[], cwd: string, home: string) {
  const child = spawn(process.execPath, [builtProgram('cloister'), ...words], {
    cwd,
    env: { ...process.env, CLOISTER_HOME: home, TZ: 'UTC' },
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += String(text)));
  const ended = once(child, 'close').then(() => ({ exitCode: child.exitCode, output }));
  return { ended, output: () => output, stop: () => child.kill('SIGTERM') };
}

function serviceWords(home: string, id: string): readonly string[] {
  const unit = readFileSync(new URL('../../build/hospital/cloister-join@.service', import.meta.url), 'utf8');
  const words = /^ExecStart=.*/m.exec(unit)?.[0].split(' ').slice(2) ?? [];
  return words.map((word) => word.replace('%i', id).replace(/\$\{\w+\}/, home));
}

it('continues in the app a study that join began, and as a service one that the app began', async () => {
  const study = await makeStudyOnDisk(temporaryFolder(), { hospitals: ['ash', 'birch'], rounds: 2 });
  const [url, app] = [await served(study), await openApp()];
  for (const name of ['ash', 'birch']) writeFileSync(join(study.folder, name), study.invite(name, url));
  const here = async (...words: string[]) => (await cliHere(['join', ...words], study.folder, app.home)).lines.at(-1);
  expect(await here('ash', '--resume')).toMatch(/holds no approval/);

  const { id, termsHash } = await app.api.studies.open({ ticket: await app.ticket(join(study.folder, 'birch')) });
  const columns = { text: 'chq', pair: 'faq', label: 'entails', answer: null };
  const data = { ticket: await app.ticket(join(study.folder, 'data.csv')), columns };
  await app.api.studies.agree({ id, termsHash, data, padBook: null });
  await app.until(({ progress }) => progress.phase === 'waiting-result');

  const flags = ['--approve', termsHash, ...'--data data.csv --split split.json --text chq --pair faq'.split(' ')];
  const ash = command(
    ['join', 'ash', ...flags, '--label', 'entails', '--hours', `${inHours(3)}-${inHours(4)}`],
    study.folder,
    app.home,
  );
  expect(await here('birch', '--resume')).toMatch(/Pause the study in the app/);
  await app.api.studies.pause({ id });
  expect(await here('birch', '--approve', termsHash)).toMatch(/Pass --resume/);
  expect(await here('birch', '--resume', '--epsilon', '3')).toMatch(/cannot be combined with --epsilon/);

  await expect.poll(ash.output).toMatch(/all hospitals wait[^]*Outside the training hours/);
  const listed = await app.until(({ isElsewhere }) => isElsewhere === true);
  expect(listed).toMatchObject({ id: 'small-ash', agreement: { fileName: 'data.csv', trainRows: 96, testRows: 8 } });
  await expect(app.api.studies.resume(listed)).rejects.toMatchObject({ code: 'data-folder-in-use' });
  ash.stop();
  expect(await ash.ended).toEqual({ exitCode: 130, output: expect.not.stringContaining('Connecting') });
  const mistyped = command(['join', 'ash', ...flags, '--label', 'typo'], study.folder, app.home);
  expect(await mistyped.ended).toMatchObject({ exitCode: 2 });

  await expect.poll(async () => await app.api.studies.resume(listed)).toBeUndefined();
  await app.until(({ progress }) => progress.link.failure?.code === 'outside-hours');
  await app.api.studies.setHours({ id: listed.id, hours: null });
  // The server has bound birch's place to the app's device key, and would refuse any other.
  const service = command(serviceWords(app.home, id), app.home, app.home);
  expect(await service.ended).toMatchObject({ exitCode: 0 });
  for (const one of [id, listed.id]) {
    const { progress } = await app.until((view) => view.id === one && view.state === 'finished');
    expect(progress.rounds).toMatchObject([{ hospitals: 2 }, { hospitals: 2 }]);
  }
  const { bytesOut } = await app.until((view) => view.id === id && !view.isElsewhere);
  expect(bytesOut).toBeGreaterThan(2 * study.terms.adapterBytes);
  expect(readdirSync(join(app.home, 'studies'))).toEqual(['small-ash', 'small-birch']);
  expect(await here('birch', '--resume')).toMatch(/"kind":"result".*"adapterHash"/);
});

/** Makes each SIGUSR2 move a process's clock three hours forward or back, and makes its one-second timers fire at once. */
const movableClock = `
  const now = Date.now;
  let aheadMs = 0;
  Date.now = () => now() + aheadMs;
  process.on('SIGUSR2', () => (aheadMs = 10_800_000 - aheadMs));
  for (const timer of [setTimeout, setInterval])
    globalThis[timer.name] = (call, ms, ...rest) => timer(call, ms === 1000 ? 2 : ms, ...rest);`;

/** Runs a study in which ash's hours end at the first event of each of these kinds. */
async function pausedAt(study: StudyOnDisk, kinds: readonly (HospitalEvent['kind'] | WorkEvent['activity'])[]) {
  const [url, left, adapters] = [await served(study), new Set(kinds), new Set<string>()];
  const hours = { from: inHours(-1), until: inHours(1), hasWeekends: false, timeZone: 'UTC' };
  const preload = `--import=data:text/javascript,${encodeURIComponent(movableClock)}`;
  let [pauses, isClosed] = [0, false];
  const run = async (name: string): Promise<void> => {
    const hospital = startHospital({
      job: { ...study.job(name, study.invite(name, url)), folder: temporaryFolder(), hours },
      modulePath: builtProgram('hospital'),
      fork: (options) => nodeFork({ ...options, nodeOptions: [preload] }),
      onEvent: (event) => {
        if (event.kind === 'finished') adapters.add(event.adapterHash);
        if (name !== 'ash' || hospital.processId === null) return;
        if (event.kind === 'offline' && event.code === 'outside-hours') pauses++;
        else if (isClosed || !left.delete(event.kind === 'working' ? event.activity : event.kind)) return;
        isClosed = !isClosed;
        process.kill(hospital.processId, 'SIGUSR2');
      },
    });
    onTestFinished(hospital.kill);
    await hospital.ended;
  };
  await Promise.all(study.terms.hospitals.map(run));
  return { adapters: [...adapters], pauses };
}

it.skipIf(process.platform === 'win32').each<[string, StudyChanges]>([
  ['rounds', { hospitals: ['ash', 'birch'] }],
  [
    'the linear stage and steps with secure aggregation',
    {
      hospitals: ['ash', 'birch', 'cedar'],
      minimumHospitals: 3,
      aggregation: { rule: 'mean', secure: true },
      steps: {
        fitted: [],
        restarts: 1,
        head: {
          steps: 2,
          rate: 0.1,
          penalty: 0.1,
          tensors: ['weight', 'bias'].map((part) => `base_model.model.classifier.${part}`),
        },
        linear: { words: false, revision: 2, maxBytes: 2 ** 22 },
      },
    },
  ],
])('ends with the same adapter after pauses, in %s', async (_, changes) => {
  const study = await makeStudyOnDisk(temporaryFolder(), { rounds: 3, ...changes });
  const { adapters } = await pausedAt(study, []);
  expect(adapters).toHaveLength(1);
  expect(await pausedAt(study, ['verified', 'fittingLinear', 'step'])).toEqual({
    adapters,
    pauses: changes.steps ? 3 : 2,
  });
});
