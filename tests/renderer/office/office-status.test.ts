import { expect, it } from 'vitest';
import { neededFor } from '../../../src-enclave/common/schemas/study/contributors.ts';
import { can, type OfficeRecord, type OfficeView } from '../../../src-main/contract/index.ts';
import { officeAccount } from '../../../src-renderer/features/office/office-status.ts';
import { officeOf, officeRecord } from '../../support/screens/office-scenarios.ts';
import { studyView } from '../../support/screens/study-views.ts';
import { unattested } from '../../support/screens/unattested-scenarios.ts';

const withView = (change: Partial<OfficeView>, state: OfficeRecord['state'] = 'connected'): OfficeRecord => {
  const { view } = officeRecord();
  return officeRecord({ state, view: view && { ...view, ...change } });
};

it('names the hospitals that a study is waiting for, since when, and when it continues without them', () => {
  expect(officeAccount(officeRecord())).toMatchObject({
    state: 'running',
    cause: { kind: 'waits', hospitals: ['cedar'], sinceMs: expect.any(Number) },
    rounds: { current: 2, done: 1, planned: 3 },
    deadline: { kind: 'at', minimum: 2 },
  });
});

it.each([
  ['offline', officeRecord({ state: 'offline' }), 'offline', 'offline'],
  ['locked', officeRecord({ state: 'failed', failure: { code: 'office-locked', detail: '' } }), 'locked', 'offline'],
  ['asked for the first time', officeRecord({ state: 'connecting', view: null }), 'connecting', 'connecting'],
  ['ended, and its server gone', withView({ state: 'finished' }, 'over'), 'ended', 'finished'],
  ['paused', withView({ state: 'paused' }), 'office-pause', 'paused'],
  [
    'on a full disk',
    withView({ trouble: { code: 'disk-full', since: new Date(0).toISOString() } }),
    'disk-full',
    'running',
  ],
])('reports the status of a study that is %s', (_what, record, kind, state) => {
  expect(officeAccount(record)).toMatchObject({ state, cause: { kind } });
});

it('neither announces nor allows continuing without a hospital that an unattested study needs', () => {
  const study = unattested(studyView());
  const shown = { hospitals: officeRecord().view?.hospitals ?? [] };
  const record = officeOf(study, shown);
  expect(officeAccount(record).deadline).toEqual({ kind: 'needs-all' });
  expect(can(officeAccount(record), 'without')).toBe(false);
  expect(can(officeAccount(record), 'deadline')).toBe(false);
  expect(neededFor(study.terms, false, false)).toBe('training');
  const counts = { results: 'pooled' as const, validators: ['fir', 'gum', 'hazel'] };
  for (const validates of [false, true]) {
    expect(neededFor({ ...study.terms, counts }, validates, true)).toBe('results');
    expect(neededFor({ ...studyView().terms, counts }, validates, true)).toBeNull();
  }
  const terms = { ...study.terms, minimumHospitals: 3, hospitals: ['ash', 'birch', 'cedar', 'elm'] };
  const fourHospitals = {
    hospitals: shown.hospitals.flatMap((one) => (one.hospital === 'ash' ? [one, { ...one, hospital: 'elm' }] : one)),
  };
  expect(officeAccount(officeOf({ ...study, terms }, fourHospitals)).deadline.kind).toBe('at');
  expect(neededFor(terms, false, false)).toBeNull();
});
