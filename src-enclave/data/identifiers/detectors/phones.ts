// Detects telephone and fax numbers. Patterns for each country find candidates, and libphonenumber validates them. After a label such as
// "Tel." or "Fax", any number of plausible length is accepted, even if its prefix is not in use. Only the label distinguishes a fax number
// from a telephone number.

import { parsePhoneNumberFromString, type CountryCode } from 'libphonenumber-js/max';

import { matchAtNumbers, withNumbers, type Detector, type NumberStart } from '../subject.ts';

type PhoneForm = {
  readonly countries: readonly CountryCode[];
  readonly pattern: RegExp;
  readonly confidence: number;
  /** The minimum number of digits. Shorter candidates are not passed to libphonenumber, which is slow. */
  readonly digits: number;
};

/** A number cannot start inside a word or another number, but it can directly follow an abbreviation ("Tel.0171-5550199"). */
const before = String.raw`(?<![A-Za-zÀ-ÖØ-öø-ɏ\d/+\-]|\d[., ])`;
const after = String.raw`(?![A-Za-zÀ-ÖØ-öø-ɏ\d]|[.,/-]\d)`;
const form = (countries: readonly CountryCode[], digits: number, source: string, confidence: number): PhoneForm => ({
  countries,
  digits,
  pattern: new RegExp(`(?=[+(\\d])${before}${source}${after}`, 'yu'),
  confidence,
});

const extension = String.raw`(?:\s?(?:ext\.?|x|poste|Durchwahl|DW|extensión|转)\s?\d{1,5})?`;
const forms: readonly PhoneForm[] = [
  form([], 8, String.raw`(?:\+|00)[1-9]\d{0,2}(?:[ .\-/\u00a0]?\(?\d{1,5}\)?){2,6}${extension}`, 0.95),
  form(['US'], 10, String.raw`(?:1[ .-])?(?:\([2-9]\d{2}\) ?|[2-9]\d{2}[ .-])\d{3}[ .-]\d{4}${extension}`, 0.9),
  form(['FR'], 10, String.raw`0[1-9](?:([ .-])\d{2}(?:\1\d{2}){3}|\d{8})`, 0.9),
  form(['GB'], 9, String.raw`(?:\(0\d{2,5}\)|0\d{2,5})[ -]\d{3,4}(?:[ -]?\d{3,4})?`, 0.85),
  form(['CN'], 11, String.raw`1[3-9]\d(?:([ -])\d{4}\1\d{4}|\d{8})`, 0.9),
  form(['CN'], 10, String.raw`(?:\(0\d{2,3}\)|0\d{2,3})[ -]\d{7,8}${extension}`, 0.85),
  form(['DE'], 7, String.raw`(?:\(0\d{2,5}\)|0\d{2,5})[ ]?[/ \-–][ ]?\d{2,5}(?:[ -]?\d{2,5}){0,3}`, 0.85),
  form(
    ['ES'],
    9,
    String.raw`[6-9]\d{2}([ .-]?)\d{3}\1\d{3}|[89]\d[ .]\d{3}[ .]\d{2}[ .]\d{2}|[6-9]\d{2}( ?)\d{2}\2\d{2}\2\d{2}`,
    0.8,
  ),
  form(['CH', 'GB', 'DE'], 10, String.raw`0\d{2} \d{3} \d{2} \d{2}|0[17]\d{8,9}`, 0.8),
];

const phoneWord =
  /(?:tel|telephone|phone|ph|mobile?|cell|handy|telefon|téléphone|tél|portable|call|pager|hotline|rufnummer|mobil|contact|tfnos?|tlf|tfn|telfs?|teléfonos?|telefono|móvil|movil|tél|joignable au|appeler le|cb|reached on|电话|手机|联系方式|座机)(?:\s?(?:no|nr|number|nummer|号码|号))?(?: (?:is|ist|lautet|est|es))?[\s.:：()#n°-]*$/iu;
const faxWord =
  /(?:fax|telefax|télécopie|télécopieur|téléc|传真|fax\.)(?:\s?(?:no|nr|number|nummer|号码|号))?[\s.:：()#n°-]*$/iu;
const labelled = new RegExp(
  String.raw`(?=[+(\d])(?<![A-Za-zÀ-ÖØ-öø-ɏ\d/+\-]|\d[.,])[+(]?\d(?:[ .\-/()\u00a0]{0,3}\d){5,14}(?!\d)${extension}`,
  'yu',
);

/** Matches an extension, which gives only the last digits of a number: "ext. 5521", "Fax -1499". */
const endings =
  /(?<=(?<!\p{L})(?:(?:ext|extn|extension|extensión|durchwahl|dw|apparat|app|poste)\.?\s?(?:no\.?|nr\.?)?[:\s]\s?-?|(?:(?:tele)?fax|tel|telefon|tél)[.:]?\s{0,2}-))\d{2,5}(?![\p{L}\d]|[.,/-]\d)/iuy;

/** Matches a digit grouping that is typical of telephone numbers, for countries that have no entry in `forms`: "33 5550 1284". */
const grouped = new RegExp(String.raw`${before}\d{2,3} \d{3,4} \d{4}${after}`, 'yu');

/** A pre-filter for candidates that begin with a digit, a plus sign or a bracket and are not words with digits in them. */
const canBePhone = ({ run, next, digits }: NumberStart): boolean =>
  digits > 1 && (run > 0 ? next < 0x41 || next === 0xa0 || next > 0x2000 : true);

export const findPhones: Detector = (whole, add) => {
  const subject = withNumbers(whole, canBePhone);
  if (subject.numbers.length === 0) return;
  const beforeOf = (start: number): string => subject.text.slice(Math.max(0, start - 24), start);
  const found: { readonly start: number; readonly end: number }[] = [];
  const put = (start: number, end: number, isFax: boolean, confidence: number, detector: string): void => {
    add({ class: isFax ? 'fax' : 'phone', start, end, confidence, detector });
    found.push({ start, end });
  };
  matchAtNumbers(subject, 6, labelled, (match, start) => {
    const context = beforeOf(start);
    const isFax = faxWord.test(context);
    if (isFax || phoneWord.test(context)) put(start, start + match[0].length, isFax, 0.92, 'phone number by label');
  });
  matchAtNumbers(subject, 2, endings, (match, start) =>
    put(start, start + match[0].length, faxWord.test(beforeOf(start)), 0.85, 'extension'),
  );
  for (const { countries, pattern, confidence, digits } of forms)
    matchAtNumbers(subject, digits, pattern, (match, start) => {
      const text = match[0].trimEnd();
      const end = start + text.length;
      // libphonenumber is slow, so numbers that have already been found are skipped.
      if (found.some((other) => other.start <= start && end <= other.end)) return;
      const isValid =
        countries.length === 0
          ? isNumber(text.replace(/^00/u, '+').replace('(0)', ''), undefined)
          : countries.some((country) => isNumber(text, country));
      if (isValid) put(start, end, faxWord.test(beforeOf(start)), confidence, 'phone number');
    });
  matchAtNumbers(subject, 9, grouped, ({ 0: match }, start) => {
    const end = start + match.length;
    if (!found.some((other) => other.start < end && start < other.end))
      put(start, end, faxWord.test(beforeOf(start)), 0.55, 'groups of a phone number');
  });
};

function isNumber(text: string, country: CountryCode | undefined): boolean {
  const parsed = country === undefined ? parsePhoneNumberFromString(text) : parsePhoneNumberFromString(text, country);
  return parsed?.isPossible() === true && (parsed.isValid() || country !== 'ES');
}
