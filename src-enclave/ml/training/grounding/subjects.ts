// Checks that a response's details stand beside the same subject as in the input. "Ramipril 40 mg" is not supported by an input that has
// ramipril and 40 mg in different places.

import { sumBy } from '../../../common/base/sums.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import { ages, plainNumbers } from './details/amounts.ts';
import { agrees, type Detail } from './details/detail.ts';
import { clinicalWordsOf, type MatchedWord } from './mentions.ts';
import { isWithin, type Passage, type Word } from './passages.ts';

type Text = { readonly passages: readonly Passage[]; readonly details: readonly Detail[] };

/** The words that a detail is about. */
type Subject = {
  /** The words of its clause. If none of them is clinical, it also has those of the nearest earlier clause with one. */
  readonly words: readonly Word[];
  /** The words of its clause alone. */
  readonly own: readonly Word[];
  /** The last of `words` before the detail, which tells the values in "Na 140 K 4.1" apart. */
  readonly nearest: Word | undefined;
  /** True if its own clause has a clinical word. */
  readonly isNamed: boolean;
  /** All words of the passages from the subject to the detail. */
  readonly around: readonly Word[];
};

const clauseEnd = /[,;](?!\d)|\n|\b(?:and|but|with|plus|while|und|aber|mit|sowie)\b/giu;

function clausesOf({
  passages,
  details,
}: Text): readonly (TextRange & { readonly words: readonly Word[]; readonly passage: Passage })[] {
  const isFree = (word: Word): boolean => !details.some((one) => one.claims.length > 0 && isWithin(word, one));
  return passages.flatMap((passage) => {
    const words = passage.words.filter((word) => (word.stem !== null || word.qualifier !== null) && isFree(word));
    const starts = [0, ...Array.from(passage.text.matchAll(clauseEnd), ({ index }) => index)].map(
      (at) => passage.start + at,
    );
    return starts.map((start, at) => {
      const clause = { start, end: starts[at + 1] ?? passage.end };
      return { ...clause, passage, words: words.filter((word) => isWithin(word, clause)) };
    });
  });
}

function subjectsIn(text: Text, isClinical: (word: Word) => boolean): (detail: Detail) => Subject {
  const clauses = clausesOf(text);
  return ({ start }) => {
    const at = clauses.findLastIndex((clause) => clause.start <= start);
    const named = clauses.findLastIndex((clause, place) => place <= at && clause.words.some(isClinical));
    const words = [...new Set([clauses[named], clauses[at]])].flatMap((clause) => clause?.words ?? []);
    const passages = new Set(clauses.slice(named < 0 ? at : named, at + 1).map(({ passage }) => passage));
    const around = [...passages].flatMap((passage) => passage.words);
    return {
      words,
      own: clauses[at]?.words ?? [],
      nearest: words.findLast(({ end }) => end <= start),
      isNamed: named === at,
      around,
    };
  };
}

const relativesIn = (words: readonly Word[]): readonly string[] =>
  words.flatMap(({ qualifier }) => (qualifier?.kind === 'relative' ? qualifier.values : []));

function isOfOtherRelative(stated: Subject, given: Subject): boolean {
  const [own = [], other = []] = [stated, given].map((one) =>
    relativesIn(relativesIn(one.own).length > 0 ? one.own : one.around),
  );
  return own.length > 0 && other.length > 0 && !own.some((relative) => other.includes(relative));
}

/** An age belongs to a person, not to a finding. It is the patient's unless a relative is named. */
const isOfSamePerson = (stated: Subject, given: Subject): boolean =>
  !isOfOtherRelative(stated, given) && (relativesIn(stated.around).length > 0 || relativesIn(given.own).length === 0);

/** A time, a count or a frequency may apply to everything in a sentence. A dose or a measurement has one subject. */
const mayBeShared = ({ group }: Detail): boolean =>
  ['time', 'date', 'frequency', 'route', 'code', plainNumbers].includes(group);

/**
 * Returns a function that takes a statement, and its words with their mentions. It finds the details that the input lacks, has only beside
 * another subject, or gives another value for this subject.
 */
export async function misplacedIn(
  input: Text,
): Promise<(statement: Text, matched: readonly MatchedWord[]) => readonly Detail[]> {
  const clinical = await clinicalWordsOf(input.passages.flatMap(({ words }) => words));
  const subjectOf = subjectsIn(input, (word) => clinical.has(word));
  return (statement, matched) => {
    const matches = new Map(matched.map((one) => [one.word, one]));
    const isFound = (word: Word): boolean =>
      matches.get(word)?.isClinical === true && matches.get(word)?.mentions.length !== 0;
    const isAmong = (word: Word | undefined, others: readonly (Word | undefined)[]): boolean =>
      word?.qualifier
        ? others.some((other) => other?.qualifier?.values.join() === word.qualifier?.values.join())
        : (word && matches.get(word))?.mentions.some((mention) => others.includes(mention.word)) === true;
    const statedSubjectOf = subjectsIn(statement, isFound);
    return statement.details.filter((detail) => {
      const stated = statedSubjectOf(detail);
      if (detail.group === ages)
        return !input.details.some((given) => agrees(detail, given) && isOfSamePerson(stated, subjectOf(given)));
      // A relative is a subject too, so that the date of a death need not stand beside its cause.
      const named = stated.words.filter((word) => isFound(word) || word.qualifier?.kind === 'relative');
      const closeness = (given: Subject): number =>
        sumBy(stated.words, (word) => (isAmong(word, given.words) ? (word.qualifier || isFound(word) ? 2 : 1) : 0)) +
        (isAmong(stated.nearest, [given.nearest]) ? 1 : 0);
      const isBeside = (given: Subject): boolean =>
        named.length === 0 ||
        named.some((word) => isAmong(word, mayBeShared(detail) || !given.isNamed ? given.around : given.words));
      const subjectsOf = (wanted: (given: Detail) => boolean): readonly Subject[] =>
        input.details
          .filter(wanted)
          .map(subjectOf)
          .filter((given) => !isOfOtherRelative(stated, given));
      const sources = subjectsOf((given) => agrees(detail, given)).filter(isBeside);
      const rivals = subjectsOf(
        (given) => given.group === detail.group && given.claims.length > 0 && detail.group !== 'code',
      );
      const best = Math.max(...sources.map(closeness));
      return sources.length === 0 || rivals.some((rival) => closeness(rival) > best + (mayBeShared(detail) ? 1 : 0));
    });
  };
}
