// The second stage of preparing a run. It decides how texts are read, tokenises them, and assigns them to a simulation's hospitals.

import { expectDefined } from '../../../common/base/expect.ts';
import { createRandom } from '../../../common/base/random.ts';
import { readingOf, type Reading } from '../../../common/options/reading.ts';
import type { SimulateOptions } from '../../../common/options/run-options.ts';
import { newPolicyFor } from '../../../common/options/tuning-policy.ts';
import { partitionByHash } from '../../../data/rows/by-hash.ts';
import { DatasetLeakage } from '../../../data/rows/leakage/dataset-leakage.ts';
import { labelsOfRow, partitionPeople } from '../../../data/rows/partition.ts';
import type { TaskDataset } from '../../../data/rows/task-data.ts';
import type { ModelDefinition } from '../../../ml/model/model-definition.ts';
import { reasoningLeftOut } from '../../../ml/tasks/generation/prompt-notes.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { encodeRows } from '../encode-rows.ts';
import { chooseReading, expectMostlyUntruncated } from '../plan/choose-reading.ts';
import type { RunRequest } from './run-request.ts';

export const partitionName = ({ partition }: SimulateOptions): string =>
  partition.kind === 'dirichlet' ? `dirichlet:${partition.alpha}` : partition.kind;

/** Returns the training rows of each hospital. */
function partitionRows(options: SimulateOptions, dataset: TaskDataset): readonly (readonly number[])[] {
  const { partition, hospitals, seed } = options;
  const fixed = dataset.partitions.get(partitionName(options));
  if (fixed?.length === hospitals) return fixed;
  const alpha = partition.kind === 'dirichlet' ? partition.alpha : null;
  if (options.splitsByHash) return partitionByHash(dataset.examples.train, { hospitals, alpha, seed });
  const rows = dataset.examples.train.map((row) => (options.partitionsPeople ? row : { ...row, person: undefined }));
  return partitionPeople(rows, hospitals, alpha, createRandom(seed, 'partition'));
}

function virtualHospitals(options: SimulateOptions, dataset: TaskDataset, train: readonly EncodedText[]) {
  return partitionRows(options, dataset).map((rows, index) => {
    const labels = rows.flatMap((row) => labelsOfRow(expectDefined(dataset.examples.train[row], 'row')));
    return {
      id: `hospital-${index + 1}`,
      rows,
      texts: rows.map((row) => expectDefined(train[row], 'text')),
      labelCounts: dataset.labels.map((_, label) => labels.filter((value) => value === label).length),
    };
  });
}

/** A resumed run reads its texts as it began, because its checkpoint depends on that. */
function readingFor({ options, saved }: RunRequest, { labels, form }: TaskDataset, model: ModelDefinition): Reading {
  if (saved === null || options.resume.kind === 'again')
    return chooseReading({ ...options, classes: labels, form }, model);
  return { ...readingOf(saved.recipe), ...(form && { form }) };
}

export type EncodedData = Awaited<ReturnType<typeof encodeData>>;

/** @throws Failure if the texts do not fit the model. */
export async function encodeData(request: RunRequest, dataset: TaskDataset, model: ModelDefinition) {
  const { options, checkpoint, saved, controls } = request;
  const tokenizer = checkpoint.tokenizer();
  const leakage = new DatasetLeakage(dataset);
  let reading = readingFor(request, dataset, model);
  const tuningPolicy = saved ? saved.recipe.tuningPolicy : newPolicyFor(dataset.task);
  const encode = (how: Reading, onExample?: typeof leakage.add) =>
    encodeRows(dataset, tokenizer, checkpoint.config, { ...how, tuningPolicy }, controls, onExample);
  let encoded = await encode(reading, leakage.add);
  // With differential privacy the rows must not choose the prompt, because the model would reveal that choice.
  const mayReason = reading.thinking !== true && options.epsilon === null && reasoningLeftOut(encoded.train.texts) > 0;
  if (mayReason && tokenizer.chat().reasoning.isNative) {
    reading = { ...reading, thinking: true };
    encoded = await encode(reading);
  }
  const { train, validation, test } = encoded;
  expectMostlyUntruncated({ ...options, task: dataset.task }, reading, train.truncated, train.texts.length);
  const hospitals = options.command === 'simulate' ? virtualHospitals(options, dataset, train.texts) : null;
  return {
    tokenizer,
    reading,
    leakage,
    texts: { train: train.texts, validation: validation.texts, test: test.texts },
    languages: await train.sample.mainLanguages(),
    truncated: train.truncated + validation.truncated + test.truncated,
    /** Null for centralised training. */
    hospitals,
    textsByHospital: hospitals && new Map(hospitals.map(({ id, texts }) => [id, texts])),
  };
}
