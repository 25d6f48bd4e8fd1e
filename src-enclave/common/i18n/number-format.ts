// Formats numbers, sizes and times in the user's language with Intl, for the app, the report and the page for colleagues. Messages take the
// results as arguments. Durations use the international symbols (s, min, h), which need no translation.

export type Format = {
  /** Formats a fraction as a percentage: 0.713 → 71.3%. */
  readonly percent: (share: number, digits?: number) => string;
  /** Formats a whole number: 18149 → 18,149. */
  readonly count: (value: number) => string;
  readonly number: (value: number, digits?: number) => string;
  /** Formats a number with at most three significant digits, such as 0.0005 or 0.667. */
  readonly significant: (value: number) => string;
  /** Formats a perplexity with two decimals (7.41), or with none from 100 upwards (1,504). */
  readonly perplexity: (value: number) => string;
  /** Formats a size: 13_400_000 → 13.4 MB. Sizes below 10 kB are exact, such as 1,204 bytes. */
  readonly bytes: (size: number) => string;
  /** Formats the exact number of bytes, for tooltips and evidence. */
  readonly fullBytes: (size: number) => string;
  /** Formats a difference in percentage points with its sign: 6.2 → +6.2. */
  readonly points: (value: number) => string;
  /** Formats ε or δ. A chosen value such as 2.75 is exact. A computed one has two significant digits, or none after the point from 100. */
  readonly epsilon: (value: number) => string;
  /** Formats a duration, such as 21 s, 9 min or 1 h 52 min. */
  readonly duration: (ms: number) => string;
  /** Formats a duration more precisely, such as 4.3 s, 1 min 36 s or 1 h 52 min. */
  readonly preciseDuration: (ms: number) => string;
  /** Formats a range, such as 95–110. */
  readonly range: (from: number, to: number) => string;
  /** Formats a time as 14:30:03, or as 14:30 without seconds. */
  readonly time: (moment: Date | number, hasSeconds?: boolean) => string;
  /** Formats a date, such as 14 Jan 2026. */
  readonly dateOf: (moment: Date | number) => string;
  /** Formats a date for printed pages, such as 14 January 2026. */
  readonly longDateOf: (moment: Date | number) => string;
  /** Formats a date and time, such as 14 Jan 2026, 14:30. */
  readonly dateTime: (moment: Date | number) => string;
  /**
   * Replaces each ISO 8601 time in a message with the local date and time. A date without a time is converted only if it is the whole
   * text, because inside a sentence it may be part of a file name.
   */
  readonly withLocalTimes: (text: string) => string;
  /** Abbreviates a hash to its first eight and last four digits: b41c 77e0 … 0d92. */
  readonly hash: (hex: string) => string;
  /** Joins items as "a, b and c". */
  readonly list: (items: readonly string[]) => string;
};

const noBreakSpace = '\u00a0';
const minus = '\u2212';
/** The placeholder for a value that is not a finite number, such as a broken metric. */
const missing = '–';
const isoTimes = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)/g;
const isoDate = /^\d{4}-\d\d-\d\d$/;
const byteUnits = ['kilobyte', 'megabyte', 'gigabyte', 'terabyte', 'petabyte'] as const;

/** Creates a value lazily on first use, because constructing an Intl formatter takes milliseconds. */
function once<Made>(make: () => Made): () => Made {
  let made: { readonly value: Made } | null = null;
  return () => (made ??= { value: make() }).value;
}

/**
 * Creates the formatters for a language.
 * @param tag A language tag that Intl knows.
 * @param timeZone A time zone for tests and for evidence in UTC. The default is the computer's own.
 */
export function createFormat(tag: string, timeZone?: string): Format {
  const zone = timeZone === undefined ? {} : { timeZone };
  const numbers = (options: Intl.NumberFormatOptions): ((value: number) => string) => {
    const format = once(() => new Intl.NumberFormat(tag, options));
    return (value) => (Number.isFinite(value) ? format().format(value).replace('-', minus) : missing);
  };
  const digitsAre = (digits: number) => ({ minimumFractionDigits: digits, maximumFractionDigits: digits });
  const byDigits = (style: 'decimal' | 'percent'): ((digits: number) => (value: number) => string) => {
    const known = new Map<number, (value: number) => string>();
    return (digits) => {
      const made = known.get(digits) ?? numbers({ style, ...digitsAre(digits) });
      known.set(digits, made);
      return made;
    };
  };
  const [decimals, percents] = [byDigits('decimal'), byDigits('percent')];
  const whole = decimals(0);
  const plain = numbers({});
  const plainBytes = numbers({ style: 'unit', unit: 'byte', unitDisplay: 'long' });
  const unitBytes = byteUnits.map((unit) =>
    numbers({ style: 'unit', unit, unitDisplay: 'short', maximumFractionDigits: 1 }),
  );
  const signed = numbers({ signDisplay: 'exceptZero', ...digitsAre(1) });
  const two = numbers({ maximumSignificantDigits: 2 });
  const three = numbers({ maximumSignificantDigits: 3 });
  const clock = { hour: '2-digit', minute: '2-digit', hourCycle: 'h23', ...zone } as const;
  const minutes = once(() => new Intl.DateTimeFormat(tag, clock));
  const seconds = once(() => new Intl.DateTimeFormat(tag, { ...clock, second: '2-digit' }));
  const day = once(() => new Intl.DateTimeFormat(tag, { day: 'numeric', month: 'short', year: 'numeric', ...zone }));
  // English uses the British order, because clinics outside the United States read the day first.
  const longDay = once(() => new Intl.DateTimeFormat(tag === 'en' ? 'en-GB' : tag, { dateStyle: 'long', ...zone }));
  const conjunction = once(() => new Intl.ListFormat(tag, { style: 'long', type: 'conjunction' }));
  const withUnit = (value: number, unit: string): string => `${whole(value)}${noBreakSpace}${unit}`;

  const dateOf = (moment: Date | number): string => {
    if (!tag.startsWith('en')) return day().format(moment);
    // The month is written as a word, so the order of day and month cannot be misread.
    const parts = new Map(
      day()
        .formatToParts(moment)
        .map(({ type, value }) => [type, value]),
    );
    return `${parts.get('day') ?? ''} ${parts.get('month') ?? ''} ${parts.get('year') ?? ''}`;
  };
  const time = (moment: Date | number, hasSeconds = true): string =>
    (hasSeconds ? seconds() : minutes()).format(moment);
  const duration = (ms: number): string => {
    if (!Number.isFinite(ms)) return missing;
    const total = Math.max(0, Math.round(ms / 1000));
    if (total < 180) return withUnit(total, 's');
    const minuteCount = Math.round(total / 60);
    if (minuteCount < 60) return withUnit(minuteCount, 'min');
    const hours = Math.floor(minuteCount / 60);
    if (hours >= 48) {
      const days = Math.floor(hours / 24);
      const rest = hours % 24;
      return rest === 0 ? withUnit(days, 'd') : `${withUnit(days, 'd')} ${withUnit(rest, 'h')}`;
    }
    const rest = minuteCount % 60;
    return rest === 0 ? withUnit(hours, 'h') : `${withUnit(hours, 'h')} ${withUnit(rest, 'min')}`;
  };
  const preciseDuration = (ms: number): string => {
    if (ms < 59_950) return `${decimals(1)(ms / 1000)}${noBreakSpace}s`;
    const total = Math.round(ms / 1000);
    return total < 3600 ? `${withUnit(Math.floor(total / 60), 'min')} ${withUnit(total % 60, 's')}` : duration(ms);
  };
  const oneOrWhole = (value: number): string => decimals(Number.isInteger(value) ? 0 : 1)(value);

  return {
    percent: (share, digits = 1) => percents(digits)(share),
    count: whole,
    number: (value, digits) => (digits === undefined ? plain : decimals(digits))(value),
    significant: three,
    perplexity: (value) => decimals(Math.abs(value) < 99.995 ? 2 : 0)(value),
    bytes: (size) => {
      if (size < 10_000) return plainBytes(size);
      let power = Math.min(Math.floor(Math.log10(size) / 3), byteUnits.length);
      // Move to the next unit if rounding reaches it: 999,960 bytes would otherwise be shown as 1,000 kB.
      if (Math.round((size / 1000 ** power) * 10) >= 10_000 && power < byteUnits.length) power += 1;
      return (unitBytes[power - 1] ?? plainBytes)(size / 1000 ** power);
    },
    fullBytes: plainBytes,
    points: signed,
    epsilon: (value) => (Number(value.toPrecision(3)) === value ? three : value >= 100 ? whole : two)(value),
    duration,
    preciseDuration,
    range: (from, to) => (from === to ? oneOrWhole(from) : `${oneOrWhole(from)}–${oneOrWhole(to)}`),
    time,
    dateOf,
    longDateOf: (moment) => longDay().format(moment),
    dateTime: (moment) => `${dateOf(moment)}, ${time(moment, false)}`,
    withLocalTimes: (text) => {
      const noonMs = isoDate.test(text) ? Date.parse(`${text}T12:00:00`) : Number.NaN;
      if (!Number.isNaN(noonMs)) return dateOf(noonMs);
      return text.replaceAll(isoTimes, (iso) => {
        const ms = Date.parse(iso);
        return Number.isNaN(ms) ? iso : `${dateOf(ms)}, ${time(ms)}`;
      });
    },
    hash: (hex) => {
      const digits = hex.replaceAll(/\s/g, '');
      if (digits.length <= 12) return digits;
      return `${digits.slice(0, 4)} ${digits.slice(4, 8)} … ${digits.slice(-4)}`;
    },
    list: (items) => conjunction().format(items),
  };
}

const made = new Map<string, Format>();

/** Returns the cached formatters for a language. */
export function formatIn(tag: string): Format {
  const format = made.get(tag) ?? createFormat(tag);
  made.set(tag, format);
  return format;
}
