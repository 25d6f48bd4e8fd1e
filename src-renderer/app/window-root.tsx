// Sets up translations, the theme and the error boundary around the app's window.

import type { ReactElement } from 'react';
import { AppWindow } from '../features/frame/app-window.tsx';
import { CrashBoundary } from '../features/frame/crash-boundary.tsx';
import { LocaleProvider } from '../i18n/locale-provider.tsx';
import { chooseLocale } from '../i18n/locale.ts';
import { useAppearance } from './use-appearance.ts';
import { changeLocale } from '../i18n/use-texts.ts';

// The system's language is used until the settings have loaded.
changeLocale(chooseLocale(navigator.languages));

export function WindowRoot(): ReactElement {
  useAppearance();
  return (
    <LocaleProvider>
      <CrashBoundary>
        <AppWindow />
      </CrashBoundary>
    </LocaleProvider>
  );
}
