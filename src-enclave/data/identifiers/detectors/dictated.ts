// Patterns for days and years that are spelled out, as in dictated notes: "the fifteenth", "am fünfzehnten", "le quinze", "dos mil
// veinticinco".

const english =
  '(?:(?:twenty|thirty)[ -])?(?:first|second|third|fourth|fifth|sixth|seventh|eighth|ninth)|tenth|eleventh|twelfth|(?:thir|four|fif|six|seven|eigh|nine)teenth|twentieth|thirtieth';
const german =
  '(?:ers|zwei|drit|vier|fünf|sechs|sieb|ach|neun|zehn|elf|zwölf|(?:drei|vier|fünf|sech|sieb|acht|neun)zehn)te[nr]|(?:[a-zü]+und)?(?:zwanzig|dreißig)ste[nr]';
const french =
  'deux|trois|quatre|cinq|six|sept|huit|neuf|dix(?:-(?:sept|huit|neuf))?|onze|douze|treize|quatorze|quinze|seize|vingt(?:[ -]et[ -]un|-[a-z]+)?|trente(?:[ -]et[ -]un)?';
const spanish =
  'uno|dos|tres|cuatro|cinco|seis|siete|ocho|nueve|diez|once|doce|trece|catorce|quince|dieci[a-zé]+|veint[ei][a-zéó]*|treinta(?: y uno)?';

export const dayInWords = `${english}|${german}|premier|primero|${french}|${spanish}`;

const tens = 'quarante|cinquante|soixante|quatre-vingt|cuarenta|cincuenta|sesenta|setenta|ochenta|noventa';
export const yearInWords = [
  String.raw`(?:nineteen|twenty|two thousand(?: and)?)(?:[ -](?:hundred|oh|ten|eleven|twelve|\p{L}{3,5}teen|twenty|thirty|forty|fifty|sixty|seventy|eighty|ninety|one|two|three|four|five|six|seven|eight|nine)(?!\p{L})){1,2}`,
  String.raw`(?:zweitausend|neunzehnhundert)\p{L}*`,
  String.raw`(?:deux mille|mille neuf cent|(?:de )?(?:dos mil|mil novecientos))(?: (?:(?:${tens})[a-z-]*|${french}|${spanish}|y|et)(?!\p{L})){0,3}`,
].join('|');

/**
 * The number words that trigger the search for a day without a month. They are those that rarely count anything else. Some are the first
 * part of a longer number, such as "vingt-six".
 */
export const dictatedDays: ReadonlySet<string> = new Set(
  [
    'fourth fifth sixth seventh eighth ninth tenth eleventh twelfth thirteenth fourteenth fifteenth sixteenth seventeenth eighteenth nineteenth twentieth twenty thirtieth thirty',
    'vierten fünften sechsten siebten achten neunten zehnten elften zwölften dreizehnten vierzehnten fünfzehnten sechzehnten siebzehnten achtzehnten neunzehnten zwanzigsten dreißigsten',
    ...['ein', 'zwei', 'drei', 'vier', 'fünf', 'sechs', 'sieben', 'acht', 'neun'].map(
      (unit) => `${unit}undzwanzigsten`,
    ),
    'cinq sept huit neuf dix onze douze treize quatorze quinze seize vingt trente',
    'cinco siete ocho nueve diez once doce trece catorce quince dieciséis diecisiete dieciocho diecinueve veinte veintiuno veintidós veintitrés veinticuatro veinticinco veintiséis veintisiete veintiocho veintinueve treinta',
  ].flatMap((words) => words.split(' ')),
);
