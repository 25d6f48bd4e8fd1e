// Initialises i18next with the bundled texts, without loading or language detection. Escaping is off, because React escapes already. It
// also declares the keys to TypeScript, so that a typo such as t('home.titel') does not compile.

import i18next, { type FormatterModule } from 'i18next';
import { initReactI18next } from 'react-i18next';
import { de } from './de/index.ts';
import { en } from './en/index.ts';
import type { Locale } from './locale.ts';
import { pseudoTree } from './pseudo.ts';
import { formatFor } from './use-texts.ts';

declare module 'i18next' {
  // eslint-disable-next-line typescript/consistent-type-definitions
  interface CustomTypeOptions {
    readonly defaultNS: 'translation';
    readonly resources: { readonly translation: typeof en };
    readonly returnNull: false;
  }
}

/**
 * Formats numeric arguments for the locale. Counts must be passed as numbers to select the plural form, so they cannot be formatted
 * beforehand.
 */
const numbers: FormatterModule = {
  type: 'formatter',
  init: () => {},
  add: () => {},
  addCached: () => {},
  format: (value, _format, language) => (typeof value === 'number' ? formatFor(language ?? 'en').number(value) : value),
};

/** Initialises i18next synchronously. Call it once, before the first render. */
export function initI18n(locale: Locale): void {
  void i18next
    .use(initReactI18next)
    .use(numbers)
    .init({
      lng: locale,
      fallbackLng: 'en',
      supportedLngs: ['en', 'de', 'en-XA'],
      resources: {
        en: { translation: en },
        de: { translation: de },
        'en-XA': { translation: locale === 'en-XA' ? pseudoTree(en) : {} },
      },
      initAsync: false,
      interpolation: { escapeValue: false, alwaysFormat: true },
      react: { useSuspense: false },
    });
  markDocument(locale);
}

/** Switches the language. All screens update immediately. */
export async function changeLocale(locale: Locale): Promise<void> {
  // The pseudo-locale is generated on demand, because only testers use it.
  if (locale === 'en-XA') i18next.addResourceBundle(locale, 'translation', pseudoTree(en), true, true);
  await i18next.changeLanguage(locale);
  markDocument(locale);
}

/** Sets the document's language and direction, which screen readers use to choose a voice and the browser uses for hyphenation. */
function markDocument(locale: Locale): void {
  if (typeof document === 'undefined') return;
  document.documentElement.lang = locale;
  document.documentElement.dir = i18next.dir(locale);
}
