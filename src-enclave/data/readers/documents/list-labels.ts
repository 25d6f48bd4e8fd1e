// Produces the labels of list items. Numbers are kept because letters refer to them ("see 2."), and so are meaningful markers such as a
// check box or a plus sign. Plain bullets are dropped.

/** Formats an item number in a numbering style as named by HTML and OpenDocument: 1, a, A, i or I. Any other style uses digits. */
export function numberAs(format: string, number: number): string {
  if (!/^[ai]$/i.test(format) || number < 1 || number > 780) return String(number);
  const lower = /a/i.test(format)
    ? String.fromCharCode(97 + ((number - 1) % 26)).repeat(Math.ceil(number / 26))
    : roman(number);
  return format === format.toLowerCase() ? lower : lower.toUpperCase();
}

const romanFigures = Object.entries({
  d: 500,
  cd: 400,
  c: 100,
  xc: 90,
  l: 50,
  xl: 40,
  x: 10,
  ix: 9,
  v: 5,
  iv: 4,
  i: 1,
});

function roman(number: number): string {
  const [figure, value] = romanFigures.find(([, worth]) => worth <= number) ?? ['', 0];
  return value === 0 ? '' : figure + roman(number - value);
}

/**
 * Returns the label, or an empty string for a plain bullet. The letter "o" counts as one, because Word uses it as its second-level bullet.
 */
export function meaningfulLabel(label: string): string {
  const text = label.trim();
  return text !== 'o' && /[\p{L}\p{N}☐☑☒✓✔✗✘+↑↓]/u.test(text) ? text : '';
}
