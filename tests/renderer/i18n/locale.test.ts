import { expect, test } from 'vitest';
import { chooseLocale } from '../../../src-renderer/i18n/locale.ts';
import { textsIn, currentTexts, changeLocale } from '../../../src-renderer/i18n/use-texts.ts';

test('the first supported language is chosen', () => {
  expect(chooseLocale(['fr-FR', 'de-AT', 'en-US'])).toBe('de');
  expect(chooseLocale(['fr-FR'])).toBe('en');
  expect(chooseLocale(['en-XA'])).toBe('en-XA');
});

test('the pseudo-locale has English numbers', () => expect(textsIn('en-XA').format.count(1204)).toBe('1,204'));

test('numbers in a text are formatted for the current language', () => {
  changeLocale('en');
  const said = (): string => currentTexts().t('importing.identifiers.setAside', { count: 1204 });
  expect(said()).toContain('1,204 ');
  changeLocale('de');
  expect(said()).toContain('1.204 ');
});
