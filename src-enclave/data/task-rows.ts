// The rows of a source as a task needs them: the text, a second one, and what is to be learned. Many texts are not held but read
// again when they are needed: a run keeps their tokens only.

import { basename } from 'node:path';

import { Failure } from '../base/failure.ts';
import { createRandom } from '../base/random.ts';
import { formatIn } from '../protocol/words/number-format.ts';
import type { MaskStyle } from '../protocol/datasets/masking.ts';
import type { DataNote } from '../protocol/words/note-words.ts';
import type { Task } from '../protocol/results/run-events.ts';
import { hasOffsets, writes, specOf, hasLabelSets } from '../protocol/tasks/index.ts';
import type { Masked } from './identifiers/mask-text.ts';
import { findColumn } from './readers/column-names.ts';
import { readRecords } from './readers/read-records.ts';
import type { ReadControls, ReadOptions } from './readers/source-types.ts';
import { RowDraw } from './row-draw.ts';
import { RowOutcomes } from './row-outcomes.ts';
import type { FixedSplit } from './split.ts';
import { noteOf } from '../protocol/words/note-words.ts';
import { readLabelSets, type LabelTable } from './label-sets.ts';

const { count } = formatIn('en');

export type RowTexts = { readonly row: number; readonly first: string; readonly second: string | null };
/** `person`: whose row it is, where the source says so. */
export type Raw = RowTexts & { readonly outcome: string; readonly person?: string };
/** Names as they were asked for. */
export type Columns = {
  readonly first: string;
  readonly second: string | null;
  readonly outcome: string;
  readonly person: string | null;
};

export type Watching = Pick<ReadControls, 'signal' | 'onProgress'>;

export type RowOptions = {
  /** A file or a folder, as an import takes them. */
  readonly path: string;
  /** How it is read, where that is not to be found out. */
  readonly reading?: Pick<ReadOptions, 'encoding' | 'sheet' | 'hiddenRows'>;
  readonly task: Task;
  /** Of a task with several labels for each row, where they are not beside the texts. */
  readonly labelTable?: LabelTable | undefined;
  readonly seed: number;
  /** Names, dates and numbers of people are masked in this style, as an import masks them where nobody decides otherwise. */
  readonly masks?: MaskStyle | null;
  /** So many rows, drawn at random by the seed where there are more; for a split by ratio. Null: all. */
  readonly mostRows?: number | null;
  /** Of all texts together; where there are more, the rows have none, and `readAgain` gives them. Default: all are held. */
  readonly mostCharacters?: number;
};

/** Reads the source once more, and gives each row with its texts, in order. */
export type ReadAgain = (controls?: Watching) => AsyncIterable<Raw>;

export type ReadRows = {
  readonly raws: readonly Raw[];
  readonly dropped: { readonly withoutText: number; readonly withoutLabel: number; readonly outsideSplit: number };
  readonly notes: readonly DataNote[];
  /** Null where the rows hold their texts. */
  readonly readAgain: ReadAgain | null;
};

/** Throws Failure `data-missing`, `data-invalid`, `data-empty`, and `option-invalid` for a column that is not there. */
export async function readRows(
  options: RowOptions,
  columns: Columns,
  split: FixedSplit | null,
  controls: Watching,
): Promise<ReadRows> {
  const { path, task, masks = null, mostRows = null, seed, mostCharacters = Infinity } = options;
  const wanted = split === null ? null : new Set([split.train, split.validation, split.test].flat());
  const draw = new RowDraw<Raw>(split === null ? mostRows : null, createRandom(seed, 'rows'));
  const dropped = { withoutText: 0, withoutLabel: 0, outsideSplit: 0 };
  const notes: DataNote[] = [];
  const hasAnswers = writes(task);
  // Its lists of names and terms take as long to load as all else that reads rows.
  const mask = masks && (await import('./identifiers/default-masked.ts')).editedAs.bind(null, { style: masks });
  const masked = (raw: Raw): Raw => (mask === null ? raw : maskedBy(raw, mask, task));
  const bare = (raw: Raw): Raw => ({
    ...raw,
    first: '',
    second: raw.second === null ? null : '',
    // Offsets count in the text as it is read again.
    outcome: hasAnswers ? '' : (hasOffsets(task) ? masked(raw) : raw).outcome,
  });
  let [last, characters, isHeld] = [-1, 0, true];
  for await (const raw of rawsOf(options, columns, controls, notes)) {
    const { row, first, second, outcome } = raw;
    last = row;
    if (wanted !== null && !wanted.has(row)) dropped.outsideSplit++;
    else if (first.trim() === '' || (hasAnswers && outcome.trim() === '')) dropped.withoutText++;
    else if (outcome.trim() === '') dropped.withoutLabel++;
    else if (!isHeld) draw.add(bare(raw));
    else {
      draw.add(raw);
      characters += first.length + (second?.length ?? 0) + outcome.length;
      // Of rows that are drawn, few are held.
      if (mostRows !== null || characters <= mostCharacters) continue;
      isHeld = false;
      draw.replace(bare);
    }
  }
  if (wanted !== null && [...wanted].some((number) => number > last))
    throw new Failure(
      'data-invalid',
      `The split names rows beyond the last of ${path}, which is row ${last} counted from 0. Use the split of this file.`,
    );
  const { withoutText, withoutLabel } = dropped;
  if (withoutText + withoutLabel > 0 && draw.seen === 0) {
    const why =
      withoutText > 0 && withoutLabel > 0
        ? `text and label never occur in the same row: "${columns.first}" is empty in ${count(withoutText)} rows, and "${columns.outcome}" in the other ${count(withoutLabel)}`
        : `${withoutLabel > 0 ? `"${columns.outcome}"` : `"${columns.first}"${hasAnswers ? ` or "${columns.outcome}"` : ''}`} is empty in all rows`;
    throw new Failure(
      'data-empty',
      [`${path} has no usable row: ${why}.`, ...notes.map(({ message }) => message)].join(' '),
    );
  }
  if (withoutText + withoutLabel > 0)
    notes.push(
      noteOf('rows-incomplete', {
        left: withoutText + withoutLabel,
        rows: last + 1,
        withoutText,
        withoutAnswer: withoutLabel,
      }),
    );
  const drawn = draw.rows;
  if (drawn.length < draw.seen) notes.push(noteOf('rows-drawn', { drawn: drawn.length, rows: draw.seen }));
  const readAgain = async function* again(watching: Watching = {}): AsyncGenerator<Raw, void, void> {
    for await (const raw of rawsOf(options, columns, watching, [])) yield masked(raw);
  };
  return { raws: isHeld ? drawn.map(masked) : drawn, dropped, notes, readAgain: isHeld ? null : readAgain };
}

async function* rawsOf(
  { path, reading = {}, task, labelTable: table }: RowOptions,
  columns: Columns,
  controls: Watching,
  notes: DataNote[],
): AsyncGenerator<Raw, void, void> {
  const asked = [columns.first, columns.second, columns.outcome, columns.person].filter((name) => name !== null);
  const columnOf = new ColumnFinder(basename(path), asked);
  const onFinish: ReadControls['onFinish'] = (summary) => notes.push(...summary.sourceNotes, ...summary.notes);
  const outcomes = new RowOutcomes(specOf(task).target);
  const options = { ...reading, named: asked, isVerbatim: hasOffsets(task) };
  const sets = { name: columns.outcome, columns: [columns.outcome], table };
  const records = hasLabelSets(task)
    ? readLabelSets(path, options, { ...controls, onFinish }, sets, notes)
    : readRecords(path, options, { ...controls, onFinish });
  for await (const record of records) {
    const { fields, row } = record;
    const field = (name: string): string => fields.get(columnOf.find(name, fields)) ?? '';
    const outcome = field(columns.outcome);
    const person = columns.person === null ? '' : field(columns.person).trim();
    if (columnOf.hasSearchedLong) await columnOf.end();
    yield {
      row,
      first: field(columns.first),
      second: columns.second === null ? null : field(columns.second),
      outcome: outcomes.of(outcome, field(columns.first), record),
      ...(person === '' ? {} : { person }),
    };
  }
  await columnOf.end();
  notes.push(...outcomes.notes);
}

/** Labels are names of classes, and stay. */
function maskedBy({ first, second, outcome, ...rest }: Raw, mask: (text: string) => Masked, task: Task): Raw {
  const { text, edits } = mask(first);
  return {
    ...rest,
    first: text,
    second: second === null ? null : mask(second).text,
    outcome: writes(task) ? mask(outcome).text : (specOf(task).target.offsets?.moved(outcome, edits) ?? outcome),
  };
}

/** The columns of a source by the names that a person typed. Objects may lack some; a column that none has is missing. */
export class ColumnFinder {
  readonly #source: string;
  readonly #missing: Set<string>;
  readonly #found = new Map<string, string>();
  readonly #names = new Set<string>();
  #rows = 0;

  constructor(source: string, asked: readonly string[]) {
    this.#source = source;
    this.#missing = new Set(asked);
  }

  /** Through many rows, and one is still missing. */
  get hasSearchedLong(): boolean {
    return this.#rows > 1000;
  }

  find(asked: string, fields: ReadonlyMap<string, string>): string {
    const known = this.#found.get(asked);
    if (known !== undefined) return known;
    for (const name of fields.keys()) this.#names.add(name);
    const name = findColumn(fields.keys(), asked);
    if (name === undefined) {
      this.#rows++;
      return asked;
    }
    this.#found.set(asked, name);
    this.#missing.delete(asked);
    return name;
  }

  /** Throws Failure `option-invalid`. */
  async end(): Promise<void> {
    const [missing] = this.#missing;
    if (missing === undefined) return;
    const names = [...this.#names];
    if (names.every((name) => /^column \d+$/.test(name)))
      throw new Failure(
        'option-invalid',
        `The first line of ${this.#source} looks like data, not names, so there is no column "${missing}". ` +
          `Put a line with the names above it, or name the columns by their number: column 1 to column ${names.length}.`,
      );
    const { tellable } = await import('./readers/tellable.ts');
    throw new Failure(
      'option-invalid',
      `${this.#source} has no column "${missing}". The columns there are: ${tellable(names)}.`,
    );
  }
}
