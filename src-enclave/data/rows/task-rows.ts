// Reads the rows of a source as a task needs them: the text, an optional second text, and the target. The texts of a large dataset are not
// held in memory but read again when needed, since a run keeps only their tokens.

import { basename } from 'node:path';

import { failureFor, failureWith, notesPhrase } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { createRandom } from '../../common/base/random.ts';
import type { Masking, MaskStyle } from '../../common/schemas/datasets/masking.ts';
import { noteOf, type DataNote } from '../../common/i18n/note-messages.ts';
import type { Task } from '../../common/schemas/results/run-events.ts';
import { hasOffsets, isGenerative, specOf, hasLabelSets } from '../../common/schemas/tasks/index.ts';
import { mapInParallel } from '../../common/base/parallel/in-parallel.ts';
import { redactJob } from './redact-job.ts';
import { responseColumn } from '../readers/tables/chat-marks.ts';
import { findColumn } from '../readers/column-names.ts';
import { identifiersToRedact, type OwnIdentifier } from '../readers/own-identifiers.ts';
import { readRecords } from '../readers/read-records.ts';
import { RowStore } from '../../security/storage/row-store.ts';
import type { ReadControls, ReadOptions } from '../readers/source-types.ts';
import { unredactableTexts } from '../identifiers/unredactable-texts.ts';
import { expectRedactable } from './plain/redactable.ts';
import { PlausibilityCheck } from './plausibility.ts';
import { RowReservoir } from './row-draw.ts';
import { RowOutcomes } from './row-outcomes.ts';
import type { FixedSplit } from './split.ts';
import type { LabelHints } from './label-columns.ts';
import { readLabelSets, type LabelTable } from './label-sets.ts';
import { readFilledForms, type TableForm } from '../forms/read-form.ts';
import { maskingFor } from '../../common/schemas/tasks/fields/form.ts';

export type RowTexts = { readonly row: number; readonly first: string; readonly second: string | null };
/** A row before its labels are numbered. `person` identifies whose row it is, if the source says so. */
export type Raw = RowTexts & { readonly outcome: string; readonly person?: string; readonly id?: string };
/** A row before its redaction, with the identifiers in its other cells. */
type Unredacted = Raw & { readonly own?: readonly OwnIdentifier[] };
/** The column names as the user gave them. */
export type Columns = {
  readonly first: string;
  readonly second: string | null;
  readonly outcome: string;
  readonly person: string | null;
  readonly id?: string | undefined;
};

export type Watching = Pick<ReadControls, 'signal' | 'onProgress'>;

export type RowOptions = {
  /** The path of a file or a folder, in any format that an import accepts. */
  readonly path: string;
  /** Read options that override automatic detection. */
  readonly reading?: Pick<
    ReadOptions,
    'encoding' | 'sheet' | 'hiddenRows' | 'readerVersion' | 'fileTable' | 'fileColumn' | 'isEmptyUnknown' | 'skips'
  >;
  readonly task: Task;
  /** For a multi-label task, a second table with the labels. Absent if they are in the same table as the texts. */
  readonly labelTable?: LabelTable | undefined;
  /** For a multi-label task, what is known about the form of the labels. */
  readonly labelHints?: LabelHints | undefined;
  /** For structured extraction, the form whose fields are read from their columns. */
  readonly tableForm?: TableForm | undefined;
  readonly seed: number;
  /** If set, identifiers are redacted in this style, with the same default policy as in an import. */
  readonly masks?: MaskStyle | null;
  /** The decisions that replace that policy, for a model that was trained on an imported dataset. */
  readonly maskActions?: Masking['actions'];
  /** True to leave out texts in a language that the identifier check does not cover, and to refuse a file with many of them. */
  readonly checksLanguage?: boolean;
  /** False for a run that began before a row's own identifier columns were redacted from its texts. */
  readonly masksOwnIdentifiers?: boolean | undefined;
  /** The maximum number of rows for a split by ratio. If there are more, a seeded random sample is drawn. Null for all rows. */
  readonly mostRows?: number | null;
  /**
   * The maximum total length of the texts held in memory. Beyond it the rows have empty texts, and `readAgain` provides them. Unlimited by
   * default.
   */
  readonly maxCharacters?: number;
  /** True to keep rows without a text or a label, which another row of the patient may supply. */
  readonly keepsIncomplete?: boolean;
  /** If set, only this many rows are read from the start of the source. */
  readonly firstRows?: number;
  /** The labels that the user or a study named. */
  readonly labels?: readonly string[] | undefined;
};

/** Reads the source again and yields each row with its texts, in order. */
export type ReadAgain = (controls?: Watching) => AsyncIterable<Raw>;

export type ReadRows = {
  readonly raws: readonly Raw[];
  readonly dropped: { readonly withoutText: number; readonly withoutLabel: number; readonly outsideSplit: number };
  readonly notes: readonly DataNote[];
  /** Null if the rows hold their texts. */
  readonly readAgain: ReadAgain | null;
};

/**
 * Reads the usable rows of a source.
 * @throws Failure data-missing, data-invalid, data-empty, or option-invalid if a column does not exist.
 */
export async function readRows(
  options: RowOptions,
  columns: Columns,
  split: FixedSplit | null,
  controls: Watching,
): Promise<ReadRows> {
  const { path, task, masks = null, maskActions: actions, mostRows = null, seed, maxCharacters = Infinity } = options;
  const wanted = split === null ? null : new Set([split.train, split.validation, split.test].flat());
  const draw = new RowReservoir<Unredacted>(split === null ? mostRows : null, createRandom(seed, 'rows'));
  const dropped = { withoutText: 0, withoutLabel: 0, outsideSplit: 0 };
  const notes: DataNote[] = [];
  const hasAnswers = isGenerative(task);
  const redaction = masks && { masking: maskingFor(options.tableForm?.form, { style: masks, actions }), task };
  const redactor = redaction && hasOffsets(task) ? await redactJob.open(redaction) : null;
  async function* masked(
    items: readonly Unredacted[] | AsyncIterable<Unredacted>,
    { signal }: Watching,
  ): AsyncGenerator<Raw, void, void> {
    if (redaction === null) return yield* items;
    for await (const [{ own: _own, ...raw }, texts] of mapInParallel(redactJob, redaction, {
      items,
      inputOf: (one) => one,
      signal,
    }))
      yield { ...raw, ...texts };
  }
  const bare = ({ own = [], ...raw }: Unredacted): Raw => ({
    ...raw,
    first: '',
    second: raw.second === null ? null : '',
    // Span offsets must refer to the redacted text that `readAgain` will yield.
    outcome: hasAnswers ? '' : (redactor?.each({ ...raw, own }) ?? raw).outcome,
  });
  const store = new RowStore<Unredacted>(['first', 'second', 'own', ...(hasAnswers ? (['outcome'] as const) : [])]);
  let [last, characters, isHeld] = [-1, 0, true];
  const unredactable = options.checksLanguage === true ? await unredactableTexts() : null;
  let skipped = -1;
  const skips: ReadOptions['skips'] = (record, row) => {
    if (options.reading?.skips?.(record, row) !== true) return false;
    skipped = row;
    return true;
  };
  const check = new PlausibilityCheck(task, {
    used: [columns.first, columns.second, columns.outcome],
    known: options.labelHints?.known ?? options.labels,
  });
  for await (const raw of rawsOf(
    { ...options, reading: { ...options.reading, skips } },
    columns,
    controls,
    notes,
    check,
  )) {
    const { row, first, second, outcome } = raw;
    if (row >= (options.firstRows ?? Infinity)) break;
    last = row;
    if (unredactable?.leavesOut(row, [first, second, hasAnswers ? outcome : null])) continue;
    if (first.trim() !== '' && outcome.trim() !== '' && wanted?.has(row) !== false) check.add(raw);
    if (wanted !== null && !wanted.has(row)) dropped.outsideSplit++;
    else if (options.keepsIncomplete) draw.add(store.keep(raw));
    else if (first.trim() === '' || (hasAnswers && outcome.trim() === '')) dropped.withoutText++;
    else if (outcome.trim() === '') dropped.withoutLabel++;
    else if (!isHeld) draw.add(bare(raw));
    else {
      draw.add(mostRows === null ? store.keep(raw) : raw);
      characters += first.length + (second?.length ?? 0) + outcome.length;
      // When rows are sampled, only a few are held, so the limit does not apply.
      if (mostRows !== null || characters <= maxCharacters) continue;
      isHeld = false;
      draw.replace(bare);
    }
  }
  last = Math.max(last, skipped);
  if (wanted !== null && [...wanted].some((number) => number > last))
    throw failureFor('data-invalid', 'splitBeyondRows', { name: path, last: String(last) });
  const { withoutText, withoutLabel } = dropped;
  if (draw.seen + withoutText + withoutLabel === 0 && skipped >= 0)
    throw failureFor('data-empty', 'allRefused', { name: basename(path) });
  if (unredactable !== null) await expectRedactable(unredactable.languages, path);
  const findings = await check.notes();
  if (withoutText + withoutLabel > 0 && draw.seen === 0) {
    const text = sentence('failures.quoted', { text: columns.first });
    const outcome = options.tableForm
      ? sentence('failures.theForm')
      : sentence('failures.quoted', { text: columns.outcome });
    const column =
      withoutLabel > 0 ? outcome : hasAnswers ? sentence('failures.either', { one: text, other: outcome }) : text;
    const why =
      withoutText > 0 && withoutLabel > 0
        ? sentence('failures.neverTogether', { text, withoutText, outcome, withoutLabel })
        : sentence('failures.alwaysEmpty', { column });
    const [first, all] = [sentence('failures.noUsableRows', { name: path, why }), [...notes, ...findings]];
    throw failureWith(
      'data-empty',
      all.length === 0 ? first : sentence('failures.both', { first, second: notesPhrase(all) }),
    );
  }
  // `loadForms` has its own note on forms that are not filled in.
  if (withoutText > 0 || (withoutLabel > 0 && !options.tableForm))
    notes.push(
      noteOf('rows-incomplete', {
        left: withoutText + withoutLabel,
        rows: last + 1,
        withoutText,
        withoutAnswer: withoutLabel,
      }),
    );
  notes.push(...findings, ...(unredactable?.notes() ?? []));
  const drawn = draw.rows;
  if (drawn.length < draw.seen) notes.push(noteOf('rows-drawn', { drawn: drawn.length, rows: draw.seen }));
  const readAgain = (watching: Watching = {}) => masked(rawsOf(options, columns, watching, []), watching);
  if (!isHeld) return { raws: drawn, dropped, notes, readAgain };
  const raws: Raw[] = [];
  for await (const raw of masked(drawn, controls)) raws.push(store.keep(raw));
  return { raws, dropped, notes, readAgain: null };
}

async function* rawsOf(
  { path, reading = {}, task, labelTable: table, labelHints, tableForm, masks, masksOwnIdentifiers = true }: RowOptions,
  columns: Columns,
  controls: Watching,
  notes: DataNote[],
  check?: PlausibilityCheck,
): AsyncGenerator<Unredacted, void, void> {
  const asked = [columns.first, columns.second, columns.outcome, columns.person, columns.id].filter(
    (name) => typeof name === 'string',
  );
  const learned = [columns.first, columns.second, columns.outcome].filter((name) => name !== null);
  const columnOf = new ColumnFinder(basename(path), asked);
  const onFinish: ReadControls['onFinish'] = (summary) => notes.push(...summary.sourceNotes, ...summary.notes);
  const outcomes = new RowOutcomes(specOf(task).target, check);
  const options = {
    ...reading,
    named: asked,
    listsIdentifiers: Boolean(masks) && masksOwnIdentifiers,
    isVerbatim: hasOffsets(task),
    response: responseColumn(task, columns.outcome),
    codes: specOf(task).target.kind === 'class' ? [columns.outcome] : [],
  };
  const sets = { ...labelHints, name: columns.outcome, columns: [columns.outcome], table, check };
  const records = hasLabelSets(task)
    ? readLabelSets(path, options, { ...controls, onFinish }, sets, notes)
    : tableForm
      ? readFilledForms(path, options, { ...controls, onFinish }, tableForm, notes)
      : readRecords(path, options, { ...controls, onFinish });
  let hasRows = false;
  for await (const record of records) {
    hasRows = true;
    const { fields, row } = record;
    check?.addFields(fields);
    const field = (name: string): string => fields.get(columnOf.find(name, fields)) ?? '';
    const outcome = field(columns.outcome);
    const person = columns.person === null ? '' : field(columns.person).trim();
    const id = columns.id === undefined ? {} : { id: field(columns.id) };
    if (columnOf.hasSearchedLong) await columnOf.end();
    const raw = {
      row,
      first: field(columns.first),
      second: columns.second === null ? null : field(columns.second),
      outcome: outcomes.of(outcome, field(columns.first), record),
      ...(person === '' ? {} : { person }),
      ...id,
    };
    yield record.identifiers
      ? {
          ...raw,
          own: identifiersToRedact(
            record.identifiers,
            learned.map((name) => columnOf.found(name)),
            person,
          ),
        }
      : raw;
  }
  if (hasRows) await columnOf.end();
  notes.push(...outcomes.notes);
}

/** Resolves the column names that a user typed. Individual JSON rows may lack a column, so it counts as missing only if no row has it. */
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

  /** True once the lookup of a column has failed more than a thousand times. */
  get hasSearchedLong(): boolean {
    return this.#rows > 1000;
  }

  /** Returns the column that `find` has found for a name, or null. */
  found(asked: string): string | null {
    return this.#found.get(asked) ?? null;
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

  /** @throws Failure option-invalid if a requested column was not found. */
  async end(): Promise<void> {
    const [missing] = this.#missing;
    if (missing === undefined) return;
    const names = [...this.#names];
    if (names.every((name) => /^column \d+$/.test(name)))
      throw failureFor('option-invalid', 'noHeader', {
        name: this.#source,
        column: missing,
        last: String(names.length),
      });
    const { listIfSafe } = await import('../readers/safe-to-quote.ts');
    throw failureFor('option-invalid', 'columnMissing', {
      name: this.#source,
      column: missing,
      columns: listIfSafe(names),
    });
  }
}
