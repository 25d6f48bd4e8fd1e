// Shows ISO 8601 times as local times. Messages and attestation evidence from other processes contain such times as plain text.

import type { Format } from '../i18n/use-texts.ts';

const isoTime = /\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}(?:\.\d+)?(?:Z|[+-]\d{2}:\d{2})/g;
const isoDate = /^\d{4}-\d{2}-\d{2}$/;

/**
 * Replaces each ISO time in `text` with the local date and time. A date without a time is converted only if it is the whole text, because
 * inside a sentence it may be part of a file name.
 */
export function withLocalTimes(text: string, format: Format): string {
  if (isoDate.test(text)) {
    const noonMs = Date.parse(`${text}T12:00:00`);
    return Number.isNaN(noonMs) ? text : format.dateOf(noonMs);
  }
  return text.replaceAll(isoTime, (iso) => {
    const ms = Date.parse(iso);
    return Number.isNaN(ms) ? iso : format.dateTime(ms);
  });
}
