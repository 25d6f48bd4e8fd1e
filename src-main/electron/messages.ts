// Selects the language of the text shown outside the renderer: native menus, dialogs, notifications and the crash page. Any language other
// than German gets English. These texts never include user content.

import { catalogues } from '../../src-enclave/common/i18n/sentence.ts';
import type { Settings } from '../contract/settings.ts';

export type Messages = typeof catalogues.de.desktop;

export function messagesFor(language: Settings['language'], systemLocale: string): Messages {
  const chosen = language === 'system' ? systemLocale : language;
  return /^de\b/i.test(chosen) ? catalogues.de.desktop : catalogues.en.desktop;
}
