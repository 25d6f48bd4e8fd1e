// A consortium's further studies on one server, with an honest, a dishonest or a careless office and operator.

import { once } from 'node:events';
import { existsSync, globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { encodeFrame } from '../../src-enclave/common/wire/federation-messages.ts';
import { keyMessageIn, type MemberKey } from '../../src-enclave/common/wire/key-messages.ts';
import { makeBackup, restoreBackup } from '../../src-enclave/data/registry/backup.ts';
import { storedBook } from '../../src-enclave/data/registry/member-book.ts';
import { maxUnfinishedStudies } from '../../src-enclave/federation/server/consortium-server.ts';
import { invitationOf } from '../../src-enclave/federation/server/office-folder.ts';
import { openOfficeLink } from '../../src-enclave/programs/office/office-link.ts';
import { termsHash } from '../../src-enclave/security/channel/invitation.ts';
import { signAsMember } from '../../src-enclave/security/channel/membership.ts';
import type { Transport } from '../../src-enclave/security/channel/transport.ts';
import { Identity } from '../../src-enclave/security/consortium/identity.ts';
import { makeCard, mergeDirectory, sealOffer } from '../../src-enclave/security/consortium/offers.ts';
import {
  consortiaIn,
  consortiumIn,
  forgetMember,
  replaceIdentity,
  withConsortium,
} from '../../src-enclave/workflows/runs/consortium/membership.ts';
import { StudyFolder } from '../../src-enclave/workflows/runs/study-folder.ts';
import { startServer } from '../support/federation/server-process.ts';
import { simulatedPolicy as policy } from '../support/federation/study-on-disk.ts';
import {
  adapterOf,
  adding,
  connectByLoopback,
  threeHospitals,
  toyConsortium,
  type Joining,
  type ToyHospital,
} from '../support/federation/toy-consortium.ts';
import { openStewardData, passphrase } from '../support/steward.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { openAuditLog } from '../../src-enclave/security/ledger/audit-log.ts';

const four = [...threeHospitals, 'elm'];

async function unserved(hospitals = threeHospitals) {
  const stop = new AbortController();
  const consortium = await toyConsortium(temporaryFolder(), stop.signal, hospitals);
  onTestFinished(() => stop.abort());
  const [ash, birch, cedar] = consortium.members;
  if (!ash || !birch || !cedar) throw new TypeError('a consortium has three hospitals');
  return { ...consortium, ash, birch, cedar, signal: stop.signal };
}

async function served(hospitals = threeHospitals) {
  const consortium = await unserved(hospitals);
  const serving = await consortium.serveHere();
  onTestFinished(serving.close);
  return { ...consortium, serving };
}

async function founded(hospitals = threeHospitals) {
  const consortium = await served(hospitals);
  await consortium.found();
  return consortium;
}

const joinOffer = async (hospital: ToyHospital, joining?: Joining) =>
  await hospital.join(await hospital.offer(), joining);
const joinAll = async (hospitals: readonly ToyHospital[]) =>
  await Promise.all(hospitals.map(async (one) => await joinOffer(one)));
/** Lets a party run whose end does not matter. */
const beside = (running: Promise<unknown>): void => void running.catch(() => {});
const refusal = (code: string, message: RegExp) => ({ code, message: expect.stringMatching(message) as unknown });
const near = (value: number): unknown => expect.closeTo(value, 3);

/** Changes the keys that the server lists, and records the kinds of all messages that the hospital sends. */
function listing(change: (keys: readonly MemberKey[]) => MemberKey[] = (keys) => [...keys]) {
  const [sent, seen] = [new Array<string | undefined>(), new Array<MemberKey>()];
  const wrap = (transport: Transport): Transport => ({
    send: async (frame, use) => {
      sent.push(keyMessageIn(frame)?.kind);
      await transport.send(frame, use);
    },
    receive: async (signal) => {
      const frame = await transport.receive(signal);
      const message = keyMessageIn(frame);
      if (message?.kind !== 'member-keys') return frame;
      seen.push(...message.keys);
      return encodeFrame({ ...message, keys: change(message.keys) }, null);
    },
    close: () => transport.close(),
  });
  return { wrap, sent, seen };
}

describe('known members', () => {
  it('need no comparison in a later study, which has secrets of its own', async () => {
    const { members, ash, submit, invite, first } = await founded();
    await submit({}, adapterOf(5));
    const offer = await ash.offer();
    expect(await Promise.all([ash.join(offer), ...members.slice(1).map(async (one) => await joinOffer(one))])).toEqual(
      members.map(() => near(6)),
    );
    expect(members.map(({ views }) => views.at(-1)?.state)).toEqual(['known', 'known', 'known']);
    const [before, now] = [invite(first, 'ash').invitation, offer.invitation];
    expect(now.peersSecret).not.toBe(before.peersSecret);
    for (const part of ['shared', 'own', 'office'] as const)
      expect(now.membership?.[part]).not.toBe(before.membership?.[part]);
    expect(now.offerSecret).toBeUndefined();
  });

  it('are not stored if the hospital only trusts the office', async () => {
    const { members, ash, first, invite } = await served();
    await Promise.all(members.map(async (one) => await one.join(invite(first, one.name), { answer: 'trust' })));
    expect(await consortiaIn(ash.book)).toMatchObject([{ members: [] }]);
  });

  it('include a hospital that has restored its backup on a new computer, which refuses the offers from before', async () => {
    const { ash, birch, cedar, hospital, found, submit, offer } = await served();
    const data = await openStewardData(ash.dataRoot);
    onTestFinished(() => data.close());
    ash.book = storedBook(data.vault);
    await found();
    const backup = join(temporaryFolder(), 'backup');
    await makeBackup(ash.dataRoot, { unlock: data.vault, to: backup, passphrase }, Date.now);
    const study = await submit();

    const restored = hospital('ash', 'new-computer');
    await restoreBackup(restored.dataRoot, backup, { passphrase }, Date.now);
    const reopened = await openStewardData(restored.dataRoot);
    onTestFinished(() => reopened.close());
    restored.book = storedBook(reopened.vault);
    expect(await restored.take(await restored.fetch())).toEqual({
      studies: [],
      problems: [{ code: 'beforeRestore', name: 'Sample' }],
    });
    await offer(study);
    expect(await joinAll([restored, birch, cedar])).toEqual([near(1), near(1), near(1)]);
    expect([restored, birch].map(({ views }) => views.at(-1)?.state)).toEqual(['known', 'known']);
  });

  it('lose a revoked identity, whose holder gets no offer and is named, until the new one is confirmed', async () => {
    const { ash, birch, cedar, hospital, create, submit, offer, invite } = await founded();
    const thief = hospital('ash', 'thief');
    const stolen = expectDefined(await ash.book.read(), 'book');
    await thief.book.update(() => stolen);
    await submit();
    await replaceIdentity(ash.book, openAuditLog(temporaryFolder(), Date.now));
    await ash.fetch();
    expect(await thief.take(await thief.fetch())).toEqual({
      studies: [],
      problems: [{ code: 'ownRevoked', name: 'ash' }],
    });
    expect((await birch.take(await birch.fetch())).problems).toEqual([{ code: 'memberRevoked', name: 'ash' }]);
    await cedar.take(await cedar.fetch());

    const study = await create();
    expect(await offer(study)).toMatchObject({
      hospitals: expect.not.arrayContaining(['ash']),
      files: [{ hospital: 'ash' }],
    });
    const [ofAsh, ofBirch, ofCedar] = [invite(study, 'ash'), await birch.offer(), await cedar.offer()];
    const running = ash.join(ofAsh);
    const stopped = await Promise.allSettled([birch.join(ofBirch), cedar.join(ofCedar)]);
    const named = { reason: refusal('members-not-confirmed', /ash has another identity/) };
    expect(stopped).toMatchObject([named, named]);
    const answer = expectDefined(birch.views.at(-1), 'view').code;
    await Promise.all([running, birch.join(ofBirch, { answer }), cedar.join(ofCedar, { answer })]);
    await submit();
    expect(await joinAll([ash, birch, cedar])).toHaveLength(3);
  });

  it('can be forgotten, and are then new', async () => {
    const { ash, birch, cedar, submit } = await founded();
    await forgetMember(ash.book, ash.id, 'birch', openAuditLog(temporaryFolder(), Date.now));
    await submit();
    beside(joinAll([birch, cedar]));
    await expect(joinOffer(ash)).rejects.toMatchObject(refusal('members-not-confirmed', /birch is new/));
  });
});

describe('a dishonest office', () => {
  it('cannot add a member unnoticed, not even if the hospital is told to trust it', async () => {
    const { ash, birch, hospital, submit, invite } = await founded();
    const study = await submit({ hospitals: four });
    beside(hospital('elm').join(invite(study, 'elm'), { answer: 'trust' }));
    beside(joinOffer(birch));
    const { wrap, sent } = listing();
    await expect(joinOffer(ash, { answer: 'trust', wrap })).rejects.toMatchObject(
      refusal('members-not-confirmed', /elm is new/),
    );
    expect(sent).toEqual(['own-key']);
  });

  it('cannot drop a member unnoticed, and the others continue once they have accepted that', async () => {
    const { ash, birch, cedar, submit } = await founded(four);
    await submit({ hospitals: threeHospitals });
    const offers = await Promise.all([ash, birch, cedar].map(async (one) => [one, await one.offer()] as const));
    const stopped = await Promise.allSettled(offers.map(async ([one, offer]) => await one.join(offer)));
    expect(stopped).toMatchObject(
      offers.map(() => ({ reason: refusal('members-not-confirmed', /elm is missing.*who are known/) })),
    );
    const answer = expectDefined(ash.views.at(-1), 'view').code;
    await Promise.all(offers.map(async ([one, offer]) => await one.join(offer, { answer })));
    const [known] = await consortiaIn(ash.book);
    expect(known?.members.map(({ hospital }) => hospital).toSorted()).toEqual(['birch', 'cedar']);
  });

  it('cannot drop a member from the sums by making it a validator', async () => {
    const { ash, birch, cedar, submit } = await founded(four);
    await submit({
      hospitals: threeHospitals,
      counts: { results: 'pooled', validators: ['elm'], hidesSmallCounts: true },
    });
    beside(joinAll([birch, cedar]));
    await expect(joinOffer(ash)).rejects.toMatchObject(refusal('members-not-confirmed', /elm is missing/));
  });

  it('cannot pose as the known members to read a hospital’s contribution', async () => {
    const { ash, hospital, submit, invite } = await founded();
    const study = await submit();
    for (const name of ['birch', 'cedar'])
      beside(hospital(name, 'office').join(invite(study, name), { answer: 'trust' }));
    const { wrap, sent } = listing();
    await expect(joinOffer(ash, { wrap })).rejects.toMatchObject(
      refusal('members-not-confirmed', /(?=.*birch has another identity).*cedar has another identity/),
    );
    expect(sent).toEqual(['own-key']);
  });

  it('cannot fill two places with one known identity', async () => {
    const { ash, birch, hospital, submit, invite } = await founded();
    const study = await submit();
    const twin = hospital('cedar', 'twin');
    twin.book = birch.book;
    beside(joinOffer(birch));
    beside(twin.join(invite(study, 'cedar')));
    await expect(joinOffer(ash)).rejects.toMatchObject(refusal('contribution-refused', /presented the same identity/));
  });

  it('cannot move a member’s keys into another study, although it can sign them as invited', async () => {
    const { ash, birch, cedar, submit, invite } = await founded();
    const earlier = listing();
    await submit();
    await Promise.all([joinOffer(ash, earlier), joinAll([birch, cedar])]);
    const study = await submit();
    const old = expectDefined(
      earlier.seen.find(({ hospital }) => hospital === 'birch'),
      'key',
    );
    const issued = expectDefined(invite(study, 'birch').invitation.membership, 'membership');
    const proof = signAsMember(issued, JSON.stringify(['own keys', termsHash(study.terms), old.signer, old.seal]));
    await expect(
      joinOffer(
        ash,
        listing((keys) => [...keys, { ...old, proof }]),
      ),
    ).rejects.toMatchObject(refusal('contribution-refused', /key that does not belong/));
  });

  it('cannot move a hospital to another server with an offer', async () => {
    const { ash, create, server } = await founded();
    const { card } = expectDefined(consortiumIn(await ash.book.read(), ash.id).cards[0], 'card');
    const otherSoftware = policy.replace('"allowSimulated":true', '"allowSimulated":true,"allowDebug":true');
    const unattested = { isSimulated: false, unattested: { serverKey: '7d'.repeat(32) } };
    const offers = [
      [await create(), otherSoftware],
      [await create(unattested), '{}'],
      [await create({ consortium: { nonce: 'c'.repeat(64) } }), policy],
    ] as const;
    const sealed = offers.map(([study, text]) =>
      sealOffer(
        study.office,
        card,
        invitationOf(study, { hospital: 'ash', server, policy: text, days: 1, isOffer: true }),
      ),
    );
    expect(await ash.take({ offers: sealed, revocations: [] })).toEqual({
      studies: [],
      problems: offers.map(() => ({ code: 'otherServer', name: 'Sample' })),
    });
  });
});

describe('a dishonest operator', () => {
  it('cannot drop a member unnoticed, although the terms allow a sum without it', async () => {
    const { members, ash, submit } = await founded(four);
    await submit();
    const { wrap, sent } = listing();
    const running = members.slice(0, 3).map(async (one) => await joinOffer(one, { wrap }));
    await expect.poll(() => ash.views.at(-1)).toMatchObject({ state: 'awaiting', awaited: ['elm'] });
    expect(new Set(sent)).toEqual(new Set(['own-key']));
    await Promise.all([...running, joinAll(members.slice(3))]);
    expect(ash.views.at(-1)?.state).toBe('known');
  });

  it('cannot add a member with the keys of another study', async () => {
    const { ash, birch, cedar, submit } = await founded();
    const earlier = listing();
    await submit();
    await Promise.all([joinOffer(ash, earlier), joinAll([birch, cedar])]);
    await submit();
    await expect(
      joinOffer(
        ash,
        listing((keys) => [...keys, ...earlier.seen]),
      ),
    ).rejects.toMatchObject(refusal('contribution-refused', /key that does not belong/));
  });

  it('cannot replay, delay, alter or redirect an offer', async () => {
    const { ash, birch, cedar, submit } = await founded();
    await submit();
    const fetched = await ash.fetch();
    const codesOf = async (taking: ReturnType<ToyHospital['take']>) => (await taking).problems.map(({ code }) => code);
    const altered = fetched.offers.map((offer) => ({ ...offer, box: `AAAA${offer.box.slice(4)}` }));
    expect(await codesOf(ash.take({ ...fetched, offers: altered }))).toEqual(['unreadable']);
    expect(await codesOf(birch.take(fetched))).toEqual(['unreadable']);
    expect(await codesOf(ash.take(fetched, () => Date.now() + 2 * 86_400_000))).toEqual(['expired']);
    await joinAll([ash, birch, cedar]);
    expect(await ash.take(fetched)).toEqual({ studies: [], problems: [] });
    expect((await ash.fetch()).offers).toEqual([]);
  });

  it('finds none of an offer’s secrets in the server’s state', async () => {
    const { ash, submit, state, invite, first } = await founded();
    await submit();
    const { membership, peersSecret, enrolmentSecret } = (await ash.offer()).invitation;
    const { offerSecret } = expectDefined(consortiumIn(await ash.book.read(), ash.id).cards[0], 'card');
    const secrets = [membership?.own, membership?.shared, peersSecret, enrolmentSecret, offerSecret];
    const files = globSync(join(state, '**/*')).filter((path) => statSync(path).isFile());
    const boxes = (await ash.fetch()).offers.map(({ box }) => Buffer.from(box, 'base64'));
    const stored = Buffer.concat([...files.map((path) => readFileSync(path)), ...boxes]);
    expect(boxes).toHaveLength(1);
    for (const secret of secrets.map((one) => expectDefined(one, 'secret')))
      expect([stored.indexOf(secret), stored.indexOf(Buffer.from(secret, 'base64'))]).toEqual([-1, -1]);

    // It cannot get the offers encrypted to a card of its own either, or bring back an earlier card.
    const invitation = {
      termsHash: termsHash(first.terms),
      nonce: invite(first, 'ash').invitation.nonce,
      issuedAt: '2099-01-01T00:00:00Z',
    };
    const forged = makeCard(new Identity(Buffer.alloc(32)), { hospital: 'ash', invitation }, enrolmentSecret);
    const none = { cards: [], revocations: [] };
    expect(mergeDirectory(first.office, none, { ...none, cards: [forged] })).toEqual(none);
  });

  it('cannot submit a study, or revoke a hospital’s identity', async () => {
    const { ash, create, offer } = await founded();
    const other = await unserved();
    await expect(offer({ ...(await create()), office: other.first.office })).rejects.toMatchObject({
      code: 'transport-closed',
    });
    const { identity } = expectDefined(consortiumIn(await ash.book.read(), ash.id).known[0], 'member');
    const revocations = [{ identity, signature: new Identity(Buffer.alloc(32)).revoke().signature }];
    expect(await ash.take({ offers: [], revocations })).toEqual({ studies: [], problems: [] });
  });
});

describe('one server', () => {
  it('finishes two simultaneous studies with the right adapters, although it is killed during both', async () => {
    const { server, state, first, found, submit, members, signal } = await unserved();
    const options = { study: first.path, policyFile: join(first.path, 'policy.json'), state, signal };
    const start = async () => await startServer({ ...options, port: Number(new URL(server).port) });
    const running = await start();
    await found();
    const killed = once(running.child, 'exit');
    const inSecondRound = new Set<string>();
    const studies = [];
    for (const [initial, step] of [
      [10, 1],
      [20, 0.25],
    ] as const) {
      await submit({ rounds: 3 }, adapterOf(initial));
      for (const hospital of members) {
        const train = adding(step, async (round) => {
          if (round !== 2) return;
          inSecondRound.add(`${initial} ${hospital.name}`);
          await killed;
        });
        studies.push(hospital.join(await hospital.offer(), { train }));
      }
    }
    await expect.poll(() => inSecondRound.size, { timeout: 60_000 }).toBe(6);
    await running.end('SIGKILL');
    await start();
    expect(await Promise.all(studies)).toEqual([13, 13, 13, 20.75, 20.75, 20.75].map(near));
  });

  it('goes on with one study while another gets bad messages, oversized ones and too many connections', async () => {
    const { server, members, ash, submit, signal, serving } = await founded();
    const troubled = await submit();
    const offers = await Promise.all(members.map(async (one) => [one, await one.offer()] as const));
    const garbage = [Buffer.from('garbage'), Buffer.alloc(6_000_000)];
    const wrap = (transport: Transport): Transport => ({
      send: async (frame, use) => await transport.send(garbage.shift() ?? frame, use),
      receive: async (given) => await transport.receive(given),
      close: () => transport.close(),
    });
    for (const [one, offer] of offers) beside(one.join(offer, { wrap }));
    const links = [];
    for (let count = 0; count < 30; count++)
      links.push(await openOfficeLink(troubled, { server, policy }, connectByLoopback, signal).catch(() => null));
    const answers = await Promise.allSettled(links.map(async (link) => await expectDefined(link, 'link').view()));
    expect(answers.filter(({ status }) => status === 'fulfilled').length).toBeLessThanOrEqual(22);
    const stranger = new WebSocket(server);
    await once(stranger, 'open');
    stranger.send(Buffer.alloc(33, 7));
    expect(String((await once(stranger, 'close'))[1])).toBe('study-unknown');

    const study = await submit({}, adapterOf(7));
    expect(await joinAll(members)).toEqual([near(8), near(8), near(8)]);
    expect([garbage, ash.views.at(-1)?.state]).toEqual([[], 'known']);
    const metrics = await (await fetch(`http://127.0.0.1:${serving.metricsAddress?.port}/metrics`)).text();
    expect(metrics).toContain(`cloister_round{study="${termsHash(study.terms)}"} 2`);
  });

  it('refuses a study beyond its limit, or one for another server, and keeps nothing of it', async () => {
    const { state, create, submit, offer } = await served();
    const withPads = await create({ channel: 'pad', waitsForPads: true });
    await expect(offer(withPads)).rejects.toMatchObject({ code: 'pad-unusable' });
    expect(existsSync(join(state, 'studies', termsHash(withPads.terms)))).toBe(false);
    for (let count = 0; count < maxUnfinishedStudies; count++) await submit();
    await expect(submit()).rejects.toThrow(/already has 32 unfinished studies/);
  });

  it('passes a newer policy to a hospital whose own has expired', async () => {
    const { ash, create, offer } = await founded();
    await ash.book.update((book) => {
      const known = consortiumIn(book, ash.id);
      return withConsortium(book, {
        ...known,
        server: { ...known.server, policy: policy.replace('2036', '2026').replace('2026-01', '2025-01') },
      });
    });
    await expect(ash.fetch()).rejects.toMatchObject({ code: 'policy-refused' });
    await offer(await create(), { policy: policy.replace('"version":1', '"version":2') });
    expect((await ash.offer()).invitation.policy).toContain('"version":2');
  });

  it('closes a finished study that is idle, and opens it again for its office', async () => {
    const { server, members, submit, serving, signal } = await founded();
    const study = await submit({}, adapterOf(2));
    await joinAll(members);
    vi.useFakeTimers({ toFake: ['Date'], shouldAdvanceTime: true });
    onTestFinished(() => void vi.useRealTimers());
    await vi.waitFor(() => {
      vi.setSystemTime(Date.now() + 120_000);
      serving.consortium.tick();
      expect(serving.consortium.studies).toHaveLength(1);
    });
    const link = await openOfficeLink(study, { server, policy }, connectByLoopback, signal);
    onTestFinished(link.close);
    expect((await link.adapterOf(1)).get('a')?.values[0]).toEqual(near(3));
  });

  it('starts although the state of one further study is damaged', async () => {
    const { state, serveHere, found, submit, members, ash } = await unserved();
    const before = await serveHere();
    await found();
    const [damaged] = [await submit(), await submit({}, adapterOf(3))];
    await before.close();
    writeFileSync(join(state, 'studies', termsHash(damaged.terms), 'study.cloister-server'), 'damaged');
    onTestFinished((await serveHere()).close);
    expect(await joinAll(members)).toEqual([near(4), near(4), near(4)]);
    expect(await StudyFolder.of(ash.dataRoot, 'sample-ash').termsHash()).not.toBe(termsHash(damaged.terms));
  });
});
