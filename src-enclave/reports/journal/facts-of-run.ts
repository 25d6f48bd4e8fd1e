// Gathers the facts for the report of a run on this computer.

import { productVersion } from '../../common/base/assets.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { adapterSentence, optionClauses } from '../../common/options/recorded.ts';
import { shownRecipe, modeOf, areEpochsOpen, type RunPlan } from '../../common/schemas/results/run-plan.ts';
import type { RunRecord } from '../../common/schemas/results/run-record.ts';
import { clauses } from '../../common/i18n/sentence.ts';
import { simplerModelsOf, type Evaluation, type PaperDataset, type PaperFacts, type Training } from './facts.ts';
import { besideEpsilon, resultOfRun, type ResultModel } from '../../common/schemas/results/result-model.ts';
import type { NoisyTraining, PlannedPrivacy } from '../../common/schemas/dp/dp-plan.ts';
import { corruptsSummaries } from '../../common/options/tuning-policy.ts';
import { averagedModels } from '../../migrations/recipe.ts';
import { passesOf } from '../../common/schemas/recipe.ts';

/** Returns the DP-SGD schedule if all parties have the same one. */
function sharedSchedule({ parties }: PlannedPrivacy): NoisyTraining | undefined {
  const [first, ...rest] = Object.values(parties);
  return rest.every(({ sampleRate, steps }) => sampleRate === first?.sampleRate && steps === first.steps)
    ? first
    : undefined;
}

function trainingOf(plan: RunPlan, result: ResultModel): Training {
  const { federation, adapter } = plan;
  const recipe = shownRecipe(plan);
  return {
    ...result,
    aggregation: recipe.federation?.aggregation ?? 'fedavg',
    adapter: adapterSentence(recipe),
    describedLabels: recipe.describedLabels,
    keywords: recipe.keywords,
    corruptsSummaries: corruptsSummaries(recipe),
    averagesModels: averagedModels(recipe, result.linear ?? undefined),
    partition: federation?.partition,
    isLora: recipe.adapter === 'lora',
    settings: clauses(
      optionClauses('adapter', recipe),
      optionClauses('training', { ...recipe, ...(plan.privacy && { batch: null }) }),
    ),
    sampling: plan.privacy ? (sharedSchedule(plan.privacy) ?? 'byHospital') : null,
    fitted: [],
    epochs: areEpochsOpen(plan) ? null : modeOf(plan) === 'rounds' ? recipe.epochs : passesOf(plan.recipe),
    from: adapter.from ?? null,
  };
}

/** @throws Failure run-nothing-to-export if the run has no test result. */
export function factsOfRun({ summary, plan, environment, links }: RunRecord, dataset: PaperDataset | null): PaperFacts {
  const whole = plan && resultOfRun(plan, summary);
  const result = whole?.privacy ? besideEpsilon(whole) : whole;
  if (plan === null || !result?.test) throw failureFor('run-nothing-to-export', 'noTestResultYet');
  const { data, recipe } = plan;
  const { test: model, localOnly, rows, privacy } = result;
  const { centralised, seconds } = summary;
  const { machine, threads } = environment ?? {};
  const others: Evaluation['others'] = [
    ...simplerModelsOf(model),
    ...(localOnly === null ? [] : [{ name: 'meanAlone', figures: localOnly } as const]),
    ...(centralised === null ? [] : [{ name: 'centralised', figures: centralised } as const]),
  ];
  return {
    title: summary.name ?? dataset?.toLabel?.description ?? dataset?.card.title ?? data.name,
    affiliation: '',
    notice: summary.kind === 'simulate' ? 'simulation' : summary.trial === null ? null : 'trial',
    task: recipe.task,
    labels: recipe.labels,
    baseModel: plan.model,
    reading: recipe,
    training: { ...trainingOf(plan, result), epochsRun: summary.epochsRun, maxEpochsRun: summary.maxEpochsRun },
    connection: links?.hospitals.some(({ attestation }) => attestation === 'accepted')
      ? { server: 'simulated', hasPads: links.hospitals.some(({ pad }) => pad !== null) }
      : null,
    local: rows && { ...rows, dataset },
    study: null,
    evaluations: [{ kind: 'test', hospitals: [], model, others: privacy ? [] : others }],
    ...(typeof machine === 'string' &&
      typeof threads === 'number' &&
      seconds !== null && { compute: { machine, threads, seconds } }),
    version: productVersion(),
  };
}
