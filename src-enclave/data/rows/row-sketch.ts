// Summarises a dataset's rows in a fixed number of checksums, from which two studies' rows can be compared after patients were withdrawn or
// the dataset was erased. Each patient falls into one bucket, whose checksum is the sum of its rows' hashes.

import { hash } from 'node:crypto';
import { sketchBuckets, type RowSketch, type SumScope } from '../../common/schemas/study/exact-sums.ts';
import type { Example, TaskDataset } from './task-data.ts';

export type RowSketches = Readonly<Record<SumScope, RowSketch>>;

const hashOf = (...values: readonly unknown[]): number =>
  hash('sha256', JSON.stringify(values), 'buffer').readUInt32LE(0);

function sketchOf(examples: readonly Example[]): RowSketch {
  const [letters, labelled] = [new Uint32Array(sketchBuckets), new Uint32Array(sketchBuckets)];
  for (const { person, first, second, label, annotations, answer } of examples) {
    const letter = hashOf(first, second);
    const bucket = hashOf(person ?? letter) % sketchBuckets;
    letters[bucket] = (letters[bucket] ?? 0) + letter;
    labelled[bucket] = (labelled[bucket] ?? 0) + hashOf(letter, label, annotations, answer);
  }
  return { letters: [...letters], labelled: [...labelled] };
}

export function sketchRows({ examples }: Pick<TaskDataset, 'examples'>): RowSketches {
  const [train, validation, test] = [sketchOf(examples.train), sketchOf(examples.validation), sketchOf(examples.test)];
  const total = (kind: keyof RowSketch): number[] =>
    train[kind].map((checksum, at) => (checksum + (validation[kind][at] ?? 0) + (test[kind][at] ?? 0)) >>> 0);
  return { train, validation, test, all: { letters: total('letters'), labelled: total('labelled') }, updates: train };
}
