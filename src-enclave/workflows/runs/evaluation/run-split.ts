// Opens the data of `cloister evaluate`. If it is the file that the adapter's run was trained on, it is split as in that run, because any
// other split would put training rows into the test set. Any other file is evaluated whole.

import { basename } from 'node:path';
import { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { sha256OfSource } from '../../../data/readers/source-digest.ts';
import { splitSha256 } from '../../../data/rows/split.ts';
import type { TaskDataset } from '../../../data/rows/task-data.ts';
import { readSidecar } from '../../../ml/model/adapters/adapter-files.ts';
import { adapterFolder } from '../../../ml/model/adapters/adapter-folder.ts';
import type { EvaluateOptions } from '../../../common/options/run-options.ts';
import { consentOptions } from '../../../common/options/table.ts';
import type { ColumnUse, DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import type { RunPlan } from '../../../common/schemas/results/run-plan.ts';
import { specOf } from '../../../common/schemas/tasks/index.ts';
import { expectFilesAllowed } from '../../../data/registry/registration-rule.ts';
import { resemblesRunSplit } from '../../../migrations/run-split.ts';
import { readRunPlan } from '../folder/read-plan.ts';
import { readRunOptions } from '../folder/run-folder.ts';
import type { RunWarning } from '../plan/run-warnings.ts';
import { folderAround } from '../folder/folder-around.ts';
import type { ChosenData } from '../run-data.ts';

type Values = Readonly<Record<string, unknown>>;
type Run = { readonly data: RunPlan['data']; readonly saved: Values };
type Open = (options: EvaluateOptions) => Promise<ChosenData>;

type SplitData = ChosenData & {
  /** The rows to evaluate. */
  readonly part: NonNullable<EvaluateOptions['part']>;
  /** True if the dataset's training set is known to be the one that the adapter was trained on. */
  readonly isRunSplit: boolean;
  readonly warnings: readonly RunWarning[];
};

const splitOptions = ['split', 'seed', 'person', 'keepsPeople', 'mostRows', 'hiddenRows', 'readerVersion'];
/** These decide which patients a file has. */
const patientOptions = ['hasFileDefaults', 'withoutPerson', 'idKind', ...Object.keys(consentOptions)];
/** These say what the cells of the run's label column mean. */
const labelOptions = ['labelValues', 'ignoreCase', 'emptyMeansNone'];

const warnings = {
  'split-differs':
    'The adapter was trained on this data, but the split of its run could not be reproduced, so these rows may include training rows. Use the run’s columns and split file, and omit --split, --seed, --person and --most-rows.',
  'split-unknown':
    'The split that the adapter was trained with is not known for this data, so these rows may include training rows. Pass the run’s folder with its unchanged data, or use --part all if the data is new.',
  'training-rows-included':
    'The adapter was trained on this data, and --part all includes its training rows, so the result overestimates performance on new data. Omit --part to use the run’s test set.',
} as const;

/** Returns null if `work` fails for a reason that the user could fix. The caller then does without the run's split. */
async function orNull<Value>(work: Promise<Value>): Promise<Value | null> {
  try {
    return await work;
  } catch (error) {
    if (error instanceof Failure && error.code !== 'cancelled') return null;
    throw error;
  }
}

/** @throws Failure if the adapter is in no run's folder, as a study's result or a copy is. */
async function runOf(adapter: string): Promise<Run> {
  const folder = folderAround(adapterFolder(adapter));
  const { data, command } = await readRunPlan(folder);
  return { data, saved: await readRunOptions(folder, command) };
}

/** Returns the columns that a dataset was imported from, by the names of their flags. */
function importedColumns({ columns }: DatasetCard): Values {
  const named = (use: ColumnUse): string | undefined =>
    columns.flatMap((column) => (column.use === use ? column.name : [])).join(',') || undefined;
  return { text: named('text'), pair: named('pair'), label: named('answer'), answer: named('answer') };
}

/**
 * Returns the adapter's task and, if it is in a run's folder, that run's columns, as command-line flags.
 * @param cardOf Returns the card of a registered dataset. It is called only if a column is not among the `given` flags.
 * @throws Failure adapter-invalid.
 */
export async function trainedDataFlags(
  adapter: string,
  given: Values,
  cardOf: (dataset: string) => Promise<DatasetCard>,
): Promise<Values> {
  const task = readSidecar(adapterFolder(adapter))?.task;
  if (task === undefined) return {};
  const [{ columns, usualColumns = {} }, run] = [specOf(task), await orNull(runOf(adapter))];
  const needed = columns.filter((name) => !(name in usualColumns) && given[name] === undefined);
  const dataset = run?.saved['dataset'];
  const card = needed.length > 0 && typeof dataset === 'string' ? await orNull(cardOf(dataset)) : null;
  const known = card === null ? run?.saved : importedColumns(card);
  const found = needed.filter((name) => typeof known?.[name] === 'string');
  return { task, ...Object.fromEntries(found.map((name) => [name, known?.[name]])) };
}

/** Returns the options with the run's values for `names`, unless the user gave others. */
function adopting({ saved }: Run, names: readonly string[], options: EvaluateOptions): EvaluateOptions {
  const adopted = Object.entries(saved).filter(([name]) => names.includes(name) && !options.given.includes(name));
  return { ...options, ...Object.fromEntries(adopted) };
}

function hasSplitOf({ data, saved }: Run, { examples, drawnSplitSha256 }: TaskDataset, used: Values): boolean {
  if (saved['splitSha256'] !== undefined) return saved['splitSha256'] === (drawnSplitSha256 ?? splitSha256(examples));
  const sizes = { train: examples.train.length, test: examples.test.length };
  return resemblesRunSplit({ sizes: data, options: saved }, { sizes, options: used }, splitOptions);
}

async function isFileOf({ data, saved }: Run, { data: path, sheet }: EvaluateOptions): Promise<boolean> {
  if (path === null || (saved['sheet'] ?? null) !== sheet) return false;
  expectFilesAllowed();
  // A file that cannot be read is reported when it is opened.
  return data.sha256 === (await sha256OfSource(path).catch(() => null));
}

/** Opens a new file with the run's patient column, which the intervals need. A file that lacks the column is opened without it. */
async function openByPatient(run: Run, options: EvaluateOptions, open: Open): Promise<ChosenData> {
  if (typeof run.saved['person'] !== 'string' || options.person !== null || options.withoutPerson)
    return await open(options);
  try {
    return await open(adopting(run, ['person'], options));
  } catch (error) {
    if (error instanceof Failure && error.sentence?.code === 'failures.columnMissing') return await open(options);
    throw error;
  }
}

/** @throws Failure option-invalid if the options draw another test set from the run's file, and as `open` does with the user's own options. */
export async function openWithRunSplit(asked: EvaluateOptions, open: Open): Promise<SplitData> {
  const { adapter, data, split, given } = asked;
  const run = adapter === null ? null : await orNull(runOf(adapter));
  const hasRunLabels = run !== null && data !== null && run.saved['label'] === asked.label;
  const options = hasRunLabels ? adopting(run, labelOptions, asked) : asked;
  const isRunFile = run !== null && (await isFileOf(run, options));
  const isNewFile = data !== null && !isRunFile && !given.includes('split');
  const part = options.part ?? (isNewFile ? 'all' : 'test');
  const asInRun =
    isRunFile && part !== 'all' && run.saved['data'] !== null
      ? adopting(run, [...splitOptions, ...patientOptions], options)
      : null;
  const opened = asInRun && (await orNull(open(asInRun)));
  // The run may have had no validation set.
  const isAdopted = asInRun !== null && opened !== null && part !== 'all' && opened.dataset.examples[part].length > 0;
  const chosen = isAdopted ? opened : await (run && isNewFile ? openByPatient(run, options, open) : open(options));
  const result = (code: keyof typeof warnings | null, isRunSplit = false): SplitData => ({
    ...chosen,
    part,
    isRunSplit,
    warnings: code === null ? [] : [{ code, message: warnings[code] }],
  });
  if (run !== null && (options.data === null ? run.data.sha256 === chosen.dataset.sha256 : isRunFile)) {
    if (part === 'all') return result('training-rows-included');
    const used = isAdopted ? asInRun : options;
    if (hasSplitOf(run, chosen.dataset, used)) return result(null, true);
    // A split file may name rows that the run did not use, and without a fingerprint the difference is not certain.
    if (options.data !== null && used.split?.kind === 'ratio' && run.saved['splitSha256'] !== undefined)
      throw failureFor('option-invalid', 'otherSplit');
    return result('split-differs');
  }
  // A file that has the name of the run's file is probably a later export of it.
  if (isNewFile && options.part === null && basename(data) === run?.data.name) return result('split-unknown');
  // A split file or a sample states its test set. A ratio draws a new one, and so does another import.
  const isDrawn = split?.kind === 'ratio' || (run !== null && chosen.registered !== null);
  return result(adapter !== null && part !== 'all' && isDrawn ? 'split-unknown' : null);
}
