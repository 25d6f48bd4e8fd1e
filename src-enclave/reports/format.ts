// Formats numbers for the terminal, in English, with decimal units and a dash for values that are not numbers. Pages and screens use
// localised formats instead (common/i18n/number-format.ts).

import { createFormat, formatIn } from '../common/i18n/number-format.ts';

const { count, number, percent, perplexity } = formatIn('en');

export const formatCount = count;
/** Formats a fraction of 1 as a percentage with one decimal place. */
export const formatPercent = (share: number): string => percent(share);
export const formatWholePercent = (share: number): string => percent(share, 0);
/** Formats a loss or score with three decimal places. */
export const formatScore = (value: number): string => number(value, 3);
export const formatPerplexity = perplexity;

export function formatBytes(bytes: number): string {
  const units = ['kB', 'MB', 'GB', 'TB'];
  if (bytes < 1000) return `${formatCount(bytes)} B`;
  let value = bytes / 1000;
  let unit = 0;
  // From 999.95 upwards, rounding to one decimal place would give 1000, so use the next unit.
  while (value >= 999.95 && unit < units.length - 1) {
    value /= 1000;
    unit += 1;
  }
  return `${number(value, 1)} ${units[unit] ?? ''}`;
}

export function formatDuration(seconds: number): string {
  if (!Number.isFinite(seconds)) return number(seconds);
  if (seconds < 59.95) return `${number(seconds, 1)} s`;
  const whole = Math.round(seconds);
  if (whole < 3600) return `${Math.floor(whole / 60)} min ${whole % 60} s`;
  return `${formatCount(Math.floor(whole / 3600))} h ${Math.floor((whole % 3600) / 60)} min`;
}

/** Formats an ISO 8601 time as `14 Jan 2026, 09:30 UTC`. Text that is not a date is returned unchanged. */
export function formatMoment(iso: string, language = 'en'): string {
  const milliseconds = Date.parse(iso);
  return Number.isNaN(milliseconds) ? iso : `${createFormat(language, 'UTC').dateTime(milliseconds)} UTC`;
}

/** Truncates a name for a chart, where it cannot wrap. */
export function shorten(text: string, maxCharacters: number): string {
  const characters = Array.from(new Intl.Segmenter('en').segment(text), (part) => part.segment);
  return characters.length > maxCharacters ? `${characters.slice(0, maxCharacters - 1).join('')}…` : text;
}

export function plural(value: number, one: string, many: string): string {
  return `${formatCount(value)} ${value === 1 ? one : many}`;
}
