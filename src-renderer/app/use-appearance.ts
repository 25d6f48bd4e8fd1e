// Applies the theme, language and zoom from the settings. In Electron, the main process also sets the native theme and applies the zoom. In
// a browser, zooming changes the root font size, to which all other sizes are relative.

import { useEffect } from 'react';
import { chooseLocale, type Locale } from '../i18n/locale.ts';
import type { AppInfo, Settings } from '../../src-main/contract/index.ts';
import { useApp } from './use-app.ts';
import { changeLocale } from '../i18n/use-texts.ts';

function localeOf(language: Settings['language'], systemLocales: readonly string[]): Locale {
  switch (language) {
    case 'pseudo':
      return 'en-XA';
    case 'en':
    case 'de':
      return language;
    case 'system':
      return chooseLocale(systemLocales);
  }
}

function applyTheme(theme: Settings['theme']): void {
  const root = document.documentElement;
  if (theme === 'system') delete root.dataset['theme'];
  else root.dataset['theme'] = theme;
}

function applyZoom(zoom: number, shell: AppInfo['shell']): void {
  document.documentElement.style.fontSize = shell === 'browser' && zoom !== 1 ? `${100 * zoom}%` : '';
}

/** Keeps the theme, language and zoom in line with the settings. Call it once, in the root component. */
export function useAppearance(): void {
  const theme = useApp(({ settings }) => settings?.settings.theme ?? 'system');
  const language = useApp(({ settings }) => settings?.settings.language ?? 'system');
  const zoom = useApp(({ settings }) => settings?.settings.zoom ?? 1);
  const shell = useApp(({ info }) => info?.shell ?? null);
  const systemLocale = useApp(({ info }) => info?.locale ?? null);
  useEffect(() => applyTheme(theme), [theme]);
  useEffect(() => {
    if (shell !== null) applyZoom(zoom, shell);
  }, [zoom, shell]);
  useEffect(() => {
    // Electron reports the system's language, whereas a browser reports the user's preferred languages.
    const system = shell === 'electron' && systemLocale !== null ? [systemLocale] : navigator.languages;
    changeLocale(localeOf(language, system));
  }, [language, shell, systemLocale]);
}
