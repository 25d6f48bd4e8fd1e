// Reads a clinical note as a list of statements, each with its heading. As in medspaCy's sectionizer, a heading applies until the next one.
// These rules are part of the adapter format: assets/export/note_statements.py is the same reader in Python, and a change after a release
// needs new values of `Reading.statements`. docs/methods.md#how-notes-are-read describes them.

import { endsWithAnswer, itemsOf, maxHeadingLength } from './answers.ts';
import { denials, verdictSentence, verdictWord } from './cues.ts';
import { linesOf, listMarker, type Line } from './lines.ts';
import { isHeadingWord, sentencesOf } from './sentences.ts';
import { endsWithColon, lengthOf, textOf, type Word } from './words.ts';
import { recordSeparator } from '../base/record-separator.ts';
import { remembering } from '../base/remembering.ts';

export type Statement = {
  /** The offsets of its sentence in the note, in UTF-16 code units. The items of a check list on one line share them. */
  readonly start: number;
  readonly end: number;
  /** The heading without its colon, or an empty string. */
  readonly heading: string;
  /** The statement without line breaks, list marker and final full stop. */
  readonly text: string;
};

/** `line` holds the title, and `first` is the first line under it. */
type Section = { readonly title: Statement; readonly line: Line; first: Line | null };

const notePattern = new RegExp(`[^${recordSeparator}]+`, 'g');
const maxTitleWords = 6;
const labelPattern = /^((?:[^ :：☐☒]{1,30} ){0,5}[^ :：☐☒]{1,30}) ?[:：] /u;

export const withHeading = ({ heading, text }: Pick<Statement, 'heading' | 'text'>): string =>
  heading === '' ? text : `${heading}: ${text}`;

const hasContent = (text: string): boolean => /[\p{L}\p{N}]/u.test(text);
const hasDenial = (text: string): boolean => text.split(' ').some((word) => denials.has(word.toLowerCase()));
const isKnownHeading = (text: string): boolean => text.split(' ').every(isHeadingWord);

function statementOf(words: readonly Word[]): Statement {
  const text = textOf(words)
    .replace(listMarker, '')
    .replace(/ ?[.。]$/, '');
  return { start: words[0]?.start ?? 0, end: words.at(-1)?.end ?? 0, heading: '', text };
}

/** Returns the words before the colon in a sentence such as "Impression: pneumonia", or an empty string. */
function labelOf(text: string): string {
  const [, label = ''] = labelPattern.exec(text) ?? [];
  if (label === '') return '';
  const [item = ''] = itemsOf(text);
  const isQuestion = endsWithAnswer(item) && item.indexOf(':') === item.lastIndexOf(':');
  return isQuestion ? '' : label;
}

/** Returns true if a line without a colon is a heading, by its words or by its layout. */
function isTitle(line: Line, next: Line | undefined): boolean {
  const text = textOf(line.words).replace(listMarker, '');
  if (next === undefined || line.words.length > maxTitleWords || /[.,:：?|☐☒]/.test(text) || !hasContent(text))
    return false;
  if (isKnownHeading(text)) return true;
  if (line.isItem || hasDenial(text)) return false;
  const following = textOf(next.words);
  const isInCapitals = text === text.toUpperCase() && /\p{Lu}{7}/u.test(text) && following !== following.toUpperCase();
  return isInCapitals || (next.isItem && next.gap === 0 && next.indent >= line.indent);
}

/** Returns true if a line still belongs to a section. Besides the next heading, the end of its list or paragraph ends a section. */
function isWithin({ line: title, first }: Section, line: Line, text: string): boolean {
  const isNested = line.isItem || line.indent > title.indent;
  if (!line.isItem && isKnownHeading(labelPattern.exec(text)?.[1] ?? '')) return false;
  if (first === null) return true;
  if (first.indent > title.indent) return line.indent > title.indent;
  if (first.isItem) return isNested;
  return line.gap <= first.gap && (isNested || labelOf(text) === '');
}

/** Gives the sentences of one line their headings. A label applies until the next one, unless it names a finding that is dismissed. */
function* headed(sentences: readonly Statement[], section: string): Generator<Statement> {
  let carried = section;
  for (const sentence of sentences) {
    const label = labelOf(sentence.text);
    const rest = label === '' ? sentence.text : sentence.text.replace(labelPattern, '');
    const own = isKnownHeading(label) ? label : withHeading({ heading: section, text: label });
    const items = itemsOf(rest).filter((text) => text !== '' && hasContent(label + text));
    for (const text of items) yield { ...sentence, heading: label === '' ? carried : own, text };
    if (items.length === 0 && hasContent(label)) yield { ...sentence, heading: section, text: label };
    if (label !== '') carried = isKnownHeading(label) || !(hasDenial(rest) || verdictWord.test(rest)) ? own : section;
  }
}

function* inSection(sentences: readonly Statement[], line: Line, section: Section | null): Generator<Statement> {
  const heading = section?.title.text ?? '';
  const statements = [...headed(sentences, heading)];
  // A title would be lost if its first line has only punctuation, or a heading of its own.
  if (section?.first === line && !statements.some((one) => one.heading.startsWith(heading))) yield section.title;
  yield* statements;
}

function* statementsOfLines(lines: readonly Line[]): Generator<Statement> {
  let section: Section | null = null;
  for (const [at, line] of lines.entries()) {
    const sentences = sentencesOf(line.words).map(statementOf);
    const last = sentences.at(-1)?.text ?? '';
    if (!sentences.some(({ text }) => hasContent(text))) continue;
    const opensSection = lengthOf(last) <= maxHeadingLength && (endsWithColon(last) || isTitle(line, lines[at + 1]));
    const title = opensSection ? sentences.pop() : undefined;
    if (section !== null && sentences[0] && isWithin(section, line, sentences[0].text)) section.first ??= line;
    else {
      if (section?.first === null) yield section.title;
      section = null;
    }
    yield* inSection(sentences, line, section);
    if (title) section = { title: { ...title, text: title.text.replace(/ ?[:：]$/, '') }, line, first: null };
  }
  if (section?.first === null) yield section.title;
}

/** Joins a sentence such as "This was ruled out" to the statement that it is about. */
function withVerdicts(statements: Iterable<Statement>): readonly Statement[] {
  const joined: Statement[] = [];
  for (const statement of statements) {
    const { heading, text, end } = statement;
    const isVerdict = verdictSentence.test(text) && (heading === '' || heading === joined.at(-1)?.heading);
    const subject = isVerdict ? joined.pop() : undefined;
    joined.push(subject ? { ...subject, end, text: `${subject.text}. ${text}` } : statement);
  }
  return joined;
}

/** Returns the statements of a text in order, with each note's page headers and footers last. It takes linear time. */
export const statementsOf = remembering((text): readonly Statement[] =>
  // Markdown's bold type is replaced by zero-width spaces, which keeps the offsets.
  Array.from(text.replaceAll('**', '\u200B\u200B').matchAll(notePattern)).flatMap(({ 0: note, index }) => {
    const { body, furniture } = linesOf(note, index);
    return [...withVerdicts(statementsOfLines(body)), ...statementsOfLines(furniture)];
  }),
);
