import { expect, it } from 'vitest';
import type { OfficeHospital, OfficeView } from '../../src-enclave/common/schemas/study/office.ts';
import { describeView, StudyNews } from '../../src-enclave/reports/describe-office.ts';
import { localTime } from '../../src-enclave/reports/local-time.ts';

const at = (second: number): string => new Date(second * 1000).toISOString();
const hospital = (name: string, state: OfficeHospital['state'], isAwaited = true): OfficeHospital => ({
  hospital: name,
  state,
  isAwaited,
  lastHeard: null,
  progress: null,
});
const view = (change: Partial<OfficeView>): OfficeView => ({
  study: 'pairs',
  state: 'running',
  sentence: 'Round 1 of 2: waiting for birch.',
  round: 1,
  rounds: 2,
  waitingSince: at(0),
  deadline: null,
  minimum: 2,
  policy: null,
  trouble: null,
  hospitals: [hospital('ash', 'connected', false), hospital('birch', 'invited')],
  completed: [],
  refusals: [],
  ...change,
});

it('reports a study’s changes, a long wait only once, and no individual steps', () => {
  const news = new StudyNews();
  expect(news.since(view({}), 0)).toEqual(['Round 1 of 2: waiting for birch.']);
  expect(news.since(view({ sentence: 'step 2', waitingSince: at(5) }), 10_000)).toEqual([]);
  const waiting = view({ sentence: 'still waiting for birch', waitingSince: at(5) });
  expect(news.since(waiting, 70_000)).toEqual(['still waiting for birch']);
  expect(news.since(waiting, 80_000)).toEqual([]);
  const refusal = (reason: string) => ({ at: at(80), hospital: 'birch', round: 1, code: 'late', reason });
  const contributions = [{ hospital: 'ash', examples: 10, loss: 0.5 }];
  const done = { round: 1, adapterHash: '', hospitals: 1, examples: 10, loss: 0.5, hasAdapter: true, contributions };
  const later = view({
    hospitals: [hospital('ash', 'connected'), hospital('birch', 'connected')],
    refusals: [refusal('second'), refusal('first')],
    completed: [{ ...done, completedAt: at(90) }],
    waitingSince: at(90),
  });
  expect(news.since(later, 91_000)).toEqual([
    'birch: connected.',
    'Refused birch: first',
    'Refused birch: second',
    `Round 1, completed ${localTime(at(90))}: 10 examples at 1 hospital (ash 10), mean loss 0.5000.`,
  ]);
  expect(news.since({ ...later, state: 'paused', sentence: 'paused' }, 92_000)).toEqual(['paused']);
  const quiet = { ...later, state: 'paused', sentence: 'still paused' } as const;
  expect(news.since(quiet, 600_000)).toEqual([]);
  expect(news.since(quiet, 700_000)).toEqual(['still paused']);
});

it('does not announce that hospitals disconnect after the last round', () => {
  const news = new StudyNews();
  news.since(view({ hospitals: [hospital('ash', 'connected'), hospital('birch', 'connected')] }), 0);
  const hospitals = [hospital('ash', 'away', false), hospital('birch', 'away')];
  const ended = view({ state: 'finished', sentence: 'Testing the model.', hospitals });
  expect(news.since(ended, 1000)).toEqual(['Testing the model.']);
  expect(describeView(ended)).toContain('  ash: has nothing left to do');
  expect(describeView(ended)).toContainEqual(expect.stringMatching(/^ {2}birch: not connected, .*waiting for this/));
});
