import { describe, expect, test } from 'vitest';
import { createFormat } from '../../../src-enclave/common/i18n/number-format.ts';

const en = createFormat('en', 'UTC');
const de = createFormat('de', 'UTC');
const space = '\u00a0';
const moment = Date.UTC(2026, 0, 14, 14, 30, 3);

describe('English', () => {
  test('percentages have one decimal place', () => {
    expect(en.percent(0.713)).toBe('71.3%');
    expect(en.percent(0.8, 0)).toBe('80%');
  });

  test('counts have thousands separators', () => expect(en.count(18_149)).toBe('18,149'));

  test.each([
    [0, '0 bytes'],
    [1, '1 byte'],
    [1204, '1,204 bytes'],
    [13_400, '13.4 kB'],
    [999_960, '1 MB'],
    [13_400_000, '13.4 MB'],
    [20_600_000_000, '20.6 GB'],
  ])('%i bytes are %s', (size, text) => expect(en.bytes(size)).toBe(text));

  test('fullBytes writes the exact number of bytes', () => expect(en.fullBytes(13_400_123)).toBe('13,400,123 bytes'));

  test('percentage points have a sign', () => {
    expect(en.points(6.2)).toBe('+6.2');
    expect(en.points(-4.1)).toBe('\u22124.1');
    expect(en.points(0)).toBe('0.0');
  });

  test.each([
    [0, `0${space}s`],
    [21_000, `21${space}s`],
    [120_000, `120${space}s`],
    [9 * 60_000, `9${space}min`],
    [112 * 60_000, `1${space}h 52${space}min`],
    [120 * 60_000, `2${space}h`],
    [50 * 3_600_000, `2${space}d 2${space}h`],
    [-5, `0${space}s`],
  ])('%i ms are written as %s', (ms, text) => expect(en.duration(ms)).toBe(text));

  test.each([
    [4250, `4.3${space}s`],
    [59_970, `1${space}min 0${space}s`],
    [96_400, `1${space}min 36${space}s`],
    [6_720_000, `1${space}h 52${space}min`],
  ])('%i ms are, more precisely, %s', (ms, text) => expect(en.preciseDuration(ms)).toBe(text));

  test('times use the 24-hour clock', () => {
    expect(en.time(moment)).toBe('14:30:03');
    expect(en.time(moment, false)).toBe('14:30');
    expect(en.time(Date.UTC(2026, 0, 14, 0, 5, 0), false)).toBe('00:05');
  });

  test('the month of a date is a word', () => {
    expect(en.dateOf(moment)).toBe('14 Jan 2026');
    expect(en.dateOf(Date.UTC(2027, 8, 30))).toBe('30 Sep 2027');
    expect(en.dateTime(moment)).toBe('14 Jan 2026, 14:30');
    expect(en.longDateOf(moment)).toBe('14 January 2026');
  });

  test('a hash shows its first eight and last four digits', () => {
    expect(en.hash('b41c77e0aaaabbbbccccdddd00000d92')).toBe('b41c 77e0 … 0d92');
    expect(en.hash('b41c')).toBe('b41c');
  });

  test('epsilon has one decimal place, and none if it is large', () => {
    expect(en.epsilon(3.142)).toBe('3.1');
    expect(en.epsilon(0.4)).toBe('0.4');
    expect(en.epsilon(12.43)).toBe('12');
    expect(en.epsilon(2.75)).toBe('2.75');
    expect(en.epsilon(312.4)).toBe('312');
  });

  test('ranges and lists', () => {
    expect(en.range(95, 110)).toBe('95–110');
    expect(en.range(96, 96)).toBe('96');
    expect(en.list(['Ash', 'Birch', 'Cedar'])).toBe('Ash, Birch, and Cedar');
  });
});

describe('German', () => {
  test('uses German separators and date formats', () => {
    expect(de.percent(0.713)).toBe(`71,3${space}%`);
    expect(de.count(18_149)).toBe('18.149');
    expect(de.bytes(13_400_000)).toBe('13,4 MB');
    expect(de.points(6.2)).toBe('+6,2');
    expect(de.dateOf(moment)).toBe('14. Jan. 2026');
    expect(de.longDateOf(moment)).toBe('14. Januar 2026');
    expect(de.time(moment)).toBe('14:30:03');
  });
});

describe('withLocalTimes', () => {
  test('converts every ISO time in a message to the time zone and language', () => {
    const message = 'From 2026-01-14T23:30:03.250Z to 2026-07-01T08:00:00-04:00.';
    expect(en.withLocalTimes(message)).toBe('From 14 Jan 2026, 23:30:03 to 1 Jul 2026, 12:00:00.');
    expect(createFormat('de', 'Europe/Berlin').withLocalTimes(message)).toBe(
      'From 15. Jan. 2026, 00:30:03 to 1. Juli 2026, 14:00:00.',
    );
  });

  test('converts a date without a time if it is the whole text', () => {
    expect(createFormat('en').withLocalTimes('2026-01-14')).toBe('14 Jan 2026');
  });

  test.each(['See notes-2026-01-14.csv', '2026-01-14T14:30:03', '2026-13-14T14:30:03Z', '2026-13-14', ''])(
    'leaves "%s" unchanged',
    (text) => expect(en.withLocalTimes(text)).toBe(text),
  );
});

test('writes a dash for a value that is not a number', () => {
  expect([de.percent(Number.NaN), de.bytes(Number.NaN), de.duration(Number.NaN)]).toEqual(['–', '–', '–']);
});
