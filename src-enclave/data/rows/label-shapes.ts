// Recognises label names that a reader produces when it misunderstands a cell: pieces of a list's syntax, several labels in one, and cell
// values in place of names.

/** Characters that structure a list or a table. Signs with a clinical meaning, such as +, −, ± and ?, are valid labels. */
const onlySyntax = /^[\s[\](){}"'`,;:|\\]+$/;
/** Intervals as pandas and R write them, and list numbers such as "2a)" or "ii.)", have unpaired brackets by design. */
const interval = /[[(\]](?=[^[\]()]*\d)[^[\]()]*[,;+–-][^[\]()]*[\])[]/;
const listNumber = /^(?:(?:\d{1,2}|[ivx]{1,4})(?:\.\d{1,2})*[a-z]?|[a-z]\d?)\.?\)/i;
const inches = /(?<=^| )\d{1,2}(?:\.\d)?"(?= |$)/;
/** A quoted entry of a list, or a label that begins or ends in the middle of one. After a digit, a quotation mark means inches. */
const quotedEntry = /[[{]\s*["']|["']\s*[\]}]|^\w*\(\s*["']|^[,:]|^"[^"]*$|^[^"]*[^\d"]"$/;
/** What JavaScript, .NET, Java, R and NumPy print in place of a list or its contents. */
const placeholder = /^(?:\[object \w+\]|System\.[\w.`]+\[.*\]|\[L[\w.]+;@\w+|character\(0\)|dtype=.*)$/;

/** A label in quotation marks, or with the quotation marks between two entries of a list. */
const inQuotes = /^['"‘“„].*['"’”“]$|' '/;
/** Matches what may stand between two labels. A full stop is not included, because it belongs to codes. */
const joiner = /^(?:[^\p{L}\d.]*| (?:and|und) )$/u;
const maxJoinerLength = 5;

/**
 * Returns `syntax` if the label is punctuation or a piece of a list, and null for an ordinary name. `stray` means that a name has an
 * unexpected bracket or quotation mark, which also happens if a program has only shortened or quoted it.
 */
export function fragmentKind(label: string): 'syntax' | 'stray' | null {
  if (onlySyntax.test(label) || quotedEntry.test(label) || placeholder.test(label)) return 'syntax';
  const named = label.replace(listNumber, '').replace(interval, '').replace(inches, '');
  const count = (mark: string): number => named.split(mark).length - 1;
  const open = ['[]', '{}', '()'].map(([left = '', right = '']) => count(left) - count(right));
  if (open.every((more) => more === 0)) return count('"') % 2 === 1 || inQuotes.test(label) ? 'stray' : null;
  return open.some((more) => more < 0) || /^[[({]/.test(named) ? 'syntax' : 'stray';
}

/** Returns a label such as "0)" if no other label is numbered. It is then the end of a list in parentheses, such as R's `character(0)`. */
export function loneListNumber(labels: readonly string[]): readonly string[] {
  const numbered = labels.filter((label) => listNumber.test(label));
  return numbered.length === 1 ? numbered.filter((label) => label.replace(listNumber, '') === '') : [];
}

/** Returns the text that joins other labels to this one, or null if it does not consist of other labels. */
function joinerIn(label: string, all: ReadonlySet<string>, depth = 0): string | null {
  if (label.length > 300 || depth > 3) return null;
  // SharePoint separates choices with ";#", which leaves the sign on every label but the first.
  if (depth === 0 && label.startsWith('#') && all.has(label.slice(1))) return '#';
  for (let end = 1; end < label.length; end++) {
    if (!all.has(label.slice(0, end))) continue;
    for (let start = end; start <= end + maxJoinerLength; start++) {
      const [by, rest] = [label.slice(end, start), label.slice(start)];
      // Without a joiner, short labels and whole numbers would match by chance, as 1 and 2 do in 12.
      const isChance = by === '' && (end < 2 || rest.length < 2 || /^\d+$/.test(rest));
      if (joiner.test(by) && !isChance && (all.has(rest) || joinerIn(rest, all, depth + 1) !== null)) return by;
    }
  }
  return null;
}

/** Returns the labels that consist of other labels, such as `asthma#gout` beside `asthma` and `gout`, with the text that joins them. */
export function joinedLabels(labels: readonly string[]): readonly { readonly label: string; readonly by: string }[] {
  const all = new Set(labels);
  return [...all].flatMap((label) => {
    const by = joinerIn(label, all);
    return by === null ? [] : [{ label, by }];
  });
}

/** True if the label is a cell's value or a key of an export, rather than the name of a finding. */
export const isValueWord = (label: string): boolean =>
  /^(?:[-−]?[01](?:[.,]0*)?|true|false|wahr|falsch|yes|no|ja|nein|y|n|(?:un)?checked|choices|labels?)$/i.test(label);
