// Who is let in, what survives a restart, and what a hospital is told.

import Database from 'libsql';
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { adapterHash } from '../../../src-enclave/federation/shared/adapter-hash.ts';
import { FedAvgCoordinator } from '../../../src-enclave/federation/coordinators/fedavg-coordinator.ts';
import { simulatedPolicy } from '../../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fakeClock } from '../toy-federation.ts';
import {
  invitationFor,
  newDevice,
  openedToyServer as opened,
  openToyServer,
  refusalOf as refusal,
  refusedBy as refused,
  toEnd,
  toyHospital,
  toyTerms,
  toyTrain,
} from './toy-study.ts';
import { collectGarbage } from '../../../src-enclave/common/base/collect-garbage.ts';

const { signal } = new AbortController();
const policyOf = (version: number): Buffer =>
  Buffer.from(simulatedPolicy.replace('"version":1', `"version":${version}`));

describe('a study', () => {
  it('ends with the same adapter at every hospital, the mean of what each trained', async () => {
    const server = opened(temporaryFolder());
    const ends = await Promise.all(
      ['ash', 'birch'].map(
        async (hospital) =>
          await toEnd(
            toyHospital(() => server, { invitation: invitationFor(hospital) }),
            signal,
          ),
      ),
    );
    const [first] = ends;
    expect(first?.adapter.get('b')?.values[1]).toBe(3 + 1 / 8);
    expect(new Set(ends.map(({ adapter }) => adapterHash(adapter))).size).toBe(1);
    expect(first?.events.map(({ kind }) => kind).filter((kind) => kind !== 'waiting')).toEqual([
      'connecting',
      'verified',
      'announced',
      'contributed',
      'round-completed',
      'announced',
      'contributed',
      'round-completed',
    ]);
    expect(server.isFinished).toBe(true);
    expect(server.status()).toMatch(/All 2 rounds are complete/);
  });

  it('resumes after a server restart with the contributions that it had acknowledged', async () => {
    const folder = temporaryFolder();
    let server = openToyServer(folder);
    onTestFinished(() => server.close());
    const ash = toyHospital(() => server, { invitation: invitationFor('ash') });
    const running = toEnd(ash, signal);
    await expect.poll(() => server.facts().contributed).toBe(1);
    server.close();
    expect(readdirSync(join(folder, 'contributions'))).toHaveLength(1);
    server = openToyServer(folder);
    expect(server.status()).toMatch(/Round 1 of 2: waiting for birch since/);
    const [one, two] = await Promise.all([
      running,
      toEnd(
        toyHospital(() => server, { invitation: invitationFor('birch') }),
        signal,
      ),
    ]);
    expect(adapterHash(one.adapter)).toBe(adapterHash(two.adapter));
    expect(readdirSync(join(folder, 'contributions'))).toHaveLength(0);
  });

  it('ends a round at its deadline without those who are missing, and lets them in later', async () => {
    const clock = fakeClock();
    const terms = toyTerms({ deadlineSeconds: 60 });
    const server = opened(temporaryFolder(), { terms, clock });
    const ash = toEnd(
      toyHospital(() => server, { invitation: invitationFor('ash', { terms }) }),
      signal,
    );
    await expect.poll(() => server.facts().contributed).toBe(1);
    clock.advance(61_000);
    expect(server.status()).toMatch(/the deadline .* has passed; 1 of 2 hospitals have contributed/);
    const birch = toEnd(
      toyHospital(() => server, { invitation: invitationFor('birch', { terms }) }),
      signal,
    );
    const [one, two] = await Promise.all([ash, birch]);
    expect(adapterHash(one.adapter)).toBe(adapterHash(two.adapter));
    expect(two.events.some((event) => event.kind === 'announced' && event.round === 2)).toBe(true);
  });
});

it('holds no adapter in memory that it has on disk', async () => {
  const received = vi.spyOn(FedAvgCoordinator.prototype, 'receive');
  onTestFinished(() => received.mockRestore());
  const server = opened(temporaryFolder());
  const ending = new AbortController();
  const ash = toEnd(
    toyHospital(() => server, { invitation: invitationFor('ash') }),
    ending.signal,
  );
  await expect.poll(() => server.facts().contributed).toBe(1);
  const frames = received.mock.calls.map(([, frame]) => new WeakRef(frame));
  expect(frames.length).toBeGreaterThan(0);
  received.mockClear();
  await expect
    .poll(() => {
      collectGarbage();
      return frames.filter((reference) => reference.deref() !== undefined).length;
    })
    .toBe(0);
  ending.abort();
  await expect(ash).rejects.toThrow(/abort/);
});

describe('a server admits', () => {
  it('one computer per hospital: the first that presents the invitation’s secret', async () => {
    const server = opened(temporaryFolder(), { terms: toyTerms({ hospitals: ['ash'] }) });
    const invitation = invitationFor('ash', { terms: toyTerms({ hospitals: ['ash'] }) });
    const device = newDevice();
    await toEnd(
      toyHospital(() => server, { invitation, device }),
      signal,
    );
    await toEnd(
      toyHospital(() => server, { invitation, device }),
      signal,
    );
    expect(await refused(server, { invitation })).toEqual(
      refusal('enrolment-refused', /Another computer has already joined as/),
    );
  });

  it('no hospital whose invitation expired unused, but still one that had already used it', async () => {
    const terms = toyTerms({ hospitals: ['ash'] });
    const server = opened(temporaryFolder(), { terms });
    const expiresAt = new Date(Date.now() - 1000).toISOString();
    const late = { invitation: invitationFor('ash', { terms, expiresAt }) };
    expect(await refused(server, late)).toEqual(refusal('invitation-expired'));
    const device = newDevice();
    await toEnd(
      toyHospital(() => server, { invitation: invitationFor('ash', { terms }), device }),
      signal,
    );
    await expect(
      toEnd(
        toyHospital(() => server, { ...late, device }),
        signal,
      ),
    ).resolves.toBeDefined();
  });

  it('no hospital with an invitation from another study, and still admits the real one afterwards', async () => {
    const folder = temporaryFolder();
    const server = opened(folder);
    const stranger = invitationFor('ash', {}, Buffer.alloc(32, 3));
    expect(await refused(server, { invitation: stranger })).toEqual(refusal('finished-invalid'));
    const invitation = invitationFor('ash');
    const other = invitationFor('birch');
    const ends = [invitation, other].map(
      async (one) =>
        await toEnd(
          toyHospital(() => server, { invitation: one }),
          signal,
        ),
    );
    await expect(Promise.all(ends)).resolves.toHaveLength(2);
  });

  it('no hospital that uses a different policy', async () => {
    const server = opened(temporaryFolder());
    const policy = simulatedPolicy.replace('"version":1', '"version":2');
    expect(await refused(server, { invitation: invitationFor('ash', { policy }) })).toEqual(refusal('policy-mismatch'));
  });
});

describe('a hospital stops without retrying', () => {
  it('when it approved other terms than the server has', async () => {
    const server = opened(temporaryFolder());
    const invitation = invitationFor('ash', { terms: toyTerms({ rounds: 3 }) });
    await expect(
      toEnd(
        toyHospital(() => server, { invitation }),
        signal,
      ),
    ).rejects.toEqual(refusal('plan-mismatch'));
  });

  it('when the server is simulated and the policy asks for hardware', async () => {
    const policy = simulatedPolicy.replace('true', 'false');
    const server = opened(temporaryFolder(), { policyBytes: Buffer.from(policy) });
    const node = toyHospital(() => server, { invitation: invitationFor('ash', { policy }) });
    await expect(toEnd(node, signal)).rejects.toEqual(
      refusal('attestation-refused', /simulated-not-allowed.*This hospital sends no data/),
    );
  });

  it('when its policy has expired, and names the clock when that is far from the server’s', async () => {
    const policy = simulatedPolicy.replace('2036-01-01', '2026-02-01');
    const server = opened(temporaryFolder(), { policyBytes: Buffer.from(policy) });
    const given = { invitation: invitationFor('ash', { policy }) };
    await expect(
      toEnd(
        toyHospital(() => server, given),
        signal,
      ),
    ).rejects.toEqual(refusal('policy-refused', /expired/));
    const wrong = { ...given, clockSkewMs: 10 * 60_000 };
    await expect(
      toEnd(
        toyHospital(() => server, wrong),
        signal,
      ),
    ).rejects.toEqual(refusal('clock-wrong', /clock is 10 minutes ahead of the server’s\. Correct the clock first/));
  });

  it('when it has used a newer policy before', async () => {
    const server = opened(temporaryFolder());
    const node = toyHospital(() => server, { invitation: invitationFor('ash'), change: { lastPolicyVersion: 2 } });
    await expect(toEnd(node, signal)).rejects.toEqual(refusal('policy-refused', /newer version/));
  });
});

describe('a hospital reconnects automatically', () => {
  it.each([
    ['cut', () => null],
    ['altered', (bytes: Uint8Array) => bytes.map((byte, index) => (index === bytes.length - 1 ? byte ^ 1 : byte))],
  ])('when a message is %s, at any point of the protocol', async (_, trouble) => {
    const undisturbed = opened(temporaryFolder());
    const invitations = ['ash', 'birch'].map((hospital) => invitationFor(hospital));
    const calm = await Promise.all(
      invitations.map(
        async (invitation) =>
          await toEnd(
            toyHospital(() => undisturbed, { invitation }),
            signal,
          ),
      ),
    );
    for (let at = 1; at <= 9; at++) {
      const server = opened(temporaryFolder());
      let sent = 0;
      const ends = await Promise.all(
        invitations.map(
          async (invitation, place) =>
            await toEnd(
              toyHospital(() => server, {
                invitation,
                wrap: (pipe) => ({
                  ...pipe,
                  send: async (bytes) => {
                    const passed = place === 0 && ++sent === at ? trouble(bytes) : bytes;
                    if (passed === null) pipe.close();
                    else await pipe.send(passed);
                  },
                }),
              }),
              signal,
            ),
        ),
      );
      expect(ends.map(({ adapter }) => adapterHash(adapter))).toEqual(calm.map(({ adapter }) => adapterHash(adapter)));
    }
  });

  it('and reports that it is offline, the cause, and when it will retry', async () => {
    const server = opened(temporaryFolder(), { terms: toyTerms({ hospitals: ['ash'] }) });
    let attempts = 0;
    const invitation = invitationFor('ash', { terms: toyTerms({ hospitals: ['ash'] }) });
    const { events } = await toEnd(
      toyHospital(() => server, {
        invitation,
        wrap: (pipe) => {
          if (++attempts === 1) pipe.close();
          return pipe;
        },
      }),
      signal,
    );
    expect(events[1]).toMatchObject({ kind: 'offline', code: 'transport-closed', retryInMs: 500 });
  });
});

describe('a server’s saved state', () => {
  it('is refused if it belongs to other terms', () => {
    const folder = temporaryFolder();
    openToyServer(folder).close();
    expect(() => openToyServer(folder, { terms: toyTerms({ rounds: 9 }) })).toThrow(refusal('plan-mismatch'));
  });

  it('is refused with an older policy than it has already seen', () => {
    const folder = temporaryFolder();
    openToyServer(folder, { policyBytes: policyOf(4) }).close();
    expect(() => openToyServer(folder, { policyBytes: policyOf(3) })).toThrow(
      refusal('policy-refused', /newer version/),
    );
  });

  it('records a policy upgrade, and then refuses the earlier version', () => {
    const folder = temporaryFolder();
    for (const version of [1, 2]) openToyServer(folder, { policyBytes: policyOf(version) }).close();
    expect(() => openToyServer(folder, { policyBytes: policyOf(1) })).toThrow(
      refusal('policy-refused', /newer version/),
    );
  });

  it('is refused if a newer version of Cloister wrote it', () => {
    const folder = temporaryFolder();
    openToyServer(folder).close();
    const database = new Database(join(folder, 'study.sqlite'));
    database.pragma('user_version = 99');
    database.close();
    expect(() => openToyServer(folder)).toThrow(refusal('state-newer', /newer version of Cloister/));
  });

  it('is refused if a counted contribution is missing', async () => {
    const folder = temporaryFolder();
    const server = openToyServer(folder);
    const stop = new AbortController();
    toEnd(
      toyHospital(() => server, { invitation: invitationFor('ash') }),
      stop.signal,
    ).catch(() => undefined);
    await expect.poll(() => server.facts().contributed).toBe(1);
    stop.abort();
    server.close();
    for (const name of readdirSync(join(folder, 'contributions'))) rmSync(join(folder, 'contributions', name));
    expect(() => openToyServer(folder)).toThrow(refusal('run-invalid', /missing or damaged/));
  });
});

it('spares a hospital that reconnects from training the same round twice', async () => {
  // A hospital whose connection is lost after its contribution arrived is not asked again.
  const server = opened(temporaryFolder());
  let trained = 0;
  const counting: typeof toyTrain = async function* (...given) {
    trained++;
    return yield* toyTrain(...given);
  };
  let sent = 0;
  const ash = toyHospital(() => server, {
    invitation: invitationFor('ash'),
    train: counting,
    wrap: (pipe) => ({
      ...pipe,
      send: async (bytes) => {
        await pipe.send(bytes);
        // Hello, evidence, finished, join, contribution.
        if (++sent === 5) setTimeout(() => pipe.close(), 50);
      },
    }),
  });
  const first = toEnd(ash, signal);
  await expect.poll(() => server.facts().contributed).toBe(1);
  await Promise.all([
    first,
    toEnd(
      toyHospital(() => server, { invitation: invitationFor('birch') }),
      signal,
    ),
  ]);
  expect(trained).toBe(2);
});
