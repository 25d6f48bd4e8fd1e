// Every failure that can reach the screen has words, in every language, and a public code.

import { globSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { publicCodes, RemoteFailure } from '../../../src-main/contract/index.ts';
import { describeFailure, failureOf } from '../../../src-renderer/app/failures.ts';
import { de } from '../../../src-enclave/common/i18n/de/screens/index.ts';
import { en } from '../../../src-enclave/common/i18n/en/screens/index.ts';
import { currentTexts, changeLocale } from '../../../src-renderer/i18n/use-texts.ts';

beforeAll(() => changeLocale('en'));

describe.each([
  ['English', en.errors],
  ['German', de.errors],
])('failures in %s', (_, errors) => {
  it('have a title and advice for exactly the known codes', () => {
    expect(Object.keys(errors).toSorted()).toEqual(Object.keys(publicCodes).toSorted());
    for (const { title, todo } of Object.values(errors)) {
      expect(title).toMatch(/[.]$/);
      expect(todo).toMatch(/[.]$/);
    }
  });

  it('contain no apology and no “something went wrong”', () => {
    for (const { title, todo } of Object.values(errors))
      expect(`${title} ${todo}`).not.toMatch(/sorry|oops|something went wrong|leider|entschuldig/i);
  });
});

describe('a failure on screen', () => {
  it('has the title and advice for its code, the public code and the detail message', () => {
    expect(describeFailure(currentTexts().t, { code: 'disk-full', detail: 'Full while writing.' })).toEqual({
      title: 'The disk is full.',
      todo: en.errors['disk-full'].todo,
      code: 'CL-SYS-101',
      detail: 'Full while writing.',
      isEnglish: true,
    });
  });

  it('uses the withdrawal text if a withdrawal caused it, whatever its code', () => {
    const failure = { code: 'not-permitted', detail: 'This ended here.' };
    expect(describeFailure(currentTexts().t, failure).title).toBe(en.errors['not-permitted'].title);
    expect(describeFailure(currentTexts().t, { ...failure, withdrawal: 'WC-0002' })).toMatchObject({
      title: en.errors['people-withdrawn'].title,
      code: publicCodes['people-withdrawn'],
    });
  });

  it('is shown as an internal error if its code is unknown', () => {
    expect(describeFailure(currentTexts().t, { code: 'made-up', detail: '' }).code).toBe('CL-APP-001');
  });

  it('keeps the code and message of a remote failure, but hides the message of any other error', () => {
    expect(failureOf(new RemoteFailure('run-busy', 'Another run.'))).toEqual({
      code: 'run-busy',
      detail: 'Another run.',
    });
    expect(failureOf(new Error('of patient 7')).detail).not.toContain('patient');
  });
});

it('shows a failure’s own message in the user’s language', () => {
  const sentence = { code: 'failures.tooManyRows', args: { name: 'a.csv', limit: 5000 } };
  const failure = failureOf(new RemoteFailure('data-invalid', 'a.csv has more than 5,000 rows.', sentence));
  expect(describeFailure(currentTexts().t, failure)).toMatchObject({ detail: failure.detail, isEnglish: true });
  changeLocale('de');
  onTestFinished(() => changeLocale('en'));
  expect(describeFailure(currentTexts().t, failure)).toMatchObject({
    detail: 'a.csv hat mehr als 5.000 Zeilen.',
    isEnglish: false,
  });
  const newer = { ...failure, sentence: { code: 'failures.fromTheFuture' } };
  expect(describeFailure(currentTexts().t, newer)).toMatchObject({ detail: failure.detail, isEnglish: true });
});

it('has no screen that shows the English detail of a failure without translating it', () => {
  const screens = globSync('src-renderer/features/**/*.{ts,tsx}');
  expect(screens.length).toBeGreaterThan(100);
  const direct = /(?:failure|failureOf\(\w+\))\.detail\b/;
  expect(screens.filter((file) => direct.test(readFileSync(file, 'utf8')))).toEqual([]);
});
