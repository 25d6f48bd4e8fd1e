// Recognises the words and signs that turn a value into a bound or into part of a range. They apply to every extractor. Wording that is
// not listed here is left to the comparison with the training letters.

const comparative =
  'less|more|greater|lower|higher|fewer|larger|smaller|bigger|longer|shorter|older|younger|better|worse';
const germanComparative = 'weniger|mehr|kleiner|größer|höher|niedriger|älter|jünger|besser|schlechter';

const wordsBefore = [
  String.raw`(?:\p{L}+er|less|more|worse) than(?: or equal to)?`,
  // "120 over 80" is a blood pressure.
  String.raw`below|above|under|(?<!\d )over|beyond|up ?to|at (?:least|most|best|worst)|exceed(?:s|ed|ing)?|(?:in excess|upwards?|short) of`,
  String.raw`(?:${germanComparative})(?: als| gleich)?|(?:unter|über)|(?:unter|ober)halb(?: von)?|bis zu|(?:mind?|max)\.|(?:mindes|höchs|wenigs)tens|übersteigt`,
  '(?:plus|moins|más|menos|mayor|menor) (?:de|que)|au moins|al menos|(?:sup|inf)(?:érieure? à|erior al?)',
].join('|');
const boundBefore = new RegExp(
  String.raw`(?:[<>≤≥⩽⩾≦≧＜＞](?: ?(?:\/|or )?=)?|&[lg][te];=?|(?<!\p{L})(?:${wordsBefore}))\s*(?:~|ca\. |about )?[-−]?$`,
  'iu',
);

const beyond = `${comparative}|${germanComparative}|above|below|over|under|up|darüber|darunter|plus|moins|más|menos`;
/** "55% and over" is a bound only at the end of a clause, unlike in "55% and over the next days". */
const boundAfter = new RegExp(
  String.raw`^\+(?![\d/-])|^,? \(?(?:or|oder|ou|o) (?:even )?(?:${beyond})(?!\p{L})|^ (?:(?:and|und) (?:${beyond})|at (?:the )?(?:least|most|best|worst)|plus|upwards?) ?(?:[.,;)\n]|$)`,
  'iu',
);

const reach = 32;

/** True if the value between `start` and `end` is only a bound, as in "<5", "exceeds 55%" or "55% or more". */
export const isBound = (text: string, start: number, end: number): boolean =>
  boundBefore.test(text.slice(Math.max(0, start - reach), start)) || boundAfter.test(text.slice(end, end + reach));

/**
 * True if the text between two values makes them a range or alternatives. A dash at the start of a line begins a list item instead.
 * @param before The text before the first value, which may end in "between".
 */
export const isRangeJoint = (gap: string, before = ''): boolean =>
  /^(?:[^\S\n]*(?:[-‐‑‒–—−~～…±]|--|\.{2,3}|\+\/?[-−])|-?\s*(?:to|through|or|bis|oder|à)-?)\s*$/iu.test(gap) ||
  (/^\s(?:and|und|et|y)\s$/.test(gap) && /(?:between|zwischen(?: dem)?|entre)\s$/i.test(before));
