// Gathers the facts for the report of a run on this computer.

import { productVersion } from '../../base/assets.ts';
import { Failure } from '../../base/failure.ts';
import { adapterSentence, optionClauses } from '../../protocol/options/recorded.ts';
import { areEpochsOpen, plannedRecipe, type RunPlan } from '../../protocol/results/run-events.ts';
import { mainMetrics } from '../../protocol/results/run-finding.ts';
import type { RunRecord } from '../../protocol/results/run-record.ts';
import { clauses } from '../../protocol/words/sentence.ts';
import { simplerModelsOf, type Evaluation, type PaperDataset, type PaperFacts, type Training } from './facts.ts';

function trainingOf(plan: RunPlan): Training {
  const { federation, training, privacy, adapter } = plan;
  const recipe = plannedRecipe(plan);
  const linear = federation === null ? training.headFirst : (federation.split ?? federation).linear;
  return {
    mode: federation === null ? 'central' : federation.split ? 'split' : (federation.together ?? 'rounds'),
    hospitals: federation?.hospitals.length ?? 1,
    rounds: federation?.rounds ?? 1,
    aggregation: federation?.aggregation ?? 'fedavg',
    adapter: adapterSentence(recipe),
    isLora: adapter.kind === 'lora',
    settings: clauses(optionClauses('adapter', recipe), optionClauses('training', recipe)),
    epochs: areEpochsOpen(plan)
      ? null
      : training.epochs * (federation?.together === 'steps' || federation?.split ? federation.rounds : 1),
    linear: linear ?? null,
    privacy: privacy ? { epsilon: privacy.epsilon, delta: privacy.delta, isOwn: false } : null,
    from: adapter.from ?? null,
  };
}

/** @throws Failure run-nothing-to-export if the run has no test result. */
export function factsOfRun({ summary, plan }: RunRecord, dataset: PaperDataset | null): PaperFacts {
  const model = mainMetrics(summary);
  if (plan === null || model === null)
    throw new Failure(
      'run-nothing-to-export',
      'This run has no test result yet. Write the report when it has finished.',
    );
  const { data } = plan;
  const { localOnly, centralised } = summary;
  // A report that states ε leaves out whatever was computed from the training rows without noise.
  const isPrivate = plan.privacy !== undefined;
  const others: Evaluation['others'] = [
    ...simplerModelsOf(model),
    ...(localOnly === null ? [] : [{ name: 'meanAlone', figures: localOnly } as const]),
    ...(centralised === null ? [] : [{ name: 'centralised', figures: centralised } as const]),
  ];
  return {
    title: summary.name ?? dataset?.toLabel?.description ?? dataset?.card.title ?? data.name,
    affiliation: '',
    notice: summary.kind === 'simulate' ? 'simulation' : summary.trial === null ? null : 'trial',
    task: data.task,
    labels: data.labels,
    baseModel: plan.model,
    reading: data,
    training: { ...trainingOf(plan), fineTuning: model.fineTuning, epochsRun: summary.epochsRun },
    local: {
      train: isPrivate ? null : data.train,
      validation: isPrivate ? null : data.validation,
      test: data.test,
      dataset,
    },
    study: null,
    evaluations: [{ kind: 'test', hospitals: [], model, others: isPrivate ? [] : others }],
    version: productVersion(),
  };
}
