// Opens the data of `cloister evaluate`. If it is the file that the adapter's run was trained on, it is split as in that run, because any
// other split would put training rows into the test set.

import { isDeepStrictEqual } from 'node:util';
import { Failure } from '../../../common/base/failure.ts';
import { sha256OfSource } from '../../../data/readers/source-digest.ts';
import { splitSha256 } from '../../../data/rows/split.ts';
import type { TaskDataset } from '../../../data/rows/task-data.ts';
import { adapterFolder } from '../../../ml/model/adapters/adapter-folder.ts';
import type { EvaluateOptions } from '../../../common/options/run-options.ts';
import { consentOptions } from '../../../common/options/table.ts';
import type { RunPlan } from '../../../common/schemas/results/run-events.ts';
import { expectFilesAllowed } from '../../../data/registry/registration-rule.ts';
import { readRunOptions, readRunPlan } from '../folder/run-folder.ts';
import type { RunWarning } from '../plan/run-warnings.ts';
import { folderAround } from '../provenance/read-lineage.ts';
import type { ChosenData } from '../run-data.ts';

type Values = Readonly<Record<string, unknown>>;
type Run = { readonly data: RunPlan['data']; readonly saved: Values };

/** `isRunSplit` is true if the dataset's training set is known to be the one that the adapter was trained on. */
type SplitData = ChosenData & { readonly isRunSplit: boolean; readonly warnings: readonly RunWarning[] };

const splitOptions = ['split', 'seed', 'person', 'keepsPeople', 'mostRows', 'hiddenRows', 'readerVersion'];
/** These decide which patients a file has. */
const patientOptions = ['hasFileDefaults', 'withoutPerson', 'idKind', ...Object.keys(consentOptions)];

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

/** Returns the options with those of the run's split, unless the user gave others. */
function withSplitOf({ saved }: Run, options: EvaluateOptions): EvaluateOptions {
  const adopted = Object.entries(saved).filter(
    ([name]) => [...splitOptions, ...patientOptions].includes(name) && !options.given.includes(name),
  );
  return { ...options, ...Object.fromEntries(adopted) };
}

function hasSplitOf({ data, saved }: Run, { examples, drawnSplitSha256 }: TaskDataset, used: Values): boolean {
  if (saved['splitSha256'] !== undefined) return saved['splitSha256'] === (drawnSplitSha256 ?? splitSha256(examples));
  // Runs of earlier releases have no fingerprint of their split.
  const names = [...splitOptions, 'text', 'pair', 'label', 'answer'].filter(
    (name) => name in saved && used[name] !== null,
  );
  return (
    data.train === examples.train.length &&
    data.test === examples.test.length &&
    (used['data'] === null || names.every((name) => isDeepStrictEqual(saved[name], used[name])))
  );
}

async function isFileOf({ data, saved }: Run, { data: path, sheet }: EvaluateOptions): Promise<boolean> {
  if (path === null || (saved['sheet'] ?? null) !== sheet) return false;
  expectFilesAllowed();
  // A file that cannot be read is reported when it is opened.
  return data.sha256 === (await sha256OfSource(path).catch(() => null));
}

/** @throws Failure as `open` does with the user's own options. */
export async function openWithRunSplit(
  options: EvaluateOptions,
  open: (options: EvaluateOptions) => Promise<ChosenData>,
): Promise<SplitData> {
  const { adapter, part, split } = options;
  const run = adapter === null ? null : await orNull(runOf(adapter));
  const isRunFile = run !== null && (await isFileOf(run, options));
  const asInRun = isRunFile && part !== 'all' && run.saved['data'] !== null ? withSplitOf(run, options) : null;
  const opened = asInRun && (await orNull(open(asInRun)));
  // The run may have had no validation set.
  const isAdopted = asInRun !== null && opened !== null && part !== 'all' && opened.dataset.examples[part].length > 0;
  const chosen = isAdopted ? opened : await open(options);
  const result = (code: keyof typeof warnings | null, isRunSplit = false): SplitData => ({
    ...chosen,
    isRunSplit,
    warnings: code === null ? [] : [{ code, message: warnings[code] }],
  });
  if (run !== null && (options.data === null ? run.data.sha256 === chosen.dataset.sha256 : isRunFile)) {
    if (part === 'all') return result('training-rows-included');
    return hasSplitOf(run, chosen.dataset, isAdopted ? asInRun : options)
      ? result(null, true)
      : result('split-differs');
  }
  // A split file or a sample states its test set. A ratio draws a new one, and so does another import.
  const isDrawn = split?.kind === 'ratio' || (run !== null && chosen.registered !== null);
  return result(adapter !== null && part !== 'all' && isDrawn ? 'split-unknown' : null);
}
