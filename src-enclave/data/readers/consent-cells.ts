// Reads the cells of one consent column, with the meanings that a steward has confirmed and with proposals for the other values.

import type { CellMeaning, ConsentColumn } from '../../common/schemas/datasets/consent-reading.ts';
import { findDates } from '../../common/schemas/tasks/fields/dates.ts';
import { cellIn } from './column-names.ts';
import { isOptInHeading, meaningProposer, statesRefusal } from './consent-columns.ts';
import { type FileDecision, decidedAt } from './consent-decisions.ts';
import type { SourceRecord } from './source-types.ts';

export type CellOptions = {
  readonly nowMs: number;
  /** True to give new values their proposed meanings. Otherwise a new value is never a consent. */
  readonly acceptsProposal?: boolean | undefined;
  /** Redacts a value that will be shown or stored. */
  readonly redact?: (value: string) => string;
};

type Value = { readonly value: string; readonly meaning: CellMeaning; readonly isNew: boolean; rows: number };

const anyDate = '(date)';
const maxValueLength = 200;
const maxCachedCells = 20_000;
/** A column with more unrecognised values than this may hold names or free text, so they are only counted. */
const maxUnrecognised = 12;

/** pandas writes the code 1 as 1.0. */
const plain = (value: string): string =>
  value
    .normalize('NFKC')
    .trim()
    .toLowerCase()
    .replaceAll(/\s+/g, ' ')
    .replace(/^(-?\d+)[.,]0+$/, '$1');

function withoutDate(cell: string): string {
  const [date] = findDates(cell, null);
  if (date === undefined) return cell.replace(/^(?:19|20)\d\d[01]\d[0-3]\d$/, anyDate);
  return cell.slice(0, date.start) + anyDate + cell.slice(date.end).replace(/^[T ]\d\d?:[\d:.Z+-]+/, '');
}

export class ConsentCells {
  readonly given: ConsentColumn;
  /** The number of decisions whose date is unreadable or in the future. */
  unclearDates = 0;
  readonly hasOptInHeading: boolean;
  readonly #options: CellOptions;
  readonly #confirmed: ReadonlyMap<string, CellMeaning>;
  readonly #propose: (cell: string) => CellMeaning;
  readonly #values = new Map<string, Value>();
  readonly #byCell = new Map<string, Value>();
  readonly #times = new Map<string, number | null>();

  constructor(given: ConsentColumn, options: CellOptions) {
    this.given = given;
    this.hasOptInHeading = isOptInHeading(given.column);
    this.#options = options;
    this.#confirmed = new Map(Object.entries(given.values ?? {}).map(([value, meaning]) => [plain(value), meaning]));
    const propose = meaningProposer(given.column);
    // If the steward has reversed a yes or a no, the column does not work as its heading suggests.
    const isReversed = [...this.#confirmed].some(
      ([value, meaning]) => ['consented', 'refused'].includes(propose(value)) && propose(value) !== meaning,
    );
    this.#propose = isReversed
      ? (cell) => (cell === '' ? 'none' : statesRefusal(cell) ? 'refused' : 'undecided')
      : propose;
  }

  /** True if any row had this column. */
  get isPresent(): boolean {
    return this.#values.size > 0;
  }

  get isOptIn(): boolean {
    return this.hasOptInHeading || Object.values(this.meanings()).includes('consented');
  }

  /** Returns the decisions in a row, or in the rows of a REDCap record. */
  read(rows: readonly SourceRecord['fields'][]): readonly FileDecision[] {
    const { column, dateColumn } = this.given;
    const cells = rows.flatMap((fields) => {
      const cell = cellIn(fields, column)?.trim();
      return cell === undefined ? [] : { cell, fields };
    });
    // REDCap leaves a field empty in the rows of all other forms.
    const filled = cells.filter(({ cell }) => cell !== '');
    return (filled.length > 0 ? filled : cells.slice(0, 1)).flatMap(({ cell, fields }) => {
      const value = this.#byCell.get(cell) ?? this.#valueOf(cell);
      value.rows++;
      if (value.meaning === 'none') return [];
      const ownDate = value.value === anyDate ? cell : '';
      const date = dateColumn === undefined ? ownDate : (cellIn(fields, dateColumn)?.trim() ?? '');
      const atMs = this.#timeOf(date, value.meaning);
      if (atMs === null && date !== '') this.unclearDates++;
      return { decision: value.meaning, atMs };
    });
  }

  /** Returns the values that may be shown, most frequent first, and the number of rows with other values. */
  found(): { readonly values: readonly Readonly<Value>[]; readonly otherRows: number } {
    const all = [...this.#values.values()].toSorted((a, b) => b.rows - a.rows);
    const unrecognised = all.filter(({ value, meaning }) => meaning === 'undecided' && !this.#confirmed.has(value));
    const hidden = new Set(unrecognised.length > maxUnrecognised ? unrecognised : []);
    return {
      values: all.filter((one) => !hidden.has(one)),
      otherRows: [...hidden].reduce((sum, { rows }) => sum + rows, 0),
    };
  }

  /** Returns the meanings to keep. A new value is not among them, so it is reported until somebody confirms it. */
  meanings(): Record<string, CellMeaning> {
    const proposed = this.found().values.flatMap(({ value, meaning, isNew }) =>
      isNew ? [] : [[value, meaning] as const],
    );
    return Object.fromEntries([...this.#confirmed, ...proposed]);
  }

  #timeOf(date: string, decision: FileDecision['decision']): number | null {
    const key = `${decision} ${date}`;
    const atMs = this.#times.get(key) ?? decidedAt(date, decision, this.#options.nowMs);
    if (this.#times.size < maxCachedCells) this.#times.set(key, atMs);
    return atMs;
  }

  #valueOf(cell: string): Value {
    const { redact = (text) => text, acceptsProposal = false } = this.#options;
    const start = cell.slice(0, maxValueLength);
    const value = this.#confirmed.has(plain(cell))
      ? plain(cell)
      : plain(redact(withoutDate(start))).slice(0, maxValueLength);
    const confirmed = this.#confirmed.get(value);
    const proposed = this.#propose(start);
    const isNew = confirmed === undefined && value !== '' && this.given.values !== undefined && !acceptsProposal;
    const meaning = confirmed ?? (isNew && proposed === 'consented' ? 'undecided' : proposed);
    const known = this.#values.get(value) ?? { value, meaning, isNew, rows: 0 };
    this.#values.set(value, known);
    if (this.#byCell.size < maxCachedCells) this.#byCell.set(cell, known);
    return known;
  }
}
