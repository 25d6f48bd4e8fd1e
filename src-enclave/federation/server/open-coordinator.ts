// Creates the coordinator that a study's terms specify, or restores it from the state folder.

import { join } from 'node:path';
import type { Clock } from '../../common/base/clock.ts';
import { Failure } from '../../common/base/failure.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { termsHash } from '../../security/channel/invitation.ts';
import type { SteppingPlan } from '../coordinators/coordinator-options.ts';
import { openCoordinator, type AnyCoordinator } from '../coordinators/open-coordinator.ts';
import { decodeTerms, type StudyTerms } from '../../common/schemas/study/study.ts';
import { serverLayersId } from './server-layers.ts';
import { ContributionFiles } from './contribution-files.ts';
import type { StudyDatabase } from './study-database.ts';
import { coordinatorPlan, linearPlanOf } from './stepping-plan.ts';

type Opening = {
  readonly terms: StudyTerms;
  readonly initialAdapter: NamedTensors;
  readonly policyVersion: number;
  readonly clock: Clock;
  readonly folder: string;
};

/** @throws Failure plan-mismatch, policy-refused, run-invalid. */
export function openStudyCoordinator(
  { terms, initialAdapter, policyVersion, clock, folder }: Opening,
  database: StudyDatabase,
): [AnyCoordinator, ContributionFiles] {
  const saved = database.load();
  const hash = termsHash(terms);
  if (saved !== null && saved.termsHash !== hash)
    throw new Failure(
      'plan-mismatch',
      'The state folder belongs to a study with different terms. Start the server with that study, or use a new state folder.',
    );
  if (saved !== null && saved.policyVersion > policyVersion)
    throw new Failure(
      'policy-refused',
      'This server has already used a newer version of this attestation policy. Use the latest policy file.',
    );
  const contributed = saved?.state.receipts.map(({ participant }) => participant) ?? [];
  const contributions = new ContributionFiles(join(folder, 'contributions'), saved?.state.round ?? 1, contributed);
  const { mode, rounds, aggregation, hasValidationSums } = decodeTerms(terms);
  const isSplit = mode === 'split';
  const options = {
    participants: isSplit ? [serverLayersId] : terms.hospitals,
    rounds,
    quorum: isSplit ? 1 : terms.minimumHospitals,
    planHash: hash,
    initialAdapter,
    isSplit,
    hasValidationSums,
    deadlineMs: terms.deadlineSeconds === null || isSplit ? null : terms.deadlineSeconds * 1000,
    deadlineFactor: terms.deadlineFactor,
    clock,
    contributions,
    aggregation: aggregation === 'fedavg' ? undefined : aggregation,
    linear: linearPlanOf(terms.recipe, initialAdapter),
    isUnattested: terms.unattested !== undefined,
  };
  return [openCoordinator(options, studyStepping(terms, initialAdapter), saved), contributions];
}

/** Returns null for training in rounds. */
function studyStepping(terms: StudyTerms, initial: NamedTensors): SteppingPlan | null {
  const { steps, recipe } = decodeTerms(terms);
  const plan = coordinatorPlan(recipe, (tensor) => steps?.rates[tensor] ?? recipe.learningRate, initial);
  if (plan === null || steps === undefined) return null;
  const startMs = steps.startSeconds === undefined ? undefined : steps.startSeconds * 1000;
  return { ...plan, leastRows: steps.leastRows, startMs };
}
