// Runs unlabelled texts through the frozen built-in model, with the default options of `train`.

import { expectDefined } from '../../../common/base/expect.ts';
import type { Example } from '../../../data/rows/task-data.ts';
import { resolveRunOptions, trainSchema } from '../../../common/options/run-options.ts';
import { encodeExamples } from '../../../ml/tasks/index.ts';
import { overWindows, windowsAtOnce } from '../../../ml/training/batching/window-steps.ts';
import { windowsOf } from '../../../ml/training/batching/windows.ts';
import { ModelSession } from '../../../ml/training/model-session.ts';
import { computingFor } from '../compute/model-computing.ts';
import { openPlainEngine } from '../compute/run-engine.ts';
import { chooseReading } from '../plan/choose-reading.ts';
import { defineModel, initialParameters, openNamedModel } from '../run-model.ts';
import { poolStates, tokenOffsets, type Spans } from './spans.ts';

/** `vectors` has the shape [windows, width], and `source` holds the text or both texts of a pair. All fields are patient data. */
export type ReadText = { readonly vectors: Float32Array; readonly source: readonly string[]; readonly spans?: Spans };

export type TextReader = {
  readonly width: number;
  /**
   * @param options `hasSpans` adds the vectors of short spans, which a description is compared with. They triple the memory of a text.
   * @throws Failure cancelled, engine-failed.
   */
  read(
    texts: readonly Pick<Example, 'first' | 'second'>[],
    signal?: AbortSignal,
    options?: { readonly hasSpans: boolean },
  ): Promise<readonly ReadText[]>;
  dispose(): Promise<void>;
};

export async function openTextReader(place: {
  readonly cores: number;
  readonly storeRoot: string;
}): Promise<TextReader> {
  const task = 'classification';
  const options = resolveRunOptions('train', trainSchema.parse({}), { ...place, given: [], datasetTask: task });
  const checkpoint = await openNamedModel(place.storeRoot, options.model);
  try {
    const { config } = checkpoint;
    const definition = defineModel(checkpoint, { ...options, adapter: 'head' }, { task, classes: 2 });
    // Long texts are truncated rather than refused. Any text can be labelled, and its beginning is enough for a proposal.
    const { whole: _, ...reading } = chooseReading(options, definition);
    const tokenizer = checkpoint.tokenizer();
    const initial = initialParameters(definition, options.seed, checkpoint);
    const computing = await computingFor(checkpoint, options);
    const engine = await openPlainEngine(checkpoint, { ...options, computing });
    const session = new ModelSession(definition, engine.executor);
    return {
      width: config.hiddenSize,
      read: async (texts, signal, { hasSpans } = { hasSpans: false }) => {
        const examples = texts.map(({ first, second }, row) => ({ row, first, second, label: 0, answer: null }));
        const encoded = encodeExamples(examples, tokenizer, config, { ...reading, task }).texts;
        const states = await overWindows(encoded, (batch) =>
          session.hiddenStates(batch, windowsAtOnce, config.layers, initial, signal),
        );
        return encoded.map((text, at) => {
          const source = expectDefined(text.source, 'source text');
          const windows = windowsOf(text).map(({ ids }) => ids.length);
          const offsets = hasSpans ? tokenOffsets(source, tokenizer) : null;
          return { source, ...poolStates(expectDefined(states[at], 'states'), windows, config.hiddenSize, offsets) };
        });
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
