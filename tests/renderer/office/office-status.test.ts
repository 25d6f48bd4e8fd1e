import { expect, it } from 'vitest';
import { neededFor, type OfficeRecord, type OfficeView } from '../../../src-main/contract/index.ts';
import { officeState, officeStatus } from '../../../src-renderer/features/office/office-status.ts';
import { officeOf, officeRecord } from '../../support/screens/office-scenarios.ts';
import { studyView } from '../../support/screens/study-views.ts';
import { unattested } from '../../support/screens/unattested-scenarios.ts';

const withView = (change: Partial<OfficeView>, state: OfficeRecord['state'] = 'connected'): OfficeRecord => {
  const { view } = officeRecord();
  return officeRecord({ state, view: view && { ...view, ...change } });
};

it('names the hospitals that a study is waiting for, since when, and when it continues without them', () => {
  expect(officeStatus(officeRecord())).toMatchObject({
    tone: 'onTime',
    first: { key: 'waits', round: 2, rounds: 3, names: ['cedar'] },
    second: [{ key: 'since' }, { key: 'goesOn', minimum: 2 }],
  });
});

it.each([
  ['offline', officeRecord({ state: 'offline' }), 'offline', 'offline'],
  [
    'behind a proxy that wants a login',
    officeRecord({ state: 'offline', failure: { code: 'proxy-login', detail: '' } }),
    'proxyLogin',
    'offline',
  ],
  ['asked for the first time', officeRecord({ state: 'connecting', view: null }), 'connecting', 'connecting'],
  ['ended, and its server gone', withView({ state: 'finished' }, 'over'), 'finished', 'over'],
  ['paused', withView({ state: 'paused' }), 'paused', 'paused'],
  [
    'on a full disk',
    withView({ trouble: { code: 'disk-full', since: new Date(0).toISOString() } }),
    'diskFull',
    'running',
  ],
])('reports the status of a study that is %s', (_what, record, first, state) => {
  expect(officeStatus(record).first.key).toBe(first);
  expect(officeState(record)).toBe(state);
});

it('neither announces nor allows continuing without a hospital that an unattested study needs', () => {
  const study = unattested(studyView());
  const shown = { hospitals: officeRecord().view?.hospitals ?? [] };
  const record = officeOf(study, shown);
  expect(officeStatus(record).second).toMatchObject([{ key: 'since' }, { key: 'needsAll' }]);
  expect(neededFor(study.terms, false, false)).toBe('training');
  const counts = { results: 'pooled' as const, validators: ['fir', 'gum', 'hazel'] };
  for (const validates of [false, true]) {
    expect(neededFor({ ...study.terms, counts }, validates, true)).toBe('results');
    expect(neededFor({ ...studyView().terms, counts }, validates, true)).toBeNull();
  }
  const terms = { ...study.terms, minimumHospitals: 3, hospitals: ['ash', 'birch', 'cedar', 'elm'] };
  expect(officeStatus(officeOf({ ...study, terms }, shown)).second[1]?.key).toBe('goesOn');
  expect(neededFor(terms, false, false)).toBeNull();
});
