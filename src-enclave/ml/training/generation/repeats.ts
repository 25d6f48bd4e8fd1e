// Finds the statements that a response repeats, and removes them. A repeat stays if it may say something new, as "Once daily" does after a
// second drug.

import { withHeading } from '../../../common/notes/statements.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import { findDetails } from '../grounding/details/find-details.ts';
import { separateStatementsOf } from '../grounding/passages.ts';
import { qualifierOf } from '../grounding/vocabulary.ts';
import { isProse } from './summary-decoding.ts';

type Said = TextRange & {
  readonly words: string;
  /** The words with the relative who was named last, because "She has gout" may be about each of two sisters. */
  readonly key: string;
};

/** This many repeats in a row are a loop, whatever they say. */
const minLoopStatements = 3;
/** A shorter statement may depend on the one before it. */
const minOwnWords = 3;

function saidIn(text: string): readonly Said[] {
  const said: Said[] = [];
  let relative = '';
  for (const statement of separateStatementsOf(text)) {
    const words = withHeading(statement).toLowerCase();
    relative = words.match(/\p{L}+/gu)?.findLast((word) => qualifierOf(word)?.kind === 'relative') ?? relative;
    said.push({ start: statement.start, end: statement.end, words, key: `${relative}: ${words}` });
  }
  return said;
}

/** Returns, for each statement, whether it has been said before, and more often than in the input. */
function repeatsAmong(said: readonly Said[], input: string): readonly boolean[] {
  const given = Map.groupBy(saidIn(input), ({ words }) => words);
  return said.map(({ key, words }, at) => {
    const earlier = said.slice(0, at).filter((other) => other.key === key).length;
    return earlier >= Math.max(1, given.get(words)?.length ?? 0);
  });
}

const standsAlone = (statement: string): boolean =>
  statement.split(/\s+/).length >= minOwnWords &&
  !findDetails(statement).some(({ kind, claims }) => kind === 'dose' && claims.length > 0);

function withoutRepeatsInPart(text: string, input: string): string {
  const said = saidIn(text);
  const repeats = repeatsAmong(said, input);
  const runAround = (at: number): number => [...repeats, false].indexOf(false, at) - repeats.lastIndexOf(false, at) - 1;
  const kept = said.map(({ start, end, key }, at) => {
    const before = text.slice(said[at - 1]?.end ?? 0, start);
    const isRemoved =
      repeats[at] &&
      (said[at - 1]?.key === key || runAround(at) >= minLoopStatements || standsAlone(text.slice(start, end)));
    // A heading before it stays, for the statements that follow.
    return isRemoved ? (/\p{L}/u.test(before) ? before : '') : before + text.slice(start, end);
  });
  return kept.join('') + text.slice(said.at(-1)?.end ?? 0);
}

/** A response may repeat what its reasoning has said. */
const partsOf = (response: string): readonly string[] => response.split(/(?<=<\/think>)/);

export const withoutRepeats = (response: string, input: string): string =>
  partsOf(response)
    .map((part) => (isProse(part) ? withoutRepeatsInPart(part, input) : part))
    .join('');

export function endsInRepeats(response: string, input: string): boolean {
  const last = partsOf(response).at(-1) ?? '';
  const repeats = isProse(last) ? repeatsAmong(saidIn(last), input).slice(-minLoopStatements) : [];
  return repeats.length === minLoopStatements && repeats.every(Boolean);
}

/** Returns the start of an unfinished response that no later words can turn into a repeat. */
export function settledPart(response: string): string {
  const last = partsOf(response).at(-1) ?? '';
  const said = saidIn(last);
  const settled = said.findLast(({ words }, at) => {
    const isListNumber = /^\d+$/.test(words);
    // Until more follows, the note reader takes a next statement's "No" for the end of this one.
    const mayRepeat = (earlier: Said): boolean =>
      earlier.words.startsWith(words) || words.startsWith(`${earlier.words}.`);
    return !isListNumber && !said.slice(0, at).some(mayRepeat);
  });
  return isProse(last) ? response.slice(0, response.length - last.length + (settled?.end ?? 0)) : response;
}
