// What a study office can do at its running server, and who may.

import { generateKeyPairSync, type KeyObject } from 'node:crypto';
import { expect, it, onTestFinished } from 'vitest';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import { ChannelError } from '../../../src-enclave/security/channel/errors.ts';
import { termsHash } from '../../../src-enclave/security/channel/invitation.ts';
import { makeRenewal } from '../../../src-enclave/security/channel/policy-renewal.ts';
import { memoryTransport } from '../../../src-enclave/security/channel/transport.ts';
import { serverKeyOf, serverSigner } from '../../../src-enclave/security/channel/server-identity.ts';
import { adapterHash } from '../../../src-enclave/federation/shared/adapter-hash.ts';
import { takingPart } from '../../support/federation/taking-part.ts';
import type { Stepping } from '../../../src-enclave/federation/participants/fedsgd-participant.ts';
import { shapesOf } from '../../../src-enclave/federation/shared/tensor-checks.ts';
import { openOfficeLink, type OfficeLink } from '../../../src-enclave/programs/office/office-link.ts';
import type { StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import { noPolicy } from '../../../src-enclave/common/schemas/study/unattested.ts';
import type { StudyServer } from '../../../src-enclave/federation/server/study-server.ts';
import { simulatedPolicy } from '../../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import {
  initialAdapter,
  invitationFor,
  newDevice,
  office,
  officeKey,
  openedToyServer,
  openToyServer,
  refusalOf,
  studySecret,
  toEnd,
  toyHospital,
  toyTrain,
  toyTerms,
} from './toy-study.ts';
import type { TermsChange } from '../../support/federation/changed-terms.ts';

const { signal } = new AbortController();
const policyOf = (version: number): string => simulatedPolicy.replace('"version":1', `"version":${version}`);

async function officeAt(
  server: StudyServer,
  terms: StudyTerms = toyTerms(),
  key: KeyObject = office,
): Promise<OfficeLink> {
  const folder = { path: '', terms, studySecret, office: key, officeKey, server: null, policy: null };
  const connect = async () => {
    const { client, server: end } = memoryTransport();
    server.serve(end).catch(() => undefined);
    return await Promise.resolve({ pipe: client, clockSkewMs: null });
  };
  const link = await openOfficeLink(folder, { server: 'ws://memory:1', policy: simulatedPolicy }, connect, signal);
  onTestFinished(() => link.close());
  return link;
}

const three = { hospitals: ['ash', 'birch', 'cedar'], minimumHospitals: 2 } as const;

function joined(server: () => StudyServer, terms: StudyTerms, hospitals: readonly string[]) {
  return Promise.all(
    hospitals.map(
      async (hospital) => await toEnd(toyHospital(server, { invitation: invitationFor(hospital, { terms }) }), signal),
    ),
  );
}

it.each<[string, TermsChange, string, RegExp]>([
  ['a hospital that trains', {}, 'cedar', /require every hospital/],
  ['a validator', { counts: { results: 'pooled', validators: ['fir', 'gum', 'hazel'] } }, 'fir', /office wait/],
])('an unattested study refuses to continue without %s', async (_who, change, hospital, reason) => {
  const terms = toyTerms({
    isSimulated: false,
    unattested: { serverKey: serverKeyOf(studySecret) },
    hospitals: ['ash', 'birch', 'cedar', 'elm'],
    minimumHospitals: 4,
    aggregation: { rule: 'mean', secure: true },
    ...change,
  });
  const identity = { policyBytes: Buffer.from(noPolicy), makeEvidence: serverSigner(studySecret) };
  const link = await officeAt(openedToyServer(temporaryFolder(), { terms, ...identity }), terms);
  await expect(link.order({ kind: 'without', hospital })).rejects.toEqual(refusalOf('option-invalid', reason));
  expect((await link.view()).hospitals.filter(({ isAwaited }) => isAwaited)).toHaveLength(4);
});

it('an attested closed study that needs all hospitals lets the office exclude one, as earlier releases did', async () => {
  const terms = toyTerms({ minimumHospitals: 2 });
  const link = await officeAt(openedToyServer(temporaryFolder(), { terms }), terms);
  await link.order({ kind: 'without', hospital: 'ash' });
  expect((await link.view()).hospitals.filter(({ isAwaited }) => isAwaited)).toHaveLength(1);
});

it('continues without a hospital that never joins, and gets each round’s adapter and each hospital’s row count', async () => {
  const terms = toyTerms({ ...three, hospitals: [...three.hospitals] });
  const server = openedToyServer(temporaryFolder(), { terms });
  const ends = joined(() => server, terms, ['ash', 'birch']);
  const link = await officeAt(server, terms);
  await expect.poll(async () => (await link.view()).hospitals.filter(({ isAwaited }) => isAwaited)).toHaveLength(1);
  expect((await link.view()).hospitals.at(2)).toMatchObject({ hospital: 'cedar', state: 'invited', isAwaited: true });
  await link.order({ kind: 'without', hospital: 'cedar' });
  const [end] = await ends;
  const view = await link.view();
  expect(view).toMatchObject({
    state: 'finished',
    completed: [{ round: 1 }, { round: 2, hospitals: 2, examples: 20 }],
  });
  expect(view.completed[1]?.contributions.map(({ hospital, examples }) => [hospital, examples])).toEqual([
    ['ash', 10],
    ['birch', 10],
  ]);
  expect(adapterHash(await link.adapterOf(2))).toBe(adapterHash(end?.adapter ?? new Map()));
  await expect(link.adapterOf(3)).rejects.toEqual(refusalOf('option-invalid', /no adapter for round 3/));
});

it('pauses, resumes, and ends a study early with the last complete round', async () => {
  const terms = toyTerms({ rounds: 9 });
  const server = openedToyServer(temporaryFolder(), { terms });
  const link = await officeAt(server, terms);
  expect((await link.order({ kind: 'pause' })).state).toBe('paused');
  const ends = joined(() => server, terms, ['ash', 'birch']);
  await expect.poll(() => server.facts().contributed).toBe(2);
  expect(server.facts().round).toBe(1);
  expect(server.status()).toMatch(/paused by the study office/);
  // Birch waits in round 2, so that there is time to end.
  await link.order({ kind: 'resume' });
  await expect.poll(async () => (await link.view()).completed.length).toBeGreaterThan(0);
  const view = await link.view();
  if (view.state !== 'finished') await link.order({ kind: 'end' }).catch(() => undefined);
  const [one, two] = await ends;
  expect(adapterHash(one?.adapter ?? new Map())).toBe(adapterHash(two?.adapter ?? new Map()));
  expect((await link.view()).completed.at(-1)?.adapterHash).toBe(adapterHash(one?.adapter ?? new Map()));
});

it('warns a hospital that its contribution to the last round came too late', async () => {
  const terms = toyTerms({ ...three, hospitals: [...three.hospitals], rounds: 1 });
  const server = openedToyServer(temporaryFolder(), { terms });
  let letGo = (): void => undefined;
  const isOver = new Promise<void>((resolve) => (letGo = resolve));
  const slow = toyHospital(() => server, {
    invitation: invitationFor('cedar', { terms }),
    train: async function* (...given) {
      await isOver;
      return yield* toyTrain(...given);
    },
  });
  const late = toEnd(slow, signal);
  const others = joined(() => server, terms, ['ash', 'birch']);
  const link = await officeAt(server, terms);
  await expect.poll(() => server.facts().contributed).toBe(2);
  await expect.poll(async () => (await link.view()).hospitals.at(2)?.state).toBe('connected');
  await link.order({ kind: 'wait', until: new Date().toISOString() });
  await others;
  letGo();
  expect((await late).events).toContainEqual(expect.objectContaining({ kind: 'warning', code: 'late', round: 1 }));
  expect((await link.view()).refusals).toMatchObject([{ hospital: 'cedar', round: 1, code: 'late' }]);
});

it('counts a row once, however often it took part in steps', async () => {
  const steps = { leastRows: 4, passes: 6, fitted: [], rates: {} };
  const terms = toyTerms({ steps, rounds: 1, minimumHospitals: 2 });
  const server = openedToyServer(temporaryFolder(), { terms });
  const train: Stepping<never> = {
    rows: 24,
    answer: async function* ({ values }) {
      yield* [];
      return await Promise.resolve({ gradient: values, examples: 12, loss: 0.5 });
    },
  };
  const takePart = (hospital: string) =>
    takingPart<never>({ id: hospital, termsHash: termsHash(terms), expectedShapes: shapesOf(initialAdapter), train });
  await Promise.all(
    ['ash', 'birch'].map(async (hospital) => {
      const invitation = invitationFor(hospital, { terms });
      await toEnd(
        toyHospital(() => server, { invitation, change: { takePart: takePart(hospital) } }),
        signal,
      );
    }),
  );
  expect(server.view().completed).toMatchObject([
    {
      examples: 48,
      contributions: [
        { hospital: 'ash', examples: 24 },
        { hospital: 'birch', examples: 24 },
      ],
    },
  ]);
});

it('refuses an office connection with a different key', async () => {
  const server = openedToyServer(temporaryFolder());
  await expect(officeAt(server, toyTerms(), generateKeyPairSync('ed25519').privateKey)).rejects.toBeDefined();
});

it('renews the policy without inviting anybody again', async () => {
  const folder = temporaryFolder();
  let server = openToyServer(folder);
  onTestFinished(() => server.close());
  const link = await officeAt(server);
  const renewal = makeRenewal(toyTerms().id, policyOf(2), office);
  expect((await link.order({ kind: 'policy', renewal })).policy?.version).toBe(2);
  await expect(link.order({ kind: 'policy', renewal })).rejects.toEqual(refusalOf('policy-refused', /higher version/));
  const forged = makeRenewal(toyTerms().id, policyOf(3), generateKeyPairSync('ed25519').privateKey);
  await expect(link.order({ kind: 'policy', renewal: forged })).rejects.toBeDefined();
  // It outlives the server, which is started with the old file.
  server.close();
  server = openToyServer(folder);
  const kept: string[] = [];
  const keep = async (text: string) => await Promise.resolve(void kept.push(text));
  const ends = ['ash', 'birch'].map(async (hospital) => {
    let isMismatch = false;
    const node = toyHospital(() => server, {
      invitation: invitationFor(hospital),
      change: { renewal: { officeKey, keep } },
      onServed: (error) => {
        isMismatch = error instanceof ChannelError && error.code === 'policy-mismatch';
      },
      // A relay tells why the server has closed.
      wrap: (pipe) => ({
        ...pipe,
        receive: async (given) =>
          await pipe.receive(given).catch((error: unknown) => {
            throw isMismatch ? new Failure('policy-refused', 'The server goes by another policy.') : error;
          }),
      }),
    });
    return await toEnd(node, signal);
  });
  await expect(Promise.all(ends)).resolves.toHaveLength(2);
  expect(kept).toHaveLength(2);
});

it('adds a hospital if the terms allow it, without a new approval from the others', async () => {
  const terms = toyTerms({ mayAddHospitals: true, minimumHospitals: 2 });
  const server = openedToyServer(temporaryFolder(), { terms });
  const [first, , added] = await joined(() => server, terms, ['ash', 'birch', 'dahlia']);
  expect(adapterHash(added?.adapter ?? new Map())).toBe(adapterHash(first?.adapter ?? new Map()));
  expect(server.view().hospitals.map(({ hospital }) => hospital)).toEqual(['ash', 'birch', 'dahlia']);
});

it('detects two computers that use the same hospital’s folder, and refuses one of them', async () => {
  const server = openedToyServer(temporaryFolder());
  const device = newDevice();
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  const refused = new Promise((resolve) => {
    for (let computer = 0; computer < 2; computer++)
      toEnd(
        toyHospital(() => server, {
          invitation: invitationFor('ash'),
          device,
          onServed: (error) => {
            if (error instanceof Error && 'code' in error && error.code === 'folder-copied') resolve(error);
          },
        }),
        stop.signal,
      ).catch(() => undefined);
  });
  expect(await refused).toEqual(refusalOf('folder-copied', /Another computer is connected with the key of ash/));
});
