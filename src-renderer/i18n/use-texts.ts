// The hook that gives components translated texts and number and date formatters in the current language.

import type { TFunction } from 'i18next';
import { useTranslation } from 'react-i18next';
import { formatIn, type Format, type ResultLanguage } from '../../src-main/contract/index.ts';
import { languageOf } from './locale.ts';

export type { Format };

export type Say = (key: string, values?: Readonly<Record<string, string | number>>) => string;

/**
 * Returns an untyped `t` for keys that are built from data, such as a status. TypeScript cannot check those keys, so tests do. Use `t`
 * itself if the key is known.
 */
export function sayWith(t: TFunction): Say {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  return t as unknown as Say;
}

/** Returns the formatters of a locale, for use outside React. */
export function formatFor(locale: string): Format {
  return formatIn(languageOf(locale));
}

export function useTexts(): {
  readonly t: TFunction;
  readonly say: Say;
  readonly format: Format;
  readonly language: ResultLanguage;
} {
  const { t, i18n } = useTranslation();
  const language = languageOf(i18n.language);
  return { t, say: sayWith(t), format: formatIn(language), language };
}
