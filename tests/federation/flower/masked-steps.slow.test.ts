// Masked steps over a SuperLink in memory for each node; this file plays the app that carries frames. .ci/flower has the real ones.

import { createHash, generateKeyPairSync } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { systemClock } from '../../../src-enclave/common/base/clock.ts';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import type { NamedTensors } from '../../../src-enclave/common/base/named-tensors.ts';
import { termsHash } from '../../../src-enclave/security/channel/invitation.ts';
import { membershipOf } from '../../../src-enclave/security/channel/membership.ts';
import { memoryTransport } from '../../../src-enclave/security/channel/transport.ts';
import { adapterHash } from '../../../src-enclave/federation/shared/adapter-hash.ts';
import { runFederation } from '../../support/federation/local-federation.ts';
import { maskingOf } from '../../../src-enclave/federation/participants/secure-fedsgd-participant.ts';
import { takingPart } from '../../support/federation/taking-part.ts';
import type { Stepping } from '../../../src-enclave/federation/participants/fedsgd-participant.ts';
import { shapesOf } from '../../../src-enclave/federation/shared/tensor-checks.ts';
import { arraysOf, framesOf } from '../../../src-enclave/federation/flower/carried-frames.ts';
import { FleetClient, fleetCalls } from '../../../src-enclave/federation/flower/fleet-client.ts';
import { FlowerNode } from '../../../src-enclave/federation/flower/flower-node.ts';
import { FramesTransport } from '../../../src-enclave/federation/flower/frames-transport.ts';
import {
  decodeIdentityFrame,
  encodeIdentityFrame,
  nodeProver,
} from '../../../src-enclave/federation/flower/node-identity.ts';
import { readRequestContent } from '../../../src-enclave/federation/flower/records.ts';
import { TakenMessageFile } from '../../../src-enclave/federation/flower/pending-message.ts';
import type { StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import { openStudyCoordinator } from '../../../src-enclave/federation/server/open-coordinator.ts';
import { StudyDatabase } from '../../../src-enclave/federation/server/study-database.ts';
import { FlowerSteps } from '../../../src-enclave/workflows/studies/flower-steps.ts';
import { fakeClock, toyAdapter } from '../toy-federation.ts';
import { invited } from '../../security/secagg/step-views.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { decodeFrame } from '../../../src-enclave/common/wire/federation-messages.ts';
import { cut, SuperLinkInMemory } from '../../support/super-link.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const bundle = Uint8Array.of(1, 2, 3);
const app = createHash('sha256').update(bundle).digest('hex');
const key = generateKeyPairSync('ec', { namedCurve: 'P-384' }).privateKey;
const initialAdapter = toyAdapter();
const withoutProofs: StudyTerms = sampleTerms({
  hospitals: ['ash', 'birch', 'cedar'],
  minimumHospitals: 3,
  rounds: 2,
  deadlineSeconds: null,
  aggregation: { rule: 'mean', secure: true },
  steps: { leastRows: 4, passes: 1, fitted: [], rates: {} },
});

const officeKey = Buffer.from(invited('ash').office, 'base64').toString('hex');
const withProofs: StudyTerms = { ...withoutProofs, flower: { app, officeKey } };

function hospitalOf(terms: StudyTerms, id: string) {
  const train: Stepping<never> = {
    rows: 16,
    masking: maskingOf(terms, { membership: invited(id), noise: null }),
    answer: async function* ({ values, part }) {
      yield* [];
      const gradient = new Map(
        [...values].map(([name, one]) => [name, { ...one, values: one.values.map((at) => at - id.length + part) }]),
      );
      return { gradient, examples: 5, loss: 1 };
    },
  };
  return { id, train, termsHash: termsHash(terms), expectedShapes: shapesOf(initialAdapter) };
}

/** Connects again whenever its line is cut. */
async function takePart(terms: StudyTerms, id: string, link: SuperLinkInMemory, folder: string): Promise<NamedTensors> {
  const { signal } = new AbortController();
  for (;;) {
    const taken = new TakenMessageFile(join(folder, `${id}.json`));
    const fleet = new FleetClient(link.post, key);
    const node = new FlowerNode({ fleet, taken, app, maxBytes: 1e5, onRefused() {}, nowMs: Date.now, pullEveryMs: 5 });
    try {
      await node.activate(signal);
      const part = takingPart(hospitalOf(terms, id))(
        new FramesTransport(node, nodeProver(termsHash(terms), id, invited(id))),
        signal,
      );
      for (;;) {
        const next = await part.next();
        if (next.done === true) return next.value;
      }
    } catch (error) {
      if (!(error instanceof Failure && ['transport-closed', 'server-unreachable'].includes(error.code))) throw error;
    } finally {
      await node.close();
    }
  }
}

it.for([withoutProofs, withProofs])(
  'ends with the same adapter as on Cloister’s server, despite a dropped reply, a restart and a lost last message: %#',
  async (terms) => {
    const folder = temporaryFolder();
    const [database, ownDatabase] = [StudyDatabase.open(join(folder, 'app')), StudyDatabase.open(join(folder, 'own'))];
    const opening = { terms, initialAdapter, folder, policyVersion: 0, clock: systemClock };
    const [own] = openStudyCoordinator(opening, ownDatabase);
    for await (const _ of runFederation({
      coordinator: own,
      participants: terms.hospitals.map((id) => hospitalOf(terms, id)),
    }));

    const links = new Map(
      terms.hospitals.map((_, at) => [String(1000 + at), new SuperLinkInMemory(app, bundle, 1000 + at)]),
    );
    const ended = new Set<string>();
    const results = Promise.all(
      [...links].map(([node, link], at) =>
        takePart(terms, terms.hospitals[at] ?? '', link, folder).finally(() => ended.add(node)),
      ),
    );
    const clock = fakeClock();
    let [steps, run] = [new FlowerSteps({ terms, initialAdapter, folder, database, clock }), '7'];
    let asked: { node: string; id: string }[] = [];
    let [isLost, isLastLost] = [false, false];
    while (!steps.isOver) {
      await pause(10);
      clock.advance(500);
      const { round, stepping } = steps.rounds.state;
      if (round === 2 && run === '7') {
        steps.rounds.close();
        [steps, run, asked] = [new FlowerSteps({ terms, initialAdapter, folder, database, clock }), '6', []];
      }
      const answers = asked.flatMap(({ node, id }) => {
        const answer = links.get(node)?.answerTo(id);
        expect(answer?.error ?? null).toBeNull();
        return answer
          ? [{ node, id, frames: framesOf(readRequestContent(answer.contents, answer.id).arrays) ?? [] }]
          : [];
      });
      asked = asked.filter(({ id }) => !answers.some((answer) => answer.id === id));
      const online = [...links].flatMap(([node, link]) => (link.nodeId === '' || ended.has(node) ? [] : [node]));
      for (const { node, frames } of steps.exchange(online, answers)) {
        const link = links.get(node);
        if (link === undefined) continue;
        if (
          !isLastLost &&
          frames.some((frame) => !decodeIdentityFrame(frame) && decodeFrame(frame).message.kind === 'finished')
        ) {
          isLastLost = true;
          link.fault = (call) => {
            if (call !== 'pull-messages') return;
            link.fault = () => {};
            cut();
          };
          continue;
        }
        asked.push({ node, id: link.ask('train', arraysOf(frames), {}, run) });
        if (isLost || stepping?.step !== 2) continue;
        isLost = true;
        link.fault = (call, when) => {
          if (call !== 'push-messages' || when !== 'after') return;
          link.fault = () => {};
          cut();
        };
      }
    }
    expect((await results).map(adapterHash)).toEqual(terms.hospitals.map(() => own.state.adapterHash));
    expect([isLost, isLastLost, run]).toEqual([true, true, '6']);
    for (const open of [steps.rounds, database, ownDatabase]) open.close();
  },
);

describe('a node', () => {
  const terms = withProofs;
  const otherOffice = generateKeyPairSync('ed25519').privateKey;

  async function joinFrame(id: string): Promise<Uint8Array> {
    const { client, server } = memoryTransport();
    const part = (async () => {
      for await (const _ of takingPart(hospitalOf(terms, id))(client, new AbortController().signal));
    })();
    const frame = await server.receive();
    server.close();
    await expect(part).rejects.toMatchObject({ code: 'transport-closed' });
    return frame;
  }

  /** Starts a run with the nodes 1 to 4. `proofOf` is that of node 1 as ash, unless it is changed. */
  function startRun() {
    const [folder, clock, online] = [temporaryFolder(), fakeClock(), ['1', '2', '3', '4']];
    const database = StudyDatabase.open(join(folder, 'app'));
    const steps = new FlowerSteps({ terms, initialAdapter, folder, database, clock });
    onTestFinished(() => {
      for (const open of [steps.rounds, database]) open.close();
    });
    const challenges = new Map(
      steps
        .exchange(online, [])
        .map(({ node, frames }) => [
          node,
          z.object({ challenge: z.string() }).parse(frames.map(decodeIdentityFrame)[0]).challenge,
        ]),
    );
    const proofOf = ({
      node = '1',
      id = 'ash',
      membership = invited(id),
      hash = termsHash(terms),
      challenge = challenges.get(node) ?? '',
    }: Partial<Record<'node' | 'id' | 'hash' | 'challenge', string> & { membership: ReturnType<typeof invited> }>) =>
      encodeIdentityFrame({ kind: 'node-proof', ...nodeProver(hash, id, membership)({ node, challenge }) });
    return { steps, clock, online, challenges, proofOf };
  }

  it.each<[string, (run: ReturnType<typeof startRun>) => Uint8Array[]]>([
    ['no proof', () => []],
    ['a malformed proof', () => [encodeIdentityFrame({ kind: 'node-proof', hospital: 'ash', proof: 'AAAA' })]],
    ['a key from another office', ({ proofOf }) => [proofOf({ membership: membershipOf(otherOffice, 'ash') })]],
    ['the key of another hospital', ({ proofOf }) => [proofOf({ membership: invited('birch') })]],
    ['a valid proof for another hospital', ({ proofOf }) => [proofOf({ id: 'birch' })]],
    ['a proof for other terms', ({ proofOf }) => [proofOf({ hash: termsHash(withoutProofs) })]],
    ['a proof from an earlier run', () => [startRun().proofOf({})]],
    [
      'another node’s answer to its challenge',
      ({ proofOf, challenges }) => [proofOf({ node: '2', challenge: challenges.get('1') ?? '' })],
    ],
  ])('is not admitted and gets no model with %s', async (_, framesFor) => {
    const run = startRun();
    const { steps, clock, online, proofOf } = run;
    const stranger = { node: '1', frames: [...framesFor(run), await joinFrame('ash')] };
    const members = await Promise.all(
      terms.hospitals.map(async (id, at) => {
        const node = String(2 + at);
        return { node, frames: [proofOf({ node, id }), await joinFrame(id)] };
      }),
    );
    const sent = steps.exchange(online, [stranger, ...members]);
    // The place stays closed to the stranger when its holder goes offline.
    sent.push(...steps.exchange(['1'], [stranger]));
    clock.advance(60_000);
    sent.push(...steps.exchange(['1'], []));
    const served = sent.filter(({ frames }) => frames.some((frame) => !decodeIdentityFrame(frame)));
    expect(served.map(({ node }) => node)).toEqual(['2', '3', '4']);
  });
});

it.each([
  [8, /clock is about 8 seconds ahead of the SuperLink’s/],
  [-310, /clock is about 3(09|10) seconds behind/],
  [0, /no reason given/],
])('a node whose clock is %i seconds ahead is told why it is refused', async (ahead, why) => {
  const post = async (_: string, headers: Readonly<Record<string, string>>) => {
    const date = new Date(Date.parse(headers['flwr-timestamp'] ?? '') - 1000 * ahead).toUTCString();
    return { status: 401, body: new Uint8Array(), date };
  };
  await expect(new FleetClient(post, key).call(fleetCalls.register, {})).rejects.toThrow(why);
});
