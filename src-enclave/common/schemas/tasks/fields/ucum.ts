// Rewrites a UCUM code as letters write the unit, so that one table serves both. It covers FHIR's value set ucum-vitals-common
// (https://hl7.org/fhir/valueset-ucum-vitals-common.html) and the usual laboratory units.
//
// A UCUM library would replace only the conversion factors, because letters do not write UCUM: @lhncbc/ucum-lhc rejects "mmHg" and "bpm",
// and reads "ft" as a femtotonne. The price is that a schema with a code outside the table is refused.

const rewrites: readonly (readonly [RegExp, string])[] = [
  [/[{(]?1\.73[_.]?m2[})]?/, '1.73m2'],
  // An annotation in braces has no meaning in UCUM, but a logarithm must not be taken for a count.
  [/\{log(?:10)?_?([a-z]*)\}/i, 'log $1'],
  [/(?<!\/)\{[^{}]*\}/g, ''],
  [/\[(lb|oz|in|ft)_(?:av|i|us)\]/g, '$1'],
  [/\[degF\]/, '°F'],
  [/^Cel$/, '°C'],
  [/\[(Hg|H2O|[iI]U|CFU|HPF|ppm)\]/g, '$1'],
  [/\/\((\d+)\.(\w+)\)/g, '/$1$2'],
  [/\/\((\w+)\.(\w+)\)/g, '/$1/$2'],
  [/(?<=^|\/)a$/, 'years'],
  [/^1$/, ''],
];

/** Returns "mmHg" for "mm[Hg]", and an empty string for a code without a dimension, such as "1" or "{score}". Other text is unchanged. */
export const fromUcum = (code: string): string =>
  rewrites.reduce((text, [pattern, plain]) => text.replace(pattern, plain), code);

/** Returns the code at the start of a text, if it has UCUM's brackets or braces. */
export function leadingUcum(text: string): string | undefined {
  const code = /^(?:\/\([\w.]+\)|[\w%*/]|\.(?=\w)|\[\w+\]|\{[\w.#]*\})+/.exec(text)?.[0];
  return code !== undefined && /[[{(]/.test(code) ? code : undefined;
}
