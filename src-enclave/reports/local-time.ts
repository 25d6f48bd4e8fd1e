// Formats times for the terminal in this computer's time zone. JSON output and exported files keep ISO 8601.

import { formatIn } from '../common/i18n/number-format.ts';

/** Formats an ISO time, or milliseconds since 1970, as a local date such as 14 Jan 2026. */
export function localDate(moment: string | number): string {
  const date = new Date(moment);
  return Number.isNaN(date.getTime()) ? String(moment) : formatIn('en').dateOf(date);
}

/** Formats an ISO time, or milliseconds since 1970, as a local time such as 14 Jan 2026, 14:30:03. */
export function localTime(moment: string | number): string {
  const date = new Date(moment);
  return Number.isNaN(date.getTime()) ? String(moment) : `${localDate(moment)}, ${formatIn('en').time(date)}`;
}

/** Replaces each ISO time in a sentence with the local time, for sentences that are also stored or printed as JSON. */
export const { withLocalTimes } = formatIn('en');
