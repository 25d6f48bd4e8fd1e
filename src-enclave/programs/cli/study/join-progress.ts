// Formats the progress lines that `cloister join` prints during long work. They are plain lines, at most one every ten seconds, because
// `join` often runs for hours with its output in a log.

import type { HospitalEvent } from '../../../common/schemas/study/hospital-events.ts';
import type { StudyTerms } from '../../../common/schemas/study/study.ts';
import { formatCount, formatWholePercent } from '../../../reports/format.ts';
import { describeMetrics } from '../train/describe-event.ts';
import { describeLeft } from '../train/describe-progress.ts';

const lineIntervalMs = 10_000;

/** `total` is null if it is not known in advance. */
type Work = { readonly title: string; readonly unit: string; readonly done: number; readonly total: number | null };

function workOf(event: HospitalEvent): Work | null {
  if (event.kind === 'step' || event.kind === 'server-step') {
    const title = `Round ${event.round}: ${event.kind === 'step' ? 'training' : 'the server is training'}`;
    return { title, unit: 'step', done: event.step, total: event.steps };
  }
  if (event.kind === 'alone-step')
    return { title: 'Training the local-only model', unit: 'step', done: event.step, total: event.steps };
  if (event.kind === 'states') {
    const title = `${event.doing === 'compute' ? 'Computing' : 'Sending'} hidden states`;
    return { title, unit: 'part', done: event.done, total: event.parts };
  }
  if (event.kind !== 'working' || event.done === undefined) return null;
  const { activity, done, total = null } = event;
  if (activity === 'testing') return { title: 'Evaluating the final model', unit: 'text', done, total };
  if (activity === 'writingResponses') return { title: 'Evaluating the final model', unit: 'response', done, total };
  return activity === 'readingTexts'
    ? { title: 'Reading texts with the model', unit: 'text', done, total }
    : { title: 'Fitting the linear models', unit: 'sum', done, total };
}

/** Returns a function that takes each live event with its time, and returns a progress line if one is due. */
export function createJoinProgress(): (event: HospitalEvent, atMs: number) => string | null {
  /** The state at the last line, or at the start of the current work. The remaining time is estimated from the rate since then. */
  let last: (Work & { readonly atMs: number }) | null = null;
  let hasAnnouncedTest = false;
  return (event, atMs) => {
    const activity = event.kind === 'working' && event.activity;
    if (activity === 'testing' && !hasAnnouncedTest) {
      hasAnnouncedTest = true;
      return 'Evaluating the final model on this computer.';
    }
    if (activity === 'trainingLocalOnly') return 'Training and testing a local-only model for comparison.';
    const work = workOf(event);
    if (work === null) return null;
    const { title, unit, done, total } = work;
    if (last?.title !== title || last.unit !== unit || done < last.done) last = { ...work, atMs };
    if (atMs - last.atMs < lineIntervalMs || done === last.done || done === total) return null;
    const secondsEach = (atMs - last.atMs) / 1000 / (done - last.done);
    last = { ...work, atMs };
    const position = `${title}, ${unit} ${formatCount(done)}`;
    if (total === null) return `${position}.`;
    return `${position} of ${formatCount(total)} (${formatWholePercent(done / total)}), about ${describeLeft((total - done) * secondsEach)}.`;
  };
}

/** Formats an evaluation, and says whose rows it was measured on. */
export function describeEvaluation(event: Extract<HospitalEvent, { kind: 'evaluation' }>, terms?: StudyTerms): string {
  // In split training, the server evaluates on the validation sets of all hospitals.
  const isSplit = terms !== undefined && terms.recipe.federation.mode === 'split';
  const whose = isSplit && event.split === 'validation' ? 'all hospitals’' : 'this hospital’s';
  return `${event.isShared ? 'Shared model' : 'Local model'} after round ${event.round}, on ${whose} ${event.split} set: ${describeMetrics(event.metrics)}`;
}
