// When the office's account offers to continue a study after a departure, and why it otherwise does not.

import { expect, it } from 'vitest';
import { accountOf, actionOf } from '../../../src-enclave/common/schemas/study/account/study-account.ts';
import { continuationOf } from '../../../src-enclave/common/schemas/study/continuation.ts';
import type { OfficeView } from '../../../src-enclave/common/schemas/study/office.ts';
import type { StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import { describeChoices } from '../../../src-enclave/reports/describe-office.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';

const hospitals = ['ash', 'birch', 'cedar', 'elm'];
const terms = sampleTerms({ hospitals, minimumHospitals: 4, rounds: 5, aggregation: { rule: 'mean', secure: true } });
const time = '2027-01-01T00:00:00Z';
const round = { round: 1, adapterHash: '', hospitals: 4, examples: 0, loss: 0, completedAt: time, hasAdapter: true };

function judged(left: string[], change: Partial<OfficeView> = {}, ownTerms: StudyTerms = terms) {
  const view: OfficeView = {
    study: terms.id,
    state: 'finished',
    sentence: '',
    round: 2,
    rounds: 1,
    waitingSince: time,
    deadline: null,
    minimum: 4,
    earlyEnd: { cause: 'departure', left },
    policy: null,
    trouble: null,
    hospitals: hospitals.map((hospital) => {
      const state = left.includes(hospital) ? 'left' : 'away';
      return { hospital, state, isAwaited: false, lastHeard: null, progress: null };
    }),
    completed: [{ ...round, contributions: [] }],
    refusals: [],
    ...change,
  };
  const account = accountOf({ party: 'office', terms: ownTerms, view });
  const { obstacle } = continuationOf(ownTerms, view, { ending: account.ending, roundsDone: account.rounds.done });
  return { view, account, obstacle, action: actionOf(account, 'continue') };
}

it('offers the remaining hospitals and rounds, and counts no round that was cut short', () => {
  const { account, action } = judged(['elm']);
  expect(action).toEqual({ kind: 'continue', hospitals: ['ash', 'birch', 'cedar'], rounds: 4 });
  expect(describeChoices(account)).toEqual([expect.stringContaining('cloister office continue')]);
  const earlyEnd = { cause: 'departure', left: ['elm'], keeps: 'steps' } satisfies OfficeView['earlyEnd'];
  expect(judged(['elm'], { earlyEnd }).action).toMatchObject({ rounds: 5 });
});

it('still offers it, and nothing else, once the office has saved the results and disconnected', () => {
  const { view, action } = judged(['elm']);
  const actionsIf = (state: 'over' | 'offline') =>
    accountOf({ party: 'office', terms, view, link: { state, failure: null, isOwnServerOff: false } }).actions;
  expect([actionsIf('over'), actionsIf('offline')]).toEqual([[action], []]);
});

it.each([
  ['continueNobodyLeft', judged([])],
  ['continueTooFew', judged(['cedar', 'elm'])],
  ['continueRunning', judged(['elm'], { state: 'paused' })],
  ['continueNoModel', judged(['elm'], { state: 'waiting', hasModel: false, completed: [] })],
  ['continueComplete', judged(['elm'], { earlyEnd: undefined, rounds: 5 })],
  ['continueFlower', judged(['elm'], {}, { ...terms, flower: { app: 'a'.repeat(64) } })],
  ['continueLinearOnly', judged(['elm'], {}, { ...terms, counts: { given: { name: 'model' } } })],
])('does not offer it, because of %s', (expected, { obstacle, action }) => {
  expect([obstacle, action]).toEqual([expected, undefined]);
});
