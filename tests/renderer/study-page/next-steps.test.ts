// A study appears once whatever this computer's roles are, and its office is never told to wait for itself.

import { expect, it } from 'vitest';
import type { OfficeRecord, StudyView } from '../../../src-main/contract/index.ts';
import { allStudies, findStudy, rolesOfHospital } from '../../../src-renderer/app/study-roles.ts';
import { leadingOffice, nextSteps } from '../../../src-renderer/features/study-page/next-steps.ts';
import { pictureNowMs } from '../../support/screens/app-double.ts';
import { heldCount, officeOf, officeRecord } from '../../support/screens/office-scenarios.ts';
import { invitedStudy, studyView } from '../../support/screens/study-views.ts';

const study = studyView();
const connected = officeOf(study).view?.hospitals ?? [];
const alone = connected.map((one) => (one.hospital === 'ash' ? one : { ...one, state: 'invited' as const }));
const offlineAt = (server: string): OfficeRecord => {
  const office = officeOf(study, {}, { state: 'offline' });
  return { ...office, study: office.study && { ...office.study, canServe: true, server } };
};

it('lists a study once if this computer is both its office and a hospital, and finds it by either ID', () => {
  const office = officeOf(study);
  const all = allStudies([study], [office]);
  expect(all).toMatchObject([{ id: study.id, study, office }]);
  expect([findStudy(all, study.id), findStudy(all, office.id), findStudy(all, 'x')]).toEqual([
    all[0],
    all[0],
    undefined,
  ]);
});

it('keeps studies apart that share only their name, or whose folder has not been read', () => {
  const namesake = officeOf({ ...study, officeKey: 'ab'.repeat(32) });
  const unread = officeRecord({ id: 'f'.repeat(16), study: null, view: null });
  expect(allStudies([study], [namesake, unread]).map(({ id, title }) => [id, title])).toEqual([
    [study.id, study.terms.title],
    [namesake.id, study.terms.title],
    [unread.id, 'pilot'],
  ]);
});

it.each<readonly [string, StudyView, OfficeRecord, readonly string[], 'office' | 'hospital']>([
  ['trains', study, officeOf(study), [], 'hospital'],
  ['waits for the decision to train', study, officeOf(study, { counts: [heldCount] }), ['start'], 'office'],
  ['is still counting', study, officeOf(study, { counts: [{ ...heldCount, state: 'open' }] }), [], 'hospital'],
  ['was paused by the office', study, officeOf(study, { state: 'paused' }), ['resumeAll'], 'office'],
  ['was paused at this hospital', { ...study, state: 'paused' }, officeOf(study), ['resume'], 'hospital'],
  [
    'was disconnected',
    { ...study, state: 'paused' },
    officeOf(study, {}, { state: 'stopped' }),
    ['reconnect', 'resume'],
    'office',
  ],
  ['has no server on this computer', study, offlineAt('ws://127.0.0.1:7443'), ['serve'], 'office'],
  ['has a silent server elsewhere', study, offlineAt('ws://study.example.org:7443'), [], 'hospital'],
  ['has no other hospital yet', study, officeOf(study, { hospitals: alone }), ['send'], 'hospital'],
  ['has not been joined here', invitedStudy(), officeOf(study, { hospitals: alone }), ['invited', 'send'], 'hospital'],
  ['was left by this hospital', { ...study, state: 'left' }, officeOf(study), [], 'office'],
])('names the next steps of a study that %s', (_what, own, office, steps, leader) => {
  const roles = rolesOfHospital(own, [office]);
  expect(nextSteps(roles, pictureNowMs).map(({ kind }) => kind)).toEqual(steps);
  expect(leadingOffice(roles) === null ? 'hospital' : 'office').toBe(leader);
});

it('lists no steps for a hospital if only a remote office can act, or its invitation has expired', () => {
  const held = { ...study, progress: { ...study.progress, counts: [heldCount] } };
  expect(nextSteps(rolesOfHospital(held, []), pictureNowMs)).toEqual([]);
  expect(nextSteps(rolesOfHospital(invitedStudy(), []), Date.parse(study.invitedUntil))).toEqual([]);
});
