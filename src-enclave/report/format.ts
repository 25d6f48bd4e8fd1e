// How the terminal writes numbers, in English: decimal units, and a dash for what is no number. Pages and screens have their language
// (protocol/words/number-format.ts).

import { createFormat, formatIn } from '../protocol/words/number-format.ts';

const { count, number, percent, perplexity } = formatIn('en');

export const formatCount = count;
/** Fraction of 1 as a percentage with one digit. */
export const formatPercent = (share: number): string => percent(share);
export const formatWholePercent = (share: number): string => percent(share, 0);
/** For losses and scores. */
export const formatScore = (value: number): string => number(value, 3);
export const formatPerplexity = perplexity;

export function formatBytes(bytes: number): string {
  const units = ['kB', 'MB', 'GB', 'TB'];
  if (bytes < 1000) return `${formatCount(bytes)} B`;
  let value = bytes / 1000;
  let unit = 0;
  // 999.95 is where one digit would round up to the next unit.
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

/** ISO 8601 UTC as `14 Jan 2026, 09:30 UTC`; text that is no date comes back as it is. */
export function formatMoment(iso: string, language = 'en'): string {
  const milliseconds = Date.parse(iso);
  return Number.isNaN(milliseconds) ? iso : `${createFormat(language, 'UTC').dateTime(milliseconds)} UTC`;
}

const graphemes = new Intl.Segmenter('en');

/** Cuts a name for a chart, where it cannot wrap. */
export function shorten(text: string, maxCharacters: number): string {
  const characters = Array.from(graphemes.segment(text), (part) => part.segment);
  return characters.length > maxCharacters ? `${characters.slice(0, maxCharacters - 1).join('')}…` : text;
}

export function plural(value: number, one: string, many: string): string {
  return `${formatCount(value)} ${value === 1 ? one : many}`;
}
