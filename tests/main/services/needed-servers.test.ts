import { expect, it } from 'vitest';
import { neededServers } from '../../../src-main/services/studies/needed-servers.ts';
import { officeRecord } from '../../support/screens/office-scenarios.ts';
import { finishedStudy, invitedStudy, studyView } from '../../support/screens/study-views.ts';

it('leaves out the servers of studies that have ended or were not joined', () => {
  const studies = [finishedStudy(), invitedStudy(), studyView({ state: 'left' })];
  expect(neededServers(studies, [officeRecord({ state: 'over' })])).toEqual([]);
});

it('includes the servers that a hospital or a study office is waiting for', () => {
  const [study, office] = [studyView({ server: 'wss://other.example.org' }), officeRecord({ state: 'offline' })];
  expect(neededServers([study, study], [office])).toEqual([study.server, office.study?.server]);
});
