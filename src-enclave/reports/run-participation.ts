// Derives the stages of a finished run from its events, which are its record.

import { linearForm } from '../common/options/reading.ts';
import { plannedLinear } from '../common/schemas/results/result-model.ts';
import type { RunPlan } from '../common/schemas/results/run-plan.ts';
import { participationIn, recordOfRounds, type Participation } from '../common/schemas/results/stage-record.ts';
import { hospitalName } from '../common/i18n/hospital-names.ts';
import { expectDefined } from '../common/base/expect.ts';
import { linearStageOf } from '../common/schemas/recipe.ts';

export function participationOfSite(plan: RunPlan, steps: number, isSampled: boolean): Participation {
  // The number of steps can follow from the number of rows, which differential privacy does not cover.
  const sums = plan.privacy || plan.folds ? null : steps;
  const linear = { stage: 'linear', sums: null, hospitals: 0 } as const;
  const stages = [
    ...(plannedLinear(plan) || linearForm(plan.recipe) ? [linear] : []),
    ...(steps > 0 ? [{ stage: 'steps', sums, hospitals: 0 } as const] : []),
  ];
  return { round: 0, hospitals: 0, stages, ...(isSampled && { isSampled }) };
}

export function participationOfSimulation(
  plan: RunPlan,
  rounds: Parameters<typeof recordOfRounds>[0],
  isAbandoned: boolean,
): Participation {
  const { recipe } = plan;
  const { hospitals: all } = expectDefined(plan.federation, 'federation');
  const { mode, rounds: planned, linear: summed } = expectDefined(recipe.federation, 'federation');
  const [{ split }, linear] = [recipe, linearStageOf(recipe)];
  const hasOwnRound = mode !== 'rounds' && (planned > 1 || (mode === 'steps' && summed?.isFinal === true));
  const place = isAbandoned || linear === undefined ? null : hasOwnRound ? 'own-round' : 'first';
  const whole = participationIn(recordOfRounds(rounds, place, split !== undefined), rounds.at(-1)?.round ?? 0);
  // Virtual hospitals are named only if one of them missed a round.
  const isOfAll = rounds.every(({ hospitals }) => hospitals.length === all.length);
  const stages = whole.stages.map(({ contributors = [], ...stage }) =>
    isOfAll
      ? stage
      : {
          ...stage,
          contributors: contributors.map((one) => ({ ...one, hospital: hospitalName(one.hospital, String) })),
        },
  );
  return { ...whole, stages, ...(isAbandoned && { abandoned: { hospitals: [] } }) };
}
