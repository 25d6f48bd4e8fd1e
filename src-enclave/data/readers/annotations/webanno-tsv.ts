// Parses WebAnno TSV 3.x, as specified in the appendix "WebAnno TSV 3.3 File format" of INCEpTION's user guide. The header declares layers
// and their features, each of which has a column. Each sentence has its text in #Text= lines and then a line for each token or sub-token,
// with offsets in UTF-16 units. "|" separates stacked annotations, and "[N]" identifies an annotation that covers several tokens.

import type { Phrase } from '../../../common/base/failure.ts';
import { sentence } from '../../../common/i18n/message.ts';
import { lineFailure } from '../source-failure.ts';
import { isLinguistic, type AnnotatedDocument, type Mark, type Passage } from './annotated-document.ts';

/** `columns` has the feature of each column. It is empty for the placeholder of a layer without features, and null for links. */
type Layer = { readonly type: string; readonly isSpan: boolean; readonly columns: readonly (string | null)[] };
type OpenMark = Omit<Mark, 'end'> & { end: number };
type OpenPassage = { readonly line: number; text: string; readonly marks: OpenMark[] };
type Value = { readonly value: string | null; readonly id: string | undefined };

const controls: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r', f: '\f', b: '\b' };

/** Versions up to 3.1 also escape characters as Java does. */
const unescaped = (text: string): string =>
  text.replaceAll(/\\(u[\dA-Fa-f]{4}|.)/gs, (_, sign: string) =>
    sign.length > 1 ? String.fromCharCode(Number.parseInt(sign.slice(1), 16)) : (controls[sign] ?? sign),
  );

function layerOf(line: string): Layer | null {
  const [, kind, declared] = /^#T_(SP|CH|RL)=(\S.*)$/.exec(line.trimEnd()) ?? [];
  if (declared === undefined) return null;
  const [type = '', ...features] = declared.split('|');
  // A slot feature has two columns: its roles, and then its targets.
  const isLink = (at: number): boolean => [features[at], features[at - 1]].some((name) => name?.startsWith('ROLE_'));
  const columns = features.map((name, at) => (isLink(at) ? null : name));
  return { type, isSpan: kind === 'SP', columns: columns.length === 0 ? [''] : columns };
}

/** Parses the stacked values of a cell. Null if the cell is malformed. */
function valuesOf(cell: string): readonly Value[] | null {
  if (cell === '_') return [];
  const pattern = /((?:\\.|[^\\|;[\]])+)(?:\[(\d+)\])?(?:\|(?!$)|$)/y;
  const values: Value[] = [];
  while (pattern.lastIndex < cell.length) {
    const [, written, id] = pattern.exec(cell) ?? [];
    if (written === undefined || /^[_*]./.test(written)) return null;
    values.push({ value: written === '*' || written === '_' ? null : unescaped(written), id });
  }
  return values.length === 0 ? null : values;
}

class TsvParser {
  readonly passages: OpenPassage[] = [];
  relations = 0;
  linguistic = 0;
  readonly #name: string;
  readonly #layers: Layer[] = [];
  /** The annotations that have an ID, with the passage in which each was last seen. */
  readonly #identified = new Map<string, { readonly mark: OpenMark; readonly passage: OpenPassage }>();
  #line = 0;
  #hasTokens = false;
  /** What must be added to an offset of the current sentence to get its position in the passage. */
  #shift = 0;
  /** The position in the passage up to which tokens were read. */
  #covered = 0;

  constructor(name: string) {
    this.#name = name;
  }

  read(line: string, number: number): void {
    this.#line = number;
    const layer = this.passages.length === 0 ? layerOf(line) : null;
    if (layer !== null) this.#layers.push(layer);
    else if (line.startsWith('#Text=')) this.#addText(unescaped(line.slice(6)));
    else if (line.trim() !== '' && !/^#(?:FORMAT=WebAnno TSV 3[.\d]*\s*$|Sentence\.id=)/.test(line))
      this.#addToken(line);
  }

  endSentence(): void {
    if ((this.passages.at(-1)?.text.slice(this.#covered) ?? '').trim() !== '')
      this.#refuse(sentence('failures.webannoTokens'));
  }

  #refuse(wrong: Phrase): never {
    throw lineFailure(this.#name, this.#line, sentence('failures.webanno', { problem: wrong }));
  }

  #addText(text: string): void {
    const last = this.passages.at(-1);
    if (last !== undefined && !this.#hasTokens) last.text += `\n${text}`;
    else {
      this.endSentence();
      this.passages.push({ line: this.#line, text, marks: [] });
      [this.#hasTokens, this.#covered] = [false, 0];
    }
  }

  #addToken(line: string): void {
    const [, part, from, to, token, rest = ''] =
      /^\d+-\d+(\.\d+)?\t(\d+)-(\d+)\t([^\t]*)(?:\t(.*))?$/s.exec(line) ?? [];
    const text = this.passages.at(-1)?.text;
    if (token === undefined || text === undefined) this.#refuse(sentence('failures.webannoLine'));
    if (!this.#hasTokens) this.#shift = text.length - text.trimStart().length - Number(from);
    this.#hasTokens = true;
    const [start, end] = [Number(from) + this.#shift, Number(to) + this.#shift];
    const isInPlace = start >= 0 && end <= text.length && [token, unescaped(token)].includes(text.slice(start, end));
    if (!isInPlace || text.slice(this.#covered, start).trim() !== '') this.#refuse(sentence('failures.webannoOffsets'));
    if (part === undefined) this.#covered = end;
    const cells = rest.replace(/\t$/, '').split('\t');
    const width = this.#layers.reduce((sum, { columns }) => sum + columns.length, 0);
    if (width === 0 ? !/^_?\t?$/.test(rest) : cells.length !== width) this.#refuse(sentence('failures.webannoColumns'));
    for (const layer of this.#layers)
      this.#addMarks(layer, cells.splice(0, layer.columns.length), Number(from), Number(to));
  }

  #addMarks({ type, isSpan, columns }: Layer, cells: readonly string[], from: number, to: number): void {
    if (cells.every((cell) => cell === '_')) return;
    if (!isSpan) {
      this.relations += (cells.at(-1) ?? '').split('|').length;
      return;
    }
    const stacks = columns.flatMap((feature, at) => {
      const cell = cells[at] ?? '';
      if (feature === null) {
        if (columns[at + 1] !== null) this.relations += cell.match(/\d+-\d+/g)?.length ?? 0;
        return [];
      }
      const values = valuesOf(cell);
      if (values === null || (feature === '' && values.some(({ value }) => value !== null)))
        this.#refuse(sentence('failures.webannoMalformed'));
      return values.length === 0 ? [] : [{ feature, values }];
    });
    const stacked = stacks[0]?.values ?? [{ value: null, id: /\[(\d+)\]$/.exec(cells[0] ?? '')?.[1] }];
    if (stacks.some(({ values }) => values.length !== stacked.length))
      this.#refuse(sentence('failures.webannoFeatures'));
    for (const [at, { id }] of stacked.entries()) {
      const features = new Map<string, string>();
      for (const { feature, values } of stacks) {
        const value = values[at]?.value ?? null;
        if (value !== null) features.set(feature, value);
      }
      if (isLinguistic(type)) this.linguistic++;
      else this.#addMark(type, id, features, from, to);
    }
  }

  #addMark(type: string, id: string | undefined, features: Mark['features'], from: number, to: number): void {
    const passage = this.passages.at(-1);
    if (passage === undefined) return;
    const key = `${type} ${id} ${[...features].join()}`;
    const earlier = id === undefined ? undefined : this.#identified.get(key);
    const [start, end] = [from + this.#shift, to + this.#shift];
    if (earlier?.passage === passage) {
      if (passage.text.slice(earlier.mark.end, start).trim() !== '')
        this.#refuse(sentence('failures.webannoInterrupted'));
      earlier.mark.end = Math.max(earlier.mark.end, end);
    } else if (
      earlier !== undefined &&
      earlier.passage === this.passages.at(-2) &&
      (earlier.passage.text.slice(earlier.mark.end) + passage.text.slice(0, start)).trim() === ''
    ) {
      this.#join(earlier.passage, passage);
      earlier.mark.end = to + this.#shift;
    } else {
      const mark = { layer: type.slice(type.lastIndexOf('.') + 1), features, start, end };
      passage.marks.push(mark);
      if (id !== undefined) this.#identified.set(key, { mark, passage });
    }
  }

  /** Appends the current sentence to the one before it, because an annotation covers both. */
  #join(before: OpenPassage, current: OpenPassage): void {
    const length = before.text.length + 1;
    before.text += ` ${current.text}`;
    for (const mark of current.marks)
      before.marks.push(Object.assign(mark, { start: mark.start + length, end: mark.end + length }));
    for (const [key, { mark, passage }] of this.#identified)
      if (passage === current) this.#identified.set(key, { mark, passage: before });
    this.passages.pop();
    this.#shift += length;
    this.#covered += length;
  }
}

/**
 * Returns a passage for each sentence. Sentences that share an annotation become one passage.
 * @throws Failure data-invalid.
 */
export function parseWebAnnoTsv(content: string, name: string): AnnotatedDocument {
  const parser = new TsvParser(name);
  for (const [index, line] of content.split(/\r\n?|\n/).entries()) parser.read(line, index + 1);
  parser.endSentence();
  const passages: readonly Passage[] = parser.passages;
  return { passages, relations: parser.relations, linguistic: parser.linguistic };
}
