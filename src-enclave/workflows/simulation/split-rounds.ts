// Runs the rounds of a split simulation in one process. Each virtual hospital's hidden states are computed once and stored encrypted in the
// run's folder, and the layers after the cut are then trained on all of them. As on a server, the trainer of those layers is the
// coordinator's only participant.

import { join } from 'node:path';
import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import type { Train } from '../../federation/participants/participant.ts';
import { scheduleOfSplit, type RunEvent } from '../../common/schemas/results/run-events.ts';
import { encodeTensorFrame } from '../../common/wire/tensor-frame.ts';
import { formatBytes } from '../../reports/format.ts';
import { serverParty, plannedNoise } from '../runs/plan/plan-dp-sgd.ts';
import { computeStates } from '../runs/split/compute-states.ts';
import { hiddenStatesFolder } from '../../security/storage/sent-states.ts';
import { HiddenStates } from '../../federation/server/hidden-states.ts';
import { serverLayersId } from '../../federation/server/server-layers.ts';
import { cutLimits } from '../../ml/training/activations/cut-parts.ts';
import { validationShare } from '../../federation/local/linear-sums.ts';
import { journalEvery } from '../runs/run-context.ts';
import { SplitTrainer } from '../../federation/local/split-trainer.ts';
import { coordinatedRounds } from './coordinated-rounds.ts';
import type { Evaluation } from '../../ml/training/evaluation/evaluation.ts';
import type { RunRounds } from './simulation-parts.ts';
import { dpSgdOptions, privacySpent } from '../../federation/local/site-noise.ts';
import { splitRestartWarning } from '../../ml/training/collapse-detection.ts';
import { expectSendable } from '../runs/plan/sent-adapter.ts';
import { decodePlan } from '../../common/schemas/results/decode-plan.ts';

/** The name of the server's training in the journal. It must match the journals of released versions. */
const name = 'back half';

export const splitRounds: RunRounds = async function* (context, { batch, rounds }, followRound) {
  const { prepared, state, folder } = context;
  const { definition, executor, plan, recipe, initial } = prepared;
  const split = expectDefined(decodePlan(plan).split, 'split');
  const hospitals = expectDefined(prepared.hospitals, 'hospitals');
  if (state.shared?.round === rounds) return;
  // Here the deltas of SPF pass through the coordinator.
  expectSendable(definition);
  const cache = new HiddenStates(join(folder.path, hiddenStatesFolder), cutLimits(definition, { ...plan.data, split }));
  try {
    const heldOutOf = (place: number) =>
      (split.linear ?? recipe.keepsBestRound) ? validationShare(prepared.texts.validation, place, hospitals.size) : [];
    const { sent, ...examples } = yield* computeStates(context, cache, split, batch, hospitals, heldOutOf);
    for (const [hospital, { bytes }] of sent) {
      const message = `${hospital} has sent ${formatBytes(bytes)} of encrypted hidden states.`;
      yield* context.emit({ kind: 'status', message });
    }
    const noise = plannedNoise(plan, serverParty, folder.path);
    const privacy = noise ? await dpSgdOptions(noise, noise.steps) : null;
    const trainer = new SplitTrainer({ definition, executor, recipe, rounds, initial, examples, privacy });
    let evaluation: Evaluation | null = null;
    const train: Train<RunEvent> = async function* (round, _rounds, published) {
      const spent = noise ? privacySpent(noise, (round * noise.steps) / rounds) : null;
      // Charge the privacy budget in advance, so that steps begun before a crash are accounted for.
      await context.permit(spent);
      const result = yield* trainer.round(
        { round, published },
        {
          saved: state.progress?.party === name ? { ...state.progress, watch: state.watch } : null,
          every: journalEvery,
          write: async (snapshot, _lossSince, watch) => {
            state.watch = watch;
            state.progress = { party: name, snapshot };
            await context.journal();
          },
        },
        async function* ({ before, ahead, roundPasses: _passes, isRestart, ...step }) {
          if (isRestart) yield* context.emit(splitRestartWarning);
          const position = { ...step, step: before + step.step, steps: before + step.steps + ahead };
          const event: RunEvent = {
            kind: 'step',
            setting: 'federated',
            hospital: null,
            round,
            ...position,
            ...(scheduleOfSplit(split) && { before, ahead }),
          };
          await context.record(event, spent);
          yield event;
        },
        context,
      );
      if (prepared.usesServerEvaluation) evaluation = await trainer.evaluate(result.adapter, context);
      return result;
    };
    const contributionsTo = (round: number, loss: number, adapter: NamedTensors) => {
      const bytesDown = encodeTensorFrame(null, adapter).length;
      return [...sent].map(([hospital, { bytes, examples: rows }]) => {
        // Hidden states are uploaded only once, in the first round.
        const bytesUp = round === 1 ? bytes : 0;
        return { hospital, examples: rows, loss, bytesUp, bytesDown };
      });
    };
    yield* coordinatedRounds(context, {
      participants: [{ id: serverLayersId, train }],
      followRound,
      contributionsTo,
      lastEvaluation: () => evaluation,
    });
    await trainer.dispose();
  } finally {
    for (const hospital of hospitals.keys()) await cache.remove(hospital);
  }
};
