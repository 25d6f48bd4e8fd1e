import { expect, it } from 'vitest';
import { termsHash } from '../../../src-enclave/security/channel/invitation.ts';
import { describeFullTerms } from '../../../src-enclave/programs/cli/study/describe-terms.ts';
import { nameInStudySchema } from '../../../src-enclave/common/schemas/study/count-terms.ts';
import { identifierOf, nameProblem } from '../../../src-enclave/common/schemas/study/real-names.ts';
import { termRows } from '../../../src-enclave/common/schemas/study/term-rows.ts';
import { hospitalNameIn, withHospitalNames } from '../../../src-enclave/common/i18n/hospital-names.ts';
import { toyCoordinator } from '../../federation/toy-federation.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';

const names = { ash: 'St. Mary’s Hospital', birch: '北京协和医院' };

it.each([
  ["St. Mary's Hospital", 'st-marys-hospital'],
  ['Universitätsklinikum Köln', 'universitatsklinikum-koln'],
  ['Rigshospitalet København', 'rigshospitalet-kobenhavn'],
  ['北京协和医院', 'hospital-3a46e44f'],
  ['../../etc', 'etc'],
  ['site--1', 'site--1'],
])('%s has the identifier %s', (name, id) => expect(identifierOf(name)).toBe(id));

it('keeps apart names that differ only in other scripts or after many letters', () => {
  const all = [
    '北京 1',
    '上海 1',
    `${'Long '.repeat(20)}A`,
    `${'Long '.repeat(20)}B`,
    'بیمارستان\u200Cها',
    'Site I',
    'Site L',
  ];
  expect(nameProblem([...all, 'a-b', 'ab'])).toBeNull();
  expect(all.filter((name) => !nameInStudySchema.safeParse(identifierOf(name)).success)).toEqual([]);
});

it.each([
  [['Köln', 'Köln'], 'nameTwice'],
  [['Köln', 'koln'], 'namesAlike'],
  [['North Clinic', 'NorthClinic'], 'namesAlike'],
  [['Mayo', 'M\u0430yo'], 'namesAlike'],
  [['Mayo', 'Ｍａｙｏ'], 'namesAlike'],
  [['Mayo', 'Ma\u200Dyo'], 'namesAlike'],
  [['Lille', 'LiIIe'], 'namesAlike'],
  [['Mayo', 'a\u202Eb'], 'hiddenCharacter'],
  [['Mayo', 'a\u001B[2J'], 'hiddenCharacter'],
  [['Mayo', 'a\u3164'], 'hiddenCharacter'],
  [['Mayo', ''], 'badName'],
  [['Mayo', 'x'.repeat(121)], 'badName'],
])('refuses %j as %s', (given, code) => expect(nameProblem(given)).toMatchObject({ code, at: 1 }));

it('includes the names in the terms’ hash, and refuses misleading names', () => {
  expect(sampleTerms()).not.toHaveProperty('names');
  expect(termsHash(sampleTerms({ names }))).not.toBe(termsHash(sampleTerms()));
  for (const wrong of [{ ash: 'Birch' }, { ash: 'birch', birch: 'Ash' }, { elm: 'Elm' }, { ash: 'A\u202Eb' }])
    expect(() => sampleTerms({ names: wrong })).toThrow(/names/);
});

it('shows names in terms, views and the server’s status', () => {
  expect(describeFullTerms(sampleTerms({ names })).join('\n')).toContain('St. Mary’s Hospital, 北京协和医院');
  expect(hospitalNameIn({ names }, 'constructor')).toBe('constructor');
  const view = { study: 'ash', hospitals: [{ hospital: 'ash' }], shortage: { left: ['birch', 'elm'], minimum: 2 } };
  expect(withHospitalNames({ names }, view)).toEqual({
    study: 'ash',
    hospitals: [{ hospital: names.ash }],
    shortage: { left: [names.birch, 'elm'], minimum: 2 },
  });
  expect(toyCoordinator().status({ names: { a: names.ash } })).toContain('St. Mary’s Hospital, b and c');
});

it.each([
  [['elm'], 'terms.restsOnOperator'],
  [['elm', 'fir'], 'terms.restsOnSummedCounts'],
])('tells the validators %j what protects their counts', (validators, code) => {
  const terms = sampleTerms({ counts: { results: 'pooled', validators } });
  const rows = termRows(terms, undefined, { hospital: 'elm', validates: true });
  expect(rows.filter(({ topic }) => topic === 'privacy')).toMatchObject([{ says: { code } }]);
});
