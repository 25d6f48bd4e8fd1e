// Implements `--from`, which starts training from the values of an earlier adapter instead of freshly initialised ones.

import { basename, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { adapterHash } from '../../../federation/shared/adapter-hash.ts';
import { loadAdapter, readSidecar } from '../../../ml/model/adapters/adapter-files.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import type { AdapterConfig, ModelDefinition } from '../../../ml/model/model-definition.ts';
import { adapterFolder } from '../../../ml/model/adapters/adapter-folder.ts';
import { baseModelOf, openAdapter } from '../open-adapter.ts';
import { expectMayTake } from '../../../ml/model/adapters/sealed-adapter.ts';
import { windowTokens } from '../../../ml/model/heads/window-head.ts';

/**
 * Returns the options that the adapter was trained with, as command-line flags.
 * @param defaultModel The model for an adapter that Cloister did not save, unless one is chosen.
 * @throws Failure adapter-invalid, adapter-mismatch, and the failures of opening its model.
 */
export async function flagsOfAdapter(
  from: string,
  chosen: string | null,
  storeRoot: string,
  defaultModel: string | null = null,
): Promise<Readonly<Record<string, string | boolean>>> {
  expectMayTake(from);
  const model = chosen ?? (readSidecar(adapterFolder(from)) === null ? defaultModel : null);
  const { checkpoint, definition, sidecar } = await openAdapter({ adapter: from, model, weights: 'stored', storeRoot });
  checkpoint.close();
  const question = sidecar?.question;
  const base = {
    model: await baseModelOf(adapterFolder(from), model, storeRoot),
    ...(question !== undefined && { question }),
  };
  const made = definition.adapterConfig;
  if (made.kind === 'ia3') throw failureFor('adapter-mismatch', 'ia3NotTrainable');
  if (made.kind === 'head') return { ...base, adapter: made.kind };
  if (made.kind !== 'lora') return { ...base, adapter: made.kind, virtualTokens: String(made.virtualTokens) };
  return {
    ...base,
    adapter: made.kind,
    rank: String(made.rank),
    alpha: String(made.alpha),
    targets: made.targets === 'all-linear' ? 'all' : [made.targets].flat().join(','),
    ...(made.isRankStabilized && { rslora: true }),
    ...(made.usesDora && { dora: true }),
    ...(made.trainsBiases && { biases: true }),
  };
}

/** Returns the settings that must match, because they change the effect of the same tensors. */
const scaleOf = (adapter: AdapterConfig): unknown =>
  adapter.kind === 'lora' ? [adapter.alpha, adapter.isRankStabilized, adapter.alphaPattern] : adapter.kind;

/**
 * Copies the earlier adapter's values into `initial`. Its head is copied only if the labels are the same, and layers that it lacks keep
 * their fresh values. Returns its name and the start of its hash, by which plans and terms refer to it.
 * @throws Failure adapter-invalid, adapter-mismatch.
 */
export function beginFrom(
  from: string,
  checkpoint: Checkpoint,
  { definition, labels }: { readonly definition: ModelDefinition; readonly labels: readonly string[] },
  initial: Float32Array,
): string {
  expectMayTake(from);
  const earlier = loadAdapter(adapterFolder(from), checkpoint.config, checkpoint.weights);
  if (earlier.sidecar !== null && earlier.sidecar.baseModelSha256 !== checkpoint.sha256())
    throw failureFor('adapter-mismatch', 'fromOtherWeights', { from, model: checkpoint.name });
  if (earlier.changed.size > 0 || earlier.definition.sparseRows !== null)
    throw failureFor('adapter-mismatch', 'fromChangedWeights', { from });
  if (!isDeepStrictEqual(scaleOf(earlier.definition.adapterConfig), scaleOf(definition.adapterConfig)))
    throw failureFor('adapter-mismatch', 'fromOtherType', { from });
  const { head } = earlier.definition;
  const hasSameHead = isDeepStrictEqual(earlier.sidecar?.labels, labels);
  for (const [name, { shape, values }] of earlier.parameters) {
    if (head.kind === 'classification' && name.includes(`${head.module}.`) && !hasSameHead) continue;
    const entry = definition.layout.entries.find((one) => one.name === name);
    if (entry === undefined || !isDeepStrictEqual(entry.shape, shape))
      throw failureFor('adapter-mismatch', 'fromOtherTensor', { from, tensor: name });
    initial.set(values, entry.offset);
    // The classifier of an entity model without a window head becomes the middle of the new one, so that its predictions stay the same.
    const window = definition.layout.entries.find(
      (one) => one.name === name.replace('.classifier.', '.classifier.window.'),
    );
    if (window === undefined || earlier.parameters.has(window.name)) continue;
    initial.fill(0, window.offset, window.offset + windowTokens * values.length);
    initial.set(values, window.offset + values.length);
  }
  return `${basename(resolve(from)).slice(0, 100)} (${adapterHash(earlier.parameters).slice(0, 12)})`;
}
