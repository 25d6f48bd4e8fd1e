// A table becomes a task's examples: columns chosen, labels numbered, rows divided into train, validation and test.
// Values stay in memory here and go to the tokenizer only; errors and counts name rows and columns, never values.

import { basename } from 'node:path';

import { expectDefined } from '../base/expect.ts';
import { Failure } from '../base/failure.ts';
import { createRandom } from '../base/random.ts';
import type { Masking } from '../protocol/datasets/masking.ts';
import type { Task } from '../protocol/results/run-events.ts';
import { splitByHash } from './by-hash.ts';
import { checkLabels, distinctLabels } from './check-labels.ts';
import { LabelSpelling, numberSpelling } from '../protocol/datasets/label-spelling.ts';
import type { RowTarget, TargetSpec } from '../protocol/tasks/spec.ts';
import { hasLabelSets, hasPair, hasTarget, writes, specOf } from '../protocol/tasks/index.ts';
import { identifierCheckVersion } from './identifiers/identifier-class.ts';
import { sha256OfSource } from './readers/source-digest.ts';
import { readSplit, splitByPerson } from './split.ts';
import type { FixedSplit, Parts } from './split.ts';
import {
  readRows,
  type Columns,
  type Raw,
  type ReadAgain,
  type RowOptions,
  type RowTexts,
  type Watching,
} from './task-rows.ts';
import { noteOf, type DataNote } from '../protocol/words/note-words.ts';
import { amongLabels, rareLabels } from './label-counts.ts';

export type Example = RowTarget & {
  /** Zero-based data row in the file. */
  readonly row: number;
  /** The text; the question of `context` and `generation`. */
  readonly first: string;
  /** The other text of `pair`, the context of `context`; else null. */
  readonly second: string | null;
  /** Whose row it is, as a keyed hash or as the file has it; left out where nothing says so. */
  readonly person?: string;
  /** Of the person or place, where the data has a column for it: results are told for each. */
  readonly group?: string;
};

export type DatasetOptions = RowOptions & {
  /** Column names. `pair` is for `pair` and `context`, `answer` for `generation`, `label` for all the others. */
  readonly text: string;
  readonly pair?: string | undefined;
  readonly label?: string | undefined;
  readonly answer?: string | undefined;
  /** Says whose each row is; left out where nothing does. */
  readonly person?: string | undefined;
  /** All of a person's rows are in one part of a split by ratio. */
  readonly keepsPeople?: boolean;
  /** For DP-SGD: see by-hash.ts. */
  readonly splitsByHash?: boolean | undefined;
  /** A split file or a ratio, see readSplit. */
  readonly split: string;
  /** Label names in the order of their numbers; else those of the split file; else the sorted labels of train. */
  readonly labels?: readonly string[] | undefined;
  /** Labels that differ in case only are one, as most rows spell it. */
  readonly ignoresCase?: boolean;
  /** Nothing is learned from the rows, so they may all have one label. */
  readonly isForEvaluation?: boolean;
  /** The labels are those of a study between hospitals. */
  readonly study?: StudyRows;
};

export type { RowTexts } from './task-rows.ts';

/** Has the last word on which row is in which part. */
export type RowDivider = <Row extends RowTexts>(drawn: Parts<readonly Row[]>) => Parts<readonly Row[]>;

/** What is different where other hospitals have the rest of the rows. */
type StudyRows = {
  /** Labels of the study by what this file has in their place. */
  readonly labelOf: ReadonlyMap<string, string>;
  readonly divide: RowDivider;
};

export type TaskDataset = {
  readonly name: string;
  /** Of the data file; of a folder, of the names and hashes of its files. */
  readonly sha256: string;
  readonly task: Task;
  readonly labels: readonly string[];
  readonly examples: Parts<readonly Example[]>;
  /** Fixed partitions of the split file: indices into `examples.train` by hospital, by name of the partition. */
  readonly partitions: ReadonlyMap<string, readonly (readonly number[])[]>;
  readonly rowsDropped: {
    /** The text, or the answer to learn, was blank. */
    readonly withoutText: number;
    readonly withoutLabel: number;
    /** In no part of the split file. */
    readonly outsideSplit: number;
  };
  /** What was noticed while reading: counts and lines, never a value. */
  readonly notes: readonly DataNote[];
  /** Left out where identifiers were not looked for. */
  readonly masking?: Masking;
  /** Where the examples hold no texts (`mostCharacters`). */
  readonly readAgain?: ReadAgain;
};

/**
 * Reads a task's data. Throws Failure: `option-invalid` for a missing or superfluous column, `data-missing`,
 * `data-invalid`, `data-empty` (no usable row, or none in train), `data-single-class`, `label-unknown`.
 */
export async function loadDataset(options: DatasetOptions, controls: Watching = {}): Promise<TaskDataset> {
  const columns = chooseColumns(options);
  const split = await readSplit(options.split);
  const { keepsPeople = true } = options;
  const { target } = specOf(options.task);
  const given = writes(options.task) ? [] : (options.labels ?? (split.kind === 'fixed' ? split.labels : null));
  const read = renamed(
    await readRows(options, columns, split.kind === 'fixed' ? split : null, controls),
    target,
    options.study,
  );
  const spelt = spellAlike(read, target, given, options.ignoresCase ?? false);
  const { raws, notes } = hasLabelSets(options.task) && given !== null ? amongLabels(spelt, given) : spelt;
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
    throw new Failure(
      'option-invalid',
      `All rows of ${options.path} are of one person, as --person says, so nobody is left to test on. Name the column that tells people apart, or leave out --person.`,
    );
  const parts = options.study?.divide(drawn) ?? drawn;
  if (parts.train.length === 0)
    throw new Failure(
      'data-empty',
      `${options.path} has no usable row to train on. Check the file, columns and split.`,
    );
  const labels =
    given ?? distinctLabels(options.splitsByHash === true || target.kind !== 'class' ? raws : parts.train, target);
  if (!writes(options.task)) await checkLabels(options, parts, labels, given !== null);
  const only = options.study === undefined || target.kind !== 'class' ? [] : distinctLabels(parts.train, target);
  const caution = only.length === 1 && labels.length > 1 ? [await ofOneAnswer(only)] : [];
  const isTrained = hasLabelSets(options.task) && options.isForEvaluation !== true;
  const rare = isTrained ? await rareLabels(parts.train, labels) : [];
  const numbers = new Map(labels.map((label, number) => [label, number]));
  const examples = mapParts(parts, (part) =>
    part.map(({ row, first, second, outcome, person }): Example => ({
      row,
      first,
      second,
      ...target.numbered(outcome, (label) => expectDefined(numbers.get(label), 'label')),
      ...(person === undefined ? {} : { person }),
    })),
  );
  return {
    name: basename(options.path),
    sha256: await sha256OfSource(options.path),
    task: options.task,
    labels,
    examples,
    partitions: split.kind === 'fixed' ? partitionsByIndex(split, examples.train) : new Map(),
    rowsDropped: read.dropped,
    notes: [...notes, ...caution, ...rare, ...givenAway(raws)],
    ...(options.masks && { masking: { style: options.masks, version: identifierCheckVersion } }),
    ...(read.readAgain === null ? {} : { readAgain: read.readAgain }),
  };
}

async function ofOneAnswer(labels: readonly string[]): Promise<DataNote> {
  // It loads what finds names, which takes as long as all else that reads rows.
  const answer = (await import('./readers/tellable.ts')).tellable(labels);
  return noteOf('one-answer', { answer });
}

/** Where most texts are their own answers, no text is read to know it. */
function givenAway(raws: readonly Raw[]): readonly DataNote[] {
  const same = raws.filter(({ first, outcome }) => first !== '' && first.trim() === outcome.trim()).length;
  if (2 * same <= raws.length) return [];
  return [noteOf('text-is-answer', { same, rows: raws.length }, 'Name another column with --text.')];
}

/** Labels as the study calls them, where this file calls them otherwise. */
function renamed<Read extends { readonly raws: readonly Raw[] }>(
  read: Read,
  target: TargetSpec,
  study: StudyRows | undefined,
): Read {
  if (study === undefined || study.labelOf.size === 0) return read;
  const spelling = new LabelSpelling([...study.labelOf.keys()]);
  return { ...read, raws: relabelled(read.raws, target, (label) => study.labelOf.get(spelling.of(label)) ?? label) };
}

const relabelled = (raws: readonly Raw[], target: TargetSpec, rename: (label: string) => string): readonly Raw[] =>
  raws.map((raw) => ({ ...raw, outcome: target.renamed(raw.outcome, rename) }));

function chooseColumns({ task, text, pair, label, answer, person }: DatasetOptions): Columns {
  const needs = (column: string | undefined, option: string): string => {
    if (column !== undefined) return column;
    throw new Failure(
      'option-invalid',
      `The task ${task} needs a column for --${option}. Name it: --${option} COLUMN.`,
    );
  };
  if (!hasPair(task) && pair !== undefined)
    throw new Failure(
      'option-invalid',
      `The task ${task} has no second text. Leave out --pair, or choose --task pair.`,
    );
  return {
    first: text,
    second: hasPair(task) ? needs(pair, 'pair') : null,
    outcome: !hasTarget(task) ? text : writes(task) ? needs(answer, 'answer') : needs(label, 'label'),
    person: person ?? null,
  };
}

/** Labels that are known are meant whatever their case; of others that differ in nothing else, a person decides. */
function spellAlike(
  { raws: written, notes }: { readonly raws: readonly Raw[]; readonly notes: readonly DataNote[] },
  target: TargetSpec,
  known: readonly string[] | null,
  ignoresCase: boolean,
): { readonly raws: readonly Raw[]; readonly notes: readonly DataNote[] } {
  const numbers = new LabelSpelling(known ?? [], numberSpelling);
  const raws = relabelled(written, target, (label) => numbers.of(label));
  const spelling = new LabelSpelling(known ?? []);
  const spelt = relabelled(raws, target, (label) => spelling.of(label));
  const labels = distinctLabels(raws, target).length;
  const others = labels - distinctLabels(spelt, target).length;
  if (others === 0 && known === null) return { raws, notes };
  if (known !== null || ignoresCase) return { raws: spelt, notes };
  const alike = noteOf('answers-alike', { others, answers: labels }, 'With --ignore-case they are one.');
  return { raws, notes: [...notes, alike] };
}

// In the order of the split file: it may mean something (the first rows of train are a smaller set).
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
    throw new Failure(
      'data-empty',
      'A hospital of the split file has no usable row. Give it rows with text and label.',
    );
  };
  return new Map([...split.hospitals].map(([name, parts]) => [name, parts.map(toIndices)]));
}

function strataOf(raws: readonly Raw[], target: TargetSpec): (number | null)[] {
  const numbers = new Map(distinctLabels(raws, target).map((label, number) => [label, number]));
  return raws.map(({ outcome }) => target.numbered(outcome, (label) => numbers.get(label) ?? 0).label);
}

function mapParts<T, U>(parts: Parts<T>, change: (part: T) => U): Parts<U> {
  return { train: change(parts.train), validation: change(parts.validation), test: change(parts.test) };
}
