// The app's locales. `en-XA` is CLDR's pseudo-locale: lengthened, accented English that makes truncated or untranslated text easy to spot.

import type { ResultLanguage } from '../../src-main/contract/index.ts';

export type Locale = 'en' | 'de' | 'en-XA';

/** Returns the first supported locale in the list, or English if there is none. */
export function chooseLocale(wanted: readonly string[]): Locale {
  for (const tag of wanted) {
    if (tag === 'en-XA') return 'en-XA';
    const [language] = tag.toLowerCase().split('-');
    if (language === 'en' || language === 'de') return language;
  }
  return 'en';
}

/** Maps a locale to a real language, for `Intl` and for result texts, which have no pseudo-locale. */
export function languageOf(locale: string): ResultLanguage {
  return locale === 'de' ? 'de' : 'en';
}
