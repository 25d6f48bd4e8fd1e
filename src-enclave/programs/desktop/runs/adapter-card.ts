// Supplies the run-specific content of the model card for a run's adapter. runs/release/model-card.ts writes the card.

import type { Metrics } from '../../../common/schemas/results/run-events.ts';
import type { RunPlan } from '../../../common/schemas/results/run-plan.ts';
import type { RunSummary } from '../../../common/schemas/results/run-record.ts';
import { adapterWithTargets } from '../../../reports/adapter-name.ts';
import { combinedBy } from '../../../reports/run/run-view.ts';
import { reportMessages } from '../../../reports/report-messages.ts';
import { bullets, type CardContent } from '../../../workflows/runs/release/model-card.ts';
import { describeFinding, describeModels, stagesSection } from '../../../workflows/runs/release/run-result.ts';
import { resultOfRun } from '../../../common/schemas/results/result-model.ts';

type RunFacts = {
  readonly summary: RunSummary;
  readonly plan: RunPlan;
  readonly round: number;
  /** The metrics of the exported files on the test set. Null if the rows are no longer available. */
  readonly metrics: Metrics | null;
};

export function runCardContent({ summary, plan, round, metrics }: RunFacts): CardContent {
  const { federation, data, model, recipe } = plan;
  const { seed, maxTokens, window } = recipe;
  const combined = combinedBy({ plan, say: reportMessages.en });
  const isFinished = summary.state === 'finished';
  const result = resultOfRun(plan, summary);
  const test = metrics ?? (isFinished ? result.test : null);
  // The export does not repeat the leakage check, so the run's own finding is given if it concerns the same rows.
  const leakage =
    plan.privacy === undefined && test?.examples === result.test?.examples ? result.test?.leakage : undefined;
  return {
    title: `Adapter for ${model.name}${federation === null ? '' : ', SIMULATED federation'}`,
    baseModel: model.name,
    tags: [...(federation === null ? [] : ['federated-learning', 'simulated']), 'peft'],
    introduction: [
      federation === null
        ? 'This adapter was trained on one computer.'
        : `This adapter was trained by ${result.hospitals} virtual hospitals on one computer, with simulated attestation. No real hospital took part.`,
      ...(isFinished ? [] : [`The run did not finish. This is the adapter after round ${round} of ${summary.rounds}.`]),
    ],
    sections: [
      {
        title: 'Result',
        fromRows: [
          ...(test === null ? [] : describeFinding({ test: { ...test, leakage } })),
          metrics === null
            ? 'The exported files were not re-evaluated, because the run’s sample dataset is no longer included with Cloister.'
            : 'These results were measured on the exported files.',
          ...describeModels(isFinished ? result.test : null),
        ],
      },
      stagesSection(result),
      {
        title: 'Model details',
        lines: bullets([
          `Run: ${summary.id}, seed ${seed}`,
          `Base model: ${model.name}, SHA-256 of its weights \`${model.sha256}\``,
          `Adapter: ${adapterWithTargets(plan)}; ${plan.adapter.trainableParameters} trained parameters`,
          ...(federation === null ? [] : [`Rounds: ${round}, data partition ${federation.partition}`]),
          ...(combined === null ? [] : [`Aggregation: ${combined}`]),
          `Text length: at most ${maxTokens} tokens${window === undefined ? '' : `, in windows of at most ${window} tokens whose logits are pooled`}`,
        ]),
        fromRows: bullets([
          `Data: ${data.name}, SHA-256 \`${data.sha256}\`; ${data.train} training, ${data.validation} validation and ${data.test} test rows`,
        ]),
      },
    ],
  };
}
