// The rules for hospitals' real names, such as “St. Mary’s Hospital”. People read the name, while files, messages and JSON use an
// identifier that is derived from it. The terms hold only the names that differ from their identifiers.

import { slugOf } from '../datasets/record-ids.ts';
import { hospitalNameIn, type NamingTerms } from '../../i18n/hospital-names.ts';
import { nameInStudySchema } from './count-terms.ts';

export const maxNameLength = 120;

export type NameProblem = {
  readonly code: 'badName' | 'hiddenCharacter' | 'nameTwice' | 'namesAlike';
  /** The position of the name at fault. */
  readonly at: number;
  /** The name, with invisible characters written as code points, and the earlier name that it collides with. */
  readonly what: string;
  readonly other: string;
};

/** Control, bidirectional and invisible characters. The two zero-width joiners are allowed, because Persian and Indic spelling needs them. */
const hidden = /(?!\u200C|\u200D)[\p{Cc}\p{Cf}\p{Cs}\p{Co}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/gu;

const withCodePoints = (name: string): string =>
  name.replaceAll(hidden, (one) => `<U+${(one.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}>`);

/** Cyrillic and Greek letters with the Latin letters that they resemble: the common cases of confusables.txt in Unicode TS #39. */
const latinTwins = new Map(
  (
    [
      ['АВЕКМНОРСТУХЅІЈаеорсухѕіјһԁԛԝӏ', 'ABEKMHOPCTYXSIJaeopcyxsijhdqwl'],
      ['ΑΒΕΖΗΙΚΜΝΟΡΤΥΧαινορυ', 'ABEZHIKMNOPTYXaivopu'],
    ] as const
  ).flatMap(([letters, latin]) => letters.split('').map((letter, at) => [letter, latin.charAt(at)] as const)),
);

/** Returns two forms of a name without accents and punctuation. Names look alike if they share one: it ignores case, or merges I, l and 1. */
function appearances(name: string): readonly string[] {
  const bare = name
    .normalize('NFKD')
    .replaceAll(/[\u0300-\u036F]|[^\p{L}\p{M}\p{N}]/gu, '')
    .replaceAll(/./gu, (letter) => latinTwins.get(letter) ?? letter);
  return [`case ${bare.toLowerCase()}`, `shape ${bare.replaceAll(/[I1]/g, 'l').replaceAll('0', 'O')}`];
}

const isIdentifier = (name: string): boolean => nameInStudySchema.safeParse(name).success;

/** Removes the differences that typing and pasting introduce: surrounding and repeated spaces, and decomposed accents. */
export const tidyName = (typed: string): string =>
  typed
    .normalize('NFC')
    .replaceAll(/\p{Zs}+/gu, ' ')
    .trim();

const spelledOut: Readonly<Record<string, string>> = { ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', ł: 'l', đ: 'd', ı: 'i' };

/** Returns the 32-bit FNV-1a hash of the name. It only keeps identifiers apart, and a collision is refused like any other. */
function checksum(name: string): string {
  const sum = new TextEncoder().encode(name).reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193), 0x811c9dc5);
  return (sum >>> 0).toString(16).padStart(8, '0');
}

/** Returns the identifier for a name: “St. Anna” is st-anna. A checksum is added if the name is long or is not written in Latin letters. */
export function identifierOf(name: string): string {
  if (isIdentifier(name)) return name;
  const latin = name
    .toLowerCase()
    .replaceAll(/['’]/g, '')
    .replaceAll(/./gu, (letter) => spelledOut[letter] ?? letter);
  const slug = slugOf(latin);
  if (slug !== '' && slug.length <= 50 && !/(?![a-z])\p{L}/u.test(latin.normalize('NFKD'))) return slug;
  return `${slugOf(slug.slice(0, 50)) || 'hospital'}-${checksum(name)}`;
}

/** Returns the first problem among the names of one study. Two plain identifiers only have to differ, as in terms without names. */
export function nameProblem(names: readonly string[]): NameProblem | null {
  const seen = new Map<string, string>();
  for (const [at, name] of names.entries()) {
    const what = withCodePoints(name);
    if (what !== name) return { code: 'hiddenCharacter', at, what, other: '' };
    if (name.length > maxNameLength || !/[\p{L}\p{N}]/u.test(name)) return { code: 'badName', at, what, other: '' };
    if (seen.get(identifierOf(name)) === name) return { code: 'nameTwice', at, what, other: name };
    const keys = [identifierOf(name), ...appearances(name)];
    const other = keys
      .flatMap((key) => seen.get(key) ?? [])
      .find((earlier) => !(isIdentifier(earlier) && isIdentifier(name)));
    if (other !== undefined) return { code: 'namesAlike', at, what, other };
    for (const key of keys) seen.set(key, name);
  }
  return null;
}

/** Describes a problem for the command line. The app has its own translated texts. */
export function describeNameProblem({ code, what, other }: NameProblem): string {
  return {
    badName: `The hospital name “${what}” must contain a letter or digit, and have at most ${maxNameLength} characters`,
    hiddenCharacter: `The hospital name “${what}” contains an invisible or control character. Type the name again`,
    nameTwice: `The hospital “${what}” is listed twice. List each hospital once`,
    namesAlike: `The hospital names “${other}” and “${what}” are too similar to tell apart. Add the town to one of them`,
  }[code];
}

/** Returns the `names` part of the terms. It is absent if all names are plain identifiers. */
export function namesInTerms(names: readonly string[]): { readonly names?: Record<string, string> } {
  const real = names.filter((name) => !isIdentifier(name)).map((name) => [identifierOf(name), name] as const);
  return real.length === 0 ? {} : { names: Object.fromEntries(real) };
}

/** Returns why the `names` of signed terms could mislead a reader, or null if they are sound. @param ids All hospitals in the terms. */
export function namesProblem(terms: NamingTerms, ids: readonly string[]): string | null {
  if (terms.names === undefined) return null;
  const listed = new Set(ids);
  if (Object.entries(terms.names).some(([id, name]) => !listed.has(id) || isIdentifier(name)))
    return 'must belong to the study’s hospitals, and must not be identifiers';
  const problem = nameProblem(ids.map((id) => hospitalNameIn(terms, id)));
  return problem && describeNameProblem(problem);
}
