// Passes i18next's current language to react-aria, which uses it for number fields, sorting and its own screen reader texts.

import type { ReactElement, ReactNode } from 'react';
import { I18nProvider } from 'react-aria-components/I18nProvider';
import { useTranslation } from 'react-i18next';
import { languageOf } from './locale.ts';

/** Render this once, around the whole window. */
export function LocaleProvider({ children }: { readonly children: ReactNode }): ReactElement {
  const { i18n } = useTranslation();
  return <I18nProvider locale={languageOf(i18n.language)}>{children}</I18nProvider>;
}
