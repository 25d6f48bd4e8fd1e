// Tests which decision the Consent resources of one patient amount to.

import { expect, it } from 'vitest';
import { defaultMasked } from '../../../src-enclave/data/identifiers/default-redaction.ts';
import { FhirConsents } from '../../../src-enclave/data/readers/clinical/fhir-consent.ts';
import { coveredPeriods } from '../../../src-enclave/data/readers/clinical/fhir-coverage.ts';
import { PatientIdentifiers } from '../../../src-enclave/data/readers/clinical/fhir-identifiers.ts';
import { dateOf } from '../../../src-enclave/data/readers/clinical/fhir-resource.ts';
import { broadConsent as broad, broadPolicy as policy, fhirConsent } from '../../support/fhir-consents.ts';

const options = { nowMs: Date.parse('2026-12-01'), redact: defaultMasked };
const deny = { provision: { type: 'deny' } };
const permit = (more: object = {}) => ({ provision: { type: 'permit', ...more } });
const scope = (code: string) => ({ scope: { coding: [{ code }] } });
const purpose = (code: string) => ({ purpose: [{ code }] });
const category = (code: string) => ({ category: [{ coding: [{ code }] }] });
const optIn = { policyRule: { coding: [{ code: 'OPTIN' }] } };

function read(...resources: readonly object[]) {
  const consents = new FhirConsents(options);
  for (const one of resources) consents.add(fhirConsent(1, one));
  return consents.result();
}

it.each<[string, object[], string | undefined]>([
  ['a denial', [deny], 'refused'],
  ['a denial in R5', [{ decision: 'deny' }], 'refused'],
  ['a permitted exception in R5', [{ decision: 'deny', provision: [purpose('HRESCH')] }], 'consented'],
  ['a denied exception in R5', [{ decision: 'permit', provision: [purpose('HRESCH')] }], 'refused'],
  ['an exception for marketing', [permit({ provision: [{ type: 'deny', ...purpose('HMARKT') }] })], 'consented'],
  ['an opt-out policy', [{ policyRule: { coding: [{ code: 'OPTOUT' }] } }], 'refused'],
  ['a refused treatment', [{ ...deny, ...scope('treatment') }], undefined],
  ['a general privacy consent', [{ ...permit(), ...scope('patient-privacy') }], undefined],
  ['a draft', [{ ...permit(), status: 'draft' }], undefined],
  ['a terminated consent', [{ ...permit(), status: 'inactive' }], 'refused'],
  ['an unknown status', [{ ...permit(), status: 'unknown' }], 'unreadable'],
  ['an unreadable period', [permit({ period: { end: 'later' } })], 'unreadable'],
  ['a consent that has not begun', [permit({ period: { start: '2030' } })], 'not-started'],
  ['a consent for one recipient', [permit({ actor: [{ reference: { reference: 'Organization/1' } }] })], 'unreadable'],
  [
    'an exception for some data',
    [permit({ provision: [{ type: 'deny', securityLabel: [{ code: 'PSY' }] }] })],
    'unreadable',
  ],
  ['a privacy notice in R5', [{ scope: undefined, ...category('npp'), decision: 'permit' }], undefined],
  ['a consent to a procedure', [{ scope: undefined, ...category('64293-4'), decision: 'permit' }], undefined],
  ['a consent that names no subject', [{ ...permit(), scope: undefined }], 'unreadable'],
  [
    'a privacy consent that is written as an exception',
    [{ ...scope('patient-privacy'), provision: { type: 'deny', provision: [{ type: 'permit' }] } }],
    undefined,
  ],
  ['an opt-out in STU3', [{ scope: undefined, policyRule: 'http://hl7.org/fhir/ConsentPolicy/opt-out' }], 'refused'],
  ['an opt-in', [optIn], 'consented'],
  ['an opt-in that may withhold research', [{ ...optIn, provision: purpose('HRESCH') }], 'conditions'],
  ['an opt-in that may withhold a period', [{ ...optIn, provision: { dataPeriod: { end: '2020' } } }], 'conditions'],
  [
    'a refusal that is followed by a consent to surgery',
    [
      { ...deny, dateTime: '2026-02-01' },
      { ...permit(), scope: { text: 'Treatment' }, dateTime: '2026-06-01' },
    ],
    'refused',
  ],
  ['a withdrawn module', [broad(policy('permit', 8)), broad(policy('deny', 1))], 'refused'],
  ['a broad consent to scientific use', [broad(policy('permit', 8), policy('deny', 22))], 'consented'],
  ['a broad consent that denies it', [broad(policy('permit', 6), policy('deny', 8))], 'refused'],
  ['a broad consent that omits it', [broad(policy('permit', 6))], 'no-research-policy'],
  [
    'one resource for each policy',
    [{ provision: policy('permit', 8) }, { provision: policy('deny', 22) }],
    'consented',
  ],
  [
    'a later consent',
    [
      { ...permit(), dateTime: '2026-03-01' },
      { ...deny, dateTime: '2026-02-01' },
    ],
    'consented',
  ],
  ['two decisions without dates', [deny, permit()], 'refused'],
  [
    'a consent that was later marked as an error',
    [
      { ...permit(), id: 'c', meta: { versionId: '1' } },
      { ...permit(), id: 'c', meta: { versionId: '2' }, status: 'entered-in-error' },
    ],
    'void',
  ],
])('reads %s in either order', (_, resources, expected) => {
  for (const ordered of [resources, resources.toReversed()]) {
    const [found] = read(...ordered).decisions;
    expect(found?.remark ?? found?.decision).toBe(expected);
  }
});

it('ends a consent after the last day of its period, and does not date a termination by the signature', () => {
  expect(read(permit({ period: { end: '2026-06' } })).decisions).toMatchObject([
    { untilMs: new Date(2026, 6).getTime() - 1 },
  ]);
  expect(read({ ...permit(), status: 'inactive', dateTime: '2020-01-01' }).decisions).toMatchObject([{ atMs: null }]);
});

it('finds the patient by an identifier, and counts a refusal whose patient is missing', () => {
  const identifier = { system: 'urn:mrn', value: '7' };
  const refusal = { ...deny, patient: { identifier } };
  expect(read(refusal)).toMatchObject({ decisions: [], unattributed: 1 });
  expect(read(refusal, { resourceType: 'Patient', id: 'p7', identifier: [identifier] }).decisions).toMatchObject([
    { patientId: 'p7' },
  ]);
});

it('names a kind without its patient or dates, and applies the answer to it within its period', () => {
  const resource = (end: string) => ({
    ...permit({
      period: { end },
      actor: [{ reference: { reference: 'RelatedPerson/4471013', display: 'Ada Okafor' } }],
    }),
    category: [{ text: 'Signed by Mrs Okafor' }],
    policy: [{ uri: 'https://hospital.example/forms/v2?patient=4471013' }],
  });
  const kind =
    'scope research; category “Signed by Mrs [NAME]”; permit with actor RelatedPerson; policy hospital.example/forms/v2';
  expect(read(resource('2030'), resource('2031')).kinds).toEqual([{ kind, resources: 2, proposed: null }]);
  const answered = new FhirConsents(options, { [kind]: 'consented' });
  answered.add(fhirConsent(1, resource('2030')));
  expect(answered.result().decisions).toMatchObject([
    { decision: 'consented', untilMs: new Date(2031, 0).getTime() - 1 },
  ]);
});

it('takes a reference to another server for the local patient only in a refusal, and prefers the identifier', () => {
  const identifier = { system: 'urn:mrn', value: '7' };
  const elsewhere = { reference: 'https://consent.example/fhir/Patient/p2' };
  const patient = { resourceType: 'Patient', id: 'p7', identifier: [identifier] };
  expect(read({ ...deny, patient: { ...elsewhere, identifier } }, patient)).toMatchObject({
    decisions: [{ patientId: 'p7' }],
    unattributed: 0,
  });
  expect(read({ ...deny, patient: elsewhere })).toMatchObject({ decisions: [{ patientId: 'p2' }], unattributed: 1 });
  expect(read({ ...permit(), patient: elsewhere })).toMatchObject({ decisions: [], unattributed: 1 });
  const letter = { resourceType: 'DocumentReference', subject: elsewhere };
  expect(read({ ...permit(), patient: elsewhere }, letter).decisions).toMatchObject([{ decision: 'consented' }]);
});

it('covers only the period of collection of a broad consent, across exports', () => {
  type Periods = ReturnType<typeof coveredPeriods>;
  const after = (earlier: Periods, ...rules: readonly object[]): Periods =>
    coveredPeriods(read(broad(...rules)).decisions[0]?.coverage ?? [], earlier);
  const years = (periods: Periods) =>
    [2015, 2023, 2025, 2030].filter((year) =>
      periods?.some(({ fromMs, toMs }) => fromMs <= Date.UTC(year, 5) && Date.UTC(year, 5) <= toMs),
    );
  expect(after(null, policy('permit', 8))).toEqual([]);
  const signed = after(null, policy('permit', 6, { start: '2022', end: '2026' }), policy('permit', 45));
  expect(years(after(signed, policy('permit', 8)))).toEqual([2015, 2023, 2025]);
  expect(years(after(signed, policy('deny', 27)))).toEqual([2015, 2023, 2025]);
  expect(years(after(signed, policy('deny', 44)))).toEqual([2023, 2025]);
  expect(years(after(signed, policy('deny', 6, { start: '2024' })))).toEqual([2015, 2023]);
});

it('dates a document by its creation, then by its period, and last by its entry in the index', () => {
  const indexed = { resourceType: 'DocumentReference', date: '2024-06-01' };
  const withPeriod = { ...indexed, context: { period: { start: '2015-05-20' } } };
  const created = { ...withPeriod, content: [{ attachment: { creation: '2015-06-01' } }] };
  expect([created, withPeriod, indexed].map(dateOf)).toEqual(['2015-06-01', '2015-05-20', '2024-06-01']);
});

it('keeps each name of a patient once, however many versions repeat it', () => {
  const identifiers = new PatientIdentifiers();
  for (const family of ['Okafor', 'Okafor', 'Birch', 'Okafor', 'Birch']) identifiers.add('p1', { name: [{ family }] });
  expect(identifiers.of({ subject: { reference: 'Patient/p1' } }).map(({ value }) => value)).toEqual([
    'Okafor',
    'Birch',
  ]);
});

it('reads a contained Consent as a refusal of the resource’s patient, but never as a consent', () => {
  const consents = new FhirConsents(options);
  const containing = (rule: object, patient?: object) => ({ contained: [fhirConsent(0, { ...rule, patient })] });
  consents.add({ resourceType: 'Patient', id: 'p1', ...containing(deny, { reference: '#' }) });
  consents.add({ resourceType: 'DocumentReference', subject: { reference: 'Patient/p2' }, ...containing(deny) });
  consents.add({ resourceType: 'Patient', id: 'p3', ...containing(permit()) });
  expect(consents.result().decisions).toMatchObject([
    { patientId: 'p1', decision: 'refused' },
    { patientId: 'p2', decision: 'refused' },
  ]);
});

it.each([
  [undefined, ['undecided', 'undecided']],
  ['refused', ['refused', 'refused']],
  ['consented', []],
] as const)('asks about withdrawn research subjects of R4 and R5, and applies the answer %s', (answer, decisions) => {
  const kind = 'research subject withdrawn';
  const consents = new FhirConsents(options, answer && { [kind]: answer });
  const subjects = [
    { status: 'withdrawn', individual: { reference: 'Patient/p1' } },
    { progress: [{ subjectState: { coding: [{ code: 'withdrawn' }] } }], subject: { reference: 'Patient/p2' } },
    { status: 'on-study', individual: { reference: 'Patient/p3' } },
  ];
  for (const subject of subjects) consents.add({ resourceType: 'ResearchSubject', ...subject });
  expect(consents.result().kinds).toEqual([{ kind, resources: 2, proposed: null }]);
  expect(consents.result().decisions.map(({ decision }) => decision)).toEqual(decisions);
});
