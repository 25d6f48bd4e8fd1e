// Parses a table cell that holds a list in the syntax of JSON, Python, NumPy, R, PostgreSQL or Label Studio. A cell must match one of them
// completely. Numbers keep the digits that were written, because they may be codes.

/** The property names under which a list entry that is an object may hold its label. */
const labelKeys = ['code', 'label', 'name', 'value', 'text', 'id'];

const wrappers = [
  /^\[(?!1\] ")(.*)\]$/s,
  /^\{(.*)\}$/s,
  // A Python tuple starts with a quoted entry or has a comma after its first number, unlike a label in parentheses.
  /^\((\s*(?:['"].*|-?\d+,.*)?)\)$/s,
  // R deparses a vector as c(…), and Python prints an empty set as set().
  /^(?:c|list|set)\((.*)\)$/s,
  /^(?:character|integer|numeric|logical)\(0\)()$/,
  /^(?:(?:np\.)?array|tensor)\(\[(.*)\](?:,\s*(?:dtype=[\w.'<>|]+|shape=\(\d+,\)))*\)$/s,
  // R prints a vector after the index of its first entry.
  /^\[1\] (".*)$/s,
];

const quoted = String.raw`u?'((?:[^'\\]|\\.)*)'|"((?:[^"\\]|\\.)*)"`;
/** Matches one entry and the separator after it. NumPy separates quoted entries with white space alone. */
const entryPattern = new RegExp(
  String.raw`(?:${quoted})(?:\s*[,;]\s*|\s+|$)|([^\s,;'"[\]{}][^,;"[\]{}]*)(?:[,;]\s*|$)`,
  'ys',
);
/** NumPy 2 prints the type of each scalar in a Python list, as in `np.str_('a')` (NEP 51). */
const numpyScalar = new RegExp(String.raw`np\.\w+\((${quoted}|[\w.-]+)\)|np\.(True|False)_`, 'g');
const scalar = /^(?:[-−]?\d+\.?\d*(?:e[+-]?\d+)?L?|true|false)$/i;
const missing = /^(?:None|nan|NaN|NA|NA_character_|null|NULL)$/;
/** Matches a space-separated list of codes, such as "I10 E11.9" or "4019 25000". */
export const spacedCodes = /^[A-Z]{0,2}\d[\w.-]*(?: +[A-Z]{0,2}\d[\w.-]*)+$/;

const unescaped = (text: string): string =>
  text.replaceAll(/\\(?:u([\da-f]{4})|x([\da-f]{2})|(.))/gis, (_, wide?: string, narrow?: string, sign?: string) => {
    if (sign !== undefined) return 'nrt'.includes(sign) ? ' ' : sign;
    return String.fromCharCode(Number.parseInt(wide ?? narrow ?? '', 16));
  });

/** Splits unquoted entries at white space if all are numbers, Booleans or codes. NumPy writes 1.0 as `1.`, and R writes 1 as `1L`. */
function bareEntries(text: string, isWhole: boolean): readonly string[] {
  const words = text.split(/\s+/);
  if (words.every((word) => scalar.test(word))) return words.map((word) => word.replace(/(?<=\d)[.L]$/, ''));
  return isWhole && spacedCodes.test(words.join(' ')) ? words : [text];
}

function flatEntries(written: string): readonly string[] | null {
  const inner = written.includes('np.') ? written.replaceAll(numpyScalar, '$1$4') : written;
  const entries: string[] = [];
  let [hasSingleQuotes, hasBareWords] = [false, false];
  for (let at = 0; at < inner.length; at = entryPattern.lastIndex) {
    entryPattern.lastIndex = at;
    const [whole, single, double, untrimmed] = entryPattern.exec(inner) ?? [];
    if (whole === undefined) return null;
    const bare = untrimmed?.trim();
    hasSingleQuotes ||= single !== undefined;
    if (bare === undefined) entries.push(unescaped(single ?? double ?? ''));
    // NumPy replaces the middle of a long array with an ellipsis. A quote that is not an apostrophe has lost its partner.
    else if (bare.includes('...') || /(?<!\p{L})'|'(?!\p{L}|(?<=s') \p{L})/u.test(bare)) return null;
    else if (!missing.test(bare)) {
      hasBareWords ||= !scalar.test(bare);
      entries.push(...bareEntries(bare, whole === inner));
    }
  }
  return hasSingleQuotes && hasBareWords ? null : entries;
}

/**
 * Returns the labels in a JSON value. Label Studio writes several choices as `{"choices": […]}` and a taxonomy as a list of paths
 * (`prettify_result` in label-studio-converter).
 */
function jsonEntries(value: unknown, isNested: boolean): readonly string[] | null {
  if (value === null) return [];
  if (typeof value !== 'object') return [typeof value === 'string' ? value : JSON.stringify(value)];
  if (Array.isArray(value)) {
    const lists = isNested ? [null] : value.map((entry) => jsonEntries(entry, true));
    return lists.every((list) => list !== null) ? lists.flat() : null;
  }
  const [choices, taxonomy]: unknown[] = [Reflect.get(value, 'choices'), Reflect.get(value, 'taxonomy')];
  if (Array.isArray(choices)) return jsonEntries(choices, false);
  if (Array.isArray(taxonomy)) return taxonomy.map((path) => [path].flat().join(' > '));
  const key = labelKeys.find((name) => Object.hasOwn(value, name));
  const isDenied = ['value', 'present', 'selected', 'checked'].some((name) => Reflect.get(value, name) === false);
  return key === undefined || isDenied || !isNested ? null : jsonEntries(Reflect.get(value, key), true);
}

/** Parses JSON with objects in it, or the same structure with Python's single quotes, as pandas saves it. */
function structuredEntries(cell: string): readonly string[] | null {
  const json = cell.replaceAll(
    new RegExp(String.raw`${quoted}|(-?\d+\.\d+(?![\de]))|\b(None|True|False)\b`, 'g'),
    (found, single?: string, _double?: string, decimal?: string, word?: string) => {
      if (word !== undefined) return word === 'None' ? 'null' : word.toLowerCase();
      const text = single ?? decimal;
      return text === undefined ? found : JSON.stringify(unescaped(text));
    },
  );
  try {
    return jsonEntries(JSON.parse(json), false);
  } catch {
    return null;
  }
}

/** Returns the entries of a cell that holds a complete list, or null for any other cell. */
export function listEntries(cell: string): readonly string[] | null {
  if (!/[\])}"]$/.test(cell)) return null;
  for (const wrapper of wrappers) {
    const inner = wrapper.exec(cell)?.[1];
    if (inner !== undefined) return flatEntries(inner.trim()) ?? (cell.includes('{') ? structuredEntries(cell) : null);
  }
  return null;
}

/** True if the text has the quotes and brackets of a list. A label that has them was cut from a list that could not be parsed. */
export const hasListSyntax = (text: string): boolean =>
  /^\w*[[{(]+\s*['"]|['"]\s*[\]}]|^\[\s*[[{]|^(?:array|tensor)[([]|\bdtype=|\bnp\.str_/.test(text);
