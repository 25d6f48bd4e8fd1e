// Turns a table into a task's examples: it selects the columns, numbers the labels and splits the rows into training, validation and test
// sets. Texts stay in memory and go only to the tokenizer. Errors and notes refer to rows and columns, and quote only labels that are safe
// to show.

import { basename } from 'node:path';

import { expectDefined } from '../../common/base/expect.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { createRandom } from '../../common/base/random.ts';
import type { Masking } from '../../common/schemas/datasets/masking.ts';
import type { Task } from '../../common/schemas/results/run-events.ts';
import { splitByHash } from './by-hash.ts';
import { checkLabels, distinctLabels } from './check-labels.ts';
import { LabelSpelling, numberSpelling } from '../../common/schemas/datasets/label-spelling.ts';
import type { RowTarget, TargetSpec } from '../../common/schemas/tasks/spec.ts';
import {
  hasLabelSets,
  hasPair,
  responds,
  isGenerative,
  specOf,
  targetColumnOf,
} from '../../common/schemas/tasks/index.ts';
import { RowStore, withFields } from '../../security/storage/row-store.ts';
import { identifierCheckVersion, versionWithoutOwnIdentifiers } from '../identifiers/identifier-class.ts';
import { sha256OfSource } from '../readers/source-digest.ts';
import { readSplit, splitByPerson } from './split.ts';
import type { FixedSplit, Parts } from './split.ts';
import {
  readRows,
  type Columns,
  type Raw,
  type ReadAgain,
  type ReadRows,
  type RowOptions,
  type RowTexts,
  type Watching,
} from './task-rows.ts';
import { noteOf, type DataNote } from '../../common/i18n/note-messages.ts';
import type { LabelValues } from '../../common/schemas/tasks/multi-label/label-values.ts';
import type { LikelyPatients } from './leakage/likely-patients.ts';
import { matchLabels } from './match-labels.ts';
import { restrictToLabels, rareLabels, zerosNotes } from './label-counts.ts';
import type { Form } from '../../common/schemas/tasks/fields/form.ts';
import { joinPatientRows, readPatientRows } from './patient-rows.ts';
import type { ConsentShare } from '../../common/schemas/datasets/consent-share.ts';

export type Example = RowTarget & {
  /** The row's number in the file, counted from 0. */
  readonly row: number;
  /** The text. For the `context` and `generation` tasks it is the question. */
  readonly first: string;
  /** The second text for `pair`, or the context for `context`. Null for other tasks. */
  readonly second: string | null;
  /** The person that the row belongs to, as a keyed hash or as written in the file. Absent if unknown. */
  readonly person?: string;
  /** The row's subgroup, such as a sex or a ward, if the data has a column for it. Results are reported for each subgroup. */
  readonly group?: string;
  /** The row's cell in the ID column of a plain file, if one was named. */
  readonly id?: string;
};

/** Returns a store that moves the texts of a large dataset to the disk. */
export const exampleStore = (): RowStore<Example> => new RowStore(['first', 'second', 'answer']);

export type DatasetOptions = RowOptions & {
  /** The column names. `pair` is used by the `pair` and `context` tasks, `answer` by `generation`, and `label` by all others. */
  readonly text: string;
  readonly pair?: string | undefined;
  readonly label?: string | undefined;
  readonly answer?: string | undefined;
  /** The column that identifies each row's person. Absent if there is none. */
  readonly person?: string | undefined;
  /** The column that identifies each row in a file of predictions. */
  readonly id?: string | undefined;
  /** True to join all rows of a person into one example. */
  readonly patientLevel?: boolean | undefined;
  /** Whether a split by ratio keeps all rows of a person in one set. Defaults to true. */
  readonly keepsPeople?: boolean;
  /** Whether to split by a hash of the person, as DP-SGD requires (see by-hash.ts). */
  readonly splitsByHash?: boolean | undefined;
  /** A ratio or the path of a split file (see `readSplit`). */
  readonly split: string;
  /**
   * The label names, in the order of their numbers. Defaults to those of the split file, or else to the sorted labels found in the data.
   */
  readonly labels?: readonly string[] | undefined;
  /** What the values of coded label columns mean. */
  readonly labelValues?: LabelValues | undefined;
  /** If true, labels that differ only in case are merged into one spelling. */
  readonly ignoresCase?: boolean;
  /** True if the rows are only evaluated, in which case they may all have the same label. */
  readonly isForEvaluation?: boolean;
  /** Set if the labels are those of a study between hospitals. */
  readonly study?: StudyRows;
  /** True if a simulation distributes this file, whose labels are then read as the simulation read them. */
  readonly isSimulated?: boolean;
};

export type { RowTexts } from './task-rows.ts';

/**
 * Takes a proposed split and returns the final assignment of rows to the training, validation and test sets.
 * @param keyOf Identifies a row, if its texts do not.
 */
export type RowDivider = <Row extends RowTexts>(
  drawn: Parts<readonly Row[]>,
  keyOf?: (row: Row) => string | undefined,
) => Parts<readonly Row[]>;

/** The settings that apply in a study, where other hospitals hold the rest of the data. */
type StudyRows = {
  /** Maps this file's labels to the study's labels. */
  readonly labelOf: ReadonlyMap<string, string>;
  readonly divide: RowDivider;
};

export type TaskDataset = {
  readonly name: string;
  /** The hash of the data file, or for a folder, of the names and hashes of its files. */
  readonly sha256: string;
  readonly task: Task;
  readonly labels: readonly string[];
  readonly examples: Parts<readonly Example[]>;
  /** The split file's fixed partitions by name. Each lists the indices into `examples.train` for every hospital. */
  readonly partitions: ReadonlyMap<string, readonly (readonly number[])[]>;
  readonly rowsDropped: {
    /** The number of rows whose text, or whose response to learn, was blank. */
    readonly withoutText: number;
    readonly withoutLabel: number;
    /** The number of rows that the split file does not list. */
    readonly outsideSplit: number;
  };
  /** Notes from reading the data. They hold counts, line numbers and at most labels that are safe to show, never a text. */
  readonly notes: readonly DataNote[];
  readonly form?: Form;
  /** The form as its schema alone defines it. Absent if it was inferred from the rows. */
  readonly declaredForm?: Form;
  /** The redaction that was applied. Absent if identifiers were not searched for. */
  readonly masking?: Masking;
  readonly likelyPatients?: LikelyPatients;
  /** The numbers of a plain file's rows that its own decisions, and this computer's register, have left out. */
  readonly leftOut?: { readonly refused: number; readonly withdrawn: number };
  /** The fingerprint of the split before rows were left out of it. Absent if none were. */
  readonly drawnSplitSha256?: string;
  /** What was found out about a plain file's patients. `facts` tell the user of it. */
  readonly plainFile?: {
    readonly person: string | undefined;
    readonly withdrawnRows: readonly number[];
    readonly facts: readonly DataNote[];
    /**
     * Returns true if a patient with a loaded row has refused since the rows were read. It is cheap while the refusals stay the same.
     * @throws Failure not-permitted if that cannot be checked now, option-invalid if the user must state the kind of ID.
     */
    readonly hasLostPeople: () => Promise<boolean>;
  };
  /** The consent of a sample's made-up patients. Absent for all other data. */
  readonly sampleConsent?: ConsentShare;
  /** Reads the texts again. It is set if the examples hold no texts because they exceeded `maxCharacters`. */
  readonly readAgain?: ReadAgain;
};

/**
 * Reads and splits a task's data.
 * @throws Failure option-invalid (a missing or superfluous column), data-missing, data-invalid, data-empty (no usable row, or none for
 * training), data-single-class, label-unknown.
 */
export async function loadDataset(options: DatasetOptions, controls: Watching = {}): Promise<TaskDataset> {
  const columns = chooseColumns(options);
  const split = await readSplit(options.split);
  const { keepsPeople = true, patientLevel = false } = options;
  const { target } = specOf(options.task);
  const given = isGenerative(options.task) ? [] : (options.labels ?? (split.kind === 'fixed' ? split.labels : null));
  const labelOf = options.isSimulated === true ? undefined : options.study?.labelOf;
  // The order of a study's labels says nothing about the positions in one hospital's vectors.
  const names = labelOf === undefined ? (given ?? undefined) : undefined;
  const labelHints = { values: options.labelValues, names, known: [...(given ?? []), ...(labelOf?.keys() ?? [])] };
  const fixed = split.kind === 'fixed' ? split : null;
  const written = await (patientLevel ? readPatientRows : readRows)(
    { ...options, labelHints },
    columns,
    fixed,
    controls,
  );
  const read = given === null ? written : withExpectedNames(written, options, given, labelOf);
  const spelt = unifyLabelSpelling(read, target, given, options);
  const named = hasLabelSets(options.task) && given !== null ? restrictToLabels(spelt, given) : spelt;
  const { raws, notes } = patientLevel ? joinPatientRows(named, options, fixed) : named;
  const drawn =
    split.kind === 'fixed'
      ? partsByRow(raws, split)
      : mapParts(
          options.splitsByHash === true
            ? splitByHash(raws, split, options.seed)
            : splitByPerson(
                raws.map(({ person }) => (keepsPeople && person) || null),
                strataOf(raws, target),
                split,
                createRandom(options.seed, 'split'),
              ),
          (indices) => indices.map((index) => expectDefined(raws[index], 'row')),
        );
  const isOfOne = raws.length > 1 && new Set(raws.map(({ person, row }) => person ?? row)).size === 1;
  const isMeasured = keepsPeople && split.kind === 'ratio' && split.train < 1;
  if (isOfOne && isMeasured && options.study === undefined && options.isForEvaluation !== true)
    throw failureFor('option-invalid', 'onePerson', { name: options.path });
  // A patient must stay in the same set when a new note changes the joined text.
  const parts = options.study?.divide(drawn, patientLevel ? ({ person }) => person : undefined) ?? drawn;
  if (parts.train.length === 0) throw failureFor('data-empty', 'noTrainingRows', { name: options.path });
  const labels =
    given ?? distinctLabels(options.splitsByHash === true || target.kind !== 'class' ? raws : parts.train, target);
  if (!isGenerative(options.task)) await checkLabels(options, parts, labels, given !== null);
  const only = options.study === undefined || target.kind !== 'class' ? [] : distinctLabels(parts.train, target);
  const caution = only.length === 1 && labels.length > 1 ? [await singleLabelNote(only)] : [];
  const isTrained = hasLabelSets(options.task) && options.isForEvaluation !== true;
  const rare = isTrained ? await rareLabels(parts.train, labels) : [];
  const numbers = new Map(labels.map((label, number) => [label, number]));
  const store = exampleStore();
  const examples = mapParts(parts, (part) =>
    part.map(({ row, first, second, outcome, person, id }) =>
      store.keep({
        row,
        first,
        second,
        ...target.numbered(outcome, (label) => expectDefined(numbers.get(label), 'label')),
        ...(person === undefined ? {} : { person }),
        ...(id === undefined ? {} : { id }),
      }),
    ),
  );
  const version = options.masksOwnIdentifiers === false ? versionWithoutOwnIdentifiers : identifierCheckVersion;
  return {
    name: basename(options.path),
    sha256: await sha256OfSource(options.path),
    task: options.task,
    labels,
    examples,
    partitions: split.kind === 'fixed' ? partitionsByIndex(split, examples.train) : new Map(),
    rowsDropped: read.dropped,
    notes: [...notes, ...caution, ...rare, ...zerosNotes(labels), ...textIsLabelNotes(raws)],
    ...(options.masks && { masking: { style: options.masks, version } }),
    ...(read.readAgain === null ? {} : { readAgain: read.readAgain }),
  };
}

async function singleLabelNote(labels: readonly string[]): Promise<DataNote> {
  // Imported lazily because it loads the identifier detectors, which takes as long as loading all the other code that reads rows.
  const answer = (await import('../readers/safe-to-quote.ts')).quoteIfSafe(labels);
  return noteOf('one-answer', { answer });
}

/** Returns a warning if most texts equal their own label, so that a model would have nothing to learn. */
function textIsLabelNotes(raws: readonly Raw[]): readonly DataNote[] {
  const same = raws.filter(({ first, outcome }) => first !== '' && first.trim() === outcome.trim()).length;
  if (2 * same <= raws.length) return [];
  return [noteOf('text-is-answer', { same, rows: raws.length }, 'Choose another column with --text.')];
}

/** Renames this file's labels to the expected names for them. @throws Failure label-unknown. */
function withExpectedNames(
  read: ReadRows,
  { path, task }: DatasetOptions,
  expected: readonly string[],
  labelOf: StudyRows['labelOf'] | undefined,
): ReadRows {
  const { target } = specOf(task);
  const { names, notes } = matchLabels({
    source: path,
    found: distinctLabels(read.raws, target),
    expected,
    labelOf,
    dropsOthers: hasLabelSets(task),
    rowsWith: (label) => read.raws.filter(({ outcome }) => target.labelsIn(outcome).includes(label)).length,
  });
  const raws = relabelled(read.raws, target, (label) => names.get(label) ?? label);
  return { ...read, raws, notes: [...read.notes, ...notes] };
}

const relabelled = (raws: readonly Raw[], target: TargetSpec, rename: (label: string) => string): readonly Raw[] =>
  raws.map((raw) => {
    const outcome = target.renamed(raw.outcome, rename);
    return outcome === raw.outcome ? raw : withFields(raw, { outcome });
  });

function chooseColumns(options: DatasetOptions): Columns {
  const { task, text, pair, person } = options;
  const role = targetColumnOf(task);
  const needs = (column: string | undefined, option: string): string => {
    if (column !== undefined) return column;
    throw failureFor('option-invalid', 'columnNeeded', { task, option });
  };
  if (!hasPair(task) && pair !== undefined)
    throw failureFor('option-invalid', responds(task) ? 'contextNotUsed' : 'pairNotUsed', { task });
  return {
    first: text,
    second: hasPair(task) ? needs(pair, 'pair') : null,
    outcome: role === undefined ? text : needs(options[role], role),
    person: person ?? null,
    id: options.id,
  };
}

/**
 * Unifies the spelling of labels. Known labels match in any case. Other labels that differ only in case are merged if `ignoresCase` is set,
 * and otherwise refused.
 * @throws Failure data-invalid.
 */
function unifyLabelSpelling(
  { raws: written, notes }: { readonly raws: readonly Raw[]; readonly notes: readonly DataNote[] },
  target: TargetSpec,
  known: readonly string[] | null,
  { path, reading, ignoresCase = false }: DatasetOptions,
): { readonly raws: readonly Raw[]; readonly notes: readonly DataNote[] } {
  const numbers = new LabelSpelling(known ?? [], numberSpelling);
  const raws = relabelled(written, target, (label) => numbers.of(label));
  const spelling = new LabelSpelling(known ?? []);
  const spelt = relabelled(raws, target, (label) => spelling.of(label));
  const labels = distinctLabels(raws, target).length;
  const others = labels - distinctLabels(spelt, target).length;
  if (others === 0 && known === null) return { raws, notes };
  if (known !== null || ignoresCase) return { raws: spelt, notes };
  if ((reading?.readerVersion ?? Infinity) < 4) return { raws, notes };
  throw failureFor('data-invalid', 'labelsAlike', { name: path, others: String(others), labels: String(labels) });
}

// Keeps the order of the split file, which can be meaningful: the first training rows may form a smaller subset.
function partsByRow(raws: readonly Raw[], split: FixedSplit): Parts<readonly Raw[]> {
  const byRow = new Map(raws.map((raw) => [raw.row, raw]));
  const pick = (rows: readonly number[]): Raw[] =>
    rows.flatMap((row) => {
      const raw = byRow.get(row);
      return raw === undefined ? [] : [raw];
    });
  return { train: pick(split.train), validation: pick(split.validation), test: pick(split.test) };
}

function partitionsByIndex(split: FixedSplit, train: readonly Example[]): TaskDataset['partitions'] {
  const indices = new Map(train.map(({ row }, index) => [row, index]));
  const toIndices = (rows: readonly number[]): number[] => {
    const found = rows.flatMap((row) => {
      const index = indices.get(row);
      return index === undefined ? [] : [index];
    });
    if (found.length > 0) return found;
    throw failureFor('data-empty', 'hospitalWithoutRows');
  };
  return new Map([...split.hospitals].map(([name, parts]) => [name, parts.map(toIndices)]));
}

function strataOf(raws: readonly Raw[], target: TargetSpec): (number | null)[] {
  const numbers = new Map(distinctLabels(raws, target).map((label, number) => [label, number]));
  return raws.map(({ outcome }) => target.numbered(outcome, (label) => numbers.get(label) ?? 0).label);
}

export function mapParts<T, U>(parts: Parts<T>, change: (part: T) => U): Parts<U> {
  return { train: change(parts.train), validation: change(parts.validation), test: change(parts.test) };
}
