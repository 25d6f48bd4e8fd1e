// Every state of a study says whom it waits for, since when and what happens next, in both languages; and the gate is never
// shown more open than it is.

import { describe, expect, it } from 'vitest';
import { workSchema } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { chosenStudy, connectionSummaryOf, currentStudy, refusalCode } from '../../../src-renderer/app/study-facts.ts';
import { publicCodes } from '../../../src-main/contract/index.ts';
import { columnsOfTask, isComplete, suggestColumns } from '../../../src-renderer/features/studies/columns.ts';
import { studyStatus } from '../../../src-renderer/features/studies/study-status.ts';
import {
  measureOfStudy,
  roundsContributed,
  roundsDone,
  studyLines,
} from '../../../src-renderer/features/studies/study-numbers.ts';
import { hospitalAccount } from '../../../src-renderer/features/study-page/next-steps.ts';
import {
  checkIds,
  factLines,
  openSteps,
  provedSteps,
  refusedSteps,
} from '../../../src-renderer/features/trust/server-chain.ts';
import { en } from '../../../src-enclave/common/i18n/en/screens/index.ts';
import {
  finishedStudy,
  hardwareStudy,
  invitedStudy,
  offlineStudy,
  refusedStudy,
  studyProgress,
  studyRound,
  studyView,
} from '../../support/screens/study-views.ts';
import { unattested } from '../../support/screens/unattested-scenarios.ts';

const nowMs = Date.UTC(2026, 10, 27, 9, 30);
const statusOf = (study: StudyView) => {
  const { tone, first, second } = studyStatus(study, hospitalAccount(study, nowMs), nowMs);
  return [tone, first.key, ...second.map(({ key }) => key)];
};
const during = (change: Partial<StudyView['progress']>): StudyView => {
  const study = studyView();
  return { ...study, progress: { ...study.progress, ...change } };
};

describe('the status of a study', () => {
  it.each<[string, StudyView, readonly string[]]>([
    ['invited', invitedStudy(), ['idle', 'invited', 'invitedNext']],
    ['training', studyView(), ['onTime', 'training', 'trainingSince', 'closesAt']],
    [
      'training without a deadline',
      during({ deadlineMs: null }),
      ['onTime', 'training', 'trainingSince', 'noDeadline'],
    ],
    ['before the first step', during({ steps: 0 }), ['onTime', 'trainingStart', 'trainingSince', 'closesAt']],
    ['a training that says nothing', during({ lastReportMs: nowMs - 31_000 }), ['quiet', 'quiet', 'quietNext']],
    [
      'done, waiting',
      during({ phase: 'waiting-result' }),
      ['serverSilent', 'waitingResult', 'waitingResultNext', 'closesAt'],
    ],
    ['computing what is sent', during({ phase: 'computing-states' }), ['onTime', 'computingStates', 'preparingSince']],
    ...workSchema.shape.activity.options.map((activity): [string, StudyView, readonly string[]] => [
      activity,
      during({ phase: 'waiting-round', lastReportMs: 0, work: { activity, sinceMs: nowMs } }),
      ['onTime', activity, 'preparingSince'],
    ]),
    ['sending it', during({ phase: 'sending-states' }), ['onTime', 'sendingStates', 'preparingSince']],
    ['trained elsewhere', during({ phase: 'server-training' }), ['onTime', 'serverTraining', 'preparingSince']],
    ['between rounds', during({ phase: 'waiting-round' }), ['serverSilent', 'waitingRound', 'waitingRoundNext']],
    ['offline', offlineStudy(), ['offline', 'offline', 'offlineRetry', 'offlineDeadline']],
    [
      'behind a proxy that wants a login',
      during({
        link: { state: 'offline', sinceMs: nowMs, failure: { code: 'proxy-login', detail: '' }, retryAtMs: null },
        deadlineMs: null,
      }),
      ['offline', 'proxyLogin'],
    ],
    [
      'reading',
      { ...studyView(), progress: studyProgress({ phase: 'preparing' }) },
      ['preparing', 'preparing', 'preparingSince'],
    ],
    [
      'checking',
      during({ link: { state: 'checking', sinceMs: nowMs, failure: null, retryAtMs: null } }),
      ['preparing', 'checking', 'connecting'],
    ],
    ['refused', refusedStudy(), ['broken', 'refused', 'failedSince']],
    ['killed', { ...studyView(), isRunning: false, processId: null }, ['quiet', 'restarting']],
    [
      'failed',
      { ...studyView(), state: 'failed', failure: { code: 'disk-full', detail: '' } },
      ['broken', 'failed', 'failedSince'],
    ],
    ['paused', { ...studyView(), state: 'paused' }, ['paused', 'paused', 'pausedNext']],
    ['finished', finishedStudy(), ['finished', 'finished', 'finishedDetail', 'finishedNext']],
    ['left', { ...studyView(), state: 'left', leftAtMs: nowMs }, ['idle', 'left', 'leftSince']],
  ])('is described for a study that is %s, with a text for each part', (_, study, keys) => {
    expect(statusOf(study)).toEqual(keys);
    const { first, second } = studyStatus(study, hospitalAccount(study, nowMs), nowMs);
    const words: Readonly<Record<string, string>> = en.studies.status;
    for (const { key, values, plural } of [first, ...second]) {
      const text = words[plural === undefined ? key : `${key}_other`];
      const asked = [...(text ?? '').matchAll(/\{\{(\w+)\}\}/g)].map(([, name]) => name);
      expect(text, key).toBeDefined();
      expect(Object.keys(values)).toEqual(expect.arrayContaining(asked));
    }
  });
});

describe('the network connection', () => {
  it('is shown as open only after attestation, and as simulated if the attestation is simulated', () => {
    expect(connectionSummaryOf([])).toEqual({ state: 'closed' });
    expect(connectionSummaryOf([invitedStudy()])).toEqual({ state: 'closed' });
    expect(connectionSummaryOf([hardwareStudy()])).toEqual({ state: 'open', servers: 1 });
    expect(connectionSummaryOf([studyView()])).toEqual({ state: 'openSimulated', servers: 1 });
    expect(connectionSummaryOf([hardwareStudy(), studyView({ server: 'wss://other:1' })])).toEqual({
      state: 'openSimulated',
      servers: 2,
    });
    expect(connectionSummaryOf([offlineStudy()])).toEqual({ state: 'closed' });
    expect(connectionSummaryOf([hardwareStudy(), refusedStudy()])).toMatchObject({ state: 'failed' });
    expect(connectionSummaryOf([{ ...studyView(), state: 'left' }])).toEqual({ state: 'closed' });
  });

  it('and the status bar prefer a running study to one that has ended', () => {
    const running = studyView({ id: 'running' });
    expect(currentStudy([finishedStudy(), running], 0)?.id).toBe('running');
    expect(currentStudy([finishedStudy()], nowMs)?.state).toBe('finished');
    expect(currentStudy([finishedStudy()], nowMs + 10_000)).toBeNull();
    expect(currentStudy([invitedStudy()], 0)).toBeNull();
    expect(chosenStudy([running, { ...refusedStudy(), id: 'refused' }], null)?.id).toBe('refused');
    expect(chosenStudy([running, { ...refusedStudy(), id: 'refused' }], 'running')?.id).toBe('running');
  });
});

describe('the attestation checks', () => {
  it('map each failed check to a public error code with a text', () => {
    for (const id of checkIds) {
      const code = refusalCode({ atMs: 0, code: 'x', checks: [{ id, verdict: 'failed' }] });
      expect(Object.keys(publicCodes)).toContain(code);
      expect(Object.keys(en.errors)).toContain(code);
    }
    const of = (code: string): string => refusalCode({ atMs: 0, code, checks: [{ id: 'root', verdict: 'failed' }] });
    expect(of('simulated-not-allowed')).toBe('server-simulated');
    expect(of('crl-expired')).toBe('server-revocation-list');
    expect(of('policy-expired')).toBe('policy-refused');
  });

  it('show which checks passed before the failure, and which were never run', () => {
    const { refusal } = refusedStudy().progress;
    expect(refusedSteps(refusal ?? { checks: [] }).map(({ outcome }) => outcome)).toEqual([
      ...Array.from({ length: 5 }, () => 'held'),
      'failed',
      'notChecked',
      'notChecked',
    ]);
  });

  it('list skipped checks as unproved, separately from the proved ones', () => {
    const proof = studyView().progress.proof ?? { checks: [] };
    expect(provedSteps(proof)).toEqual(['connection']);
    expect(openSteps(proof)).toHaveLength(7);
    expect(factLines({ a: 'x', b: 2, c: null, d: [], e: { f: 1 } })).toEqual([
      { term: 'a', value: 'x' },
      { term: 'b', value: '2' },
      { term: 'e', value: '{"f":1}' },
    ]);
  });
});

describe('columns', () => {
  it('are suggested only if exactly one name matches, and complete only if each role has its own column', () => {
    expect(suggestColumns('pair', ['pid', 'chq', 'faq', 'entails'])).toEqual({
      text: 'chq',
      pair: 'faq',
      label: 'entails',
      answer: null,
    });
    expect(suggestColumns('classification', ['text', 'note', 'label']).text).toBeNull();
    expect(columnsOfTask('generation')).toEqual(['text', 'answer']);
    expect(isComplete('classification', { text: 'a', pair: null, label: 'b', answer: null })).toBe(true);
    expect(isComplete('classification', { text: 'a', pair: null, label: 'a', answer: null })).toBe(false);
    expect(isComplete('pair', { text: 'a', pair: null, label: 'b', answer: null })).toBe(false);
  });
});

describe('numbers of a study', () => {
  it('count a round as done once aggregated, and as contributed if this hospital took part', () => {
    const { progress } = studyView();
    expect(roundsDone({ progress })).toBe(2);
    expect(roundsContributed({ progress })).toBe(1);
    expect(measureOfStudy({ progress })).toBe('accuracy');
    const withoutAccuracy = { ...studyRound(1), own: null, shared: { examples: 10, loss: 0.4 } };
    expect(measureOfStudy({ progress: studyProgress({ rounds: [withoutAccuracy] }) })).toBe('loss');
    const { x, series } = studyLines({ progress }, 'accuracy', { own: 'own', shared: 'all' });
    expect(x).toEqual([1, 2]);
    expect(series.map(({ values }) => values.length)).toEqual([2, 2]);
    expect(series[0]?.values[1]).toBeNull();
  });
});

it('names the hospitals that the server is waiting for, however long this hospital has been idle', () => {
  const waiting = { hospitals: ['cedar'], others: 0, sinceMs: nowMs - 130_000, deadlineMs: nowMs + 470_000 };
  const study = during({ phase: 'training', lastReportMs: nowMs - 127_000, waiting });
  expect(statusOf(study)).toEqual(['serverSilent', 'waitsFor', 'preparingSince', 'waitsUntil']);
  for (const one of [study, studyView()]) expect(statusOf(unattested(one)).at(-1)).toBe('needsAll');
  expect(studyStatus(study, hospitalAccount(study, nowMs), nowMs).first.values['names']).toEqual({
    kind: 'names',
    names: ['cedar'],
  });
});
