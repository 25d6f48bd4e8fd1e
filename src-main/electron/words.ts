// The few words that the system shows and not the window: native menus, dialogs, notifications, the page of a crashed
// window. English and German; any other language gets English. Nothing here takes an argument but the product's own code.

import { catalogues } from '../../src-enclave/protocol/words/sentence.ts';
import type { Settings } from '../contract/settings.ts';

export type Words = typeof catalogues.de.desktop;

export function wordsFor(language: Settings['language'], systemLocale: string): Words {
  const chosen = language === 'system' ? systemLocale : language;
  return /^de\b/i.test(chosen) ? catalogues.de.desktop : catalogues.en.desktop;
}
