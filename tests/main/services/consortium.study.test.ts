// A consortium in two apps with real processes: one is the study office and runs the server, and the other plays three hospitals.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { builtProgram } from '../../support/built-programs.ts';
import { columns, foundConsortium, writeLetters } from '../../support/consortium-in-app.ts';
import { openApp } from '../../support/open-app.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const patiently = { timeout: 120_000 };
const passphrase = 'a long office passphrase';

it('offers further studies through the first one’s server, and keeps the known hospitals', async () => {
  const [office, hospitals] = [await openApp(), await openApp()];
  const { studies, consortia, audit } = hospitals.api;
  const { id: firstId, further } = await foundConsortium(office.api);
  const shown = async (id: string) => (await office.api.office.list()).find((record) => record.id === id);
  const invited = async () => (await studies.list()).filter(({ state }) => state === 'invited').map(({ id }) => id);
  const letters = writeLetters(temporaryFolder());
  for (const hospital of ['ash', 'birch', 'cedar']) {
    const ticket = await hospitals.ticket(join(office.home, `offices/wards/send/${hospital}.cloister-study`));
    const { id, termsHash } = await studies.open({ ticket });
    await studies.agree({ id, termsHash, data: { ticket: await hospitals.ticket(letters), columns }, padBook: null });
  }
  const { progress } = await hospitals.until((view) => view.id === 'wards-ash' && view.progress.members !== undefined);
  await studies.confirmMembers({ id: 'wards-ash', code: progress.members?.code ?? '' });
  await hospitals.until((view) => view.progress.members?.state === 'confirmed');
  await studies.closeGate();

  // A draft needs no key, but creating the study does. The stopped server is started for the submission.
  await office.api.office.protect({ id: firstId, passphrase });
  await office.api.office.serve({ id: firstId, isOn: false });
  const form = further({ title: 'Falls', hospitals: 'ash\nbirch\ncedar\nelm' });
  expect(await office.api.office.draft({ ...form, channel: 'pad' })).toMatchObject({
    problem: { code: 'padsOnSharedServer' },
  });
  const { id } = await office.api.office.make(form);
  await expect
    .poll(async () => await shown(id), patiently)
    .toMatchObject({
      state: 'connected',
      study: { officeKey: (await shown(firstId))?.study?.officeKey, hasPassphrase: true, canServe: false },
      servedBy: firstId,
      serving: { state: 'listening' },
      files: ['elm.cloister-study'],
    });
  expect(await invited()).toEqual([]);

  const offered = ['falls-ash', 'falls-birch', 'falls-cedar'];
  expect((await consortia.check()).flatMap((server) => server.studies).toSorted()).toEqual(offered);
  expect((await invited()).toSorted()).toEqual(offered);
  const sent = (await audit.egress()).find(({ study }) => study.startsWith('offers-'));
  expect(sent).toMatchObject({ mismatches: 0, sent: { adapters: 0 } });
  expect(sent?.relayTotal).toBeGreaterThan(0);

  // The app lists an offer that the command line has saved, here one that was renewed.
  const until = async () => (await studies.list()).find((view) => view.id === 'falls-ash')?.invitedUntil;
  const before = await until();
  expect((await office.api.office.offer({ id })).offering).toBeUndefined();
  await studies.remove({ id: 'falls-birch' });
  const env = { ...process.env, CLOISTER_HOME: hospitals.home };
  expect(spawnSync(process.execPath, [builtProgram('cloister'), 'offers'], { env }).status).toBe(0);
  await expect.poll(invited, patiently).toContain('falls-birch');
  await expect.poll(until, patiently).not.toBe(before);

  const ofAsh = async () => (await consortia.get()).consortia.find(({ hospital }) => hospital === 'ash');
  const consortium = await ofAsh();
  if (consortium === undefined) throw new TypeError('ash has joined a study');
  expect(consortium.members.map(({ name }) => name).toSorted()).toEqual(['birch', 'cedar']);
  await consortia.forgetMember({ consortium, member: 'birch' });
  expect(await ofAsh()).toMatchObject({ members: [{ name: 'cedar' }] });

  // The revocation does not reach a stopped server, and the next check delivers it.
  await office.api.office.serve({ id, isOn: false });
  expect(await shown(firstId)).toMatchObject({ serving: null });
  const cedar = { ...consortium, hospital: 'cedar' };
  expect(await consortia.replaceIdentity({ consortium: cedar })).toMatchObject([
    { failure: { code: 'server-unreachable' } },
  ]);
  await office.api.office.serve({ id, isOn: true });
  expect(await consortia.replaceIdentity({ consortium: cedar })).toMatchObject([{ failure: null }]);
  await hospitals.api.settings.change({ checksForStudies: true });
  await expect.poll(ofAsh, patiently).toMatchObject({ members: [{ name: 'cedar', isRevoked: true }] });
  const log = JSON.stringify(await audit.entries({ before: null, most: 1000 }));
  for (const entry of ['member.forgotten', 'identity.replaced', 'checksForStudies']) expect(log).toContain(entry);

  // After a restart the key is locked, so no further study can be created. One passphrase unlocks both studies.
  await office.dispose();
  const again = await openApp(office.home);
  await expect(again.api.office.make(further({ title: 'Sleep' }))).rejects.toMatchObject({ code: 'office-locked' });
  const states = async () => (await again.api.office.list()).map(({ state }) => state);
  await expect.poll(states, patiently).toEqual(['failed', 'failed']);
  await again.api.office.unlock({ id, passphrase });
  await expect.poll(states, patiently).toEqual(['connected', 'connected']);
}, 400_000);
