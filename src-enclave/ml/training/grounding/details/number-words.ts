// Finds the numbers that a text writes in English or German words. A dialogue may say "seventy six" where its summary has 76.

type NumberFound = {
  readonly value: number;
  readonly start: number;
  readonly end: number;
  /** False if this may not be a number in its own right: "one" in "no one", or the 100 in "a hundred and two". */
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
/** Words such as "second" or "twice". They can support a number in another text, but are not counted as numbers themselves. */
const hints: ReadonlyMap<string, number> = new Map([
  ...byPlace('first second third fourth fifth sixth seventh eighth ninth tenth', 1),
  ...byPlace('twenties thirties forties fifties sixties seventies eighties nineties', 20, 10),
  ...byPlace('once twice', 1),
  ...byPlace('einmal zweimal dreimal viermal', 1),
  ...byPlace('half halb halbe', 0.5, 0),
]);

/**
 * Combines a number with the next number word, as in "twenty five", "two hundred" or "nineteen eighty". Returns null if they are separate
 * numbers.
 */
function joined(before: number, next: number): number | null {
  if (next === 100 || next === 1000) return before < next ? before * next : null;
  if (before >= 20 && before % 10 === 0 && next < 10) return before + next;
  if (before >= 100 && before % 100 === 0 && next < 100) return before + next;
  return before >= 1 && before <= 20 && next >= 10 && next < 100 ? 100 * before + next : null;
}

/** Returns every reading, also those of the parts of a number. */
export function numberWordsIn(text: string): readonly NumberFound[] {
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

/** Returns the whole numbers, which do not overlap. */
export function speltNumbers(text: string): readonly NumberFound[] {
  const all = numberWordsIn(text);
  return all.filter(
    (one) =>
      (one.isCounted || /^(?:one|ein)/i.test(text.slice(one.start, one.end))) &&
      !all.some((other) => other !== one && other.start <= one.start && other.end >= one.end),
  );
}
