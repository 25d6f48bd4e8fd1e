// An office that renews its policy while hospitals take part, on the command line and in the app.

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { toHex } from '../../src-enclave/security/attestation/bytes.ts';
import { readInvitation } from '../../src-enclave/security/channel/invitation.ts';
import { simulatedMeasurement } from '../../src-enclave/federation/server/evidence/simulated.ts';
import { readOfficeFolder, writeForOperator } from '../../src-enclave/federation/server/office-folder.ts';
import { cliHere } from '../support/cli-here.ts';
import { startServer } from '../support/federation/server-process.ts';
import { makeStudyOnDisk, simulatedPolicy } from '../support/federation/study-on-disk.ts';
import { openApp } from '../support/open-app.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

function policy(version: number, ...more: readonly string[]): string {
  const file = JSON.parse(simulatedPolicy);
  const accept = { allowSimulated: true, measurement: [toHex(simulatedMeasurement()), ...more] };
  return JSON.stringify({
    ...file,
    policy: { ...file.policy, version, validUntil: `204${version}-01-01T00:00:00Z`, accept },
  });
}

it('needs each hospital’s approval if a new policy changes the software, but not if it changes only the dates', async () => {
  const study = await makeStudyOnDisk(temporaryFolder(), { hospitals: ['ash', 'birch'], rounds: 1 });
  const { folder } = study;
  writeFileSync(study.policyFile, policy(1));
  const server = await startServer({ ...study, state: join(folder, 'state') });
  onTestFinished(async () => void (await server.end('SIGKILL')));
  const url = `ws://127.0.0.1:${server.port}`;
  await writeForOperator(readOfficeFolder(study.study), url, policy(1));
  const cloister = async (...words: readonly string[]): Promise<Record<string, unknown>> =>
    JSON.parse((await cliHere(words, folder, join(folder, 'home'))).lines.at(-1) ?? '');
  const renew = async (text: string): Promise<void> => {
    writeFileSync(study.policyFile, text);
    expect(await cloister('office', 'policy', study.study, '--policy', study.policyFile)).toMatchObject({
      kind: 'result',
    });
  };
  const invited = (hospital: string): string => {
    writeFileSync(join(folder, hospital), study.invite(hospital, url, undefined, policy(1)));
    return join(folder, hospital);
  };

  await renew(policy(2));
  const { api, ticket } = await openApp();
  const { id, termsHash } = await api.studies.open({ ticket: await ticket(invited('ash')) });
  const columns = { text: 'chq', pair: 'faq', label: 'entails', answer: null };
  await api.studies.agree({
    id,
    termsHash,
    data: { ticket: await ticket(join(folder, 'data.csv')), columns },
    padBook: null,
  });
  const view = async () => (await api.studies.list())[0];
  await expect.poll(async () => (await view())?.progress.link.state).toBe('open');

  await api.studies.pause({ id });
  await renew(policy(3, 'ab'.repeat(32)));
  await api.studies.resume({ id });
  await expect
    .poll(view)
    .toMatchObject({ failure: { code: 'software-not-approved' }, software: { isApproved: false } });
  const digest = (await view())?.software?.digest ?? '';
  await expect(api.studies.approveSoftware({ id, digest: '0'.repeat(64) })).rejects.toMatchObject({
    code: 'not-approved',
  });
  await api.studies.approveSoftware({ id, digest });

  const rows = ['--data', 'data.csv', '--text', 'chq', '--pair', 'faq', '--label', 'entails', '--threads', '1'];
  const words = [
    'join',
    invited('birch'),
    '--approve',
    readInvitation(Buffer.from(study.invite('birch', url))).termsHash,
    '--state',
    'birch-state',
    ...rows,
  ];
  expect(await cloister(...words)).toMatchObject({ code: 'software-not-approved' });
  expect(await cloister(...words)).toMatchObject({ message: expect.stringContaining(`--approve-software ${digest}`) });
  expect(JSON.stringify(server.log)).not.toContain('birch');
  expect(await cloister(...words, '--approve-software', digest)).toMatchObject({ kind: 'result', hospital: 'birch' });
  await expect.poll(async () => (await view())?.state).toBe('finished');

  // As an earlier release has left it: the office's signature is enough.
  rmSync(join(folder, 'birch-state', 'approved-software.json'));
  await renew(policy(4, 'cd'.repeat(32)));
  expect(await cloister(...words)).toMatchObject({ kind: 'result' });
});
