// Reads how often and by which route something is given, in English, German and the Latin abbreviations of prescriptions.

import { rangeOf, wholeWords, type Detail } from './detail.ts';
import { numberWordsIn } from './number-words.ts';

const periods = [
  { hours: 1, noun: 'h|hrs?|hours?|stunden?', adverb: 'hourly|stündlich' },
  { hours: 24, noun: 'd|days?|tage?|morning|evening|night', adverb: 'daily|nightly|täglich|tgl' },
  { hours: 168, noun: 'wk|weeks?|wochen?', adverb: 'weekly|wöchentlich' },
  { hours: 730, noun: 'months?|monate?', adverb: 'monthly|monatlich' },
  { hours: 8760, noun: 'years?|jahre?', adverb: 'yearly|annually|jährlich' },
];
const [noun, adverb] = [periods.map((one) => one.noun).join('|'), periods.map((one) => one.adverb).join('|')];

const count = String.raw`\d+|one|two|three|four|five|six|seven|eight|twelve|ein|zwei|drei|vier|sechs|acht|zwölf`;
const times = String.raw`(?<times>once|twice|(?:${count})(?=[ -]?(?:x|×|times?|mal)))(?:[ -]?(?:x|×|times?|mal))?`;
const every = String.raw`(?:every|each|alle|jeden?|q\.?) ?(?:(?<every>other|(?:${count})(?: ?(?:-|to) ?(?:${count}))?) ?)?`;
/** "Per hour" belongs to a rate's unit, unless a count precedes it. */
const per = String.raw`(?:(?<=times? |ce |mal |[x×] )(?:an?|am|die|per|pro) |(?:per|pro) (?!h|stunde))`;
const frequency = wholeWords(
  String.raw`(?:${times} ?)?(?:(?:${every}|${per})(?<noun>${noun})|(?<adverb>${adverb})(?! (?:living|activit)))`,
);
const afterSlash = /\/(?<noun>d|day|tag|wk|week|woche|month)(?!\p{L})/giu;
/** "A pack a day" is a frequency, but "for a day" is none. */
const possibleFrequency = wholeWords('(?:a|at|in the) (?<noun>day|week|month|year|night|morning|evening)');

const abbreviations: readonly (readonly [key: string, RegExp])[] = [
  ['every 24', wholeWords(String.raw`o\.?d|q\.?h\.?s|q\.?[ap]\.?m|1-0-0|0-1-0|0-0-1|at bedtime`)],
  ['every 12', wholeWords(String.raw`b\.?i\.?d|bd|1-0-1`)],
  ['every 8', wholeWords(String.raw`t\.?i\.?d|tds|1-1-1`)],
  ['every 6', wholeWords(String.raw`q\.?i\.?d|qds`)],
  ['every 48', wholeWords(String.raw`q\.?o\.?d`)],
  ['as needed', wholeWords(String.raw`p\.?r\.?n|(?:as|if|when) (?:needed|required|necessary)|bei bedarf`)],
];

const routes: readonly (readonly [key: string, RegExp])[] = [
  ['oral', wholeWords(String.raw`p\.? ?o|per os|oral(?:ly|e[mnrs]?)?|mouth`)],
  ['intravenous', wholeWords(String.raw`i\.? ?v|intraven\p{L}+`)],
  ['intramuscular', wholeWords(String.raw`i\. ?m|intramus\p{L}+`)],
  ['intramuscular', /\bIM\b/g],
  ['subcutaneous', wholeWords(String.raw`s\.?[cq]|sub-?q|sub[ck]ut\p{L}*|under the skin`)],
  ['sublingual', wholeWords(String.raw`s\.?l|sublingual\p{L}*|under the tongue`)],
  ['rectal', wholeWords(String.raw`p\.r|per rectum|re[ck]tal\p{L}*`)],
  ['intrathecal', wholeWords(String.raw`intrathe[ck]al\p{L}*`)],
  ['topical', wholeWords(String.raw`topical(?:ly)?|topisch\p{L}*`)],
];

function countsIn(written = '1'): readonly number[] {
  if (/^other$/i.test(written)) return [2];
  return written.split(/ ?(?:-|to) ?/).map((part) => numberWordsIn(part)[0]?.value ?? Number(part));
}

/** The key has the hours between two doses, so "three times a day" equals "every 8 hours". */
function keyOf({ groups = {} }: RegExpExecArray): string {
  const name = groups['noun'] ?? groups['adverb'] ?? '';
  const { hours = 0 } = periods.find((one) => name.search(wholeWords(`${one.noun}|${one.adverb}`)) === 0) ?? {};
  const [doses = 1] = countsIn(groups['times']);
  return `every ${countsIn(groups['every'])
    .map((length) => (length * hours) / doses)
    .join()}`;
}

const detailOf = (group: string, key: string, match: RegExpExecArray): Detail => ({
  ...rangeOf(match),
  kind: 'dose',
  group,
  claims: [key],
  offers: [key],
});

const listedIn = (text: string, group: string, list: typeof routes): readonly Detail[] =>
  list.flatMap(([key, pattern]) => Array.from(text.matchAll(pattern), (match) => detailOf(group, key, match)));

export function frequenciesIn(text: string): readonly Detail[] {
  const find = (pattern: RegExp) =>
    Array.from(text.matchAll(pattern), (match) => detailOf('frequency', keyOf(match), match));
  const certain = [...find(frequency), ...find(afterSlash), ...listedIn(text, 'frequency', abbreviations)];
  const possible = find(possibleFrequency).filter(({ end }) => certain.every((other) => other.end !== end));
  return [...certain, ...possible.map((detail) => ({ ...detail, claims: [] }))];
}

export const routesIn = (text: string): readonly Detail[] => listedIn(text, 'route', routes);
