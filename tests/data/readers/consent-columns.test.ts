// Tests which columns and FHIR resources count as a patient's refusal.

import { expect, it } from 'vitest';
import { consentReaderFor } from '../../../src-enclave/data/readers/consent-columns.ts';
import { FhirConsents } from '../../../src-enclave/data/readers/fhir-consent.ts';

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

const policy = (type: string, last: number) => ({
  type,
  code: [{ coding: [{ code: `2.16.840.1.113883.3.1937.777.24.5.3.${last}` }] }],
});
const broad = (...provision: readonly object[]) => ({ provision: { type: 'deny', provision } });
const deny = { provision: { type: 'deny' } };
const permit = { provision: { type: 'permit' } };

it.each<[string, readonly object[], boolean]>([
  ['a denial', [deny], true],
  ['a denial in R5', [{ decision: 'deny' }], true],
  ['an exception for research in R5', [{ decision: 'deny', provision: [{ purpose: [{ code: 'HRESCH' }] }] }], false],
  ['a refused treatment', [{ ...deny, scope: { coding: [{ code: 'treatment' }] } }], false],
  ['a consent that has ended', [{ ...permit, status: 'inactive' }], true],
  ['a broad consent to scientific use', [broad(policy('permit', 8), policy('deny', 22))], false],
  ['a broad consent without scientific use', [broad(policy('permit', 6), policy('deny', 8))], true],
  [
    'a later consent',
    [
      { ...permit, dateTime: '2026-03-01' },
      { ...deny, dateTime: '2026-02-01' },
    ],
    false,
  ],
  ['two decisions without dates', [deny, permit], true],
])('reads %s in FHIR', (_, resources, hasRefused) => {
  const consents = new FhirConsents();
  for (const one of resources) consents.add({ status: 'active', patient: { reference: 'Patient/p1' }, ...one });
  expect(consents.hasRefused('p1')).toBe(hasRefused);
});
