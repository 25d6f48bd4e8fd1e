// How fast this computer is: measured on the built-in model, with tokens that are nobody's text, and carried over to another by the size
// of its layers, since that one may be too large to open for an estimate.

import { createExecutor } from '../../engine/choose-engine.ts';
import { ModelDefinition } from '../../model/model-definition.ts';
import { classTarget } from '../../model/objectives/objective.ts';
import { weightSource } from '../../model/weights/weight-source.ts';
import { adapterOptions } from '../../protocol/options/table.ts';
import { layerWeights } from '../../training/batching/step-memory.ts';
import { ModelSession } from '../../training/model-session.ts';
import { initialParameters, openNamedModel } from '../run-model.ts';
import { computingFor } from './model-computing.ts';

export type Computer = { readonly storeRoot: string; readonly threads: number };

const probe = { texts: 16, tokens: 64, times: 3 };

/** Seconds for one token and one weight. */
export async function measurePace({ storeRoot, threads }: Computer): Promise<number> {
  const checkpoint = await openNamedModel(storeRoot, adapterOptions.model.default);
  try {
    const computing = await computingFor(checkpoint, { engine: 'auto', arithmetic: 'auto', storeRoot, threads });
    const executor = createExecutor(computing, weightSource(checkpoint.weights), threads);
    try {
      const head = { kind: 'classification', pooling: 'mean', classes: 2, module: 'classifier', dropout: 0 } as const;
      const definition = new ModelDefinition(checkpoint.config, { kind: 'head' }, head);
      const session = new ModelSession(definition, executor);
      const parameters = initialParameters(definition, 0, checkpoint);
      const ids = Array.from({ length: probe.tokens }, (_, id) => id);
      const text = { ids, typeIds: ids.map(() => 0), target: classTarget(0) };
      const texts = Array.from({ length: probe.texts }, () => text);
      let since = 0;
      // The first time builds its program.
      for (let time = 0; time <= probe.times; time++) {
        if (time === 1) since = performance.now();
        await session.predict(texts, probe.texts, parameters);
      }
      const tokens = probe.times * probe.texts * probe.tokens;
      return (performance.now() - since) / 1000 / tokens / layerWeights(checkpoint.config);
    } finally {
      await executor.dispose();
    }
  } finally {
    checkpoint.close();
  }
}
