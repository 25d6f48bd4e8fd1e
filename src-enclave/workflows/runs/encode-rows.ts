// Tokenises the rows of a run in chunks, so that cancelling waits for one chunk at most. Texts that the dataset does not keep in memory are
// read again from their source, one chunk at a time. Tokens are packed, and overflow to an encrypted temporary file.

import { mapInParallel } from '../../common/base/parallel/in-parallel.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { LanguageSample, samplingInterval } from '../../data/identifiers/language-sample.ts';
import type { Parts } from '../../data/rows/split.ts';
import type { Example, TaskDataset } from '../../data/rows/task-data.ts';
import type { ModelConfig } from '../../ml/model/config.ts';
import type { TextTokenizer } from '../../ml/model/tokenizer/text-tokenizer.ts';
import { hasOffsets, isGenerative } from '../../common/schemas/tasks/index.ts';
import { RowStore } from '../../security/storage/row-store.ts';
import type { EncodedText, EncodeOptions } from '../../ml/training/batching/encode.ts';
import { TokenPool } from '../../ml/training/batching/token-pool.ts';
import { encodeJob } from '../../ml/tasks/encode-job.ts';
import type { DataControls } from './run-data.ts';

/** The encoded texts of one part of the split, in their original order, the number that were truncated, and an even sample. */
type EncodedPart = {
  readonly texts: readonly EncodedText[];
  readonly truncated: number;
  readonly sample: LanguageSample;
};

/**
 * Encodes the training, validation and test sets.
 * @param onExample Receives each example with its texts, which saves reading a large file once more.
 * @throws Failure cancelled, and as `encodeExamples` does.
 */
export async function encodeRows(
  dataset: TaskDataset,
  tokenizer: TextTokenizer,
  config: ModelConfig,
  reading: Omit<EncodeOptions, 'task'>,
  { signal, onReading }: DataControls = {},
  onExample?: (part: number, place: number, example: Example) => void,
): Promise<Parts<EncodedPart>> {
  const parts = [dataset.examples.train, dataset.examples.validation, dataset.examples.test];
  const pool = new TokenPool(config.vocabSize);
  // These targets grow with the text: they have a tag for every token, or a summary's corruptions.
  const target = hasOffsets(dataset.task) || isGenerative(dataset.task) ? (['target'] as const) : [];
  const store = new RowStore<EncodedText>(['ids', 'typeIds', 'source', 'filled', ...target]);
  const encoded = parts.map((part) => ({
    texts: Array.from<EncodedText>({ length: part.length }),
    truncated: 0,
    sample: new LanguageSample(),
  }));
  const { task, readAgain } = dataset;
  const items = readAgain === undefined ? [...placesOf(parts)] : readPlaces(parts, readAgain, { signal, onReading });
  const context = { tokenizer, config, options: { ...reading, task } };
  const rows = { items, inputOf: ({ example }: Placed) => example, signal };
  for await (const [{ part, place, example }, text] of mapInParallel(encodeJob, context, rows)) {
    onExample?.(part, place, example);
    const into = expectDefined(encoded[part], 'part');
    into.texts[place] = store.keep({ ...text, ids: pool.keep(text.ids), typeIds: pool.keepTypes(text.typeIds) });
    if (text.unread !== undefined) into.truncated++;
    if (place % Math.ceil(into.texts.length / samplingInterval) === 0) into.sample.add(example.first);
  }
  const [train, validation, test] = encoded;
  return {
    train: expectDefined(train, 'train'),
    validation: expectDefined(validation, 'validation'),
    test: expectDefined(test, 'test'),
  };
}

type Placed = { readonly part: number; readonly place: number; readonly example: Example };

function* placesOf(parts: readonly (readonly Example[])[]): Generator<Placed, void, void> {
  for (const [part, examples] of parts.entries())
    for (const [place, example] of examples.entries()) yield { part, place, example };
}

async function* readPlaces(
  parts: readonly (readonly Example[])[],
  readAgain: NonNullable<TaskDataset['readAgain']>,
  { signal, onReading }: DataControls,
): AsyncGenerator<Placed, void, void> {
  /** The highest row index. `numbers` maps each row index to its example's position across all parts, counted from 1 (0 means unused). */
  const last = parts.reduce((most, part) => part.reduce((row, example) => Math.max(row, example.row), most), -1);
  const numbers = new Uint32Array(last + 1);
  let count = 0;
  for (const part of parts) for (const { row } of part) numbers[row] = ++count;
  const onProgress = onReading && ((done: number, total: number) => onReading('encoding', done, total));
  for await (const { row, first, second, outcome } of readAgain({ signal, onProgress })) {
    let place = (numbers[row] ?? 0) - 1;
    if (place < 0) continue;
    const part = parts.findIndex((examples) => {
      if (place < examples.length) return true;
      place -= examples.length;
      return false;
    });
    const example = expectDefined(parts[part]?.[place], 'example');
    yield {
      part,
      place,
      example: { ...example, first, second, answer: example.answer === null ? null : outcome },
    };
  }
}
