// The text that the assertion model reads around a mention: its sentence, after its heading if it has one.

import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';

/** No sentence is followed further than this many characters from the mention. */
export const maxSentenceReach = 600;

export type MarkedSentence = { readonly before: string; readonly mention: string; readonly after: string };

const fullStop = String.raw`(?<!(?:^|[\s(])(?:\p{L}\. ?\p{L}|V|Z|Dr|Mrs?|Ms|Prof|Pat|vs|ca|approx|[Ss]usp|[Pp]oss))[.!](?=\s)|。`;
/** The short answer to a question belongs to it. */
const questionMark = String.raw`(?<=\S)\?(?=\s+\p{Lu}\p{L}* \p{L})`;
/** A long line that is followed by a lower-case letter was only wrapped. A line that ends with a colon or a comma continues too. */
const lineEnd = String.raw`(?<![:,?][ \r]{0,9})\n(?! *\p{Ll})|(?<![:,?][ \r]{0,9}|[^\n]{40})\n|\n(?=[^\n:]{1,30}:)`;
const sentenceEnd = new RegExp(`${fullStop}|${questionMark}|${lineEnd}`, 'gu');
const listHeading = /(?:^|\n)([^\n]{1,40}:)\s*\n(?:[ \t]*[-*•–][^\n]*\n)+[ \t]*[-*•–][^\n]*$/;

/** Finds the sentence by its punctuation and line ends, for an extractor without `readsStatements` (../fields/layout.ts). */
export function sentenceAround(text: string, { start, end }: TextRange): MarkedSentence {
  const from = Math.max(0, start - maxSentenceReach);
  const ends = Array.from(
    text.slice(from, end + maxSentenceReach).matchAll(sentenceEnd),
    ({ index }) => from + index + 1,
  );
  const [, heading] = listHeading.exec(text.slice(from, start)) ?? [];
  const before = text.slice(ends.findLast((at) => at <= start) ?? from, start);
  return {
    before: heading === undefined ? before : `${heading} ${before}`,
    mention: text.slice(start, end),
    after: text.slice(end, ends.find((at) => at >= end) ?? end + maxSentenceReach),
  };
}

const denialSign =
  /\b(?:no|not|nor|non\w*|nothing|nobody|never|neither|nil|n|false|without|w\/o|den[yi]\w*|neg\w*|absen\w+|free|clear of|lack\w*|exclud\w+|rule[sd]|failed|rather)\b|n['’]t\b|-ve\b|[☐□]|[[(][ -]?[\])]/i;

/**
 * True if anything in the mention's sentence could deny it. The model finds the scope of a denial, but it also takes "the valve is normal"
 * for one, so it may not turn a yes into a no without such a sign.
 */
export function hasDenialSign({ before, mention, after }: MarkedSentence): boolean {
  return denialSign.test(before + mention + after);
}
