// Tests which columns record consent, and how their cells and dates are read.

import { expect, it } from 'vitest';
import {
  consentReaderFor,
  isConsentDateHeading,
  meaningProposer,
} from '../../../src-enclave/data/readers/consent-columns.ts';
import { ConsentCells } from '../../../src-enclave/data/readers/consent-cells.ts';
import { decidedAt } from '../../../src-enclave/data/readers/consent-decisions.ts';

it.each([
  ['consent', 'yes', 'withdrawn'],
  ['research_consent', 'TRUE', 'False'],
  ['consent_yn', '1.0', '0.0'],
  ['Consent (1=yes, 2=no)', '1', '2'],
  ['ConsentStatus', 'Consented', 'Not consented'],
  ['consent___1', 'Checked', 'Unchecked'],
  ['meta.consent', '2026-02-01', 'No, declined'],
  ['Has the patient agreed to take part in this study?', 'Y', 'N'],
  ['Einwilligung', 'liegt vor', 'liegt nicht vor'],
  ['Einverständniserklärung', 'ja', 'zurückgezogen'],
  ['Forschungseinwilligung', 'erteilt', 'nein'],
  ['Consentement éclairé', 'oui', 'refusé'],
  ['non_opposition', 'oui', 'non'],
  ['consentimiento_informado', 'sí', 'no'],
  ['toestemming', 'ja', 'nee'],
  ['知情同意', '同意', '不同意'],
  ['national_data_opt_out', 'N', 'Y'],
  ['withdrawn', '', 'x'],
  ['consent_withdrawn', 'not withdrawn', '1'],
  ['no_consent', '0', '1'],
  ['Widerrufsdatum', '', '03.02.2026'],
  ['study_status', 'enrolled', 'Opted out'],
])('reads the column %s', (heading, agreed, refused) => {
  const read = consentReaderFor(heading);
  expect([read?.(agreed), read?.(refused)]).toEqual(['agreed', 'refused']);
});

it.each([
  'consent_to_surgery',
  'OP-Einwilligung',
  'einwilligungsfähig',
  'capacity_to_consent',
  'alcohol_withdrawal',
  'study_drug_withdrawn',
  'treatment_refused',
  'research_consent_complete',
  'consent_version',
  'consent___0',
  'status',
  'retired',
])('does not take %s for consent to research', (heading) => {
  expect(consentReaderFor(heading)).toBeNull();
});

it.each([
  ['consent', 'consent pending', 'undecided'],
  ['consent', 'yes, only for cardiology', 'undecided'],
  ['consent', '-1', 'undecided'],
  ['consent', '?', 'undecided'],
  ['consent', 'consent expired', 'refused'],
  ['consent', 'N/A', 'none'],
  ['opt_out', 'no', 'none'],
  ['Widerspruch Tumorregister', 'ja', 'refused'],
  ['zgoda', 'tak', 'consented'],
])('proposes for %s that “%s” means %s', (heading, cell, meaning) => {
  expect(meaningProposer(heading)(cell)).toBe(meaning);
});

it('recognises the date of a consent, but not its end or its withdrawal', () => {
  const headings = ['consent_date', 'Einwilligungsdatum', 'consent_valid_to_date', 'consent_withdrawn_on', 'date'];
  expect(headings.filter(isConsentDateHeading)).toEqual(headings.slice(0, 2));
});

const nowMs = Date.parse('2026-12-01');

it('dates a consent as early and a refusal as late as the cell allows', () => {
  expect(decidedAt('03/04/2026', 'consented', nowMs)).toBe(new Date(2026, 2, 4).getTime());
  expect(decidedAt('03/04/2026', 'refused', nowMs)).toBe(new Date(2026, 3, 4).getTime() - 1);
  expect(decidedAt('20260403', 'refused', nowMs)).toBe(decidedAt('2026-04-03 00:00:00', 'refused', nowMs));
  expect(['2099-01-01', 'soon'].map((date) => decidedAt(date, 'consented', nowMs))).toEqual([null, null]);
});

it('does not guess new values of a column whose meanings the steward has reversed', () => {
  const cells = new ConsentCells({ column: 'blocked', values: { '1': 'refused' } }, { nowMs, acceptsProposal: true });
  const decisions = cells.read(['1.0', 'yes', 'withdrawn'].map((cell) => new Map([['Blocked', cell]])));
  expect(decisions.map(({ decision }) => decision)).toEqual(['refused', 'undecided', 'refused']);
});

it('counts but does not list the values of a column with too many distinct values', () => {
  const cells = new ConsentCells({ column: 'case' }, { nowMs });
  cells.read(Array.from({ length: 20 }, (_, at) => new Map([['case', `k${at}`]])));
  expect(cells.found()).toEqual({ values: [], otherRows: 20 });
});
