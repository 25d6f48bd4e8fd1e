// The key exchange between real hospitals' code and the real relay, over memory pipes.

import { generateKeyPairSync, type KeyObject } from 'node:crypto';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { systemClock as clock } from '../../../src-enclave/common/base/clock.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { Arrivals } from '../../../src-enclave/common/base/message-queue.ts';
import { termsHash } from '../../../src-enclave/security/channel/invitation.ts';
import { isSignedByMember, membershipOf, signAsMember } from '../../../src-enclave/security/channel/membership.ts';
import { membersCodeFlag } from '../../../src-enclave/programs/cli/study/join-members.ts';
import { keyExchanger } from '../../../src-enclave/programs/hospital/key-exchange.ts';
import { membersCode } from '../../../src-enclave/common/schemas/study/key-code.ts';
import { keyGroupOf, type MembersView } from '../../../src-enclave/common/schemas/study/members.ts';
import { encodeFrame } from '../../../src-enclave/common/wire/federation-messages.ts';
import { keyMessageIn, type KeyMessage } from '../../../src-enclave/common/wire/key-messages.ts';
import type { Membership } from '../../../src-enclave/common/wire/masked-steps.ts';
import { OwnKeys } from '../../../src-enclave/security/secagg/own-keys.ts';
import { KeyRelay } from '../../../src-enclave/federation/server/key-relay.ts';
import { openStudyCoordinator } from '../../../src-enclave/federation/server/open-coordinator.ts';
import { StudyDatabase } from '../../../src-enclave/federation/server/study-database.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { initialAdapter, invitationFor, newDevice, office, refusalOf, toyTerms } from './toy-study.ts';
import type { TermsChange } from '../../support/federation/changed-terms.ts';

type Job = Parameters<typeof keyExchanger>[0]['job'];
type Update = Extract<KeyMessage, { kind: 'member-keys' }>;

const three = ['ash', 'birch', 'cedar'];
const unattested = { isSimulated: false, unattested: { serverKey: '7d'.repeat(32) } };
const accepts = (reader: Membership, hospital: string, signer: Membership): boolean =>
  isSignedByMember(reader, hospital, 'masks', signAsMember(signer, 'masks'));

function openStudy(change: TermsChange = {}) {
  const aggregation = { rule: 'mean', secure: true } as const;
  const terms = toyTerms({ hospitals: three, minimumHospitals: 3, aggregation, ownKeys: true, ...change });
  const folder = temporaryFolder();
  const database = StudyDatabase.open(join(folder, 'study.sqlite'));
  onTestFinished(() => database.close());
  const [{ state }] = openStudyCoordinator({ terms, initialAdapter, clock, folder, policyVersion: 0 }, database);
  const rounds = { state, isFinished: false };
  const inboxes = new Map<string, (frame: Uint8Array) => void>();
  const openRelay = () => new KeyRelay({ terms, database, rounds, send: (to, frame) => inboxes.get(to)?.(frame) });
  let relay = openRelay();
  const folders = new Map<string, { path: string; memberKey: KeyObject }>();

  function connect(hospital: string, job: Job = {}, lie = (update: Update): Update => update) {
    const own = folders.get(hospital) ?? { path: temporaryFolder(), memberKey: newDevice().privateKey };
    folders.set(hospital, own);
    const [inbox, views, sent] = [new Arrivals<Uint8Array>(), new Array<MembersView>(), new Array<unknown>()];
    inboxes.set(hospital, (frame) => {
      const message = keyMessageIn(frame);
      inbox.push(message?.kind === 'member-keys' ? encodeFrame(lie(message), null) : frame);
    });
    let isIdle = false;
    const transport = {
      send: async (frame: Uint8Array) => {
        sent.push(keyMessageIn(frame)?.kind);
        await Promise.resolve(relay.receive(hospital, frame));
      },
      receive: async () => {
        isIdle = true;
        return await inbox.next().finally(() => (isIdle = false));
      },
      close: () => relay.forget(hospital),
    };
    const invitation = invitationFor(hospital, { terms, ...(terms.unattested && { policy: '{}' }) });
    const show = async (view: MembersView) => await Promise.resolve(void views.push(view));
    const link = keyExchanger({
      invitation,
      folder: { ...own, officeKey: '' },
      job,
      show,
      member: null,
      remember: async () => {},
    })(transport, new AbortController().signal);
    const failure = link
      .then(async (linked) => await linked.transport.receive())
      .catch((error: unknown) => error)
      .finally(() => (isIdle = true));
    const idle = async () => await expect.poll(() => isIdle, { interval: 2 }).toBe(true);
    onTestFinished(idle);
    const keys = async () => expectDefined((await link).credentials.membership, 'membership');
    return { views, sent, failure, keys, idle, leave: transport.close };
  }

  /** Lets three hospitals agree and disconnect. Returns their code and the first one's credentials. */
  async function found() {
    const all = three.map((hospital) => connect(hospital));
    const [first] = await Promise.all(all.map(({ keys }) => keys()));
    for (const { leave } of all) leave();
    return { code: expectDefined(all[0]?.views[0], 'view').code, first: expectDefined(first, 'first') };
  }
  return { terms, rounds, database, folders, connect, found, relay: () => relay, restart: () => (relay = openRelay()) };
}

it('hospitals see one code, and share a secret and keys that the office does not have', async () => {
  const { connect } = openStudy(unattested);
  const all = [connect('ash'), connect('birch'), connect('cedar')] as const;
  const [ash, birch, cedar] = await Promise.all([all[0].keys(), all[1].keys(), all[2].keys()]);
  expect(new Set(all.flatMap(({ views }) => views.map(({ code }) => code))).size).toBe(1);
  expect([birch.shared, cedar.shared]).toEqual([ash.shared, ash.shared]);
  // The same office and terms give another secret.
  expect((await openStudy(unattested).found()).first.shared).not.toBe(ash.shared);
  const signers = [birch, cedar, membershipOf(office, 'birch')];
  expect(signers.map((signer) => accepts(ash, 'birch', signer))).toEqual([true, false, false]);
});

it('hospitals that are never online together agree, although the server restarts', async () => {
  const { connect, restart, relay } = openStudy();
  await connect('ash').idle();
  expect(relay().status()).toBe('The hospitals’ key exchange is waiting for birch and cedar.');
  restart();
  await connect('birch').idle();
  const secrets = new Set<string>();
  for (const hospital of ['cedar', 'ash', 'birch']) {
    restart();
    secrets.add((await connect(hospital).keys()).shared);
  }
  expect(secrets.size).toBe(1);
});

it.each([{ hospitals: [...three, 'elm'] }, { mayAddHospitals: true as const }])(
  'with %j, three begin, and a later hospital gets the secret from one of them',
  async (change) => {
    const { connect, found, relay } = openStudy(change);
    const { code, first } = await found();
    const elm = connect('elm');
    await elm.idle();
    expect(relay().awaited()).toEqual(three);
    const ash = connect('ash');
    expect(await ash.keys()).toMatchObject({ own: first.own, shared: (await elm.keys()).shared });
    expect(ash.views[0]?.code).toBe(elm.views[0]?.code);
    expect(ash.views[0]?.code).not.toBe(code);
  },
);

it('a hospital that has confirmed the code gives a further key nothing, also after a restart without the flag', async () => {
  const { connect, found } = openStudy({ mayAddHospitals: true });
  const ash = connect('ash', { membersCode: (await found()).code });
  const keys = await ash.keys();
  connect('elm');
  for (const open of [() => ash, () => connect('ash')]) {
    const { failure, sent } = open();
    expect(await failure).toEqual(refusalOf('members-not-confirmed', /differs/));
    expect(sent).toEqual(['own-key']);
  }
  expect(keys.signers?.has('elm')).toBe(false);
});

it('without attestation, a changed key is refused until the new code is confirmed', async () => {
  const { connect, found, folders } = openStudy(unattested);
  const { first } = await found();
  folders.delete('birch');
  await connect('birch').failure;
  const ash = connect('ash');
  expect(await ash.failure).toEqual(refusalOf('members-not-confirmed'));
  expect(ash.views[0]?.members).toContainEqual({ hospital: 'birch', keys: 2 });
  const job = { membersCode: ash.views[0]?.code };
  const [again, birch] = await Promise.all([connect('ash', job).keys(), connect('birch', job).keys()]);
  expect([birch.shared, accepts(again, 'birch', birch)]).toEqual([first.shared, true]);
});

it('on another server, a running hospital that confirmed no code accepts a peer’s replacement key, and shows it', async () => {
  const { connect, found, folders } = openStudy();
  await found();
  const ash = connect('ash');
  const keys = await ash.keys();
  folders.delete('birch');
  expect(accepts(keys, 'birch', await connect('birch').keys())).toBe(true);
  expect(ash.views.at(-1)).toMatchObject({ state: 'unconfirmed', members: [{ keys: 1 }, { keys: 2 }, { keys: 1 }] });
});

it('the app’s process shows the current code while it waits, and sends only its key', async () => {
  const { connect, found } = openStudy({ hospitals: [...three, 'elm'] });
  await found();
  const ash = connect('ash', { membersCode: 'ask', waitsForCode: true });
  await expect.poll(() => ash.views.at(-1)).toMatchObject({ state: 'asked', awaited: ['elm'] });
  connect('elm');
  await expect.poll(() => ash.views.at(-1)).toMatchObject({ state: 'asked', awaited: [] });
  expect(ash.sent).toEqual(['own-key']);
});

it('later hospitals make a new secret if the office continues without all that have the first', async () => {
  const { connect, found, rounds } = openStudy({ mayAddHospitals: true });
  const { first } = await found();
  rounds.state = { ...rounds.state, steering: { ...rounds.state.steering, excused: three } };
  const { shared } = await connect('elm').keys();
  expect(shared).not.toBe(first.shared);
  expect((await connect('ash').keys()).shared).toBe(shared);
});

it('nobody waits for keys after too many have left, or after the end', async () => {
  const { connect, rounds, relay } = openStudy();
  const ash = connect('ash');
  await ash.idle();
  rounds.state = { ...rounds.state, left: ['cedar'] };
  relay().recheck();
  expect(await ash.failure).toEqual(refusalOf('study-too-small'));
  rounds.isFinished = true;
  const birch = await connect('birch').keys();
  expect([birch, membershipOf(office, 'birch')].some((signer) => accepts(birch, 'birch', signer))).toBe(false);
});

const split: TermsChange = {
  recipe: { split: { cut: 1, format: 'fp32', noise: 0 } },
  aggregation: 'fedavg',
  minimumHospitals: 2,
  counts: { results: 'pooled' },
};

it('the hospitals of a split study agree on a secret, and do not wait for those that have left', async () => {
  const { connect, database, relay } = openStudy(split);
  const [ash, birch] = [connect('ash'), connect('birch')];
  expect((await ash.keys()).shared).toBe((await birch.keys()).shared);
  for (const { leave } of [ash, birch]) leave();
  const cedar = connect('cedar');
  await cedar.idle();
  database.nameHospitals(three);
  database.withdraw('ash', true);
  expect(relay().awaited()).toEqual(['birch']);
  database.withdraw('birch', true);
  relay().recheck();
  expect(await cedar.failure).toEqual(refusalOf('study-too-small'));
});

it('a hospital that trains alone has no code, although its validators have one', () => {
  const counts = { results: 'pooled', validators: ['birch', 'cedar'] } satisfies TermsChange['counts'];
  const terms = toyTerms({ ...split, hospitals: ['ash'], minimumHospitals: 1, counts, ownKeys: true });
  expect([keyGroupOf(terms, 'ash'), keyGroupOf(terms, 'birch', true)?.name]).toEqual([null, 'validation']);
});

type Forge = (hospital: string, issuer?: typeof office) => OwnKeys;
const stranger = generateKeyPairSync('ed25519').privateKey;

it.each<[string, (forge: Forge, to: string) => Partial<Update>, RegExp]>([
  ['a key without an invitation', (forge) => ({ keys: [forge('birch', stranger).key] }), /does not belong/],
  ['a hospital outside the terms', (forge) => ({ keys: [forge('fir').key] }), /not in the terms/],
  ['a request to give the office the secret', (forge) => ({ wanted: [forge('birch').key.seal] }), /does not cover/],
  ['a secret of the office', (forge, to) => ({ box: forge('birch').seal(new Uint8Array(32), to) }), /not come from/],
  ['the office’s key in place of a member’s', (forge) => ({ keys: [forge('birch').key] }), /not confirmed/],
])('a hospital refuses %s', async (_, lie, reason) => {
  const { connect, found, terms } = openStudy(unattested);
  await found();
  const forge: Forge = (hospital, issuer = office) =>
    new OwnKeys({ hospital, termsHash: termsHash(terms), issued: membershipOf(issuer, hospital) }, stranger);
  const ash = connect('ash', {}, (update) => ({ ...update, ...lie(forge, update.box?.to ?? '') }));
  expect(await ash.failure).toHaveProperty('message', expect.stringMatching(reason));
  expect(ash.sent).toEqual(['own-key']);
});

it('an invitation without own keys keeps its credentials, and nothing is exchanged', async () => {
  const ash = openStudy({ ...unattested, ownKeys: undefined }).connect('ash');
  expect([await ash.keys(), ash.sent]).toEqual([membershipOf(office, 'ash'), []]);
});

it('the code is the same in every release, and the flag takes it with any spacing', () => {
  const code = membersCode('terms', ['b', 'a']);
  expect(code).toBe('58350 69851 11799 37864 07386 97589 44869 38483 67437 75107 04077 81762');
  const invitation = invitationFor('ash', { terms: openStudy().terms });
  for (const gap of ['', '-', ' '])
    expect(membersCodeFlag({ membersCode: code.replaceAll(' ', gap) }, invitation)).toEqual({ membersCode: code });
  expect(membersCodeFlag({ trustOffice: true }, invitation)).toEqual({ membersCode: 'trust' });
  expect(() => membersCodeFlag({ membersCode: code, trustOffice: true }, invitation)).toThrow(/cannot be combined/);
  expect(() => membersCodeFlag({ membersCode: code.slice(6) }, invitation)).toThrow(/60 digits/);
  expect(() => membersCodeFlag({ membersCode: code }, invitationFor('ash'))).toThrow(/office issues the keys/);
});
