// Runs virtual hospitals in this process, either in rounds (FedAvg) or with synchronous training (FedSGD).

import { generateKeyPairSync, type KeyObject } from 'node:crypto';
import { expectDefined } from '../../common/base/expect.ts';
import { membershipOf } from '../../security/channel/membership.ts';
import { flatParameters } from '../../ml/engine/parameter-layout.ts';
import type { Stepping } from '../../federation/participants/fedsgd-participant.ts';
import type { RunEvent } from '../../common/schemas/results/run-events.ts';
import { quickCheckRows } from '../runs/evaluation/evaluated-rows.ts';
import { plannedNoise } from '../runs/plan/plan-dp-sgd.ts';
import type { RunContext } from '../runs/run-context.ts';
import { coordinatedRounds } from './coordinated-rounds.ts';
import { evaluationEvent } from './measured.ts';
import type { RunRounds } from './simulation-parts.ts';
import {
  roundParts,
  stepsPerRound,
  stepTrainer,
  type RunRound,
  type Site,
  type SiteHost,
} from '../../federation/local/trainer.ts';
import { validationShare } from '../../federation/local/linear-sums.ts';
import { minRowsPerHospital } from '../../ml/training/federated/stepping-plan.ts';
import { trainerNumbers } from '../../ml/recipe/schedule.ts';

export const roundsOfHospitals: RunRounds = async function* (context, options, followRound) {
  const { plan, recipe, definition, labels, hospitals } = context.prepared;
  const rows = expectDefined(hospitals, 'hospitals');
  const { aggregation, rounds } = expectDefined(plan.federation, 'federation');
  const federation = { hospitals: [...rows.keys()], minimumHospitals: rows.size, aggregation, rounds };
  const office = generateKeyPairSync('ed25519').privateKey;
  const participants = [...rows].map(([name, texts]) => {
    const noise = plannedNoise(plan, name, context.folder.path);
    const site = { ...federation, name, texts, classes: labels.length, numbers: trainerNumbers(recipe), noise };
    const host = virtualHost(context, site, office);
    if (options.together === 'steps') return { id: name, train: virtualSteps(context, site, host) };
    return { id: name, ...roundParts(site, definition.layout, virtualRound(context, site), host) };
  });
  yield* coordinatedRounds(context, { participants, followRound });
};

/** Trains a hospital's round. Checkpoints go into the run's journal, and the run charges the privacy account. */
function virtualRound(context: RunContext, site: Site): RunRound<RunEvent> {
  const { prepared, state } = context;
  const { name: hospital, texts, rounds } = site;
  const perRound = stepsPerRound(site);
  return async function* ({ round, adapter, options, spent }) {
    const trainer = yield* context.train(
      { name: `federated ${round} ${hospital}`, isRound: true, privacySpentAfter: spent ? () => spent : undefined },
      texts,
      options,
      { initial: flatParameters(prepared.definition.layout, adapter) },
      (step) => ({
        kind: 'step',
        setting: 'federated',
        hospital,
        round,
        ...step,
        step: (round - 1) * perRound + step.step,
        steps: rounds * perRound,
      }),
    );
    state.progress = null;
    if (prepared.texts.validation.length > 0) {
      const evaluation = await context.evaluate(trainer.parameters, 'validation', quickCheckRows);
      yield* context.emit(evaluationEvent('federated', hospital, round, 'validation', evaluation));
    }
    return trainer;
  };
}

function virtualHost(context: RunContext, site: Site, office: KeyObject): SiteHost<RunEvent> {
  const { plan, recipe, frozen, texts, session, evaluator } = context.prepared;
  const terms = recipe.federation?.mode === 'split' ? undefined : recipe.federation?.linear;
  const validation = validationShare(texts.validation, site.hospitals.indexOf(site.name), site.hospitals.length);
  return {
    frozen: frozen === null ? undefined : () => Promise.resolve(frozen),
    membership: membershipOf(office, site.name),
    // No progress is reported, because the run has already passed all texts through the frozen model.
    linear: (terms ?? recipe.keepsBestRound) && {
      terms,
      model: { session: () => session, evaluator },
      form: plan.data.form,
      validation,
      journal: null,
      status: () => [],
    },
    charge: (spent) => context.permit(spent),
  };
}

/** Sets up a hospital for synchronous training. A step's event is written to the run's folder before the gradient is sent. */
function virtualSteps(context: RunContext, site: Site, host: SiteHost<RunEvent>): Stepping<RunEvent> {
  const { session, plan } = context.prepared;
  return stepTrainer(site, {
    ...host,
    session: () => session,
    minRows: minRowsPerHospital,
    isCompressed: plan.federation?.isCompressed,
    sendsLabelCounts: plan.training.restarts !== undefined,
    journal: null,
    report: (step, rows) =>
      context.emit({
        kind: 'step',
        setting: 'federated',
        hospital: site.name,
        ...step,
        step: step.before + step.step,
        steps: step.before + step.steps + step.ahead,
        ...(site.noise === null && { passes: rows / site.texts.length }),
      }),
  });
}
