// Finds the values of a row's own identifier columns in its text. Case, accents and separators do not matter, and the parts of a name are
// found in any order and on their own.

import type { OwnIdentifier } from '../../readers/own-identifiers.ts';
import { wordSet } from '../gazetteer/medical-words.ts';
import type { Finding, IdentifierClass } from '../identifier-class.ts';
import { matchesOf, type Subject } from '../subject.ts';
import { withoutAccents } from '../tagger/lexicon.ts';
import { isPersonName, isUsedAsName } from './name-or-word.ts';

export const ownDetector = 'identifier column';

type Span = { readonly start: number; readonly end: number };
/** A word, a run of digits or a Chinese character. */
type Token = Span & { readonly key: string };

const token = /\p{Script=Han}|(?:[OoDd]['’])?(?:[^\P{L}\p{Script=Han}]\p{M}*)+|\d+/gu;
const han = /\p{Script=Han}/u;

const tokensOf = (text: string): readonly Token[] =>
  matchesOf(token, text).map(({ 0: written, index }) => ({
    key: keyOf(written),
    start: index,
    end: index + written.length,
  }));

function keyOf(written: string): string {
  const lower = written.toLowerCase();
  return /^\w+$/.test(lower) ? lower : withoutAccents(lower.replaceAll(/([äöü])/gu, '$1e')).replace(/['’]/u, '');
}

/** Titles, particles and the words that stand in for a missing value. They identify nobody on their own. */
const fillers = wordSet(`
mr mrs ms miss dr prof med md phd jr sr ii iii herr frau mme sra von van de du del der den da di la el al of the and
unknown unbekannt none null not no yes anonymous patient test baby boy girl male female name redacted homeless
`);

const wordsOf = (value: string): readonly string[] =>
  tokensOf(value)
    .map(({ start, end }) => value.slice(start, end).toLowerCase())
    .filter((word) => word.length > 1 && !/\d/.test(word) && !fillers.has(word));

/** Matches what may stand between two parts of a name: a separator, initials or particles. */
const nameGap = /^(?:[-^_/]|,?\s{0,3}(?:(?:\p{Lu}\.?|v[ao]n|d[aeiu]|de[lnr]|la|[ae]l) ){0,2})$/u;

function namesIn(subject: Subject, tokens: readonly Token[], names: readonly OwnIdentifier[]): readonly Span[] {
  const { text } = subject;
  const words = names.flatMap((name) => (isPersonName(wordsOf(name.value), name) ? wordsOf(name.value) : []));
  // A table may have Müller, Mueller or Muller.
  const keys = new Set(words.flatMap((word) => [keyOf(word), keyOf(withoutAccents(word))]));
  const isPart = ({ key, start, end }: Token): boolean =>
    keys.has(key) ||
    (key.length > end - start && keys.has(keyOf(withoutAccents(text.slice(start, end))))) ||
    // The German genitive has no apostrophe.
    (key.length > 4 && key.endsWith('s') && keys.has(key.slice(0, -1)));
  const runs: { start: number; end: number; keys: Set<string> }[] = [];
  for (const { key, start, end } of tokens.filter(isPart)) {
    const last = runs.at(-1);
    // A repeated part begins something new, as in "Ann White, white cells normal".
    if (last !== undefined && !last.keys.has(key) && nameGap.test(text.slice(last.end, start))) {
      last.end = end;
      last.keys.add(key);
    } else runs.push({ start, end, keys: new Set([key]) });
  }
  return runs.filter((run) => run.keys.size > 1 || isUsedAsName(subject, run.start, run.end));
}

const withoutZeros = (key: string): string => key.replace(/^0+/, '');

/** Finds the tokens that together spell a value, as "482-10-03" spells 04821003. */
function spellingsOf(value: string, text: string, tokens: readonly Token[]): readonly Span[] {
  const wanted = withoutZeros(
    tokensOf(value)
      .map(({ key }) => key)
      .join(''),
  );
  const found: Span[] = [];
  for (const [index, first] of tokens.entries()) {
    let spelt = withoutZeros(first.key);
    let { end } = first;
    if (spelt === '') continue;
    for (let at = index + 1; spelt !== wanted && wanted.startsWith(spelt); at++) {
      const next = tokens[at];
      if (next === undefined || !/^[\s./()@_+'’-]{0,3}$/u.test(text.slice(end, next.start))) break;
      spelt += next.key;
      end = next.end;
    }
    if (spelt === wanted) found.push({ start: first.start, end });
  }
  return found;
}

const unitBehind =
  /^(?:[.,]\d| ?(?:%|\/\p{L}|(?:[mµμnpk]?g|[mµμd]?l|i?u|i\.?e|units?|einheiten|cells|copies|steps)(?!\p{L})))/iu;

/** False for what may equal an ID by chance, such as "12", "120/80", "B12" or "10000 units". */
function isDistinctive(subject: Subject, name: IdentifierClass, { start, end }: Span): boolean {
  const { text } = subject;
  const written = text.slice(start, end);
  if (han.test(written)) return written.length > 1;
  if (/^\p{L}+$/u.test(written)) return name === 'place' && isUsedAsName(subject, start, end);
  if (!/\d/.test(written)) return written.includes('@') || (name === 'place' && /\p{Lu}/u.test(written));
  if (/\d[.,]$/.test(text.slice(Math.max(0, start - 2), start)) || unitBehind.test(text.slice(end, end + 12)))
    return false;
  if (/\p{L}/u.test(written)) return written.length >= (/[\s.]/.test(written) ? 6 : 4);
  return /^(?:\d{5,}|0\d{3}|\d+(?:[ -]\d\d+){2,})$/.test(written) || written.replaceAll(/\D/g, '').length >= 7;
}

/** Returns the values that are searched for as a whole. A name is one if it is Chinese, or if it is really a code. */
function wholeValuesOf({ class: name, value }: OwnIdentifier): readonly string[] {
  if (name === 'name') return han.test(value) || /^\S*\d\S*$/.test(value) ? [value] : [];
  // pandas writes the ID 4821003 as 4821003.0, and a letter may omit the prefix of H-4821003.
  const parts = value.replace(/\.0$/, '').split(/[,;|\n]/);
  const numbers = /^\p{L}+\W?(\d{6,})$/u.exec(value)?.slice(1) ?? [];
  return [...parts, ...numbers].filter((part) => !fillers.has(part.trim().toLowerCase()));
}

/** The findings may overlap. Their confidence is below that of all rules, so they only add to what the rules find. */
export function findOwnValues(subject: Subject, identifiers: readonly OwnIdentifier[]): readonly Finding[] {
  if (identifiers.length === 0) return [];
  const tokens = tokensOf(subject.text);
  const findingsOf = (name: IdentifierClass, spans: readonly Span[]): Finding[] =>
    spans.map(({ start, end }) => ({ class: name, start, end, confidence: 0.4, detector: ownDetector }));
  const whole = identifiers.flatMap((identifier) => {
    const name = identifier.class === 'name' && /\d/.test(identifier.value) ? 'record-number' : identifier.class;
    const spans = wholeValuesOf(identifier).flatMap((value) => spellingsOf(value, subject.text, tokens));
    return findingsOf(
      name,
      spans.filter((span) => isDistinctive(subject, name, span)),
    );
  });
  const names = identifiers.filter(
    ({ class: name, heading, value }) => name === 'name' && !(heading && /\d/.test(value)),
  );
  return [...whole, ...findingsOf('name', namesIn(subject, tokens, names))];
}
