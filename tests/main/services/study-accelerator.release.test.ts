// A study in the app whose frozen layers an accelerator computes: elsewhere, and beside it.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { dataFolders } from '../../../src-enclave/common/base/data-root.ts';
import { listenAsAccelerator } from '../../../src-enclave/ml/engine/shielded/accelerator-server.ts';
import { startHospital } from '../../../src-enclave/workflows/host/hospital-host.ts';
import { readEntries } from '../../../src-enclave/security/ledger/read-chain.ts';
import { alteredWire, flipBit } from '../../support/altered-wire.ts';
import { startServer } from '../../support/federation/server-process.ts';
import { makeStudyOnDisk } from '../../support/federation/study-on-disk.ts';
import { openApp } from '../../support/open-app.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { builtProgram } from '../../support/built-programs.ts';

it('a study stops when its accelerator returns a wrong result, and resumes with another accelerator', async () => {
  const study = await makeStudyOnDisk(temporaryFolder(), { hospitals: ['ash', 'birch'], rounds: 3 });
  const server = await startServer({ ...study, state: join(study.folder, 'state') });
  onTestFinished(async () => void (await server.end('SIGKILL')));
  const url = `ws://127.0.0.1:${server.port}`;
  const accelerator = await listenAsAccelerator('127.0.0.1:0', 1);
  const there = accelerator.address();
  const wire = await alteredWire(typeof there === 'object' ? (there?.port ?? 0) : 0, (piece) => {
    if (piece.length > 1000) flipBit(piece);
  });
  onTestFinished(() => {
    wire.close();
    accelerator.close();
  });

  const { api, home, ticket, until } = await openApp();
  const file = join(study.folder, 'ash.cloister-study');
  await writeFile(file, study.invite('ash', url));
  const { id, termsHash } = await api.studies.open({ ticket: await ticket(file) });
  await expect(api.studies.setAccelerator({ id, accelerator: { address: null } })).rejects.toMatchObject({
    code: 'not-approved',
  });
  const columns = { text: 'chq', pair: 'faq', label: 'entails', answer: null };
  const data = { ticket: await ticket(join(study.folder, 'data.csv')), columns };
  await api.studies.agree({ id, termsHash, data, padBook: null });
  await api.studies.setAccelerator({ id, accelerator: { address: wire.address } });
  const job = { ...study.job('birch', study.invite('birch', url)), folder: join(study.folder, 'birch') };
  const other = startHospital({ job, modulePath: builtProgram('hospital'), onEvent: () => {} });
  onTestFinished(() => other.kill());

  const { failure } = await until(({ state }) => state === 'failed');
  expect(failure?.code).toBe('accelerator-wrong');
  await api.studies.setAccelerator({ id, accelerator: { address: null } });
  const { agreement, progress } = await until(({ state }) => state === 'finished');
  expect(agreement?.accelerator).toEqual({ address: null });
  expect(progress.rounds.map(({ hospitals }) => hospitals)).toEqual([2, 2, 2]);
  const entries = await readEntries(dataFolders(home).ledger, { from: 1, limit: 100 });
  expect(entries.map(({ event }) => event)).toContainEqual(
    expect.objectContaining({ action: 'study.joined', study: 'small', hashes: { terms: termsHash } }),
  );
  const noted = entries.flatMap(({ event }) =>
    event.kind === 'event' && event.action.startsWith('accelerator') ? [[event.action, event.study]] : [],
  );
  expect(noted).toEqual([
    ['accelerator.used', 'small'],
    ['accelerator.refused', 'small'],
  ]);
});
