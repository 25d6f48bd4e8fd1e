// What stands before the items of a list. Letters refer to numbers ("see 2."), and a box or a minus is a finding; a dot says nothing.

/** As HTML and OpenDocument name them: 1, a, A, i, I. Any other is counted in figures. */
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

/** Empty for a mere bullet. Word's second bullet is the letter o. */
export function tellingLabel(label: string): string {
  const text = label.trim();
  return text !== 'o' && /[\p{L}\p{N}☐☑☒✓✔✗✘+↑↓]/u.test(text) ? text : '';
}
