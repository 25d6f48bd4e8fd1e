// Reports state the epochs that ran after the linear stage, and describe the recipe's revision.

import { expect, it } from 'vitest';
import { RunFold } from '../../src-enclave/programs/desktop/runs/run-fold.ts';
import type { RunEvent } from '../../src-enclave/common/schemas/results/run-events.ts';
import { factsOfRun } from '../../src-enclave/reports/journal/facts-of-run.ts';
import { factsOfHospital } from '../../src-enclave/reports/journal/facts-of-study.ts';
import type { PaperFacts } from '../../src-enclave/reports/journal/facts.ts';
import { writeManuscript } from '../../src-enclave/reports/journal/manuscript.ts';
import { renderHtml } from '../../src-enclave/reports/journal/paper-files.ts';
import { renderReport } from '../../src-enclave/reports/run/render-report.ts';
import { trainEvents } from '../support/run-events.ts';
import { scenarioRun } from '../support/screens/scenario-run.ts';
import { finishedStudy, wordCountingStudy } from '../support/screens/study-views.ts';
import { changedPlan } from '../support/federation/changed-terms.ts';

/** Returns a run that planned one epoch of 90 steps, and took 360. */
const extended = (revision?: 2): RunEvent[] =>
  trainEvents().map((event) => {
    if (event.kind !== 'started') return event;
    const { plan } = event;
    const headFirst = { words: true, revision, canExtend: true } as const;
    const change = { window: 64, maxTokens: 65_536, whole: true, epochs: 1, batch: 8, headFirst } as const;
    return { ...event, plan: { ...changedPlan(plan, change), data: { ...plan.data, train: 720 } } };
  });
const paperOf = (facts: PaperFacts): string => renderHtml(writeManuscript(facts, {}, 'en'));
const reportOf = (events: RunEvent[]): string => renderReport(events).replaceAll(/(?:<[^>]*>|\s)+/g, ' ');

it('reports the epochs that ran, and no number before the run has finished', () => {
  const events = extended(2);
  expect(reportOf(events)).toContain('Epochs after the linear stage 4 ');
  expect(reportOf(events.filter(({ kind }) => kind !== 'step'))).toContain('Epochs after the linear stage 0 ');
  expect(reportOf(events.slice(0, 10))).toContain('Epochs chosen after the linear stage');
});

it.each([2, undefined] as const)('describes the methods of revision %s', (revision) => {
  const { summary } = scenarioRun({ id: 'run', state: 'finished' });
  const fold = new RunFold({ ...summary, isLocal: false }, 0, extended(revision));
  const paper = paperOf(factsOfRun(fold.record({ ...summary, ...fold.facts }, null), null));
  expect(paper).toContain('training ran for 4 epochs.');
  expect(paper).not.toContain('Epochs 1');
  for (const part of ['read only the windows', '5 patients with that label'])
    expect(paper.includes(part)).toBe(revision === 2);
});

it.each([
  ['chat', 6, true],
  ['chat', 5, false],
  ['pretraining', 6, false],
] as const)('says whether the task %s with policy %i used corrupted references', (task, tuningPolicy, isSaid) => {
  const { summary } = scenarioRun({ id: 'run', state: 'finished' });
  const events = trainEvents().map((event) =>
    event.kind === 'started' ? { ...event, plan: changedPlan(event.plan, { task, tuningPolicy }) } : event,
  );
  const fold = new RunFold({ ...summary, isLocal: false }, 0, events);
  const paper = paperOf(factsOfRun(fold.record({ ...summary, ...fold.facts }, null), null));
  expect(paper.includes('a contrastive loss')).toBe(isSaid);
});

it('gives a hospital the epochs over its own rows', () => {
  const study = { ...finishedStudy(), terms: wordCountingStudy().terms };
  expect(paperOf(factsOfHospital(study, study.progress, null, 2.13))).toContain('2.1 epochs on this hospital’s');
});

it('counts the epochs of a collapsed attempt once, even if a resumed run repeats it', () => {
  const events = extended(2);
  const restart: RunEvent = { kind: 'warning', code: 'begun-again', message: 'Training restarts.' };
  const attempt = [...events.filter(({ kind }) => kind === 'step').slice(0, 135), restart];
  expect(reportOf(events.toSpliced(1, 0, ...attempt, ...attempt))).toContain('Epochs after the linear stage 5.5 ');
});
