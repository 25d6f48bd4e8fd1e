import { expect, test } from 'vitest';
import { changeLocale, initI18n } from '../../../src-renderer/i18n/init.ts';
import { chooseLocale } from '../../../src-renderer/i18n/locale.ts';
import { formatFor } from '../../../src-renderer/i18n/use-texts.ts';
import i18next from 'i18next';

test('the first supported language is chosen', () => {
  expect(chooseLocale(['fr-FR', 'de-AT', 'en-US'])).toBe('de');
  expect(chooseLocale(['fr-FR'])).toBe('en');
  expect(chooseLocale(['en-XA'])).toBe('en-XA');
});

test('the pseudo-locale has English numbers', () => expect(formatFor('en-XA').count(1204)).toBe('1,204'));

test('numbers in a text are formatted for the current language', async () => {
  initI18n('en');
  const said = (): string => i18next.t('importing.identifiers.setAside', { count: 1204 });
  expect(said()).toContain('1,204 ');
  await changeLocale('de');
  expect(said()).toContain('1.204 ');
});
