// The first result of a run: the linear model, which is saved and reported before fine-tuning begins, so that the user can stop there.

import { join } from 'node:path';
import { splitParameters } from '../../ml/engine/parameter-layout.ts';
import { adapterHash } from '../../federation/shared/adapter-hash.ts';
import type { Metrics, RunEvent } from '../../common/schemas/results/run-events.ts';
import { formatPercent } from '../../reports/format.ts';
import type { Split, Trained } from './evaluation/run-evaluator.ts';
import { linearFolder } from './folder/folder-around.ts';
import { saveRunAdapter } from './folder/run-adapter.ts';
import type { RunContext } from './run-context.ts';
import { withFineTuning } from '../../common/schemas/results/provenance.ts';

export async function* reportLinearModel(
  context: RunContext,
  { parameters, words = null, decision = null }: Trained,
  { auroc, macroF1, examples }: Metrics,
  split: Split,
): AsyncGenerator<RunEvent, void, void> {
  const { prepared, folder } = context;
  const lineage = withFineTuning(context.lineage, 'not-reached');
  const origin = { ...prepared, lineage, definition: prepared.definition.withWords(words) };
  await saveRunAdapter(join(folder.path, linearFolder), origin, parameters, decision);
  // If the run is stopped now it still leaves a model behind, which a later withdrawal must list.
  if (prepared.plan.federation === null)
    prepared.registered?.roundTrained(1, adapterHash(splitParameters(prepared.definition.layout, parameters)));
  const figures = [
    ...(typeof auroc === 'number' ? [`AUROC ${auroc.toFixed(3)}`] : []),
    `macro-F1 ${formatPercent(macroF1 ?? 0)}`,
  ];
  const message = `The linear model is ready: ${figures.join(', ')} on ${examples} ${split} rows. You can stop now and use ${linearFolder} in the run’s folder. Fine-tuning starts next, and the validation set decides whether its result is kept.`;
  yield* context.emit({ kind: 'status', message });
}
