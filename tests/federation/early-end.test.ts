// If too few hospitals remain, training ends with the best model so far, and no further sum is requested.

import { describe, expect, it } from 'vitest';
import { adapterHash } from '../../src-enclave/federation/shared/adapter-hash.ts';
import { coordinatorStateSchema } from '../../src-enclave/federation/coordinators/coordinator-snapshot.ts';
import type { AnyCoordinator } from '../../src-enclave/federation/coordinators/open-coordinator.ts';
import { encodeFrame } from '../../src-enclave/common/wire/federation-messages.ts';
import { LinearFederation } from './linear-federation.ts';
import { LinearRounds } from './linear-rounds.ts';
import { adapterOf, MaskedFederation } from './masked-federation.ts';
import { deliver, planHash, sentTo } from './toy-federation.ts';

/** Lets two of four hospitals leave, and returns the kinds of message that the second departure sends to a remaining one. */
function twoLeave(coordinator: AnyCoordinator): readonly string[] {
  const [stays = '', , third = '', fourth = ''] = coordinator.state.participants;
  const leave = (participant: string) => encodeFrame({ kind: 'leave', participant, planHash }, null);
  deliver(coordinator, fourth, leave(fourth));
  return sentTo(deliver(coordinator, third, leave(third)), stays).map(({ message }) => message.kind);
}

function expectEndsWithItsModel(coordinator: AnyCoordinator, sent: readonly string[]): void {
  const { adapterHash: before } = coordinator.state;
  expect(twoLeave(coordinator).filter((kind) => kind !== 'counted')).toEqual(sent);
  const previous = { round: 1, hospitals: 4, adapterHash: before };
  expect(coordinatorStateSchema.parse(coordinator.state)).toMatchObject({ round: 2, rounds: 1, previous });
  expect(coordinator.status()).toMatch(/^The study ended early, because h.* left and too few hospitals remained/);
  const stages = coordinator.state.record?.entries.filter(({ round }) => round === 1).map(({ stage }) => stage);
  expect(stages).toEqual(['linear']);
  expect(coordinator.steer({ kind: 'end' })).toMatchObject({ frames: [], events: [] });
}

describe.each([true, false])('with secure aggregation: %s', (isSecure) => {
  it.each([
    ['fitted', 2, ['finished']],
    ['choosing', 2, ['finished']],
    ['choosing', 1, ['publish', 'finished']],
  ])(
    'synchronous training that ends early at the stage %s of %i rounds returns the linear model',
    async (stage, rounds, sent) => {
      const federation = new LinearFederation({ isSecure, rounds });
      await federation.answerUntil(() => federation.stage === stage);
      expectEndsWithItsModel(federation.coordinator, sent);
      federation.restartServer();
      expect(federation.hospital(0).inbox.map(({ message }) => message.kind)).toEqual(['publish', 'finished']);
    },
  );

  it.each(['fitted', 'choosing'])(
    'training in rounds that ends early at the stage %s returns the linear model',
    async (stage) => {
      const study = new LinearRounds({ isSecure });
      await study.together(() => study.stage === stage);
      expectEndsWithItsModel(study.coordinator, ['publish', 'finished']);
      study.restartServer();
      expect(study.coordinator.awaited()).toEqual([]);
    },
  );
});

it('ends without a model if too many hospitals leave during the linear stage', async () => {
  const federation = new LinearFederation();
  await federation.answer();
  expect(twoLeave(federation.coordinator)).toEqual(['too-few']);
});

it('keeps the steps of an unfinished first round', async () => {
  const federation = new MaskedFederation();
  for (let step = 0; step < 3; step++) await federation.answer();
  expect(twoLeave(federation.coordinator)).toEqual(['publish', 'finished']);
  expect(federation.coordinator.state.previous).toMatchObject({ hospitals: 4 });
  expect(federation.coordinator.state.adapterHash).not.toBe(adapterHash(adapterOf(1)));
});

it('lets the office replace a hospital while the study is paused', async () => {
  const federation = new MaskedFederation();
  const { coordinator } = federation;
  for (let step = 0; step < 3; step++) await federation.answer();
  coordinator.steer({ kind: 'pause' });
  expect(twoLeave(coordinator)).toEqual([]);
  coordinator.steer({ kind: 'free', hospital: 'h02' });
  federation.join(federation.hospital(2));
  coordinator.steer({ kind: 'resume' });
  federation.wait(0);
  await federation.finish(federation.hospitals.slice(0, 3));
  expect(coordinator.state.previous).toMatchObject({ round: 2, hospitals: 3 });
});
