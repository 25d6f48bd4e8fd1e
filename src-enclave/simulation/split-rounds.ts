// Runs the rounds of a split simulation in one process. Each virtual hospital's hidden states are computed once and stored encrypted in the
// run's folder, and the layers after the cut are then trained on all of them. As on a server, the trainer of those layers is the
// coordinator's only participant.

import { join } from 'node:path';
import { expectDefined } from '../base/expect.ts';
import type { NamedTensors } from '../base/named-tensors.ts';
import { splitParameters } from '../engine/parameter-layout.ts';
import type { TrainingResult } from '../federation/participant.ts';
import type { RunEvent } from '../protocol/results/run-events.ts';
import { encodeTensorFrame } from '../protocol/wire/tensor-frame.ts';
import { formatBytes } from '../report/format.ts';
import { trainerOptions, trainerNumbers } from '../recipe/schedule.ts';
import { serverParty, plannedNoise } from '../runs/plan/plan-dp-sgd.ts';
import { computeStates } from '../runs/split/compute-states.ts';
import { hiddenStatesFolder } from '../storage/sent-states.ts';
import { HiddenStates } from '../server/hidden-states.ts';
import { serverLayersId } from '../server/server-layers.ts';
import { cutLimits } from '../training/activations/cut-parts.ts';
import { startFromHead } from '../training/head-first/fit-head.ts';
import { FrozenModel } from '../training/head-first/frozen-model.ts';
import { ModelSession } from '../training/model-session.ts';
import { Trainer } from '../training/trainer.ts';
import { coordinatedRounds } from './coordinated-rounds.ts';
import type { RunRounds } from './simulation-parts.ts';
import { dpSgdOptions, privacySpent } from '../local/site-noise.ts';

/** The name of the server's training in the journal. It must match the journals of released versions. */
const name = 'back half';

export const splitRounds: RunRounds = async function* (context, { epochs, batch, rounds }, followRound) {
  const { prepared, state, folder } = context;
  const { definition, executor, plan, recipe, initial } = prepared;
  const split = expectDefined(plan.federation?.split, 'split');
  const hospitals = expectDefined(prepared.hospitals, 'hospitals');
  if (state.shared?.round === rounds) return;
  const cache = new HiddenStates(join(folder.path, hiddenStatesFolder), cutLimits(definition, plan.data));
  try {
    const { sent, texts, states } = yield* computeStates(context, cache, split, batch, hospitals);
    const session = new ModelSession(definition, executor, states);
    for (const [hospital, { bytes }] of sent) {
      const message = `${hospital} has sent ${formatBytes(bytes)} of encrypted hidden states.`;
      yield* context.emit({ kind: 'status', message });
    }
    const noise = plannedNoise(plan, serverParty, folder.path);
    const steps = noise ? noise.steps / rounds : epochs * Trainer.stepsPerEpoch(texts.length, batch);
    const fitted = noise ? null : prepared.frozen && startFromHead(new FrozenModel(session, initial), texts, context);
    const options = {
      ...trainerOptions(trainerNumbers(recipe), rounds * steps),
      ...(fitted && { roundRules: { labelOffsets: fitted.labelOffsets } }),
    };
    const start = fitted && state.progress?.party !== name ? await fitted.parameters() : initial;
    const train = async function* (round: number): AsyncGenerator<RunEvent, TrainingResult, void> {
      const upToNow = noise && { privacy: await dpSgdOptions(noise, round * steps) };
      // One optimiser spans all rounds, so each round continues from its previous state.
      const trainer = yield* context.train(
        {
          name,
          isRound: true,
          session,
          privacySpentAfter: noise ? () => privacySpent(noise, round * steps) : undefined,
        },
        texts,
        { ...options, epochs: round * epochs, ...upToNow },
        { initial: start },
        (step) => {
          const position = { ...step, steps: rounds * steps };
          return { kind: 'step', setting: 'federated', hospital: null, round, ...position };
        },
      );
      const snapshot = trainer.snapshot();
      // Reset the sum of losses for the next round.
      state.progress = { party: name, snapshot: { ...snapshot, lossSum: 0 } };
      const adapter = splitParameters(definition.layout, trainer.parameters);
      return { adapter, examples: texts.length, loss: noise ? 0 : snapshot.lossSum / steps };
    };
    const contributionsTo = (round: number, loss: number, adapter: NamedTensors) => {
      const bytesDown = encodeTensorFrame(null, adapter).length;
      return [...sent].map(([hospital, { bytes, examples }]) => {
        // Hidden states are uploaded only once, in the first round.
        const bytesUp = round === 1 ? bytes : 0;
        return { hospital, examples, loss, bytesUp, bytesDown };
      });
    };
    yield* coordinatedRounds(context, { participants: [{ id: serverLayersId, train }], followRound, contributionsTo });
    await session.dispose();
    state.progress = null;
  } finally {
    for (const hospital of hospitals.keys()) await cache.remove(hospital);
  }
};
