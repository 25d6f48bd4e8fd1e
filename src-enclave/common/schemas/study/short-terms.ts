// The short table with which a study's terms begin, in the terminal and in the app. Its fixed statements are never cut. The purpose and
// the hospitals' names share the words that remain, and say so if they are shortened.

import type { Wording } from '../../base/failure.ts';
import type { Catalogue } from '../../i18n/en/index.ts';
import { hospitalNameIn } from '../../i18n/hospital-names.ts';
import { renderMessage, sentence } from '../../i18n/sentence.ts';
import { minContributors } from './contributors.ts';
import { nameInList } from './name-lists.ts';
import {
  stated,
  trainsIn,
  whatLeaves,
  whatProtects,
  whoReads,
  worstCase,
  type TermsReading,
} from './short-term-risks.ts';
import { roughly, type StudyCost } from './study-cost.ts';
import { decodeTerms, type StudyTerms } from './study.ts';

/** The limit of the English table, including its topics. */
export const maxTableWords = 200;
/** Text with few spaces, such as Chinese, counts as one word for this many characters. */
const maxCharactersPerWord = 12;

export type ShortTopic = keyof Catalogue['shortTerms']['topics'];
/** One row of the table. Each statement is a whole sentence, apart from the purpose and the list of hospitals. */
export type ShortRow = { readonly topic: ShortTopic; readonly statements: readonly Wording[] };

const wordsIn = (text: string): string[] => text.split(/\s+/).filter((word) => word !== '');

function countWords(said: Wording): number {
  const text = renderMessage(said);
  return Math.max(wordsIn(text).length, Math.ceil(text.length / maxCharactersPerWord));
}

const fits = (said: Wording, maxWords: number): boolean => countWords(said) <= maxWords;

export function shortenText(text: string, maxWords: number): Wording {
  const words = wordsIn(text);
  if (fits(text, maxWords)) return words.join(' ');
  const room = Math.max(1, maxWords - countWords(sentence('shortTerms.shortened', { text: '' })));
  const start = words.slice(0, room).join(' ');
  return sentence('shortTerms.shortened', {
    text: Array.from(start)
      .slice(0, maxCharactersPerWord * room)
      .join(''),
  });
}

/** Lists as many whole names as fit, and counts the others. */
export function shortenNames(names: readonly Wording[], maxWords: number): Wording {
  if (fits(names, maxWords)) return names;
  for (let shown = Math.min(names.length - 1, maxWords); shown > 0; shown--) {
    const list = sentence('shortTerms.hospitals.more', { names: names.slice(0, shown), count: names.length - shown });
    if (fits(list, maxWords)) return list;
  }
  return sentence('shortTerms.hospitals.unnamed', { count: names.length });
}

/** Returns the names of the hospitals that train, followed by those that only validate. */
export function listedHospitals(terms: StudyTerms): readonly Wording[] {
  const nameOf = (id: string): string => nameInList(hospitalNameIn(terms, id));
  const validators = terms.counts?.validators ?? [];
  return [
    ...terms.hospitals.map(nameOf),
    ...validators.map((id) => sentence('shortTerms.hospitals.validator', { name: nameOf(id) })),
  ];
}

function describeCost(cost: StudyCost | undefined): Wording {
  if (cost === undefined) return sentence('shortTerms.cost.unknown');
  return sentence('shortTerms.cost.estimate', {
    rows: cost.rows.count,
    seconds: roughly(cost.computeSeconds + cost.networkSeconds),
    bytes: roughly(cost.bytesUp + cost.bytesDown),
    memoryBytes: roughly(cost.memoryBytes),
  });
}

/** Returns all rows without the text that the study office wrote, which is the purpose and the hospitals' names. */
export function fixedRows(reading: TermsReading, cost?: StudyCost): readonly ShortRow[] {
  const { terms } = reading;
  const { mode, recipe, modelFor, counts } = decodeTerms(terms);
  const trains = trainsIn(reading);
  const endsTraining = trains && minContributors(terms, 'training') >= terms.hospitals.length;
  const row = (topic: ShortTopic, ...statements: readonly Wording[]): ShortRow => ({
    topic,
    statements: stated(...statements),
  });
  return [
    row(
      'purpose',
      terms.uses?.isCommercial === true && sentence('shortTerms.commercial'),
      recipe.from !== undefined && !counts?.given && sentence('shortTerms.continues'),
    ),
    row('hospitals', terms.mayAddHospitals && sentence('shortTerms.hospitals.mayAdd')),
    row('sent', ...whatLeaves(reading)),
    row('readers', ...whoReads(reading)),
    row('protections', ...whatProtects(reading)),
    row('worst', ...worstCase(reading)),
    row(
      'benefit',
      sentence(`shortTerms.benefit.${modelFor}`),
      counts?.results !== undefined && sentence('shortTerms.benefit.results'),
    ),
    row('cost', describeCost(cost), trains && mode === 'steps' && sentence('shortTerms.cost.together')),
    row(
      'leaving',
      sentence('shortTerms.leaving.how'),
      sentence('shortTerms.leaving.stays'),
      endsTraining && sentence('shortTerms.leaving.ends'),
    ),
  ];
}

/** @param cost The estimate for this computer, if there is one. */
export function shortTerms(reading: TermsReading, cost?: StudyCost): readonly ShortRow[] {
  const { terms } = reading;
  const rows = fixedRows(reading, cost);
  const fixed = rows.flatMap(({ topic, statements }) => [sentence(`shortTerms.topics.${topic}`), ...statements]);
  const room = maxTableWords - countWords(fixed);
  // Each of the two gets half of the room, and whatever the other does not need.
  const forPurpose = Math.min(countWords(terms.purpose), Math.ceil(room / 2));
  const hospitals = shortenNames(listedHospitals(terms), room - forPurpose);
  const written: Partial<Record<ShortTopic, Wording>> = {
    purpose: shortenText(terms.purpose, room - countWords(hospitals)),
    hospitals,
  };
  return rows.map(({ topic, statements }) => ({ topic, statements: stated(written[topic], ...statements) }));
}
