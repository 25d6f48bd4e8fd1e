import { expect, it } from 'vitest';
import { waitingItems, type WaitingState } from '../../../src-renderer/features/home/waiting.ts';
import { emptyState, pictureNowMs } from '../../support/screens/app-double.ts';
import { datasetEntry, dayMs, importView } from '../../support/screens/data-samples.ts';
import { heldCount, officeOf } from '../../support/screens/office-scenarios.ts';
import { finishedStudy, invitedStudy, studyView } from '../../support/screens/study-views.ts';
import { summary } from '../records.ts';

const unread: WaitingState = { studies: null, offices: null, runs: null, imports: null, registered: null, info: null };
const kinds = (state: Partial<WaitingState>, seen: readonly string[] = [], nowMs = pictureNowMs): readonly string[] =>
  waitingItems({ ...unread, ...state }, seen, nowMs).map(({ kind }) => kind);
const study = studyView();

it('lists nothing before the state is loaded, or while nothing needs the user', () => {
  expect(kinds({})).toEqual([]);
  const imports = (['working', 'signed'] as const).map((state) => ({ ...importView({}, {}), state }));
  expect(kinds({ studies: [study], offices: [officeOf(study)], registered: [datasetEntry()], imports })).toEqual([]);
});

it('lists first the tasks that block other hospitals, and works without any run', () => {
  const office = officeOf(study, { counts: [heldCount] });
  const { card } = datasetEntry();
  const other = { officeKey: 'ab'.repeat(32) };
  const items = waitingItems(
    {
      ...unread,
      studies: [{ ...finishedStudy(), ...other, id: 'done' }, study, { ...invitedStudy(), ...other, id: 'new' }],
      offices: [office],
      imports: [importView({}, {})],
      registered: [
        datasetEntry({
          hasNewLabels: true,
          card: { ...card, toLabel: { question: '', labels: ['no', 'yes'], proposes: true } },
        }),
        // Corrections of imported labels are not listed.
        datasetEntry({ hasNewLabels: true }),
        datasetEntry({
          card: { ...card, dataset: 'raw', toLabel: { question: '', labels: ['no', 'yes'], proposes: true } },
        }),
        datasetEntry({ state: 'awaiting-signature', card: { ...card, dataset: 'unsigned' } }),
        datasetEntry({ state: 'removed', hasNewLabels: true }),
      ],
    },
    [],
    pictureNowMs,
  );
  expect(items.map(({ kind, id }) => [kind, id])).toEqual([
    ['start', office.id],
    ['invited', 'new'],
    ['result', 'done'],
    ['import', importView({}, {}).id],
    ['labelMore', card.dataset],
    ['label', 'raw'],
    ['signDataset', 'unsigned'],
  ]);
});

it('lists an office’s step once, even if it joined as two hospitals', () => {
  const studies = [study, { ...study, id: 'second', hospital: 'birch' }];
  expect(kinds({ studies, offices: [officeOf(study, { state: 'paused' })] })).toEqual(['resumeAll']);
});

it.each([
  ['an invitation', invitedStudy()],
  ['a result', finishedStudy()],
])('names the hospital of %s only if this computer acts as several hospitals', (_, view) => {
  const terms = { ...view.terms, title: 'Falls', names: { birch: 'Birch Clinic' } };
  const both = ['alder', 'birch'].map((hospital) => ({ ...view, terms, hospital, id: hospital }));
  const titles = (studies: WaitingState['studies']) =>
    waitingItems({ ...unread, studies }, [], pictureNowMs).map((item) => 'title' in item && item.title);
  expect(titles(both)).toEqual(['Falls (alder)', 'Falls (Birch Clinic)']);
  expect(titles(both.slice(1))).toEqual(['Falls']);
});

it('lists a result until it is seen or a week old, and none of a cancelled study', () => {
  const studies = [finishedStudy()];
  const ended = (change = {}) => [officeOf(study, { state: 'finished', ...change }, { state: 'over' })];
  expect(kinds({ studies, offices: ended() })).toEqual(['result']);
  expect(kinds({ offices: ended() })).toEqual(['result']);
  expect(kinds({ studies }, [study.id])).toEqual([]);
  expect(kinds({ studies }, [], pictureNowMs + 8 * dayMs)).toEqual([]);
  expect(kinds({ offices: ended({ counts: [{ ...heldCount, training: 'called-off' }] }) })).toEqual([]);
});

it('asks to unlock the stored data for a study that has stopped', () => {
  const stopped = studyView({ state: 'failed', failure: { code: 'vault-locked', detail: '' } });
  expect(kinds({ studies: [stopped] })).toEqual(['unlock']);
});

it('lists the result of the newest run until it is seen or the app is started again', () => {
  const { info } = emptyState();
  const finishedAt = (finishedAtMs: number) => [summary({ id: 'a', state: 'finished', finishedAtMs })];
  expect(kinds({ info, runs: finishedAt(pictureNowMs) })).toEqual(['runResult']);
  expect(kinds({ info, runs: finishedAt(pictureNowMs) }, ['a'])).toEqual([]);
  expect(kinds({ info, runs: finishedAt(info.startedAtMs - 1) })).toEqual([]);
});

it('offers to resume a run only while no other run is active', () => {
  const runs = [summary({ id: 'a', state: 'interrupted' }), summary({ id: 'b', state: 'finished' })];
  expect(kinds({ runs })).toEqual(['run']);
  expect(kinds({ runs: [...runs, summary({ id: 'c', state: 'running' })] })).toEqual([]);
});
