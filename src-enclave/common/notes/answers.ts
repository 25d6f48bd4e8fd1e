// Reads the check boxes, signs and answers of templates. Each item becomes a text of its own that ends in ": yes", ": no" or ": unknown",
// so that an answer decides for its own item only.

import { no, unknown, yes } from './cues.ts';
import { lengthOf } from './words.ts';

const answer = `(?:${yes}|${no}|${unknown})`;
const pattern = (source: string, flags = ''): RegExp => new RegExp(source, `i${flags}`);
const [yesWord, noWord] = [pattern(`^(?:${yes})$`), pattern(`^(?:${no})$`)];
const lone = pattern(`^${answer}\\.?$`);
const choiceLine = pattern(`^(?:[☐☒] ${answer} ?){1,4}$|^(?:${answer} [☐☒] ?){1,4}$`);
const separator = String.raw`(?:[:：?=|]| [-–]|\.{3})`;
const finalAnswer = pattern(`(?:^|(?:${separator}|[☐☒/]) ?)${answer}$`);
/** The boxes stand either before or after their answers. */
const choices = pattern(`(?: [☐☒] ${answer}(?![^ ,;])){2,4}|(?: ${answer} [☐☒]){2,4}| [☐☒] ${answer}$`, 'g');
/** In "Fever: no cough" the "no" is not an answer, so an answer must end its item, or be followed by another answered item. */
const answered = pattern(
  `(?: ?${separator}){1,3} ?(${answer})(?:$| ?[,;|] ?| (?=\\()| (?=(?:[^ ]+ ){0,2}[^ ]+: ${answer}(?![^ ,;])))`,
);

/** A longer text is not repeated with each of the statements under it. */
export const maxHeadingLength = 160;

export const isAnswer = (text: string): boolean => lone.test(text);
export const endsWithAnswer = (text: string): boolean => finalAnswer.test(text);
/** Returns true for a line of only boxes with their answers. */
export const isChoice = (text: string): boolean => choiceLine.test(text);

const meaningOf = (word: string): string => (yesWord.test(word) ? 'yes' : noWord.test(word) ? 'no' : 'unknown');
const trimmed = (text: string): string => text.replace(/^[ ,;|]+/, '').replace(/[ ,;:|]{1,9}$/, '');

function tickedAnswer(choice: string): string {
  const words = choice.slice(1).split(' ');
  const step = /^ [☐☒]/.test(choice) ? 1 : -1;
  const ticked = words.filter((_, at) => words[at - step] === '☒');
  return `: ${ticked.length === 1 ? ticked.join('') : 'unknown'};`;
}

/** Signs are boxes in a list such as "(+) fever, (-) cough", and adjectives within a sentence. */
function withoutSigns(text: string): string {
  const isList = /(?:^|: )\([-−+]\)|\([-−+]\)$/.test(text);
  return text.replaceAll('(+)', isList ? '☒' : 'positive').replaceAll(/\([-−]\)/g, isList ? '☐' : 'negative');
}

function boxedItems(text: string): readonly string[] {
  const boxes = text.match(/[☐☒]/g);
  if (boxes === null) return [text];
  const labels = text.split(/[☐☒]/).map(trimmed);
  const lead = labels.at(-1) === '' ? '' : (labels.shift() ?? '');
  const items = boxes.map((box, at) => `${labels[at]}: ${box === '☒' ? 'yes' : 'no'}`);
  return lead === '' || lengthOf(lead) > maxHeadingLength ? [lead, ...items] : items.map((item) => `${lead}: ${item}`);
}

/** Returns the items of a sentence, or the sentence itself if it has no boxes or answers. */
export function itemsOf(sentence: string): readonly string[] {
  // Splitting returns each question followed by its answer, and then the rest.
  const parts = withoutSigns(sentence)
    .replaceAll(/\.{4,}/g, '...')
    .replaceAll(choices, tickedAnswer)
    .split(answered);
  return parts.flatMap((part, at) => {
    const given = parts[at + 1];
    if (at % 2 === 1) return [];
    return given === undefined ? boxedItems(trimmed(part)) : [`${trimmed(part)}: ${meaningOf(given)}`];
  });
}
