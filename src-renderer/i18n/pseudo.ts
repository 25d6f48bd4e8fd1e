// Generates the pseudo-locale by accenting every letter, lengthening the text by 40% and wrapping it in brackets. Text without brackets was
// not translated, and text without its closing bracket was truncated.

import type { Tree } from '../../src-main/contract/index.ts';

const accents: Readonly<Record<string, string>> = {
  a: 'á', b: 'ƀ', c: 'ç', d: 'ð', e: 'é', f: 'ƒ', g: 'ĝ', h: 'ĥ', i: 'î', j: 'ĵ', k: 'ķ', l: 'ļ', m: 'ɱ',
  n: 'ñ', o: 'ö', p: 'þ', q: 'ǫ', r: 'ŕ', s: 'š', t: 'ţ', u: 'û', v: 'ṽ', w: 'ŵ', x: 'ẋ', y: 'ý', z: 'ž',
  A: 'Á', B: 'Ɓ', C: 'Ç', D: 'Ð', E: 'É', F: 'Ƒ', G: 'Ĝ', H: 'Ĥ', I: 'Î', J: 'Ĵ', K: 'Ķ', L: 'Ļ', M: 'Ṁ',
  N: 'Ñ', O: 'Ö', P: 'Þ', Q: 'Ǫ', R: 'Ŕ', S: 'Š', T: 'Ţ', U: 'Û', V: 'Ṽ', W: 'Ŵ', X: 'Ẋ', Y: 'Ý', Z: 'Ž',
}; // prettier-ignore

const padding = 'one two three four five six seven eight nine ten ';

/** Matches the parts that must stay unchanged: `{{argument}}` and `$t(other)`. */
const untouched = /(\{\{[^}]*\}\}|\$t\([^)]*\))/;

export function pseudo(text: string): string {
  if (text.trim() === '') return text;
  const parts = text.split(untouched);
  let letterCount = 0;
  const accented = parts.map((part, index) => {
    if (index % 2 === 1) return part;
    letterCount += part.length;
    return Array.from(part, (letter) => accents[letter] ?? letter).join('');
  });
  const extra = Math.ceil(letterCount * 0.4);
  const filler = padding
    .repeat(Math.ceil(extra / padding.length))
    .slice(0, extra)
    .trimEnd();
  return `[${accented.join('')}${filler === '' ? '' : ` ${filler}`}]`;
}

export function pseudoTree(tree: Tree): Tree {
  return Object.fromEntries(
    Object.entries(tree).map(([key, value]) => [key, typeof value === 'string' ? pseudo(value) : pseudoTree(value)]),
  );
}
