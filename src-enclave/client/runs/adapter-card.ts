// The model card beside an exported adapter: what it is, how well it does, and what it is not for. A README.md as model hubs
// read it. Counts and metrics only.

import { whatWordsReveal } from '../../model/adapters/word-file.ts';
import type { WordHead } from '../../model/heads/word-head.ts';
import type { Metrics, RunPlan } from '../../protocol/results/run-events.ts';
import { sayFinding } from '../../protocol/words/finding-words.ts';
import { findingOf, mainMetrics, showsLearning } from '../../protocol/results/run-finding.ts';
import type { RunSummary } from '../../protocol/results/run-record.ts';
import { adapterWithTargets } from '../../report/adapter-name.ts';
import { combinedBy } from '../../report/run-view.ts';
import { en } from '../../report/words/en.ts';

type AdapterCard = {
  readonly summary: RunSummary;
  readonly plan: RunPlan;
  readonly round: number;
  readonly words: WordHead | null;
  /** On test rows, read back from the exported files; null where the rows are gone. */
  readonly metrics: Metrics | null;
};

function resultLines(metrics: Metrics | null): readonly string[] {
  if (metrics === null) return [];
  const found = findingOf({ test: metrics });
  const said = sayFinding(found, 'en');
  if (said === null) return [];
  return [`${showsLearning(found) ? '' : '**Not fit for use.** '}${said.sentence} ${said.detail}`];
}

export function adapterCard({ summary, plan, round, metrics, words }: AdapterCard): string {
  const { federation, data, model, seed } = plan;
  const combined = combinedBy({ plan, say: en });
  const isFinished = summary.state === 'finished';
  return [
    '---',
    `base_model: ${JSON.stringify(model.name)}`,
    `tags: [${federation === null ? '' : 'federated-learning, simulated, '}peft]`,
    '---',
    '',
    ...(federation === null
      ? [`# Adapter for ${model.name}`, '', 'Trained on one computer, on its own rows. **Not for care decisions.**']
      : [
          `# Adapter for ${model.name}, SIMULATED federation`,
          '',
          `Trained by ${federation.hospitals.length} virtual hospitals on one computer with simulated attestation: nothing about hardware was proved,`,
          'and no hospital took part. **Not for care decisions.**',
        ]),
    '',
    ...(isFinished
      ? []
      : [
          `The run was not finished: this is the adapter after round ${round} of ${summary.rounds}. It may get better or worse.`,
          '',
        ]),
    '## Result',
    '',
    ...resultLines(metrics ?? (isFinished ? mainMetrics(summary) : null)),
    metrics === null
      ? 'Not measured again after the export: its sample no longer comes with Cloister.'
      : 'Measured after the export, from these files.',
    '',
    '## What it is made of',
    '',
    `- Run: ${summary.id}, seed ${seed}`,
    `- Base model: ${model.name}, SHA-256 of its weights \`${model.sha256}\``,
    `- Adapter: ${adapterWithTargets(plan.adapter)}; ${plan.adapter.trainableParameters} trained numbers`,
    ...(federation === null ? [] : [`- Rounds: ${round}, data dealt ${federation.partition}`]),
    ...(combined === null ? [] : [`- Aggregation: ${combined}`]),
    `- Data: ${data.name}, SHA-256 \`${data.sha256}\`; ${data.train} rows to train, ${data.validation} held out, ${data.test} to test`,
    `- Length of texts: at most ${data.maxTokens} tokens${data.window === undefined ? '' : `, in windows of at most ${data.window} whose logits are pooled`}`,
    '',
    'Files: PEFT’s `adapter_config.json` and `adapter_model.safetensors`, and `cloister.json` for what PEFT has no field for.',
    'Where there is a `decision.json`, the result is that of its calibration and threshold, which PEFT does not apply.',
    ...(words === null ? [] : [whatWordsReveal(words)]),
    '',
  ].join('\n');
}
