// Finds the details and names in generated text that occur nowhere in its input, as a sign of hallucination. It needs no model, and a
// computed total or a brand name for a generic drug is flagged too.

import { findIdentifiers } from '../../../data/identifiers/find-identifiers.ts';
import { listsOf } from '../../../data/identifiers/detectors/tagged.ts';
import { isDrug } from '../../../data/identifiers/gazetteer/medical-words.ts';
import { inList } from '../../../data/identifiers/tagger/lexicon.ts';
import type { Unsupported } from '../../../common/schemas/results/generation-metrics.ts';
import { agrees } from './details/detail.ts';
import { findDetails } from './details/find-details.ts';

const wordsIn = (text: string): readonly RegExpExecArray[] => [...text.matchAll(/\p{L}{2,}/gu)];

function isMedicine(word: string): boolean {
  return isDrug(word) || (listsOf({ key: word }) & (inList.drug | inList.ordinary | inList.noun)) === inList.drug;
}

/** Returns the names of people, places and medicines that the input lacks. */
function addedNames(answer: string, input: string): readonly Unsupported[] {
  // A transcript may spell an abbreviation out, as in "M R I".
  const joined = input.replaceAll(/(?<=\b\p{Lu}) (?=\p{Lu}\b)/gu, '');
  const known = new Set(wordsIn(`${input} ${joined}`).map(([word]) => word.toLowerCase()));
  const named = findIdentifiers(answer, { classes: new Set(['name', 'place']) }).filter(({ start, end }) =>
    wordsIn(answer.slice(start, end)).some(([word]) => !known.has(word.toLowerCase())),
  );
  const medicines = wordsIn(answer)
    .filter(([word]) => !known.has(word.toLowerCase()) && isMedicine(word.toLowerCase()))
    .map(({ 0: word, index }) => ({ start: index, end: index + word.length }));
  return [...named, ...medicines].map(({ start, end }) => ({ kind: 'name', start, end }));
}

/** Returns the unsupported details and names in the order in which they occur. */
export function addedDetails(answer: string, input: string): readonly Unsupported[] {
  const given = findDetails(input);
  const details = findDetails(answer)
    .filter((stated) => stated.claims.length > 0 && !given.some((one) => agrees(stated, one)))
    .map(({ kind, start, end }) => ({ kind, start, end }));
  return withoutOverlaps([...details, ...addedNames(answer, input)]);
}

/** Puts marks in the order of the text. Of two that begin together, the earlier in the list stays. */
export function withoutOverlaps(marks: readonly Unsupported[]): readonly Unsupported[] {
  let end = 0;
  return marks
    .toSorted((a, b) => a.start - b.start)
    .filter((one) => {
      if (one.start < end) return false;
      end = one.end;
      return true;
    });
}
