// The policy that a study office renews in the app: over real processes of its server and its office.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { rememberOffice } from '../../src-enclave/workflows/host/known-offices.ts';
import { readOfficeFolder, writeForOperator } from '../../src-enclave/federation/server/office-folder.ts';
import { startServer } from '../support/federation/server-process.ts';
import { makeStudyOnDisk, simulatedPolicy } from '../support/federation/study-on-disk.ts';
import { openApp } from '../support/open-app.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

it('the office stores a renewed attestation policy only if it is accepted', async () => {
  const study = await makeStudyOnDisk(temporaryFolder(), { hospitals: ['ash', 'birch'] });
  const server = await startServer({ ...study, state: join(study.folder, 'state') });
  onTestFinished(async () => void (await server.end('SIGKILL')));
  await writeForOperator(readOfficeFolder(study.study), `ws://127.0.0.1:${server.port}`, simulatedPolicy);
  const home = temporaryFolder();
  await rememberOffice(home, study.study);
  const { api, ticket } = await openApp(home);
  await expect.poll(async () => (await api.office.list())[0]?.state).toBe('connected');
  const [{ id } = { id: '' }] = await api.office.list();
  const renew = async (policy: string): Promise<void> => {
    const file = join(study.folder, 'renewed.json');
    writeFileSync(file, policy);
    await api.office.renewPolicy({ id, ticket: await ticket(file) });
  };
  const expired = simulatedPolicy.replace('2036', '2026');
  for (const policy of ['{"letters": 3}', expired, simulatedPolicy.replace('"simulated"', '"same version"')])
    await expect(renew(policy)).rejects.toMatchObject({ code: 'policy-refused' });
  expect(readOfficeFolder(study.study).policy).toBe(simulatedPolicy);
  const newer = simulatedPolicy.replace('"version":1', '"version":2');
  await renew(newer);
  expect(readOfficeFolder(study.study).policy).toBe(newer);
});
