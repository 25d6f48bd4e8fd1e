// The plausibility check, which every source passes after its reader, whatever the format and the task. It counts signs of a misread file
// while the rows stream past, and keeps no text. Only strong evidence becomes a doubt (common/schemas/datasets/plausibility.ts), because scripts
// that train on unusual but correct data must keep working. The readers report what only they can see, such as where they split a cell.

import { failureFor, notesPhrase, terminalOr } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { numberSpelling } from '../../common/schemas/datasets/label-spelling.ts';
import { isDoubt } from '../../common/schemas/datasets/plausibility.ts';
import { hasFields, hasLabelSets, specOf, responds, type Task } from '../../common/schemas/tasks/index.ts';
import type { WordCuts } from '../../common/schemas/tasks/spans/span-cell.ts';
import { type NoteCode, noteOf, type CodedNote, type DataNote } from '../../common/i18n/note-messages.ts';
import { ignoredFieldTest } from './ignored-fields.ts';
import { fragmentKind, isValueWord, joinedLabels, loneListNumber } from './label-shapes.ts';
import type { SourceRecord } from '../readers/source-types.ts';
import { UnevenRows } from './uneven-rows.ts';

/** With fewer rows, a share is no evidence. */
const minRows = 10;
const nearlyAll = 0.9;
/** Fragments in a smaller share of the rows are typing errors rather than a misread form. */
const minFragmentShare = 0.1;
/** One or two labels such as "nausea/vomiting" are ordinary names. */
const minJoined = 3;
/** In a larger vocabulary, such as MeSH, it is common for a rare label to consist of two others. */
const smallVocabulary = 100;
/** The number of distinct labels that are counted, which bounds the memory. */
const maxLabels = 5000;
/** A label is quoted only if this many rows have it, because a rarer one may be a piece of a letter. */
const minRowsToQuote = 3;
const maxQuoted = 5;

/** A number or a date, as in a column of IDs. */
const oneNumber = /^\s*\d[\d.,:/-]*(?: \d\d:[\d:.]+)?\s*$/;
/** A printed list or object with one entry, such as `['lung']`. As a class it has an odd name, but it is still one class. */
const oneEntry = /^[[{][^,]*["'][\]}]+$/;
/** What joins the parts of an ordinary name, as in "lung cancer", "L5-S1" or "amlodipine/valsartan". */
const nameJoiner = /^(?:[ /+&_:>→\p{Pd}]+| (?:and|und) )$/u;
/** The start of a prompt in the chat template of ChatML, Llama 2 and Mistral, Llama 3, Gemma, or Phi and Zephyr. */
const templateStart =
  /^(?:⟦user⟧|\s|<s>|<bos>|<\|begin_of_text\|>){0,9}(?:\[INST\]|<start_of_turn>|<\|(?:im_start|start_header_id|system|user)\|>)/u;
const letter = /\p{L}/u;
const emptyCell = /^\s*(?:\[\s*\]|\{\s*\}|false|falsch|no|nein|n|0(?:\.0+)?)?\s*$/i;

type CheckedRow = { readonly first: string; readonly second: string | null; readonly outcome: string };

type CheckOptions = {
  /** The columns with the texts and the target. */
  readonly used?: readonly (string | null)[];
  /** The labels that the user or a study named, which are right however they look. */
  readonly known?: readonly string[] | undefined;
};

const finding = (code: NoteCode, isStrong: boolean, args: CodedNote['args']): DataNote =>
  noteOf(code, { ...args, evidence: isStrong ? 'strong' : 'weak' });

/** True for several codes or measurements. A time, a number with a decimal comma and token numbers (1 2 3) are not a series. */
function isSeries(text: string): boolean {
  const [first, second] = text.match(/\d[\d./-]*/g) ?? [];
  return second !== undefined && Number(second) !== Number(first) + 1 && !/\d:\d\d|^\s*-?[\d.]+,\d+\s*$/.test(text);
}

export class PlausibilityCheck {
  readonly #task: Task;
  readonly #known: ReadonlySet<string>;
  readonly #matters: (column: string) => boolean;
  /** For each column, whether it matters and has not had a value yet. */
  readonly #watched = new Map<string, boolean>();
  readonly #ignored: string[] = [];
  readonly #labels = new Map<string, { rows: number; readonly fragment: ReturnType<typeof fragmentKind> }>();
  readonly #counts = {
    rows: 0,
    withSeveral: 0,
    withFragment: 0,
    withSyntax: 0,
    withoutWords: 0,
    oneNumber: 0,
    series: 0,
    withRepeat: 0,
    templated: 0,
  };
  /** The first line from which each label was split. It is null for a quoted entry of a list, which is delimited exactly. */
  readonly #splitAt = new Map<string, number | null>();
  readonly #uneven = new UnevenRows();
  readonly #spans = { rows: 0, count: 0, isShifted: false };

  constructor(task: Task, { used = [], known = [] }: CheckOptions = {}) {
    this.#task = task;
    this.#known = new Set(known);
    this.#matters = ignoredFieldTest(
      task,
      used.filter((name) => name !== null),
    );
  }

  /** Counts a usable row. */
  add({ first, second, outcome }: CheckedRow): void {
    const counts = this.#counts;
    counts.rows++;
    if (responds(this.#task) && templateStart.test(first)) counts.templated++;
    const wordless = [first, second].find((text) => text !== null && !letter.test(text) && text.trim() !== '');
    if (wordless !== undefined && wordless !== null) {
      counts.withoutWords++;
      if (isSeries(wordless)) counts.series++;
      else if (oneNumber.test(wordless)) counts.oneNumber++;
    }
    // The labels of a form are the names of its columns, and its cells are checked against their types when they are read.
    const fragments = (hasFields(this.#task) ? [] : specOf(this.#task).target.labelsIn(outcome)).map((label) => {
      const seen = this.#labels.get(label) ?? { rows: 0, fragment: this.#fragmentOf(label) };
      if (seen.rows++ === 0 && this.#labels.size < maxLabels) this.#labels.set(label, seen);
      return seen.fragment;
    });
    if (fragments.length > 1) counts.withSeveral++;
    if (fragments.some((kind) => kind !== null)) counts.withFragment++;
    if (fragments.includes('syntax')) counts.withSyntax++;
  }

  #fragmentOf(label: string): ReturnType<typeof fragmentKind> {
    const isClass = specOf(this.#task).target.kind === 'class';
    if (this.#known.has(label) || (isClass && oneEntry.test(label))) return null;
    const kind = fragmentKind(label);
    // A class is never split, so a closing bracket inside its name, as in "Grade 2) mild", does not end a list.
    return isClass && kind !== null && fragmentKind(label.replace(') ', ' ')) === null ? 'stray' : kind;
  }

  /**
   * Records the labels into which a cell was split.
   * @param list The cell if it is a list in brackets, and otherwise ''.
   */
  addSplit(labels: readonly string[], list: string, line: number): void {
    for (const label of labels) {
      const earlier = this.#splitAt.get(label);
      if (earlier === null || (earlier === undefined && this.#splitAt.size >= maxLabels)) continue;
      const isQuoted = list.includes(`"${label}"`) || list.includes(`'${label}'`);
      this.#splitAt.set(label, isQuoted ? null : (earlier ?? line));
    }
  }

  /** Counts a row whose empty label cells are read as negatives, so that a lost or doubled delimiter would change its labels. */
  addLabelRow(record: SourceRecord, columns: readonly string[], labels: readonly string[]): void {
    if (new Set(labels).size < labels.length) this.#counts.withRepeat++;
    this.#uneven.add(record, columns, labels);
  }

  /** Counts the spans of a row. Once most rows cut words, the counts are kept, because later rows may come from another tool. */
  addSpans({ spans, unconfirmed }: WordCuts): void {
    const seen = this.#spans;
    if (spans === 0 || seen.isShifted) return;
    seen.rows++;
    if (2 * unconfirmed >= spans) seen.count++;
    seen.isShifted = seen.count >= minRows && 2 * seen.count > seen.rows;
  }

  /** Looks at all cells of a record, including those that the task does not use. */
  addFields(fields: ReadonlyMap<string, string>): void {
    for (const [column, cell] of fields) if (this.#isWatched(column) && !emptyCell.test(cell)) this.addColumn(column);
  }

  /** Records that a column of the source has values. */
  addColumn(column: string): void {
    if (!this.#isWatched(column)) return;
    this.#watched.set(column, false);
    this.#ignored.push(column);
  }

  #isWatched(column: string): boolean {
    const known = this.#watched.get(column);
    if (known !== undefined) return known;
    const matters = this.#matters(column);
    this.#watched.set(column, matters);
    return matters;
  }

  /** Returns a note for each sign of a misreading. */
  async notes(): Promise<readonly DataNote[]> {
    const ignored =
      this.#ignored.length === 0 ? [] : [{ count: this.#ignored.length, columns: this.#ignored.join(', ') }];
    return [
      ...this.#textNotes(),
      ...this.#positionNotes(),
      ...this.#codingNotes(),
      ...(await this.#fragmentNotes()),
      ...(await this.#joinedNotes()),
      ...(await this.#constantNotes()),
      ...ignored.map((args) => finding('fields-ignored', false, args)),
      ...this.#promptNotes(),
    ];
  }

  #textNotes(): readonly DataNote[] {
    const { rows, withoutWords: count, oneNumber: single, series } = this.#counts;
    if (rows < minRows || 2 * count <= rows) return [];
    // A text may be a series of codes, unless entities are to be found in it.
    const unexplained = specOf(this.#task).target.kind === 'spans' ? count : count - series;
    // A prompt may be a calculation or a series of values, but not just an ID.
    const suspect = responds(this.#task) ? single : unexplained;
    return [finding('texts-numbers', suspect >= nearlyAll * rows, { count, rows })];
  }

  #promptNotes(): readonly DataNote[] {
    const { rows, templated: count } = this.#counts;
    const hasContext = responds(this.#task) && this.#ignored.some((name) => name === 'context' || name === 'input');
    return [
      ...(count === 0 ? [] : [finding('prompts-templated', 2 * count > rows, { count, rows })]),
      ...(hasContext ? [noteOf('context-unused', {}, 'Use --task chat without --text and --answer.')] : []),
    ];
  }

  #positionNotes(): readonly DataNote[] {
    const { isShifted, ...cuts } = this.#spans;
    if (isShifted) return [finding('spans-shifted', true, cuts)];
    const line = this.#uneven.firstMovedLine((label) => (this.#labels.get(label)?.rows ?? 0) > 1);
    return line === null ? [] : [finding('labels-moved', true, { line })];
  }

  /** Registries use 1 for yes and 2 for no, and also the reverse. The note states the rule of `findingLabel`. */
  #codingNotes(): readonly DataNote[] {
    const classes = new Set([...this.#labels.keys()].map(numberSpelling));
    const isCoded = classes.size === 2 && classes.has('1') && classes.has('2');
    return isCoded && specOf(this.#task).target.kind === 'class' ? [finding('labels-one-two', false, {})] : [];
  }

  /** Returns a note that names the first line from which one of these labels was split, if there is one. */
  #splitNote(code: NoteCode, labels: readonly string[], isStrong = true): DataNote | null {
    const lines = labels.flatMap((label) => this.#splitAt.get(label) ?? []);
    return lines.length === 0 ? null : finding(code, isStrong, { line: Math.min(...lines) });
  }

  async #fragmentNotes(): Promise<readonly DataNote[]> {
    const { rows, withFragment: count, withSyntax } = this.#counts;
    if (count === 0) {
      const lone = loneListNumber([...this.#labels.keys()]).filter((label) => !this.#known.has(label));
      const stray = this.#splitNote('label-stray', lone);
      return stray === null ? [] : [stray];
    }
    const fragments = [...this.#labels].flatMap(([label, seen]) => (seen.fragment === null ? [] : [label]));
    const isStrong = rows >= minRows && withSyntax >= minFragmentShare * rows;
    const doubt = isStrong ? null : this.#splitNote('label-stray', fragments);
    return [doubt ?? finding('labels-fragments', isStrong, { count, rows, labels: await this.#quoted(fragments) })];
  }

  async #joinedNotes(): Promise<readonly DataNote[]> {
    const found = joinedLabels([...this.#labels.keys(), ...this.#known]).filter(({ label }) => !this.#known.has(label));
    const joined = found.filter(({ by }) => by !== '').map(({ label }) => label);
    const [count, all] = [joined.length, this.#labels.size];
    const { rows, withSeveral } = this.#counts;
    const isRare = (label: string): boolean => all <= smallVocabulary && this.#labels.get(label)?.rows === 1;
    // Where other cells were split, only a usual separator, a range as R writes it (1:3) or a single occurrence suggests a damaged list.
    // A single label that reads as a compound name is accepted, unless most labels are compounds.
    const suspects = found
      .filter(
        ({ label, by }) =>
          withSeveral === 0 ||
          /[#,]/.test(by) ||
          /^\d+:\d+$/.test(label) ||
          (isRare(label) && (!nameJoiner.test(by) || 2 * count > all)),
      )
      .map(({ label }) => label);
    // In a single-label task, a combination may be a class of its own. In a multi-label task, the evidence is that no cell was split.
    const isCommon = count >= minJoined && 10 * count >= all;
    const isStrong = isCommon && hasLabelSets(this.#task) && rows >= minRows && withSeveral === 0 && 4 * count >= all;
    const doubt = isStrong ? null : this.#splitNote('label-joined', suspects);
    if (doubt !== null) return [doubt];
    if (isCommon) return [finding('labels-joined', isStrong, { count, all, labels: await this.#quoted(joined) })];
    const warning = this.#splitNote('label-joined', joined.filter(isRare), false);
    return warning === null ? [] : [warning];
  }

  async #constantNotes(): Promise<readonly DataNote[]> {
    const { rows } = this.#counts;
    const { kind } = specOf(this.#task).target;
    if (rows < minRows || kind === 'spans' || this.#labels.size < 2) return [];
    // One class is expected to dominate if the finding is rare.
    const fewest = (kind === 'class' ? 0.995 : nearlyAll) * rows;
    const common = [...this.#labels].filter(([, seen]) => seen.rows >= fewest).map(([label]) => label);
    if (common.length === 0) return [];
    // Beside other numbers, 0 and 1 are the numbers of labels, unless rows repeat them as they would repeat the values of a vector.
    const areValues =
      this.#labels.size <= 3 && ([...this.#labels.keys()].every(isValueWord) || 10 * this.#counts.withRepeat > rows);
    const isValue = (label: string): boolean => isValueWord(label) && (letter.test(label) || areValues);
    const isStrong = kind === 'labels' && common.some((label) => isValue(label) && !this.#known.has(label));
    return [finding('labels-everywhere', isStrong, { count: common.length, labels: await this.#quoted(common) })];
  }

  /** Lists the most frequent of these labels, as far as they are safe to show. */
  async #quoted(labels: readonly string[]): Promise<string> {
    // Imported lazily because it loads the identifier detectors.
    const { isSafeToQuote } = await import('../readers/safe-to-quote.ts');
    const rowsOf = (label: string): number => this.#labels.get(label)?.rows ?? 0;
    const shown = labels
      .toSorted((a, b) => rowsOf(b) - rowsOf(a))
      .slice(0, maxQuoted)
      .filter((label) => rowsOf(label) >= minRowsToQuote && isSafeToQuote(label));
    return [...shown.map((label) => `“${label}”`), ...(shown.length < labels.length ? ['…'] : [])].join(', ');
  }
}

/**
 * Stops the work on a file if the check has doubts about it that the user has not answered.
 * @param remedy Tells the user how to confirm the reading.
 * @throws Failure data-invalid.
 */
export function expectPlausible(
  { name, notes }: { readonly name: string; readonly notes: readonly DataNote[] },
  isConfirmed: boolean | undefined,
  remedy = 'add --confirm-reading',
): void {
  const doubts = notes.filter(isDoubt);
  if (doubts.length === 0 || isConfirmed === true) return;
  throw failureFor('data-invalid', 'misread', {
    name,
    doubts: notesPhrase(doubts),
    remedy: terminalOr(remedy, sentence('failures.confirmReading')),
  });
}
