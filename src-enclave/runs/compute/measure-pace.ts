// How fast this computer is in the arithmetic of a run: measured on the built-in model, with tokens that are nobody's text, and carried
// over to another by its products, since that one may be too large to open for an estimate.

import { createExecutor, resolveComputing, type ComputingChoice } from '../../engine/choose-engine.ts';
import { isEncoder, type ModelConfig } from '../../model/config.ts';
import { ModelDefinition } from '../../model/model-definition.ts';
import { classTarget } from '../../model/objectives/objective.ts';
import { weightSource } from '../../model/weights/weight-source.ts';
import { adapterOptions } from '../../protocol/options/table.ts';
import { layerWeights } from '../../training/batching/step-memory.ts';
import { initialParameters, openNamedModel } from '../run-model.ts';
import { withSession } from '../../local/open-model.ts';
import { madeUpTexts, timeStep } from '../../local/time-step.ts';
import { sumOf } from '../../base/sums.ts';

/** With the arithmetic that was chosen for the run. */
export type Computer = ComputingChoice & { readonly threads: number };

const probe = { texts: 16, tokens: 64, times: 3 };

/** An attention product costs so many of a frozen matrix in a step: it is float32, and the way back has five to their one. */
const attentionCost = 2.5;

/** What a token of a sequence of this length is multiplied with. A decoder's queries see half of the keys. */
export function tokenProducts(config: ModelConfig, tokens: number): number {
  const { layers, heads, headDim } = config;
  return layerWeights(config) + attentionCost * layers * heads * headDim * tokens * (isEncoder(config) ? 2 : 1);
}

/** Seconds for one of `tokenProducts`. */
export async function measurePace(computer: Computer): Promise<number> {
  const { storeRoot, threads } = computer;
  const checkpoint = await openNamedModel(storeRoot, adapterOptions.model.default);
  try {
    const head = { kind: 'classification', pooling: 'mean', classes: 2, module: 'classifier', dropout: 0 } as const;
    const definition = new ModelDefinition(checkpoint.config, { kind: 'head' }, head);
    const parameters = initialParameters(definition, 0, checkpoint);
    const texts = madeUpTexts(probe.texts, probe.tokens, classTarget(0));
    const executor = createExecutor(await resolveComputing(computer), weightSource(checkpoint.weights), threads);
    const seconds = await withSession(definition, executor, (session) =>
      timeStep(() => session.predict(texts, probe.texts, parameters), { warmUps: 2, timed: probe.times }),
    );
    const tokens = probe.times * probe.texts * probe.tokens;
    return sumOf(seconds) / tokens / tokenProducts(checkpoint.config, probe.tokens);
  } finally {
    checkpoint.close();
  }
}
