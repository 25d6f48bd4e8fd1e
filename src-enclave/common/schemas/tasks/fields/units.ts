// Reads units of measurement as letters and forms write them, and converts between them. A mass and an amount of substance are converted
// only for the analytes listed here. Everything else that cannot be converted is left to a person.

import { fromUcum, leadingUcum } from './ucum.ts';

/** A value in this unit is `value × factor + offset` in the base unit of its dimension, such as `mass/volume`. */
export type Unit = { readonly dimension: string; readonly factor: number; readonly offset?: number };

export const secondsPerDay = 86_400;
const day = secondsPerDay;

const multipliers = new Map(
  Object.entries({
    'k thousand thou tausend tsd': 1e3,
    'lakh lakhs': 1e5,
    'million millions millionen millones mio mill': 1e6,
    'billion bn milliarde milliarden mrd': 1e9,
  }).flatMap(([names, factor]) => names.split(' ').map((name) => [name, factor] as const)),
);

export const multiplierNamed = (word: string): number | undefined => multipliers.get(word.toLowerCase());

/** The spellings of each unit, with its size. Micro is written `u`, and a plural `s` is dropped before a name is looked up. */
const spellings: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  mass: {
    'kg kilo kilogram kilogramm kilogramme': 1e3,
    'g gm gr gram gramm gramme': 1,
    'mg milligram milligramm': 1e-3,
    'ug mcg ugram ugramm': 1e-6,
    'ng nanogram': 1e-9,
    'pg picogram': 1e-12,
    'lb pound': 453.59237,
    '[stone_av]': 6350.29318,
    'oz ounce': 28.349523125,
  },
  amount: { mol: 1, 'mmol mmole millimole': 1e-3, 'umol mcmol umole': 1e-6, nmol: 1e-9, pmol: 1e-12, fmol: 1e-15 },
  charge: { 'meq mval milliequivalent': 1e-3 },
  volume: {
    'l liter litre': 1,
    'dl deciliter decilitre': 0.1,
    'ml cc cm3 milliliter millilitre': 1e-3,
    'ul mcl mm3 cumm cmm uliter ulitre': 1e-6,
    nl: 1e-9,
    fl: 1e-15,
  },
  length: {
    'm meter metre': 1,
    'cm centimeter centimetre zentimeter': 0.01,
    'mm millimeter millimetre': 1e-3,
    'um umeter umetre': 1e-6,
    'in inch inches': 0.0254,
    'ft foot feet': 0.3048,
  },
  area: { m2: 1, cm2: 1e-4, mm2: 1e-6 },
  time: {
    'year yr y yo jahr jahre jahren jährig jährige jährigen jähriger jähriges año': 365.25 * day,
    'month mo monat monate monaten mes meses': 30.4375 * day,
    'week wk woche wochen semana': 7 * day,
    'day d tag tage tagen día': day,
    'hour hr h stunde stunden std': 3600,
    'minute min minuten': 60,
    'second sec s sekunde sekunden': 1,
    'ms msec': 1e-3,
  },
  pressure: { 'mmhg mmofhg torr': 1, kpa: 7.50062, cmh2o: 0.735559 },
  activity: { 'u iu ui ie unit': 1, 'mu miu mui': 1e-3, 'uu uiu': 1e-6, 'ku kiu': 1e3, ukat: 60 },
  share: { '% percent prozent': 1 },
  dose: { gy: 1, cgy: 0.01 },
  energy: { kcal: 1, kj: 1 / 4.184 },
  osmoles: { 'mosm mosmol': 1 },
  '': { 'b x beat breath cycle respiration time cell copies kopien zellen cfu schläge': 1 },
  'microscope field': { hpf: 1 },
  'parts per million': { ppm: 1 },
};

const named = new Map<string, Unit>([
  ...Object.entries(spellings).flatMap(([dimension, sizes]) =>
    Object.entries(sizes).flatMap(([names, factor]) =>
      names.split(' ').map((name) => [name, { dimension, factor }] as const),
    ),
  ),
  ...Array.from(multipliers, ([name, factor]) => [name, { dimension: '', factor }] as const),
  ['bpm', { dimension: '/time', factor: 1 / 60 }],
  ['mg%', { dimension: 'mass/volume', factor: 0.01 }],
  ['g%', { dimension: 'mass/volume', factor: 10 }],
  ...['°c', 'cel', 'celsius', 'centigrade'].map((name) => [name, { dimension: 'temperature', factor: 1 }] as const),
  ...['°f', 'fahrenheit'].map((name) => [name, { dimension: 'temperature', factor: 5 / 9, offset: -160 / 9 }] as const),
]);

/** The molar mass in g/mol and the charge of common analytes, by a pattern for the field's name. The first match applies. */
const analytes: readonly (readonly [name: RegExp, molarMass: number, charge?: number])[] = [
  [/[ck]reatinin/, 113.12],
  [/glu[ck]ose|blutzucker/, 180.16],
  [/\bbun\b|urea nitrogen|harnstoff n\b/, 28.014],
  [/urea|harnstoff/, 60.06],
  [/uric acid|urate|harnsäure/, 168.11],
  [/bilirubin/, 584.66],
  [/cholesterol|cholesterin|\b[hl]dl\b/, 386.65],
  [/trigly[cz]erid/, 885.7],
  [/la[ck]tat/, 90.08],
  [/sodium|natrium|\bna\b/, 22.99, 1],
  [/potassium|kalium/, 39.098, 1],
  [/chlorid/, 35.45, 1],
  [/bi[ck]arbonat|hco3/, 61.017, 1],
  [/[ck]al[cz]ium/, 40.078, 2],
  [/magnesium/, 24.305, 2],
];

const analyteIn = (subject: string) => analytes.find(([name]) => name.test(wordsOfName(subject).join(' ')));

/** Returns a pattern for the names of the analyte that a field's name mentions, such as "sodium" and "Na". */
export const analyteNames = (subject: string): RegExp | undefined => analyteIn(subject)?.[0];

function unitNamed(word: string): Unit | undefined {
  const name = word
    .replaceAll(/[ .·/]/g, '')
    .replace(/^(?:μ|mi[ck]ro)/, 'u')
    .replace(/^(?:deg(?:rees?)?|grad|°)([cf]).*/, '°$1');
  return named.get(name) ?? (name.length > 2 ? named.get(name.replace(/s$/, '')) : undefined);
}

const word = String.raw`\/bpm|b\.p\.m|mm[ /]?(?:of )?hg|cm ?h2o|\[stone_av\]|(?:°|deg(?:rees?)?|grad) ?(?:c|f|celsius|centigrade|fahrenheit)(?!\p{L})|m?g ?%|%|per ?cent(?!\p{L})|cu[.·]? ?mm|(?:ft|lb)(?=\d)|\p{L}+(?:\^?[23](?!\d))?`;
/** A power of ten before a slash, as in "× 10^9/L". Copying often flattens it to "× 109/L". */
const power = /^(?:[x×*] ?10[\^e* ]?|10[\^e*])(\d{1,2}) ?(?=\/|cells)/u;
const numerator = new RegExp(`^(?:${word})`, 'u');
const denominator = new RegExp(
  String.raw`^(?: ?(?:\/|per |pro ) ?(?:(1[.,]73|24|100|10(?= ?hpf)) ?)?(${word})|[ .·](\p{L}+) ?[-−–]1(?!\d)|[ .·](m)[-−–]2(?!\d))`,
  'u',
);

const normalised = (text: string): string =>
  /^[ -~]*$/.test(text)
    ? text.toLowerCase()
    : text
        .replaceAll(/10(?=[⁰¹²³⁴-⁹])/gu, '10^')
        .replaceAll('º', '°')
        .normalize('NFKC')
        .toLowerCase()
        .replaceAll(/[^\S\n]/gu, ' ');

/** "In" is a unit only where it cannot be a preposition, and "um" only where it cannot be the German one. */
const preposition =
  /^(?:in|um)(?:-|\s*\d|\s+\[|\s+(?!(?:tall|long|wide|high|deep|and|or|x|by|in|on|at|with|today)\b)\p{L})/u;

/**
 * Reads the unit at the start of a text.
 * @returns The unit and the number of characters that it takes. The dimension is `unknown` for a quotient with an unknown part.
 */
export function leadingUnit(written: string): (Unit & { readonly length: number }) | null {
  const code = leadingUcum(written);
  const coded = code === undefined || fromUcum(code) === code ? null : parseUnit(fromUcum(code));
  if (code && coded) return { ...coded, length: code.length };
  const [log] = /^log(?:10|₁₀)?(?!\p{L}) ?/iu.exec(written) ?? [];
  if (log !== undefined) {
    // Logarithms do not convert by a factor, so each is a dimension of its own.
    const of = leadingUnit(written.slice(log.length));
    const dimension = of ? `log ${of.factor} ${of.dimension}` : 'log';
    return { dimension, factor: 1, length: of ? log.length + of.length : log.trim().length };
  }
  // A dose in "MU" is in millions of units, and a concentration in "mU/L" in thousandths.
  const [mega] = /^M(?:I?U|IE)(?![\p{L}\d]|\/[mM]?[lL])/u.exec(written) ?? [];
  const milli = mega && leadingUnit(`m${written.slice(1)}`);
  if (milli) return { ...milli, factor: milli.factor * 1e9 };
  // In "mM" and "µM", only the capital distinguishes a concentration from a length.
  const molar = /^([mµμun])M(?:\/[lL])?(?![\p{L}\d])/u.exec(written);
  const mole = molar && unitNamed(normalised(`${molar[1]}mol`));
  if (mole) return { dimension: 'amount/volume', factor: mole.factor, length: molar[0].length };
  const text = normalised(written);
  if (preposition.test(text) || /^(?:fT|FT)[34]/.test(written)) return null;
  const scale = power.exec(text);
  let length = scale?.[0].length ?? (/^1\/\p{L}/u.test(text) ? 1 : 0);
  const top = /^(?:per|pro) (?!cent\b)/.test(text) ? '' : (numerator.exec(text.slice(length))?.[0] ?? '');
  let unit = top === '' ? { dimension: '', factor: 1 } : unitNamed(top.replace('^', ''));
  length += top.length;
  let isQuotient = false;
  for (let next; (next = denominator.exec(text.slice(length))); length += next[0].length) {
    const below = unitNamed((next[2] ?? next[3] ?? `${next[4]}2`).replace('^', ''));
    // In "68 y/o" and "70 kg per protocol", the unit ends before the unknown word.
    if (!below && (unit?.dimension === 'time' || !next[0].includes('/'))) break;
    const size = Number(next[1]?.replace(',', '.') ?? 1) * (below?.factor ?? 1);
    unit = unit && below && { dimension: `${unit.dimension}/${below.dimension}`, factor: unit.factor / size };
    isQuotient = true;
  }
  if (!isQuotient && !unit?.dimension) return null;
  const { factor, ...rest } = unit ?? { dimension: 'unknown', factor: 1 };
  // Normalising can change a text's length, so the end is searched for in the text as it was written.
  let end = Math.min(length, written.length);
  while (normalised(written.slice(0, end)).length > length) end--;
  return { ...rest, factor: factor * 10 ** Number(scale?.[1] ?? 0), length: end };
}

/** Returns the unit that the whole text names, or null if it is unknown. */
export function parseUnit(text: string): Unit | null {
  const unit = leadingUnit(text);
  return unit !== null && unit.dimension !== 'unknown' && unit.length >= text.length ? unit : null;
}

/** Signs and words that are units only beside the right kind of value: "101 F" is a temperature, but "65 F" may be a woman's age. */
const homonyms = Object.entries({
  in: /^ ?(?:["”″]|['’′]{2}|in(?!\p{L}| (?:\d{4}|the|her|his|der)))/u,
  ft: /^ ?['’′](?!s)/u,
  '[stone_av]': /^ ?(?:stones?|st)(?!\p{L})/u,
  lb: /^#(?!\d)/,
  '°F': /^ ?[o˚⁰]?F(?!\p{L})/u,
  '°C': /^ ?[o˚⁰]?C(?!\p{L})/u,
  weeks: /^ ?(?:w|SSW)(?![\p{L}/])/u,
});

/** Returns the unit that the sign or word at an offset may stand for. `isWord` is true if it may as well be a preposition. */
export function homonymAt(text: string, at: number) {
  const rest = text.slice(at, at + 9);
  for (const [name, pattern] of homonyms) {
    const [written] = pattern.exec(rest) ?? [];
    const unit = written === undefined ? null : parseUnit(name);
    if (written && unit) return { unit, name, end: at + written.length, isWord: written === ' in' };
  }
  return null;
}

/** Splits a name such as `heartRate_bpm` into its words, in lower case. */
export const wordsOfName = (name: string): readonly string[] =>
  name
    .replaceAll(/(?<=\p{Ll}{2})(?=\p{Lu}\p{Ll})/gu, ' ')
    .toLowerCase()
    .match(/[\p{L}\p{N}%]+/gu) ?? [];

/** Converts a value between units. Returns null if that is not possible. @param subject The field's name, which may name an analyte. */
export function converted(value: number, from: Unit, to: Unit, subject: string): number | null {
  const base = value * from.factor + (from.offset ?? 0) - (to.offset ?? 0);
  if (from.dimension === to.dimension) return base / to.factor;
  const [[top = '', ...below], [wanted = '', ...wantedBelow]] = [from.dimension.split('/'), to.dimension.split('/')];
  if (below.join() !== wantedBelow.join()) return null;
  const [, mass, charge] = analyteIn(subject) ?? [];
  const inOneMole: Readonly<Record<string, number | undefined>> = { amount: 1, mass, charge };
  const [given, asked] = [inOneMole[top], inOneMole[wanted]];
  return given === undefined || asked === undefined ? null : ((base / given) * asked) / to.factor;
}
