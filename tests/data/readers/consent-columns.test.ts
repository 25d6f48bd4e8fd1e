// Tests which columns raise the question of consent, which of their values are filled in, and how their dates are read.

import { expect, it, vi } from 'vitest';
import { consentHeadingOf, mayStateRefusal } from '../../../src-enclave/common/schemas/datasets/consent-headings.ts';
import type { ConsentColumn } from '../../../src-enclave/common/schemas/datasets/consent-reading.ts';
import { meaningProposer } from '../../../src-enclave/data/readers/consent/consent-columns.ts';
import { type CellOptions, ConsentCells } from '../../../src-enclave/data/readers/consent/consent-cells.ts';
import { decidedAt } from '../../../src-enclave/data/readers/consent/consent-decisions.ts';
import { ConsentWatch } from '../../../src-enclave/data/readers/consent/consent-watch.ts';

it.each([
  ['consent', 'yes', 'withdrawn'],
  ['research_consent', 'TRUE', 'False'],
  ['consent_yn', '1.0', '0.0'],
  ['ConsentStatus', 'Consented', 'NOT_CONSENTED'],
  ['meta.consent', 'Y', 'N'],
  ['Einverständniserklärung', 'ja', 'widerrufen'],
  ['Forschungseinwilligung', 'erteilt', 'nein'],
  ['Consentement éclairé', 'oui', 'non'],
  ['consentimiento_informado', 'sí', 'no'],
  ['toestemming', 'ja', 'nee'],
  ['知情同意', '是', '否'],
])('fills in the plain values of %s', (heading, agreed, refused) => {
  expect([agreed, refused, '', 'N/A'].map(meaningProposer(heading))).toEqual(['consented', 'refused', 'none', 'none']);
});

it.each(['national_data_opt_out', 'withdrawn', 'consentWithdrawn', 'Widerrufsdatum'])(
  'reads a yes under %s as a refusal, and a no as no decision',
  (heading) => {
    expect(['Y', '(date)', 'no', ''].map(meaningProposer(heading))).toEqual(['refused', 'refused', 'none', 'none']);
  },
);

it.each([
  'opting_out',
  'hipaaRevocationFlag',
  'consentForElectronicHealthRecords',
  'Consent form signed',
  'Consent (1=No, 2=Yes)',
  'Consent (choice=Withdrawn)',
  'Einwilligung (choice=Widerrufen)',
  'consent___1',
  'no_consent',
  '!consent',
  'non_opposition',
  'objection_withdrawn',
  'consent_to_surgery_and_research',
  'gp_surgery_opt_out',
  'Has the patient agreed to take part in this study?',
  'Widerspruch Tumorregister',
  'study_status',
  'patient_authorization',
  'exclude_from_research',
  'agreement_to_research',
  'Forschungssperre',
  'Excluded?',
  'agreed',
  'akkoord',
  'Açık rıza',
])('asks about %s, and fills nothing in', (heading) => {
  expect(consentHeadingOf(heading)).toBe('unclear');
  expect(['yes', 'no', '1', 'Checked', ''].map(meaningProposer(heading))).toEqual([null, null, null, null, null]);
});

it.each([
  'consent_to_surgery',
  'OP-Einwilligung',
  'einwilligungsfähig',
  'capacity_to_consent',
  'alcohol_withdrawal',
  'opioidWithdrawalScore',
  'study_drug_withdrawn',
  'treatment_refused',
  'status',
  'retired',
  'consensus',
  'annotator_agreement',
  'objective',
  'informed_consent_for_surgery',
  'history_of_alcohol_withdrawal',
  'meds_refused',
  'Therapieverweigerung',
  'prior_authorization',
  'edema_assente',
])('does not ask about %s', (heading) => {
  expect(consentHeadingOf(heading)).toBeNull();
});

it.each([
  ['consent', 'SUBMITTED_NO_CONSENT'],
  ['consent', 'without consent'],
  ['consent', 'ohne Einwilligung'],
  ['consent', "I don't consent"],
  ['consent', 'yes, only for cardiology'],
  ['consent', 'yes?'],
  ['consent', '-1'],
  ['consent', 'x'],
  ['consent', '(date)'],
  ['withdrawal_status', 'No further use'],
])('has no meaning under %s for “%s”', (heading, cell) => {
  expect(meaningProposer(heading)(cell)).toBeNull();
});

it.each([
  ['status', 'withdrawn', true],
  ['status', 'Declined', true],
  ['flag', 'OPTED_OUT', true],
  ['Bemerkung', 'Widerruf am 03.05.2026', true],
  ['Bemerkung', 'Einwilligung zurückgezogen', true],
  ['remark', 'Patient withdrew consent.', true],
  ['DSDECOD', 'WITHDRAWAL BY SUBJECT', true],
  ['action', 'no consent', true],
  ['status', 'consent denied', true],
  ['status', 'denied', false],
  ['status', 'drug withdrawn', false],
  ['status', 'not withdrawn', false],
  ['status', 'no', false],
  ['status', '', false],
  ['action_taken', 'Withdrawn', false],
  ['dechallenge', 'withdrawn', false],
  ['mood', 'withdrawn', false],
  ['ethnicity', 'Declined', false],
  ['diagnosis', 'withdrawal', false],
  ['consent_to_surgery', 'no consent', false],
  ['remark', 'The patient seems withdrawn.', false],
])('asks about %s because of “%s”: %s', (heading, cell, isAsked) => {
  expect(mayStateRefusal(cell, heading)).toBe(isAsked);
});

it('recognises the date of a consent, but not its end or its withdrawal', () => {
  const headings = ['consent_date', 'Einwilligungsdatum', 'consent_valid_to_date', 'consent_withdrawn_on', 'date'];
  expect(headings.map((heading) => consentHeadingOf(heading))).toEqual(['date', 'date', 'unclear', 'opt-out', null]);
});

const nowMs = Date.parse('2026-12-01');

it('dates a consent as early and a refusal as late as the cell allows', () => {
  expect(decidedAt('03/04/2026', 'consented', nowMs)).toBe(new Date(2026, 2, 4).getTime());
  expect(decidedAt('03/04/2026', 'refused', nowMs)).toBe(new Date(2026, 3, 4).getTime() - 1);
  expect(decidedAt('20260403', 'refused', nowMs)).toBe(decidedAt('2026-04-03 00:00:00', 'refused', nowMs));
  expect(['2099-01-01', 'soon'].map((date) => decidedAt(date, 'consented', nowMs))).toEqual([null, null]);
});

function meaningsFound(given: ConsentColumn, values: readonly string[], options: Partial<CellOptions> = {}) {
  const cells = new ConsentCells(given, { nowMs, acceptsProposal: true, ...options });
  for (const value of values) cells.read([new Map([[given.column, value]])]);
  return Object.fromEntries(cells.found().map(({ value, meaning }) => [value, meaning]));
}

it('fills nothing in once a person has contradicted a plain value', () => {
  const found = meaningsFound({ column: 'consent', values: { '1': 'refused' } }, ['1.0', 'yes', '0']);
  expect(found).toEqual({ '1': 'refused', yes: null, '0': null });
});

it('does not take 1 for yes among other codes', () => {
  expect(meaningsFound({ column: 'consent' }, ['1', '2'])).toEqual({ '1': null, '2': null });
  expect(meaningsFound({ column: 'consent', values: { '2': 'consented' } }, ['1'])).toEqual({ '1': null });
});

it('keeps values apart that are equal once they are redacted or shortened', () => {
  const statement = 'I have read the information. '.repeat(10);
  const long = meaningsFound({ column: 'consent' }, [`${statement}I agree.`, `${statement}I do not agree.`]);
  expect(Object.keys(long)).toEqual([expect.stringContaining('i agree.'), expect.stringContaining('i do not agree.')]);
  const redacted = meaningsFound({ column: 'consent' }, ['Full Use', 'No Use'], { redact: () => '[NAME]' });
  expect(Object.keys(redacted)).toEqual([expect.stringMatching(/^\[name\] #/), expect.stringMatching(/^\[name\] #/)]);
});

it('counts but does not list values that are too varied, and never takes them for consents', () => {
  const cases = Array.from({ length: 20 }, (_, at) => `k${at}`);
  expect(meaningsFound({ column: 'case' }, cases)).toEqual({ '(other values)': null });
  expect(meaningsFound({ column: 'case', values: { '(other values)': 'consented' } }, cases)).toEqual({
    '(other values)': 'undecided',
  });
});

const remarks = Array.from({ length: 20 }, (_, at) => `Kontrolle ${at}`);

it('lists a refusal among varied remarks, which can be no decision unless the heading mentions consent', () => {
  const cells = ['Widerruf am 3. Mai 2026', ...remarks, 'Widerruf am 03.05.2026', 'opted out'];
  expect(meaningsFound({ column: 'Bemerkung' }, cells)).toEqual({
    'widerruf am (date)': null,
    'opted out': null,
    '(other values)': null,
  });
  const values = { '(other values)': 'none' } as const;
  expect(meaningsFound({ column: 'Bemerkung', values }, remarks)).toEqual(values);
  expect(meaningsFound({ column: 'consent', values }, remarks)).toEqual({ '(other values)': 'undecided' });
});

it('lists further refusals among remarks once the first 16 are answered', () => {
  const cells = remarks.map((remark) => `${remark}: hat widerrufen`);
  const answered = Object.fromEntries(cells.slice(0, 16).map((cell) => [cell, 'refused'] as const));
  const open = (values: ConsentColumn['values']) =>
    Object.values(
      meaningsFound({ column: 'Bemerkung', values: { ...values, '(other values)': 'none' } }, cells),
    ).filter((meaning) => meaning === null);
  expect([open({}).length, open(answered).length]).toEqual([16, 4]);
});

it('searches the rows of a REDCap record once for all its letters', () => {
  const watch = new ConsentWatch('record_id', []);
  const fields = new Map([['record_id', '1']]);
  const otherForm = new Map(fields);
  const searches = vi.spyOn(otherForm, Symbol.iterator);
  const recordRows = [otherForm, fields];
  for (const row of [0, 1, 2]) watch.addRecord({ file: 'redcap.csv', line: row, fields, recordRows }, row);
  expect(searches).toHaveBeenCalledOnce();
});

it('does not count a yes on a REDCap form that was not completed', () => {
  const watch = new ConsentWatch('record_id', []);
  const records = [
    { record_id: '1', econsent_timestamp: '[not completed]', consent_yn: '1', econsent_complete: '0' },
    { record_id: '2', econsent_timestamp: '2026-02-01 10:00:00', consent_yn: '1', econsent_complete: '2' },
  ];
  for (const [row, cells] of records.entries())
    watch.addRecord({ file: 'redcap.csv', line: row, fields: new Map(Object.entries(cells)) }, row);
  expect(watch.unanswered).toEqual([]);
  expect([watch.mayUse('1', 0), watch.mayUse('2', 1)]).toEqual([false, true]);
});

it('lets no consent under a placeholder ID decide for another row', () => {
  const watch = new ConsentWatch('patient', []);
  const records = [
    { patient: 'unknown', consent: 'no', consent_date: '2025-01-01' },
    { patient: 'unknown', consent: '', consent_date: '' },
    { patient: 'unknown', consent: 'yes', consent_date: '2026-01-01' },
  ];
  for (const [row, cells] of records.entries())
    watch.addRecord({ file: 'letters.csv', line: row, fields: new Map(Object.entries(cells)) }, row);
  expect(records.map((_, row) => watch.mayUse('unknown', row))).toEqual([false, false, true]);
});
