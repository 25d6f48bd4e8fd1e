// Recognises the form of a multi-label source's label columns from a sample, and reads each record's labels in that form. A column holds
// lists of labels, multi-hot vectors, or answers for the one label that the column is named after. A value is never given a guessed meaning.

import { Failure, type Phrase } from '../../common/base/failure.ts';
import { failureFor, inEnglish, sentenceOf, terminalOr } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { labelOf } from '../../common/schemas/datasets/label-spelling.ts';
import {
  areCommaSeparated,
  areHashSeparated,
  bracketedList,
  labelsInCell,
  listsOf,
  positionNames,
  vectorLength,
  withBitsApart,
} from '../../common/schemas/tasks/multi-label/label-lists.ts';
import {
  meaningsFor,
  valueKey,
  type LabelValues,
  type ValueMeaning,
  type ValueQuestion,
} from '../../common/schemas/tasks/multi-label/label-values.ts';
import { hasListSyntax } from '../../common/schemas/tasks/multi-label/list-syntax.ts';
import { noteOf, type DataNote } from '../../common/i18n/note-messages.ts';
import type { PlausibilityCheck } from './plausibility.ts';
import type { NumberedRecord, ReadOptions } from '../readers/source-types.ts';

/** What the user or a model says about the labels. */
export type LabelHints = {
  readonly values?: LabelValues | undefined;
  /** The names for the positions of multi-hot vectors. */
  readonly names?: readonly string[] | undefined;
  /** The labels that are expected. They are accepted however they look. */
  readonly known?: readonly string[] | undefined;
};

/** The trimmed cells of each label column in the sampled rows, with '' for an empty cell. */
export type LabelSample = ReadonlyMap<string, readonly string[]>;

type Reading = Pick<ReadOptions, 'readerVersion' | 'isEmptyUnknown'> & {
  /** True for a table with one row for each label of a text. */
  readonly isLong: boolean;
};

const yes = /^(?:1|x|✓|y|yes|t|true|checked|pos|positive?|present|j|ja|wahr|positiv|vorhanden|oui|s[ií])$/;
const no = /^(?:0|-|n|no|f|false|unchecked|neg|negative?|absent|nein|falsch|negativ|non)$/;
/** Common answers besides yes and no. They show that a column holds answers, but their meaning is always asked for. */
const otherAnswer =
  /^(?:-\d+|2|9|99|[u?+]|n\/?a|nan|unk(?:nown)?|unsure|uncertain|unclear|maybe|possible|probable|suspected|equivocal|not \w+|mild|moderate|severe|unbekannt|unklar|fraglich|verdacht|k\.? ?a\.?|leicht|schwer)$/;
/** R and pandas write a missing list as one of these words. */
const missingList = /^(?:NA|NaN|nan|<NA>)$/;
const isYesOrNo = (value: string): boolean => yes.test(value) || no.test(value);
const isAnswer = (value: string): boolean => isYesOrNo(value) || otherAnswer.test(value);
/** Matches an entry of a list that names a label and answers for it: `asthma=1`, `gout: no`. */
const namedAnswer = /^(?<name>[^=:]*[^\s<>=:]) ?[=:] ?(?<value>[^=:]+)$/;
/** True if a cell shows that its file has a way to say that no label applies, other than an empty cell. */
const canSayNone = (cell: string): boolean =>
  bracketedList(cell)?.length === 0 || no.test(valueKey(cell)) || /^(?:none|keine?)$/i.test(cell);
const isCodeOrList = (value: string): boolean => /\p{L}\d|\d{3}|[;|\n[{#]/u.test(value);
/** The maximum number of distinct values in a column of answers. */
const maxAnswers = 12;

type Column = { readonly name: string; readonly keys: readonly string[]; readonly values: readonly string[] };

const mostlyYesOrNo = ({ keys }: Column): boolean =>
  2 * keys.filter(isYesOrNo).length > keys.filter((key) => key !== '').length;

/** True if two columns often have the same value in one row. A row's columns of codes never list a code twice. */
function oftenAgree(one: Column, other: Column): boolean {
  const both = one.keys.flatMap((key, row) => (key !== '' && other.keys[row] ? [key === other.keys[row]] : []));
  return 5 * both.filter(Boolean).length > Math.max(5, both.length);
}

/** Returns the names of the columns that hold answers rather than labels. */
function answerColumns(columns: readonly Column[], known: readonly string[], isLong: boolean): ReadonlySet<string> {
  const expected = new Set(known.map(valueKey));
  const [only] = columns;
  if (only !== undefined && columns.length === 1) {
    const { values } = only;
    const isCoded =
      !isLong && values.every(isAnswer) && values.some(isYesOrNo) && !values.every((one) => expected.has(one));
    return new Set(values.length > 0 && (values.every(isYesOrNo) || isCoded) ? [only.name] : []);
  }
  const few = columns.filter(({ values }) => values.length <= maxAnswers && !values.every(isCodeOrList));
  // Columns such as dx1, dx2 and dx3 may hold label numbers or letters, which look like answers.
  const areNumbered = new Set(columns.map(({ name }) => name.replace(/\d+$/, ''))).size === 1;
  const looksCoded = ({ values }: Column): boolean =>
    values.length <= 6 &&
    (areNumbered
      ? values.every(isAnswer)
      : 2 * values.filter((one) => isAnswer(one) || /^\d$/.test(one)).length >= values.length);
  const isNumberList = areNumbered && new Set(columns.flatMap(({ values }) => values)).size > 3;
  const certain = columns.filter(
    (column) =>
      mostlyYesOrNo(column) ||
      (few.includes(column) &&
        ((!isNumberList && looksCoded(column)) || few.some((other) => other !== column && oftenAgree(column, other)))),
  );
  const isSibling = (column: Column): boolean =>
    certain.some(({ name }) => name.slice(0, 3) === column.name.slice(0, 3)) ||
    (certain.length > 0 && column.values.some(isAnswer));
  const empty = certain.length === 0 ? [] : columns.filter(({ values }) => values.length === 0);
  return new Set([...certain, ...few.filter(isSibling), ...empty].map(({ name }) => name));
}

/** A column's labels in one record, or null if the row is to be left out. */
type CellReader = (cell: string, record: NumberedRecord) => readonly string[] | null;
type Asked = { rows: number; readonly written: string; readonly place: Phrase; readonly isOpen: boolean };

const placeOf = ({ line, file }: NumberedRecord): Phrase =>
  sentence('failures.lineOf', { line: String(line), name: file });

/** The failure for values whose meaning is unknown. An import asks its questions instead of showing its message. */
export class OpenValues extends Failure {
  readonly questions: readonly ValueQuestion[];

  constructor(said: Phrase, questions: readonly ValueQuestion[]) {
    super('data-invalid', inEnglish(said), { sentence: sentenceOf(said) });
    this.questions = questions;
  }
}

export class LabelColumns {
  readonly notes: DataNote[] = [];
  /** True once a value with an unknown meaning was read. The rest of the source is then read only to find the other such values. */
  hasOpenValues = false;
  readonly #hints: LabelHints;
  readonly #readers: readonly (readonly [column: string, read: CellReader])[];
  readonly #asked = new Map<string, Map<string, Asked>>();
  readonly #check: PlausibilityCheck | undefined;
  readonly #isCurrentReader: boolean;
  /** True if the file has its own way to say that no label applies. A row with only empty cells has then not been coded. */
  #statesNone: boolean;
  readonly #emptyMeansNone: boolean;

  /** @throws Failure data-invalid, option-invalid. */
  constructor(sample: LabelSample, hints: LabelHints, reading: Reading, check?: PlausibilityCheck) {
    const { isLong, readerVersion = Infinity, isEmptyUnknown } = reading;
    this.#isCurrentReader = readerVersion >= 4;
    this.#emptyMeansNone = isEmptyUnknown === false || !this.#isCurrentReader;
    this.#statesNone = [...sample.values()].some((cells) => [...new Set(cells)].some(canSayNone));
    this.#hints = hints;
    this.#check = check;
    const columns = [...sample].map(([name, cells]): Column => {
      const keyOf = new Map([...new Set(cells)].map((cell) => [cell, valueKey(cell)]));
      const values = [...new Set(keyOf.values())].filter((key) => key !== '');
      return { name, keys: cells.map((cell) => keyOf.get(cell) ?? ''), values };
    });
    const answered = answerColumns(columns, hints.known ?? [], isLong);
    const coded = columns.filter(({ name }) => answered.has(name)).flatMap(({ values }) => values);
    this.#readers = columns.map(({ name, values }) => {
      const { own, shared } = meaningsFor(hints.values ?? {}, name);
      const isExplained = values.length > 0 && values.every((one) => own.has(one) || shared.has(one) || isYesOrNo(one));
      if (!answered.has(name) && !isExplained) return [name, this.#listReader(name, sample)];
      const read = this.#answerReader(name, values, coded);
      const label = labelOf(name);
      return [name, (cell, record) => read(cell, label, record)];
    });
  }

  get columns(): readonly string[] {
    return this.#readers.map(([column]) => column);
  }

  /**
   * Returns a record's labels, or null if the row is to be left out.
   * @throws Failure data-invalid.
   */
  of(record: NumberedRecord): readonly string[] | null {
    if (this.#statesNone && !this.#emptyMeansNone && this.emptyIn(record).length === this.#readers.length) return null;
    const lists = this.#readers.map(([column, read]) => read((record.fields.get(column) ?? '').trim(), record));
    return lists.every((list) => list !== null) ? lists.flat() : null;
  }

  /** Returns the label columns in which a record has no value. */
  emptyIn({ fields }: NumberedRecord): readonly string[] {
    return this.columns.filter((column) => (fields.get(column) ?? '').trim().replace(missingList, '') === '');
  }

  /**
   * Returns the values that the user has explained, once all records are read.
   * @throws Failure data-invalid, which is `OpenValues` if the user can say what the values mean.
   */
  async finish(): Promise<readonly ValueQuestion[]> {
    const asked = [...this.#asked].flatMap(([column, values]) =>
      [...values.values()].map((one) => ({ ...one, column })),
    );
    const questions = asked.map(({ column, written: value, rows }) => ({ column, value, rows }));
    const open = asked.filter(({ isOpen }) => isOpen);
    const [first] = open.toSorted((a, b) => Number(isYesOrNo(a.written)) - Number(isYesOrNo(b.written)));
    if (first === undefined) return questions;
    const { isSafeToQuote } = await import('../readers/safe-to-quote.ts');
    const unsafe = open.find(({ written }) => !isSafeToQuote(written));
    if (unsafe !== undefined) throw notAnAnswer(unsafe.place, unsafe.column);
    const template = [...new Set(open.map(({ written }) => `${written}=…`))].join();
    throw new OpenValues(
      sentence('failures.openValues', { place: first.place, column: first.column, template: terminalOr(template) }),
      questions,
    );
  }

  /**
   * Returns a function that interprets one answer about a label.
   * @param values The distinct values of this column. `coded` holds those of all columns of answers.
   */
  #answerReader(column: string, values: readonly string[], coded: readonly string[]) {
    const { own, shared } = meaningsFor(this.#hints.values ?? {}, column);
    // Where 2 occurs, 1 may mean yes or no. A column of only 0 and 1 keeps its usual meaning next to such columns.
    const hasTwo = coded.includes('2') || shared.has('2') || own.has('2');
    const isBinary = values.includes('0') && !values.includes('2');
    const asked = new Map<string, Asked>();
    this.#asked.set(column, asked);
    const meanings = new Map<string, readonly [ValueMeaning | undefined, Asked | undefined]>();
    const resolve = (cell: string, record: NumberedRecord) => {
      const key = valueKey(cell);
      const isUsual = key === '' || (isYesOrNo(key) && (key !== '1' || !hasTwo || isBinary));
      const given = own.get(key) ?? (key === '1' && hasTwo && isBinary ? undefined : shared.get(key));
      if (isUsual) return [given ?? (yes.test(key) ? 'yes' : 'no'), undefined] as const;
      const written = /^-?\d+$/.test(key) ? key : labelOf(cell);
      const question = asked.get(key) ?? { rows: 0, written, place: placeOf(record), isOpen: given === undefined };
      if (asked.set(key, question).size > maxAnswers && given === undefined) throw notAnAnswer(placeOf(record), column);
      return [given, question] as const;
    };
    return (cell: string, label: string, record: NumberedRecord): readonly string[] | null => {
      const resolved = meanings.get(cell) ?? resolve(cell, record);
      meanings.set(cell, resolved);
      const [meaning, question] = resolved;
      if (question !== undefined) question.rows++;
      if (meaning === undefined) this.hasOpenValues = true;
      if (meaning === 'skip') return null;
      return meaning === 'yes' ? [label] : meaning === 'label' ? [labelOf(cell)] : [];
    };
  }

  #listReader(column: string, sample: LabelSample): CellReader {
    const cells = [...new Set(sample.get(column))].filter((cell) => cell !== '');
    // If there are several columns of codes, commas are not treated as separators.
    const hasCommas = sample.size === 1 && areCommaSeparated(cells);
    const hasHashes = areHashSeparated(cells);
    const plain = cells.filter((cell) => bracketedList(cell) === null);
    const isMissing = (cell: string): boolean =>
      plain.length < cells.length && (missingList.test(cell) || (cell === 'None' && plain.length === 1));
    const lists = listsOf(cells.filter((cell) => !isMissing(cell)));
    const length = vectorLength(lists);
    if (length !== null) {
      this.#statesNone = true;
      const read = this.#vectorReader(column, length, lists, sample.size > 1);
      return (cell, record) =>
        cell === '' || isMissing(cell) ? [] : read(withBitsApart(labelsInCell(cell, true)), record);
    }
    const entries = lists.flat();
    if (
      entries.length > lists.length &&
      entries.every((entry) => /^(?:[01]|0?\.\d+|1\.0+|[\d.]+e[+-]\d+)$/.test(entry)) &&
      entries.some((entry) => entry.length > 1)
    )
      throw failureFor('data-invalid', 'scoreLists', { column });
    if (hasCommas) this.notes.push(noteOf('labels-commas', { column }));
    const readAnswers = this.#namedAnswerReader(column, entries);
    return (cell, record) => {
      if (cell === '' || isMissing(cell)) return [];
      const labels = labelsInCell(cell, hasCommas, hasHashes);
      const isList = bracketedList(cell) !== null;
      const isDamaged =
        !isList && (hasListSyntax(cell) || (/^\[.*\]$|^\{.*\}$/s.test(cell) && !/^\[[^[\]]+\].*\[/.test(cell)));
      if (isDamaged) throw failureFor('data-invalid', 'damagedList', { place: placeOf(record), column });
      this.#check?.addSplit(labels, isList ? cell : '', record.line);
      return readAnswers === null ? labels : readAnswers(labels, record);
    };
  }

  /** Returns a reader for lists such as `asthma=1;gout=0`, or null if the entries are plain labels. */
  #namedAnswerReader(column: string, entries: readonly string[]) {
    const partsOf = (entry: string) =>
      this.#hints.known?.includes(entry) ? undefined : namedAnswer.exec(entry)?.groups;
    const values = [...new Set(entries.flatMap((entry) => partsOf(entry)?.['value'] ?? []).map(valueKey))];
    if (!this.#isCurrentReader || !values.some(isYesOrNo)) return null;
    this.#statesNone ||= values.some((value) => no.test(value));
    const read = this.#answerReader(column, values, values);
    return (list: readonly string[], record: NumberedRecord): readonly string[] | null => {
      const labels = list.map((entry) => {
        const { name, value } = partsOf(entry) ?? {};
        if (name === undefined || value === undefined) return [entry];
        // A value that the user has declared to be a label keeps its name: `ECOG=2`.
        return read(value, name, record)?.map((label) => (label === name ? name : entry)) ?? null;
      });
      return labels.every((one) => one !== null) ? labels.flat() : null;
    };
  }

  #vectorReader(column: string, length: number, lists: readonly (readonly string[])[], isOneOfSeveral: boolean) {
    const places = positionNames(length).map((name) => (isOneOfSeveral ? `${column}_${name}` : name));
    const { names: given } = this.#hints;
    const names =
      given === undefined || isOneOfSeveral || given.every((name) => places.includes(name)) ? places : given;
    if (names.length !== length)
      throw failureFor('option-invalid', 'vectorNames', {
        column,
        positions: String(length),
        names: String(names.length),
      });
    const shown = `${names.slice(0, 20).join(', ')}${length > 20 ? ', …' : ''}`;
    this.notes.push(noteOf('labels-vectors', { column, positions: length, labels: shown }));
    const values = [...new Set(lists.flatMap(withBitsApart).map(valueKey))];
    const read = this.#answerReader(column, values, values);
    return (entries: readonly string[], record: NumberedRecord): readonly string[] | null => {
      if (entries.length !== length && entries.length > 0)
        throw failureFor('data-invalid', 'vectorLength', { place: placeOf(record), positions: String(length), column });
      const labels = entries.map((entry, at) => read(entry, names[at] ?? '', record));
      return labels.every((list) => list !== null) ? labels.flat() : null;
    };
  }
}

const notAnAnswer = (place: Phrase, column: string): Failure =>
  failureFor('data-invalid', 'notYesOrNo', { place, column });
