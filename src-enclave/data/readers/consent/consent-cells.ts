// Reads the cells of one consent column, with the meanings that a person has given and those that are filled in for plain values. A value
// that has neither is reported, and counts as undecided meanwhile.

import { sha256Hex } from '../../../common/base/digest.ts';
import { consentHeadingOf, mayStateRefusal } from '../../../common/schemas/datasets/consent-headings.ts';
import {
  type CellMeaning,
  type ConsentColumn,
  type ConsentValue,
  anyDate,
  isNewValue,
  meaningChoices,
  otherValues,
} from '../../../common/schemas/datasets/consent-reading.ts';
import { findDates } from '../../../common/schemas/tasks/fields/dates.ts';
import { sumOf } from '../../../common/base/sums.ts';
import { cellIn } from '../column-names.ts';
import { meaningProposer, plainValue } from './consent-columns.ts';
import { type FileDecision, decidedAt } from './consent-decisions.ts';
import type { SourceRecord } from '../source-types.ts';

export type CellOptions = {
  readonly nowMs: number;
  /** True if the meanings that are filled in need no further confirmation. */
  readonly acceptsProposal?: boolean | undefined;
  /** Redacts a value that will be shown or stored. */
  readonly redact?: (value: string) => string;
};

type Value = {
  readonly value: string;
  readonly meaning: CellMeaning | null;
  readonly mayRefuse: boolean;
  rows: number;
};

const maxValueLength = 200;
const maxCachedCells = 20_000;
/** A column with more unanswered values than this may hold names or free text, so they are only counted. */
const maxUnanswered = 16;

const isCode = (value: string): boolean => /^-?\d+$/.test(value);
const isOtherCode = (value: string): boolean => isCode(value) && value !== '0' && value !== '1';

function withoutDate(cell: string): string {
  const [date] = findDates(cell, null);
  if (date === undefined) return cell.replace(/^(?:19|20)\d\d[01]\d[0-3]\d$/, anyDate);
  return cell.slice(0, date.start) + anyDate + cell.slice(date.end).replace(/^[T ]\d\d?:[\d:.Z+-]+/, '');
}

export class ConsentCells {
  readonly given: ConsentColumn;
  /** The number of decisions whose date is unreadable or in the future. */
  unclearDates = 0;
  /** True if the column records who agreed, so that an empty cell is no consent. */
  readonly isOptIn: boolean;
  readonly #options: CellOptions;
  readonly #group: string | undefined;
  readonly #answers: ReadonlyMap<string, CellMeaning>;
  readonly #propose: ReturnType<typeof meaningProposer>;
  readonly #isContradicted: boolean;
  readonly #meaningOfOthers: CellMeaning | null;
  readonly #values = new Map<string, Value>();
  readonly #byCell = new Map<string, Value>();
  readonly #times = new Map<string, number | null>();
  #unanswered = 0;
  #unansweredRefusals = 0;
  #hasOtherCodes: boolean;

  /** @param group The group heading above the column. */
  constructor(given: ConsentColumn, options: CellOptions, group?: string) {
    this.given = given;
    this.#options = options;
    this.#group = group;
    const answers = Object.entries(given.values ?? {}).map(([value, meaning]) => [plainValue(value), meaning] as const);
    this.#answers = new Map(answers);
    const ofOthers = this.#answers.get(otherValues) ?? null;
    const isAllowed = ofOthers === null || meaningChoices(otherValues, given.column, group).includes(ofOthers);
    this.#meaningOfOthers = isAllowed ? ofOthers : 'undecided';
    const heading = consentHeadingOf(given.column);
    this.isOptIn =
      given.isOptIn === true ||
      heading === 'opt-in' ||
      heading === 'form-status' ||
      [...this.#answers.values()].includes('consented');
    this.#propose = meaningProposer(given.column, group);
    this.#isContradicted = [...this.#answers].some(([value, meaning]) => (this.#propose(value) ?? meaning) !== meaning);
    this.#hasOtherCodes = answers.some(([value]) => this.#isUnknownCode(value));
  }

  /** True if any row had this column. */
  get isPresent(): boolean {
    return this.#values.size > 0;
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
      const decision = value.meaning ?? 'undecided';
      if (decision === 'none') return [];
      const ownDate = value.value === anyDate ? cell : '';
      const date = dateColumn === undefined ? ownDate : (cellIn(fields, dateColumn)?.trim() ?? '');
      const atMs = this.#timeOf(date, decision);
      if (atMs === null && date !== '') this.unclearDates++;
      return { decision, atMs };
    });
  }

  /** Returns the values that may be shown, most frequent first. */
  found(): readonly ConsentValue[] {
    const all = [...this.#values.values()].toSorted((a, b) => b.rows - a.rows);
    const isOther = ({ value, meaning, mayRefuse }: Value) => value === otherValues || (meaning === null && !mayRefuse);
    const hidden = this.#values.has(otherValues) ? all.filter(isOther) : [];
    const listed = all
      .filter((one) => !hidden.includes(one))
      .map(({ value, rows }) => {
        // A code that turned up later may have withdrawn the meaning that was filled in.
        const meaning = this.#meaningOf(value);
        const isKnown = this.given.values === undefined || this.#answers.has(value) || this.#options.acceptsProposal;
        return { value, rows, meaning, isNew: !isKnown && isNewValue(value, meaning) };
      });
    const others = {
      value: otherValues,
      rows: sumOf(hidden.map(({ rows }) => rows)),
      meaning: this.#meaningOfOthers,
      isNew: false,
    };
    const place = { column: this.given.column, ...(this.#group !== undefined && { group: this.#group }) };
    return [...listed, ...(hidden.length > 0 ? [others] : [])].map((one) => ({ ...place, ...one }));
  }

  /** Returns the meanings to keep for later files. */
  meanings(): Record<string, CellMeaning> {
    const found = this.found().flatMap(({ value, meaning }) => (meaning === null ? [] : [[value, meaning] as const]));
    return Object.fromEntries([...this.#answers, ...found]);
  }

  #isUnknownCode(value: string): boolean {
    return isOtherCode(value) && this.#propose(value) === null;
  }

  #meaningOf(value: string): CellMeaning | null {
    const answer = this.#answers.get(value);
    if (answer !== undefined) return answer;
    if (value === '' && this.#answers.size > 0) return 'none';
    // If a person has contradicted a meaning that was filled in, the column does not work as its heading suggests.
    if (this.#isContradicted) return null;
    // Among the codes 1 and 2, the code 1 may as well mean no.
    return isCode(value) && this.#hasOtherCodes ? null : this.#propose(value);
  }

  #timeOf(date: string, decision: FileDecision['decision']): number | null {
    const key = `${decision} ${date}`;
    const atMs = this.#times.get(key) ?? decidedAt(date, decision, this.#options.nowMs);
    if (this.#times.size < maxCachedCells) this.#times.set(key, atMs);
    return atMs;
  }

  /** Returns the name under which a cell is shown and answered. Cells share a name only if they differ in a date alone. */
  #nameOf(cell: string): string {
    const { redact = (text) => text } = this.#options;
    const [start, rest] = [withoutDate(cell.slice(0, maxValueLength)), cell.slice(maxValueLength)];
    const whole = plainValue(start + rest);
    const known = [plainValue(cell), whole].find((one) => this.#answers.has(one) || this.#propose(one) !== null);
    if (known !== undefined) return known;
    const shown = plainValue(redact(start)).slice(0, maxValueLength);
    if (shown === whole) return shown;
    const end = rest === '' ? '' : `… ${plainValue(redact(cell.slice(-maxValueLength))).slice(-60)}`;
    return `${shown}${end} #${sha256Hex(whole).slice(0, 4)}`;
  }

  #valueOf(cell: string): Value {
    const name = this.#nameOf(cell);
    this.#hasOtherCodes ||= this.#isUnknownCode(name);
    const known = this.#values.get(name) ?? this.#newValue(name, cell);
    if (this.#byCell.size < maxCachedCells) this.#byCell.set(cell, known);
    return known;
  }

  #newValue(name: string, cell: string): Value {
    const meaning = name === otherValues ? null : this.#meaningOf(name);
    const mayRefuse = meaning === null && this.#mayRefuse(name, cell);
    const own: Value = { value: name, meaning, mayRefuse, rows: 0 };
    // The listed refusals stop the file, and further ones are listed once those are answered.
    if (mayRefuse && ++this.#unansweredRefusals > maxUnanswered) return own;
    const areOthersNone = this.#meaningOfOthers === 'none';
    const isOther = meaning === null && !mayRefuse && (areOthersNone || ++this.#unanswered > maxUnanswered);
    const others: Value = { ...own, value: otherValues, meaning: areOthersNone ? 'none' : null };
    const known = isOther ? (this.#values.get(otherValues) ?? others) : own;
    this.#values.set(known.value, known);
    return known;
  }

  /** True if a cell needs its own answer. Where the other values let a patient in, so does every remark that mentions consent. */
  #mayRefuse(name: string, cell: string): boolean {
    if ([cell, name.replace(anyDate, '')].some((text) => mayStateRefusal(text, this.given.column))) return true;
    return this.#meaningOfOthers === 'none' && consentHeadingOf(cell) !== null;
  }
}
