import { expect, it } from 'vitest';
import { createAppStore, type AppState } from '../../../src-renderer/app/app-state.ts';
import { startPageOf } from '../../../src-renderer/features/home/start-page.ts';
import { datasetEntry, importView } from '../../support/screens/data-samples.ts';
import { officeOf } from '../../support/screens/office-scenarios.ts';
import { studyView } from '../../support/screens/study-views.ts';
import { summary } from '../records.ts';

const nothingStored = { runs: [], registered: [], studies: [], offices: [], imports: [] };
const pageWith = (state: Partial<AppState>) => startPageOf({ ...createAppStore(0).getState(), ...state });
const failure = { code: 'enclave-stopped', detail: 'The isolated process has ended.' } as const;

it('welcomes a user who has stored nothing', () => {
  expect(pageWith(nothingStored)).toBe('welcome');
  expect(pageWith({ ...nothingStored, imports: [{ ...importView({}, {}), state: 'signed' }] })).toBe('welcome');
});

it.each(Object.keys(nothingStored))('shows neither page while the list "%s" is unread', (list) => {
  expect(pageWith({ ...nothingStored, [list]: null })).toBeNull();
});

it.each<[string, Partial<AppState>]>([
  ['a run', { runs: [summary()] }],
  ['a dataset', { registered: [datasetEntry()] }],
  ['a study', { studies: [studyView()] }],
  ['a study office', { offices: [officeOf(studyView())] }],
  ['an unsigned import', { imports: [importView({}, {})] }],
  ['a locked vault', { vault: { state: 'locked', protection: 'passphrase', isKeystoreAvailable: false } }],
  ['a failure to read the runs', { runsFailure: failure }],
  ['a failure to read the vault', { vaultFailure: failure }],
  ['a failure to read the studies', { studiesFailure: failure }],
])('shows the home page after %s is known, without waiting for the other lists', (_name, state) => {
  expect(pageWith(state)).toBe('home');
  expect(pageWith({ ...nothingStored, ...state })).toBe('home');
});
