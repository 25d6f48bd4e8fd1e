// Reads stages, grades and codes of letters and digits, such as "stage IIIA", "T2 N0 M0", "L4/5", "E11.9" and "HER2+". Codes that differ
// in one character mean different things, so no similarity counts.

import { rangeOf, wholeWords, type Detail } from './detail.ts';
import { numberWordsIn, speltNumbers } from './number-words.ts';

const romans = 'i ii iii iv v vi'.split(' ');
const grade = wholeWords(
  String.raw`(?<=(?:stage|stadium|grade?|type?|class|nyha|rads) )(?<level>${romans.join('|')}|\d(?![.,]\d)|one|two|three|four|five)(?<part>[a-d]\d?)?`,
);

export function gradesIn(text: string): readonly Detail[] {
  return Array.from(text.matchAll(grade), (match) => {
    const { level = '', part = '' } = match.groups ?? {};
    const value = 1 + romans.indexOf(level.toLowerCase()) || (numberWordsIn(level)[0]?.value ?? Number(level));
    const key = `${value}${part.toLowerCase()}`;
    // Shorthand writes "type 2 diabetes" as "T2DM".
    const short = /type? $/i.test(text.slice(Math.max(0, match.index - 5), match.index)) ? [`t${key}`] : [];
    return { ...rangeOf(match), kind: 'number', group: 'grade', claims: [key], offers: [key, String(value), ...short] };
  });
}

/** It leaves out units such as "m2", and the "x3d" of a duration. Each part of "pT2N0M0" is a match of its own. */
const code =
  /(?:(?<![\p{L}_])|(?<=\d[a-d]))(?![cm]?m[23]|cmH2O|[x×e]\d)(?:(?<name>\p{L}+?)(?:(?<=\p{Lu}{2})-)?(?<digits>\d+(?:\.\d+)?)(?<part>[a-d](?![a-z]))?(?:(?<=\b[CTL]\d+)[-/](?<next>\d\d?)\b)?|(?<signed>\p{Lu}{2,5})(?=[+−-](?![\p{L}\d]| \d)|[ -](?:pos|neg)))/gu;
const sign = /^(?:(?<symbol>[+−-])(?![\p{L}\d])|[ -](?<word>pos|neg)(?:itiv|ativ|\b))/u;

/** "HER2 positive" may be a rewording of "HER2 is positive", so a sign in words is marked only against the opposite one. */
function signedKeys(key: string, after: string): Pick<Detail, 'claims' | 'offers'> {
  const { symbol, word } = sign.exec(after)?.groups ?? {};
  const written = symbol ?? word;
  if (written === undefined) return { claims: [key], offers: [key, `${key}?`] };
  const signed = `${key}${/\+|pos/.test(written) ? '+' : '-'}`;
  return { claims: symbol ? [signed] : [signed, `${key}?`], offers: [key, signed] };
}

const asCode = { kind: 'number', group: 'code' } as const;

function codeOf(text: string, match: RegExpExecArray): readonly Detail[] {
  const { signed, name = signed ?? '', digits = '', part = '', next } = match.groups ?? {};
  const [{ start, end }, letters] = [rangeOf(match), name.toLowerCase()];
  const { claims, offers } = signedKeys(letters + digits + part, text.slice(end, end + 8));
  // A tumour's stage "pT2a" supports "T2a" and "T2".
  const bare = name.replace(/^y?[cp](?=[TNM]$)/, '').toLowerCase();
  const vaguer = digits === '' ? [] : [bare + digits + part, bare + digits, digits];
  const own = { ...asCode, start, end, claims, offers: [...offers, ...vaguer] };
  // "L4/5" names L5 too.
  return next === undefined ? [own] : [own, { ...own, claims: [letters + next], offers: [letters + next] }];
}

/** Returns what may be a code, as "B twelve" and "B 12" may be B12, and the abbreviations that have no sign. */
function possibleCodesIn(text: string): readonly Detail[] {
  return Array.from(text.matchAll(/\b\p{Lu}{1,5}\b/gu), (match) => {
    const [{ start, end }, name] = [rangeOf(match), match[0].toLowerCase()];
    const after = text.slice(end, end + 24);
    const number = /^ +(\d+)/.exec(after)?.[1] ?? speltNumbers(after.trimStart()).find((one) => one.start === 0)?.value;
    const offers = [...(sign.test(after) ? [] : [`${name}?`]), ...(number === undefined ? [] : [`${name}${number}`])];
    return { ...asCode, start, end, claims: [], offers };
  });
}

export function codesIn(text: string): readonly Detail[] {
  return [...[...text.matchAll(code)].flatMap((match) => codeOf(text, match)), ...possibleCodesIn(text)];
}
