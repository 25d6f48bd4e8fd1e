// Reports state the stages that were recorded, say what is unknown, and claim only the checklist items that they contain.

import { expect, it } from 'vitest';
import { describeRowsUsed } from '../../src-enclave/programs/cli/study/describe-rows-used.ts';
import { resultOfOffice, withExactCounts } from '../../src-enclave/common/schemas/results/result-model.ts';
import type { RunEvent } from '../../src-enclave/common/schemas/results/run-events.ts';
import {
  emptyRecord,
  ownParticipation,
  participationIn,
  withSums,
} from '../../src-enclave/common/schemas/results/stage-record.ts';
import { rowsUsed } from '../../src-enclave/common/schemas/study/rows-used.ts';
import { sayStages } from '../../src-enclave/common/i18n/stage-messages.ts';
import { factsOfRun } from '../../src-enclave/reports/journal/facts-of-run.ts';
import { factsOfOffice } from '../../src-enclave/reports/journal/facts-of-study.ts';
import type { PaperFacts } from '../../src-enclave/reports/journal/facts.ts';
import { blocksOf, writeManuscript } from '../../src-enclave/reports/journal/manuscript.ts';
import { renderHtml } from '../../src-enclave/reports/journal/paper-files.ts';
import { renderReport } from '../../src-enclave/reports/run/render-report.ts';
import { LinearFederation } from '../federation/linear-federation.ts';
import { officeSource } from '../support/screens/paper-samples.ts';
import { trainEvents } from '../support/run-events.ts';
import { scenarioRun } from '../support/screens/scenario-run.ts';
import { wordCountingStudy } from '../support/screens/study-views.ts';
import { changedTerms, changedPlan } from '../support/federation/changed-terms.ts';

const source = officeSource();
const { federation } = wordCountingStudy().terms.recipe;
const terms = changedTerms(source.terms, {
  steps: { ...federation.steps, restarts: 2 },
  linear: federation.linear,
  aggregation: { rule: 'mean', secure: true },
});
const pageOf = (facts: PaperFacts): string => renderHtml(writeManuscript(facts, {}, 'en'));

function checklistIn(facts: PaperFacts, texts = {}): Record<string, string | undefined> {
  const table = blocksOf(writeManuscript(facts, texts, 'en')).findLast((block) => block.kind === 'table');
  return Object.fromEntries((table?.rows ?? []).map(([item = '', , coverage]) => [item, coverage]));
}

it.each([true, false])('counts a step once if a crash repeats it (secure aggregation: %s)', async (isSecure) => {
  const study = new LinearFederation({ isSecure });
  await study.answerUntil(() => study.coordinator.state.stepping?.step === 2);
  const saved = study.coordinator.snapshot();
  await study.finish();
  const { record = emptyRecord } = study.coordinator.state;
  const steps = study.events.filter(({ kind }) => kind === 'step-completed').length;
  expect(participationIn(record, 2).stages[1]).toMatchObject({ stage: 'steps', sums: steps, hospitals: 4 });
  study.restartServer(saved);
  await study.finish();
  expect(study.coordinator.state.record).toEqual(record);
  // A study of an earlier release gets no partial record.
  study.restartServer({ ...saved, state: { ...saved.state, record: undefined } });
  await study.finish();
  expect(study.coordinator.state.record).toBeUndefined();
});

it('describes a model without the later rounds, and with real names', () => {
  const record = withSums(withSums(emptyRecord, 'rounds', 1, ['ash', 'birch']), 'rounds', 2, ['ash', 'cedar']);
  const after = (round: number) =>
    resultOfOffice(
      { ...source.terms, names: { ash: 'St. Mary' } },
      { ...source.view, record, completed: source.view.completed.map((one) => ({ ...one, round })) },
    );
  expect(sayStages(after(1), 'en')).toEqual(['Fine-tuning: 1 round, 2 hospitals (St. Mary, birch).']);
  expect(sayStages(after(2), 'de')).toEqual([
    'Fine-Tuning: 2 Runden, 3 Krankenhäuser (St. Mary, birch in 1 von 2, cedar in 1 von 2).',
  ]);
});

it.each([30, 200])(
  'gives a hospital with %s absences its own participation, without others’ names and within a size limit',
  (absences) => {
    let record = emptyRecord;
    for (let at = 0; at < absences; at++)
      for (const stage of ['linear', 'steps', 'selection'] as const)
        record = withSums(record, stage, 900_000 + 2 * at, ['ash', 'birch'], 1e6);
    const told = JSON.stringify(
      ownParticipation(record, participationIn({ ...record, abandoned: { hospitals: ['elm'] } }, 1e6), 'ash'),
    );
    expect(told).not.toMatch(/birch|elm/);
    expect(told.length).toBeLessThan(900);
  },
);

it('says what is unknown about a study without a record', () => {
  const view = { ...source.view, record: undefined };
  expect(pageOf(factsOfOffice({ ...source, terms, view }))).toMatch(
    /trained by at least \d[^]*It is unknown which of the planned stages ran[^]*describes the plan/,
  );
  expect(view.completed[0]?.examples).toBeGreaterThan(0);
  expect(withExactCounts(terms, view).completed[0]?.examples).toBe(0);
  const used = rowsUsed(terms, [{ kind: 'contributed', round: 2, examples: 9, loss: 1 }], true);
  expect(describeRowsUsed(terms, used, 3)).toContain('used in at most 1 of 3 rounds');
});

it('reports the steps of an earlier run, and that its kept model is unknown', () => {
  const events = trainEvents().map((event): RunEvent =>
    event.kind === 'started' ? { ...event, plan: changedPlan(event.plan, { headFirst: { words: true } }) } : event,
  );
  expect(renderReport(events)).toMatch(/Linear stage: completed\.[^]*Training: 360 steps\.[^]*not recorded whether/);
  expect(renderReport(events.filter(({ kind }) => kind !== 'step'))).not.toMatch(/Training: \d/);
});

it('states that the linear stage used a sample', () => {
  const events = trainEvents().toSpliced(1, 0, { kind: 'warning', code: 'linear-sample', message: '' });
  expect(renderReport(events)).toContain('used a sample of the training rows');
  const view = { ...source.view, record: withSums(emptyRecord, 'linear', 1, ['ash', 'birch']) };
  const limited = changedTerms(terms, { aggregation: { rule: 'mean', secure: true, mostRows: 500 } });
  expect(pageOf(factsOfOffice({ ...source, terms: limited, view }))).toContain(
    'more than 500 training rows used a sample',
  );
});

it('claims no checklist item for an empty field, for subgroups or for results that are missing', () => {
  const facts = factsOfOffice(source);
  expect(Object.keys(checklistIn(facts))).toHaveLength(52);
  expect(checklistIn(facts)).toMatchObject({
    '2': 'Not reported',
    '4': 'Objectives',
    '6c': 'Not reported',
    '23a': 'Model performance (subgroups are not reported)',
    '23b': 'Performance by hospital',
  });
  expect(checklistIn(facts, { abstract: 'Ours.', objectives: ' ' })).toMatchObject({
    '2': 'Abstract (to be confirmed by the authors)',
    '4': 'Not reported',
  });
  expect(checklistIn(factsOfOffice({ ...source, view: { ...source.view, counts: [] } }))).toMatchObject({
    '23a': 'Not reported',
    '23b': 'Not reported',
  });
});

it('uses TRIPOD-LLM for a generative model, and fills in what the run recorded', () => {
  const run = factsOfRun(scenarioRun({ id: 'run', state: 'finished' }), null);
  const testedWith = (scores: object): PaperFacts => ({
    ...run,
    task: 'chat',
    labels: [],
    reading: { maxTokens: 512, system: 'Be brief.' },
    evaluations: [{ kind: 'test', hospitals: [], model: { examples: 50, perplexity: 4, ...scores }, others: [] }],
  });
  const facts = testedWith({ rougeL: 0.4, answers: 50 });
  expect(pageOf(facts)).toMatch(
    /greedy decoding[^]*“Be brief\.”[^]*on one computer \([^]*Gallifant J[^]*TRIPOD-LLM checklist/,
  );
  expect(pageOf(facts)).not.toContain('TRIPOD+AI');
  expect(Object.keys(checklistIn(facts))).toHaveLength(49);
  expect(checklistIn(facts)).toMatchObject({
    '6c': 'Model (in part)',
    '12': 'Statistical analysis',
    '19d': 'Not reported',
  });
  expect(checklistIn(testedWith({}))['6c']).toBe('Not reported');
});
