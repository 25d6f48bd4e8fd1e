// What a hospital keeps of a study from one start to the next.

import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { appendFileSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import {
  makeInvitation,
  readInvitation,
  type CheckedInvitation,
} from '../../../src-enclave/security/channel/invitation.ts';
import { eventsOfFolder } from '../../../src-enclave/security/storage/study-events.ts';
import { HospitalFolder, readsFormerLetters } from '../../../src-enclave/programs/hospital/hospital-folder.ts';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { openJournal } from '../../../src-enclave/common/base/journal.ts';
import { hasNoiseKey, noiseKeyIn } from '../../../src-enclave/security/privacy/noise-key.ts';
import { respond, sumMemorySchema } from '../../../src-enclave/security/secagg/sum-hospital.ts';
import { askOne, beginSum, membersOf } from '../../security/secagg/summing.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** The same terms, whoever signs them: policy and server are not part of what was agreed to by its hash. */
function invitationOfSomeOffice(terms = sampleTerms()): CheckedInvitation {
  const office = generateKeyPairSync('ed25519').privateKey;
  const expiresAt = new Date(Date.now() + 60_000).toISOString();
  const given = { terms, server: 'ws://memory:1', hospital: 'ash', expiresAt, policy: '{}' };
  return readInvitation(Buffer.from(makeInvitation(given, randomBytes(32), office)));
}

it.each([true, false])('keeps the sample letters that a study began with (earlier release: %s)', async (isEarlier) => {
  const [path, invitation] = [temporaryFolder(), invitationOfSomeOffice()];
  const open = async () => await HospitalFolder.open(path, invitation, new Date());
  if (isEarlier) await (await open()).close();
  for (const start of ['first', 'second']) {
    const folder = await open();
    expect(await folder.isOfFormerLetters(), start).toBe(isEarlier);
    await folder.close();
    expect(await readsFormerLetters(path)).toBe(isEarlier);
  }
});

it('keeps a sampling secret of its own, except in a simulated study and in one that began with an earlier release', async () => {
  const steps = { leastRows: 4, passes: 1, fitted: [], rates: {} };
  const [path, real] = [temporaryFolder(), invitationOfSomeOffice(sampleTerms({ steps, isSimulated: false }))];
  const secretIn = async (where: string, invitation = real): Promise<string | undefined> => {
    const folder = await HospitalFolder.open(where, invitation, new Date());
    await folder.close();
    return folder.samplingSecret;
  };
  const secret = await secretIn(path);
  expect(await secretIn(path)).toBe(secret);
  expect(await secretIn(temporaryFolder())).not.toBe(secret);
  expect(await secretIn(temporaryFolder(), invitationOfSomeOffice(sampleTerms({ steps })))).toBeUndefined();
  rmSync(join(path, 'sampling-secret.json'));
  expect(await secretIn(path)).toBeUndefined();
});

it('refuses a second invitation that is signed with another key', async () => {
  const path = temporaryFolder();
  const [first, second] = [invitationOfSomeOffice(), invitationOfSomeOffice()];
  const opened = async (checked: CheckedInvitation): Promise<void> =>
    await (await HospitalFolder.open(path, checked, new Date())).close();
  await opened(first);
  await expect(opened(second)).rejects.toMatchObject({
    code: 'not-approved',
    message: expect.stringContaining('signed with a different key'),
  });
  await opened(first);
});

it('loses no event that follows a line left incomplete by a killed process', async () => {
  const path = temporaryFolder();
  const invitation = invitationOfSomeOffice();
  const status = (message: string) => ({ kind: 'status', message }) as const;
  const tell = async (message: string): Promise<void> => {
    const folder = await HospitalFolder.open(path, invitation, new Date());
    await folder.append(status(message), 1);
    await folder.close();
  };
  await tell('before');
  appendFileSync(join(path, 'events.jsonl'), '{"atMs":2,"kind":"sta');
  await tell('after');
  const events = await eventsOfFolder(path);
  expect(events.map(({ event }) => event)).toEqual([status('before'), status('after')]);
});

const model = { ...sampleTerms().model, name: String.raw`\\elsewhere\share\model` };
it.each([
  ['whose server has no address', { server: 'ws://memory:99999' }],
  [
    'whose rounds may hand on what one hospital learned',
    { terms: { ...sampleTerms({ isSimulated: false }), minimumHospitals: 1 } },
  ],
  ['whose model lies on another computer', { terms: { ...sampleTerms(), model } }],
])('refuses an invitation %s', (_what, change) => {
  const office = generateKeyPairSync('ed25519').privateKey;
  const given = {
    terms: sampleTerms(),
    server: 'ws://memory:1',
    hospital: 'ash',
    expiresAt: new Date().toISOString(),
    policy: '{}',
    ...change,
  };
  expect(() => readInvitation(Buffer.from(makeInvitation(given, randomBytes(32), office)))).toThrow(
    expect.objectContaining({ code: 'invitation-invalid' }),
  );
});

it('keeps the redaction style that a study began with, and assumes the padded style if none is stored', async () => {
  const path = temporaryFolder();
  const invitation = invitationOfSomeOffice();
  const style = async (): Promise<string> => {
    const folder = await HospitalFolder.open(path, invitation, new Date());
    const kept = await folder.maskStyle();
    await folder.close();
    return kept;
  };
  expect([await style(), await style()]).toEqual(['words', 'words']);
  rmSync(join(path, 'mask-style.json'));
  expect([await style(), await style()]).toEqual(['padded', 'padded']);
});

it('keeps its arithmetic for inference, and chooses none for a study that began without one', async () => {
  const path = temporaryFolder();
  const invitation = invitationOfSomeOffice();
  const keptInsteadOf = async (chosen: 'int16' | 'float32') => {
    const folder = await HospitalFolder.open(path, invitation, new Date());
    const kept = await folder.inferenceArithmetic(async () => chosen);
    await folder.close();
    return kept;
  };
  expect([await keptInsteadOf('int16'), await keptInsteadOf('float32')]).toEqual(['int16', 'int16']);
  rmSync(join(path, 'inference-arithmetic.json'));
  expect(await keptInsteadOf('int16')).toBeUndefined();
});

it('deletes the noise key and the mask seeds, and still refuses a second secure sum for a round', async () => {
  const random = createRandom(1);
  const members = membersOf(3, random);
  const sum = beginSum(members);
  for (let isOpen = false; !isOpen;) {
    isOpen = sum.stage === 'open';
    for (const member of members) askOne(sum, member, random);
    if (!isOpen) sum.advance();
  }
  const { hospital, memory } = expectDefined(members[0], 'member');
  const { root } = expectDefined(memory, 'memory');
  const path = temporaryFolder();
  const folder = await HospitalFolder.open(path, invitationOfSomeOffice(), new Date());
  await noiseKeyIn(path);
  for (const journal of [folder.sums, folder.sums, await openJournal(path, 'counts-results')])
    await journal.write([Buffer.from(JSON.stringify(memory))]);
  const filesWithSeed = () => readdirSync(path).filter((name) => readFileSync(join(path, name)).includes(root));
  expect(filesWithSeed()).toHaveLength(3);

  await folder.deleteSecrets();
  await folder.close();
  expect([hasNoiseKey(path), filesWithSeed()]).toEqual([false, []]);
  const { bytes } = expectDefined(await folder.sums.read(), 'entry');
  const known = sumMemorySchema.parse(JSON.parse(Buffer.from(bytes).toString()));
  const { answer } = respond(hospital, { round: 1, attempt: 2, question: { kind: 'keys' } }, known, randomBytes);
  expect(answer).toEqual({ kind: 'forgotten' });
});
