import { expect, it } from 'vitest';
import { hoursFlag } from '../../../src-enclave/programs/cli/study/join-hours.ts';
import {
  hoursConsequences,
  hoursTest,
  nextOpeningMs,
} from '../../../src-enclave/common/schemas/study/training-hours.ts';
import { renderMessage } from '../../../src-enclave/common/i18n/sentence.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { changedTerms, type TermsChange } from '../../support/federation/changed-terms.ts';

const nights = { from: '19:00', until: '07:00', hasWeekends: false, timeZone: 'Europe/Berlin' };

it.each([
  ['an ordinary night', '2026-01-14', {}, 12],
  ['the night in which the clocks go forward', '2026-03-28', {}, 11],
  ['the night in which the clocks go back', '2026-10-24', {}, 13],
  ['hours within one day', '2026-01-14', { from: '14:00', until: '16:30' }, 2.5],
  ['Friday night and Saturday morning', '2026-01-16', { hasWeekends: true }, 18],
])('counts the training hours of %s', (_, day, change, hours) => {
  const quarters = Array.from({ length: 96 }, (__, quarter) => Date.parse(`${day}T12:00Z`) + quarter * 900_000);
  expect(quarters.filter(hoursTest({ ...nights, ...change }))).toHaveLength(4 * hours);
});

it.each([
  [{}, '2026-03-28T19:00+01:00'],
  [{ from: '02:30' }, '2026-03-29T03:00+02:00'],
  [{ from: '02:15', until: '02:45' }, '2026-03-30T02:15+02:00'],
])('finds the next start, even if the clock skips it (%j)', (change, start) => {
  expect(nextOpeningMs({ ...nights, ...change }, Date.parse('2026-03-28T12:00:30Z'))).toBe(Date.parse(start));
});

it('reads --hours', () => {
  const read = (hours: string) => hoursFlag({ hours }, sampleTerms());
  expect(read('7:30-24:00,weekends').hours).toMatchObject({ from: '07:30', until: '00:00', hasWeekends: true });
  expect(read('always')).toStrictEqual({ hours: undefined });
  for (const text of ['19-7', '19:00', '25:00-07:00', '07:00-7:00', ':30-07:00', '19:00-07:00,monday'])
    expect(() => read(text), text).toThrow(/two different times/);
});

it.each<[TermsChange, RegExp]>([
  [{ deadlineSeconds: null }, /84 of the week’s 168 hours.*all hospitals wait/],
  [{ deadlineSeconds: 600, minimumHospitals: 3 }, /all hospitals wait/],
  [{ deadlineSeconds: 600 }, /train without your data/],
  [{ deadlineSeconds: 86_400 }, /wait for you/],
])('says what the hours mean under the terms %j', (change, words) => {
  const terms = changedTerms(sampleTerms(), { hospitals: ['ash', 'birch', 'cedar'], minimumHospitals: 2, ...change });
  expect(renderMessage(hoursConsequences(nights, terms))).toMatch(words);
});
