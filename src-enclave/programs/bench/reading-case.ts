// The benchmark's inference case: whole letters go through the frozen encoder, as they do before a linear model is fitted. Our time covers
// everything from the texts to one vector per window. A peer receives the distinct passages, already cut, and only has to tokenise them.

import { expectDefined } from '../../common/base/expect.ts';
import { sumOf } from '../../common/base/sums.ts';
import type { Executor } from '../../ml/engine/executor.ts';
import { openCheckpoint, type Checkpoint } from '../../ml/model/checkpoint.ts';
import { ModelDefinition } from '../../ml/model/model-definition.ts';
import { chooseReading } from '../../workflows/runs/plan/choose-reading.ts';
import { loadSample } from '../../workflows/runs/run-data.ts';
import { encodeExamples } from '../../ml/tasks/index.ts';
import { cutIntoWindows } from '../../ml/training/batching/cut-windows.ts';
import { rowsIn } from '../../ml/training/batching/window-steps.ts';
import { FrozenModel } from '../../ml/training/head-first/frozen-model.ts';
import { ModelSession } from '../../ml/training/model-session.ts';
import { samples } from '../../common/schemas/datasets/samples.ts';
import type { TokenIds } from '../../ml/training/batching/token-pool.ts';
import { windowsOf } from '../../ml/training/batching/windows.ts';

function readerOf({ config }: Checkpoint) {
  const head = { kind: 'classification', pooling: 'mean', classes: 2, module: 'classifier', dropout: 0 } as const;
  const definition = new ModelDefinition(config, { kind: 'head' }, head);
  const { task } = samples.letters;
  return { definition, reading: { ...chooseReading({ task, maxTokens: null }, definition), task } };
}

const distinct = <Window extends { readonly ids: TokenIds }>(windows: readonly Window[]): readonly Window[] => [
  ...new Map(windows.map((window) => [Array.from(window.ids).join(), window])).values(),
];

export type Letters = {
  readonly letters: readonly string[];
  readonly passages: readonly string[];
  readonly tokens: number;
};

/**
 * Returns `count` clinical letters from the built-in sample for each of `laps` benchmark runs. Letters repeat only after the whole sample
 * has been used.
 */
export async function lettersOfLaps(model: string, count: number, laps: number): Promise<readonly Letters[]> {
  const all = Object.values((await loadSample('letters')).examples).flat();
  const checkpoint = openCheckpoint(model);
  try {
    const { reading } = readerOf(checkpoint);
    return Array.from({ length: laps }, (_, lap) => {
      const some = Array.from({ length: count }, (__, place) =>
        expectDefined(all[(lap * count + place) % all.length], 'letter'),
      );
      const windows = distinct(
        some.flatMap((one) => cutIntoWindows(one, checkpoint.tokenizer(), checkpoint.config, reading).windows),
      );
      return {
        letters: some.map(({ first }) => first),
        passages: windows.map(({ source }) => source),
        tokens: sumOf(windows.map(({ ids }) => ids.length)),
      };
    });
  } finally {
    checkpoint.close();
  }
}

/**
 * Returns a function that runs letters through the encoder. That function returns the mean norm of the vectors, for comparison with the
 * peer.
 */
export function letterReader(
  checkpoint: Checkpoint,
  executor: Executor,
): (letters: readonly string[]) => Promise<number> {
  const { config } = checkpoint;
  const { definition, reading } = readerOf(checkpoint);
  const frozen = new FrozenModel(new ModelSession(definition, executor), new Float32Array(definition.layout.length));
  return async (letters) => {
    const examples = letters.map((first, row) => ({ row, first, second: null, label: 0, answer: null }));
    const { texts } = encodeExamples(examples, checkpoint.tokenizer(), config, reading);
    frozen.session.forgetResults();
    await frozen.read(texts);
    const windows = texts.flatMap((text) => {
      const rows = rowsIn(frozen.vectorsOf(text), config.hiddenSize);
      return windowsOf(text).map(({ ids }, row) => ({ ids, vector: expectDefined(rows[row], 'vector') }));
    });
    const vectors = distinct(windows).map(({ vector }) => vector);
    return (
      sumOf(vectors.map((vector) => Math.sqrt(vector.reduce((sum, value) => sum + value * value, 0)))) / vectors.length
    );
  };
}
