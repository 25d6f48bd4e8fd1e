// Passes the current language to react-aria, which uses it for number fields, sorting and its own screen reader texts.

import type { ReactElement, ReactNode } from 'react';
import { I18nProvider } from 'react-aria-components/I18nProvider';
import { useTexts } from './use-texts.ts';

/** Render this once, around the whole window. */
export function LocaleProvider({ children }: { readonly children: ReactNode }): ReactElement {
  return <I18nProvider locale={useTexts().language}>{children}</I18nProvider>;
}
