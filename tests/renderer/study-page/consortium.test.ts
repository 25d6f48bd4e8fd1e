// What the screens derive about a consortium: the members' states, the offers that wait, and the form of a further study.

import { expect, it } from 'vitest';
import { problemsOfForm } from '../../../src-main/contract/index.ts';
import { allStudies, rolesOfHospital } from '../../../src-renderer/app/study-roles.ts';
import { furtherForm, repeatedForm } from '../../../src-renderer/features/new-study/first-form.ts';
import { officeAccount, offeredHospitals } from '../../../src-renderer/features/office/office-status.ts';
import { awaitsMembers, hospitalAccount } from '../../../src-renderer/features/study-page/next-steps.ts';
import { emptyState } from '../../support/screens/app-double.ts';
import { submittedOffice, withMembers } from '../../support/screens/consortium-scenarios.ts';
import { officeOf } from '../../support/screens/office-scenarios.ts';

const same = { added: [], changed: [], missing: [] };
const study = withMembers({ state: 'known' });
const { terms } = study;
const { models } = emptyState();

it.each([
  [study, 'waiting-round', null, false],
  [withMembers({ state: 'awaiting', awaited: ['cedar'] }), 'members-awaited', null, true],
  [withMembers({ state: 'asked', changes: { ...same, missing: ['Elm'] } }), 'members-code', 'confirm', true],
  [withMembers({ state: 'asked', changes: { ...same, changed: ['Elm'] } }), 'members-code', 'compare', true],
  [withMembers({ state: 'asked' }), 'members-code', 'compare', true],
])('asks for a comparison only if a member is not known (%#)', (view, kind, next, showsCard) => {
  expect(hospitalAccount(view)).toMatchObject({ cause: { kind }, next });
  expect(awaitsMembers(view)).toBe(showsCard);
});

it('reminds the office to send files only if a hospital has no offer', () => {
  const withFile = submittedOffice({ files: ['cedar.cloister-study'] });
  expect([officeAccount(submittedOffice()).next, officeAccount(withFile).next]).toEqual([null, 'send']);
  expect(offeredHospitals(withFile)).toEqual(['ash', 'birch']);
  expect(offeredHospitals(submittedOffice({ view: null }))).toEqual([]);
});

it('keeps apart two studies of a consortium that have the same title', () => {
  const earlier = officeOf({ ...study, terms: { ...terms, consortium: {} } });
  expect(allStudies([study], [earlier])).toHaveLength(2);
});

it('fills in the office, hospitals and server of a further study, and needs no policy file', () => {
  const office = submittedOffice();
  const form = furtherForm(terms, office, models);
  expect(form).toMatchObject({ after: office.id, office: terms.office, server: office.study?.server });
  expect(form.hospitals.split('\n')).toEqual(Object.values(terms.names ?? {}));
  expect(problemsOfForm(form).map(({ field }) => field)).toEqual(['title', 'purpose', 'labels']);
});

it('gives a further study on an unattested server differential privacy by default', () => {
  const unattested = { ...terms, unattested: { serverKey: 'a'.repeat(64) } };
  const form = furtherForm(unattested, officeOf({ ...study, terms: unattested }), models);
  expect(form).toMatchObject({ serving: 'unattested', isEpsilonDefault: true, epsilon: expect.any(Number) });
});

it('repeats a study in its consortium only at its office, and not with pad books', () => {
  const known = { offices: [], models, studies: [], today: '2027-03-01' };
  const [office, atHospital] = [submittedOffice(), rolesOfHospital(study, [])];
  expect(repeatedForm(terms, { ...atHospital, office }, known).after).toBe(office.id);
  expect(repeatedForm(terms, atHospital, known).after).toBeUndefined();
  expect(repeatedForm({ ...terms, channel: 'pad' }, { ...atHospital, office }, known).after).toBeUndefined();
});
