// Loads the rows of a run from the user's file, from a registered dataset or from a built-in sample.

import { isDeepStrictEqual } from 'node:util';
import { expectDefined } from '../../common/base/expect.ts';
import { assetPath } from '../../common/base/assets.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { ReadingReport } from '../../data/rows/label-summary.ts';
import { matchLabels } from '../../data/rows/match-labels.ts';
import { loadDataset, type DatasetOptions, type Example, type TaskDataset } from '../../data/rows/task-data.ts';
import type { Masking, MaskStyle } from '../../common/schemas/datasets/masking.ts';
import type { DataSplit } from '../../common/options/option-values.ts';
import { withFields } from '../../security/storage/row-store.ts';
import type { TrainOptions } from '../../common/options/run-options.ts';
import {
  formerLettersFile,
  formerSampleFile,
  sampleOfTask,
  samples,
  type SampleName,
} from '../../common/schemas/datasets/samples.ts';
import type { AccessRequest, OpenDataset, OpenDatasets } from '../../data/registry/dataset-access.ts';
import { isGenerative, hasFields, hasLabelSets, hasOffsets } from '../../common/schemas/tasks/index.ts';
import { noteOf } from '../../common/i18n/note-messages.ts';
import { loadForms } from '../../data/forms/load-forms.ts';
import { inForm } from '../../data/forms/in-form.ts';
import { chosenJoin } from '../../data/rows/chosen-join.ts';
import { expectFilesAllowed } from '../../data/registry/registration-rule.ts';
import { joinPatientExamples } from '../../data/rows/patient-examples.ts';
import { loadPlainFile, type FileControls, type PatientChoices } from './plain-file.ts';
import { withSampleConsent } from '../../data/rows/sample-consent.ts';

/** Returns the path of the split file that belongs to a sample file. */
export function splitBeside(path: string): string {
  return path.replace(/(\.\w+)?$/, '.split.json');
}

export function samplePath(sample: SampleName): string {
  return assetPath('samples', samples[sample].file);
}

/** Loads a built-in sample with its fixed split. */
export async function loadSample(
  sample: SampleName,
  reading: Pick<DatasetOptions, 'labels' | 'isForEvaluation'> = {},
  isOfFormerLetters = false,
): Promise<TaskDataset> {
  const { task, columns } = samples[sample];
  const path = sample === 'letters' && isOfFormerLetters ? assetPath('samples', formerLettersFile) : samplePath(sample);
  const dataset = await loadDataset({ task, ...columns, path, split: splitBeside(path), seed: 0, ...reading });
  return sample === 'letters' && !isOfFormerLetters ? await withSampleConsent(dataset, path) : dataset;
}

function sampleFor({ task, sample: chosen }: FileChoices): SampleName {
  const sample = sampleOfTask(task, chosen);
  if (sample === null) throw failureFor('option-invalid', 'noSampleForTask', { task });
  return sample;
}

type FileChoices = Pick<
  TrainOptions,
  'data' | 'task' | 'text' | 'pair' | 'label' | 'answer' | 'split' | 'labels' | 'seed' | 'isOfFormerSample'
> & {
  readonly [
    Field in
      | 'encoding'
      | 'sheet'
      | 'hiddenRows'
      | 'readerVersion'
      | 'ignoreCase'
      | 'emptyMeansNone'
      | 'labelTable'
      | 'labelValues'
      | 'join'
      | 'schema'
      | 'maskIdentifiers'
      | 'keepIdentifiers'
      | 'mostRows'
      | 'person'
      | 'id'
      | 'patientLevel'
      | 'keepsPeople'
      | 'splitsByHash'
      | 'sample'
      | 'isOfFormerLetters'
  ]?: TrainOptions[Field] | undefined;
} & PatientChoices & {
    readonly form?: TaskDataset['form'];
    readonly maskStyle?: MaskStyle | undefined;
    readonly maskActions?: Masking['actions'];
    readonly masksOwnIdentifiers?: boolean | undefined;
    /** A hospital's share of the rows, if a simulation distributes the file. */
    readonly rows?: readonly number[] | null;
  };

function splitText(split: DataSplit | null): string {
  if (split === null) throw new TypeError('a data file must have a split');
  return split.kind === 'file'
    ? split.path
    : [split.train, split.validation, split.test].map((share) => (100 * share).toFixed(6)).join('/');
}

/** Controls for reading data, which can take minutes: cancellation, progress and a memory limit. */
export type DataControls = {
  readonly signal?: AbortSignal | undefined;
  readonly onReading?: ((...report: ReadingReport) => void) | undefined;
  /** If the texts have more characters than this in total, they are read again when needed instead of being kept in memory. */
  readonly maxCharacters?: number;
  readonly refusals?: FileControls['refusals'];
};

type DataChoices = FileChoices & Pick<TrainOptions, 'dataset' | 'study'>;

export type ChosenData = {
  readonly dataset: TaskDataset;
  /** The registered dataset. Null if the data is a file or a sample. */
  readonly registered: OpenDataset | null;
};

/**
 * Loads the data that the options name: a registered dataset, a file or a sample.
 * @param open Opens registered datasets. Null if none are available.
 */
export async function openChosenData(
  choices: DataChoices,
  kind: AccessRequest['kind'],
  open: OpenDatasets | null,
  reading: Pick<DatasetOptions, 'labels' | 'isForEvaluation' | 'study'> = {},
  controls: DataControls = {},
): Promise<ChosenData> {
  if (choices.dataset === null) {
    const dataset = await loadChosenData(choices, reading, { ...controls, refusals: open?.refusals });
    return { dataset, registered: null };
  }
  if (open === null) throw new TypeError('this process cannot open registered datasets');
  const registered = await open({ dataset: choices.dataset, study: expectDefined(choices.study, 'study'), kind });
  const { title, task } = registered.card;
  if (task !== choices.task) throw failureFor('option-invalid', 'otherTask', { title, task, chosen: choices.task });
  const labels = reading.labels ?? choices.labels ?? undefined;
  const stored = await registered.read();
  // Differential privacy does not cover a form, so its decimal places must not come from the rows.
  const form = choices.form ?? (choices.splitsByHash && stored.declaredForm);
  const dataset = withLabels(inForm(stored, form), labels, reading.study?.labelOf);
  return { dataset: choices.patientLevel ? joinPatientExamples(dataset) : dataset, registered };
}

/**
 * Returns the same rows with a different list of labels, or with the labels reordered. Labels that are spelt alike are treated as one.
 * @param labels The new list. If it is undefined, the dataset is returned unchanged.
 * @param labelOf Maps the dataset's labels to their names in `labels`, where they differ. It is given only in a study.
 * @throws Failure label-unknown if a row has a label that is not in `labels`.
 */
export function withLabels(
  dataset: TaskDataset,
  labels: readonly string[] | undefined,
  labelOf?: ReadonlyMap<string, string>,
): TaskDataset {
  const isSame = (labelOf?.size ?? 0) === 0 && isDeepStrictEqual(labels, dataset.labels);
  if (labels === undefined || isGenerative(dataset.task) || isSame) return dataset;
  const { names, notes } = matchLabels({
    source: dataset.name,
    found: dataset.labels,
    expected: labels,
    labelOf,
    dropsOthers: hasLabelSets(dataset.task),
    rowsWith: (name) => {
      const number = dataset.labels.indexOf(name);
      const has = ({ label }: { readonly label: number | null }): boolean => label === number;
      return Object.values(dataset.examples)
        .flat()
        .filter((row) => has(row) || row.annotations?.some(has)).length;
    },
  });
  const numbers = dataset.labels.map((label) => labels.indexOf(names.get(label) ?? ''));
  const numberOf = (label: number): number => {
    const number = expectDefined(numbers[label], 'label');
    if (number !== -1) return number;
    throw failureFor('label-unknown', 'unexpectedLabels', { name: dataset.name, labels: labels.join(', ') });
  };
  // In a multi-label task, the caller may request only some of the labels. The others are dropped.
  const others = dataset.labels.filter((_, label) => numbers[label] === -1);
  const leavesOut = hasLabelSets(dataset.task) && others.length > 0 && others.length < numbers.length;
  const renumber = (examples: readonly Example[]): readonly Example[] =>
    examples.map((example) => {
      const { label, annotations } = example;
      const kept = annotations?.filter((one) => !leavesOut || numbers[one.label] !== -1);
      const named = kept?.map((one) => ({ ...one, label: numberOf(one.label) }));
      // Two spellings of one code in a row become one label.
      const several = named && {
        annotations: named.filter(
          (one, at) => 'start' in one || named.findIndex((other) => other.label === one.label) === at,
        ),
      };
      return withFields(example, { label: label === null ? null : numberOf(label), ...several });
    });
  const { train, validation, test } = dataset.examples;
  return {
    ...dataset,
    labels,
    notes: [...dataset.notes, ...notes, ...(leavesOut ? [noteOf('labels-others', { count: others.length })] : [])],
    examples: { train: renumber(train), validation: renumber(validation), test: renumber(test) },
  };
}

/** Returns the options for redacting a file. It is redacted unless the user declines, or its task is to find identifiers. */
async function redactionOf(
  { maskIdentifiers, keepIdentifiers, hasFileDefaults, maskStyle = 'words', maskActions }: FileChoices,
  file: DatasetOptions,
  controls: FileControls,
): Promise<Partial<DatasetOptions>> {
  const redaction = { masks: maskStyle, maskActions, checksLanguage: hasFileDefaults !== false };
  if (maskIdentifiers === true) return redaction;
  if (keepIdentifiers === true || hasFileDefaults === false) return {};
  if (!hasOffsets(file.task)) return redaction;
  const { marksIdentifiers } = await import('../../data/rows/plain/identifier-task.ts');
  return (await marksIdentifiers(file, controls)) ? {} : redaction;
}

/** Loads the user's file, or the task's built-in sample if no file was given. */
export async function loadChosenData(
  choices: FileChoices,
  { labels, isForEvaluation = false, study }: Pick<DatasetOptions, 'labels' | 'isForEvaluation' | 'study'> = {},
  { signal, onReading, maxCharacters, refusals }: DataControls = {},
): Promise<TaskDataset> {
  const { data, seed } = choices;
  if (data === null) {
    if (choices.patientLevel) throw failureFor('option-invalid', 'patientIdsNeeded');
    if (choices.isOfFormerSample === true) throw failureFor('sample-gone', 'formerSample', { file: formerSampleFile });
    // The labels of the sample pairs are matched by position, whatever names an adapter gives to its two labels.
    const named = choices.task === samples.pairs.task ? undefined : labels;
    return await loadSample(sampleFor(choices), { labels: named, isForEvaluation }, choices.isOfFormerLetters);
  }
  expectFilesAllowed();
  if (choices.text === null) throw failureFor('option-invalid', 'runOfSample');
  const { labelTable, ...folderJoin } = chosenJoin(data, choices);
  const options: DatasetOptions = {
    path: data,
    reading: {
      encoding: choices.encoding ?? undefined,
      sheet: choices.sheet ?? undefined,
      hiddenRows: choices.hiddenRows ?? undefined,
      readerVersion: choices.readerVersion,
      ...folderJoin,
      isEmptyUnknown: choices.emptyMeansNone === true ? false : undefined,
    },
    labelTable,
    labelValues: choices.labelValues ?? undefined,
    isSimulated: Array.isArray(choices.rows),
    ignoresCase: choices.ignoreCase ?? false,
    masksOwnIdentifiers: choices.masksOwnIdentifiers,
    mostRows: choices.mostRows ?? null,
    task: choices.task,
    text: choices.text,
    pair: choices.pair ?? undefined,
    label: choices.label ?? undefined,
    answer: choices.answer ?? undefined,
    person: choices.person ?? undefined,
    id: choices.id ?? undefined,
    patientLevel: choices.patientLevel,
    keepsPeople: choices.keepsPeople ?? true,
    splitsByHash: choices.splitsByHash,
    split: splitText(choices.split),
    labels: labels ?? choices.labels ?? undefined,
    seed,
    isForEvaluation,
    ...(study === undefined ? {} : { study }),
    ...(maxCharacters === undefined ? {} : { maxCharacters }),
  };
  const onProgress = onReading && ((done: number, total: number) => onReading('reading', done, total));
  // A model's form has already been read from its schema.
  const ofForm = { form: choices.form, schema: choices.form ? undefined : (choices.schema ?? undefined) };
  const load = hasFields(choices.task) ? loadForms : loadDataset;
  return await loadPlainFile(options, choices, { signal, onProgress, refusals }, async (screened) => {
    const redaction = await redactionOf(choices, screened, { signal });
    return await load({ ...screened, ...redaction, ...ofForm }, { signal, onProgress });
  });
}

export function dataFields(options: DataChoices): Record<string, string> {
  const { dataset, study } = options;
  if (dataset !== null) return { dataset, ...(study === null ? {} : { study }) };
  if (options.data === null) return { ...samples[sampleFor(options)].columns };
  const { text, pair, label, answer, person } = options;
  return Object.fromEntries(
    Object.entries({ text, pair, label, answer, person }).flatMap(([key, value]) =>
      value === null || value === undefined ? [] : [[key, value]],
    ),
  );
}
