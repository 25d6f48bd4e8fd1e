// Runs unlabelled texts through a frozen built-in model, with the default options of `train`.

import { expectDefined } from '../../../common/base/expect.ts';
import { generalModel } from '../../../common/options/built-in-models.ts';
import { resolveRunOptions, trainSchema } from '../../../common/options/run-options.ts';
import type { Example } from '../../../data/rows/task-data.ts';
import { encodeExamples } from '../../../ml/tasks/index.ts';
import { describeHead } from '../../../ml/training/head-first/described-head.ts';
import { logitsPerSpread } from '../../../ml/training/head-first/description-start.ts';
import { ModelSession } from '../../../ml/training/model-session.ts';
import { computingFor } from '../compute/model-computing.ts';
import { openPlainEngine } from '../compute/run-engine.ts';
import { chooseReading } from '../plan/choose-reading.ts';
import { defineModel, initialParameters, openNamedModel } from '../run-model.ts';

/** `vectors` has the shape [windows, width], and `source` holds the text or both texts of a pair. Both are patient data. */
export type ReadText = { readonly vectors: Float32Array; readonly source: readonly string[] };

export type TextReader = {
  readonly width: number;
  /** @throws Failure cancelled, engine-failed. */
  read(texts: readonly Pick<Example, 'first' | 'second'>[], signal?: AbortSignal): Promise<readonly ReadText[]>;
  /** Returns the initial head of a task with two labels, of which the second has this description. @throws Failure engine-failed. */
  describe(description: string): Promise<Float32Array>;
  dispose(): Promise<void>;
};

export async function openTextReader(
  place: { readonly cores: number; readonly storeRoot: string },
  model = generalModel,
): Promise<TextReader> {
  const task = 'classification';
  const options = resolveRunOptions('train', trainSchema.parse({ model }), { ...place, given: [], datasetTask: task });
  const checkpoint = await openNamedModel(place.storeRoot, options.model);
  try {
    const { config } = checkpoint;
    const definition = defineModel(checkpoint, { ...options, adapter: 'head' }, { task, classes: 2 });
    // Long texts are truncated rather than refused. Their keywords are still searched in full, and their beginning is enough to rank them.
    const { whole: _, ...reading } = chooseReading(options, definition);
    const tokenizer = checkpoint.tokenizer();
    const initial = initialParameters(definition, options.seed, checkpoint);
    const computing = await computingFor(checkpoint, options);
    const engine = await openPlainEngine(checkpoint, { ...options, computing });
    const session = new ModelSession(definition, engine.executor);
    return {
      width: config.hiddenSize,
      read: async (texts, signal) => {
        const examples = texts.map(({ first, second }, row) => ({ row, first, second, label: 0, answer: null }));
        const encoded = encodeExamples(examples, tokenizer, config, { ...reading, task }).texts;
        const vectors = await session.vectors(encoded, initial, signal);
        return encoded.map((text, at) => ({
          source: expectDefined(text.source, 'source text'),
          vectors: expectDefined(vectors[at], 'vectors'),
        }));
      },
      describe: async (description) => {
        const head = new Float32Array(initial.length);
        await describeHead(session, tokenizer, new Map([[1, description]]), head, logitsPerSpread.unprotected, false);
        return head;
      },
      dispose: async () => {
        await engine.dispose();
        checkpoint.close();
      },
    };
  } catch (error) {
    checkpoint.close();
    throw error;
  }
}
