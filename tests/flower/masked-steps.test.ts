// Masked steps over a SuperLink in memory for each node; this file plays the app that carries frames. .ci/flower has the real ones.

import { createHash, generateKeyPairSync } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { systemClock } from '../../src-enclave/base/clock.ts';
import { Failure } from '../../src-enclave/base/failure.ts';
import type { NamedTensors } from '../../src-enclave/base/named-tensors.ts';
import { termsHash } from '../../src-enclave/channel/invitation.ts';
import { adapterHash } from '../../src-enclave/federation/adapter-hash.ts';
import { runFederation } from '../../src-enclave/federation/local-federation.ts';
import { maskingOf } from '../../src-enclave/federation/masked-part.ts';
import { takingPart } from '../../src-enclave/federation/participant.ts';
import type { Stepping } from '../../src-enclave/federation/step-part.ts';
import { shapesOf } from '../../src-enclave/federation/tensor-checks.ts';
import { arraysOf, framesOf } from '../../src-enclave/flower/carried-frames.ts';
import { FleetClient, fleetCalls } from '../../src-enclave/flower/fleet-client.ts';
import { FlowerNode } from '../../src-enclave/flower/flower-node.ts';
import { FramesTransport } from '../../src-enclave/flower/frames-transport.ts';
import { readRequestContent } from '../../src-enclave/flower/records.ts';
import { TakenMessageFile } from '../../src-enclave/flower/pending-message.ts';
import type { StudyTerms } from '../../src-enclave/protocol/study/study.ts';
import { openStudyCoordinator } from '../../src-enclave/server/open-coordinator.ts';
import { StudyDatabase } from '../../src-enclave/server/study-database.ts';
import { FlowerSteps } from '../../src-enclave/studies/flower-steps.ts';
import { fakeClock, toyAdapter } from '../federation/toy-federation.ts';
import { invited } from '../secagg/step-views.ts';
import { sampleTerms } from '../support/federation/sample-terms.ts';
import { decodeFrame } from '../../src-enclave/protocol/wire/federation-messages.ts';
import { cut, SuperLinkInMemory } from '../support/super-link.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const bundle = Uint8Array.of(1, 2, 3);
const app = createHash('sha256').update(bundle).digest('hex');
const key = generateKeyPairSync('ec', { namedCurve: 'P-384' }).privateKey;
const initialAdapter = toyAdapter();
const terms: StudyTerms = {
  ...sampleTerms(),
  hospitals: ['ash', 'birch', 'cedar'],
  minimumHospitals: 3,
  rounds: 2,
  deadlineSeconds: null,
  aggregation: { rule: 'mean', secure: true },
  steps: { leastRows: 4, passes: 1, fitted: [], rates: {} },
};

function hospitalOf(id: string) {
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
async function takePart(id: string, link: SuperLinkInMemory, folder: string): Promise<NamedTensors> {
  const { signal } = new AbortController();
  for (;;) {
    const taken = new TakenMessageFile(join(folder, `${id}.json`));
    const fleet = new FleetClient(link.post, key);
    const node = new FlowerNode({ fleet, taken, app, maxBytes: 1e5, onRefused() {}, nowMs: Date.now, pullEveryMs: 5 });
    try {
      await node.activate(signal);
      const part = takingPart(hospitalOf(id))(new FramesTransport(node), signal);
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

it('end with the adapter of the own server, though an answer is cut, the app is started again and the last message is lost', async () => {
  const folder = temporaryFolder();
  const [database, ownDatabase] = [StudyDatabase.open(join(folder, 'app')), StudyDatabase.open(join(folder, 'own'))];
  const opening = { terms, initialAdapter, folder, policyVersion: 0, clock: systemClock };
  const [own] = openStudyCoordinator(opening, ownDatabase);
  for await (const _ of runFederation({ coordinator: own, participants: terms.hospitals.map(hospitalOf) }));

  const links = new Map(terms.hospitals.map((id) => [id, new SuperLinkInMemory(app, bundle)]));
  const ended = new Set<string>();
  const results = Promise.all([...links].map(([id, link]) => takePart(id, link, folder).finally(() => ended.add(id))));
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
      if (!isLastLost && frames.some((frame) => decodeFrame(frame).message.kind === 'finished')) {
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
