// The numbers of a text, in digits or in English or German words: a dialogue says "seventy six" where its summary has 76.

export type NumberFound = {
  readonly value: number;
  readonly start: number;
  readonly end: number;
  /** False for what may be no number: "one" of "no one", the 2 that numbers a line, the 100 of "a hundred and two". */
  readonly isCounted: boolean;
};

const byPlace = (words: string, first: number, step = 1): readonly (readonly [string, number])[] =>
  words.split(' ').map((word, place) => [word, first + step * place]);

const germanOnes = byPlace('ein zwei drei vier fünf sechs sieben acht neun', 1);
const germanTens = byPlace('zwanzig dreißig vierzig fünfzig sechzig siebzig achtzig neunzig', 20, 10);
const germanSmall = [
  ...germanOnes,
  ...byPlace('zehn elf zwölf dreizehn vierzehn fünfzehn sechzehn siebzehn achtzehn neunzehn', 10),
  ...germanTens,
  ...germanTens.flatMap(([ten, tens]) => germanOnes.map(([one, ones]) => [`${one}und${ten}`, tens + ones] as const)),
];
const values: ReadonlyMap<string, number> = new Map([
  ...byPlace('zero one two three four five six seven eight nine ten eleven twelve', 0),
  ...byPlace('thirteen fourteen fifteen sixteen seventeen eighteen nineteen', 13),
  ...byPlace('twenty thirty forty fifty sixty seventy eighty ninety', 20, 10),
  ...byPlace('hundred thousand', 100, 900),
  ...byPlace('hundert tausend', 100, 900),
  ...germanSmall,
  ...germanOnes.map(([one, ones]) => [`${one}hundert`, 100 * ones] as const),
  ...byPlace('eins eine einen einem einer', 1, 0),
]);
/** They support a number, and are not counted as one. */
const hints: ReadonlyMap<string, number> = new Map([
  ...byPlace('first second third fourth fifth sixth seventh eighth ninth tenth', 1),
  ...byPlace('once twice', 1),
  ...byPlace('einmal zweimal dreimal viermal', 1),
  ...byPlace('half halb halbe', 0.5, 0),
]);

/** 1,000 and 1.000 may be a thousand or one: both are given, and a thousand counts. */
function inDigits(text: string): readonly NumberFound[] {
  return [...text.matchAll(/(?<![\p{L}\d])(?:[1-9]\d{0,2}(?:[.,]\d{3})+(?!\d)|\d+(?:[.,]\d+)?)/gu)].flatMap(
    ({ 0: digits, index: start }) => {
      const end = start + digits.length;
      const isOfList =
        digits.length <= 2 &&
        /(?:^|[\n.:]) *$/u.test(text.slice(Math.max(0, start - 8), start)) &&
        /^[.)] /u.test(text.slice(end, end + 2));
      const decimal = { value: Number(digits.replace(',', '.')), start, end, isCounted: !isOfList };
      if (!/^[1-9]\d{0,2}(?:[.,]\d{3})+$/u.test(digits)) return [decimal];
      return [
        { ...decimal, value: Number(digits.replaceAll(/[.,]/gu, '')) },
        { ...decimal, isCounted: false },
      ];
    },
  );
}

/** What `before` and a further word make together: "twenty" "five", "two" "hundred", "nineteen" "eighty"; null where they are two. */
function joined(before: number, next: number): number | null {
  if (next === 100 || next === 1000) return before < next ? before * next : null;
  if (before >= 20 && before % 10 === 0 && next < 10) return before + next;
  if (before >= 100 && before % 100 === 0 && next < 100) return before + next;
  return before >= 1 && before <= 20 && next >= 10 && next < 100 ? 100 * before + next : null;
}

function inWords(text: string): readonly NumberFound[] {
  const found: NumberFound[] = [];
  for (const { 0: word, index: start } of text.matchAll(/\p{L}+/gu)) {
    const [value, hint, end] = [values.get(word.toLowerCase()), hints.get(word.toLowerCase()), start + word.length];
    if (hint !== undefined) found.push({ value: hint, start, end, isCounted: false });
    if (value === undefined) continue;
    const last = found.at(-1);
    const between = last === undefined ? '' : text.slice(last.end, start);
    const isDecimal = /^ (?:point|komma) $/iu.test(between);
    const isJoined = /^[ -]$/u.test(between) || (between === ' and ' && (last?.value ?? 0) >= 100);
    const whole = isDecimal ? Number(`${last?.value}.${value}`) : isJoined ? joined(last?.value ?? 0, value) : null;
    if (last === undefined || whole === null) found.push({ value, start, end, isCounted: value !== 1 });
    else
      found.splice(
        -1,
        1,
        { ...last, isCounted: false },
        { value, start, end, isCounted: false },
        { value: whole, start: last.start, end, isCounted: true },
      );
  }
  return found;
}

export const numbersIn = (text: string): readonly NumberFound[] => [...inDigits(text), ...inWords(text)];
