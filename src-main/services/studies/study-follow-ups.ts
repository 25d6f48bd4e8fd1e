// Runs follow-up tasks, for which a finished study's process is started again: querying the model that the server hosts, or comparing with
// local-only training. Each study runs one at a time, and errors are thrown to the caller.

import { cancellation } from '../../../src-enclave/common/base/failure.ts';
import { failureFor } from '../../../src-enclave/common/i18n/failure-messages.ts';
import type { HospitalProcess } from '../../../src-enclave/workflows/host/hospital-host.ts';
import type { ServerAnswer } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import type { StudyAnswer } from '../../../src-enclave/common/schemas/study/study-record.ts';
import { decodeTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import { stateOf, withAnswer, type FollowUpTask, type Study } from './study-state.ts';

/** A question for the model that a study's server hosts. */
export type Question = NonNullable<FollowUpTask['asks']>;
type Start = (onAnswer?: (answer: ServerAnswer) => void) => HospitalProcess;

/** @throws Failure run-busy, cancelled, or the failure that the process reports. */
async function runFollowUpTask(study: Study, errand: FollowUpTask, start: () => HospitalProcess): Promise<void> {
  if (study.errand !== null)
    throw failureFor('run-busy', study.errand.asks === undefined ? 'comparisonRunning' : 'queryRunning');
  study.errand = errand;
  try {
    // The process that did the training may still be shutting down.
    await study.over;
    const running = start();
    await running.ended;
    if (running.wasStopped) throw cancellation();
  } finally {
    await study.over;
    study.errand = null;
  }
}

/**
 * Queries the model on the server. The response goes only to the caller.
 * @throws Failure option-invalid, or as for `runFollowUpTask`.
 */
export async function askModel(
  study: Study,
  asks: Question,
  start: Start,
  onAnswer: (answer: StudyAnswer) => void,
): Promise<StudyAnswer> {
  if (!decodeTerms(study.record.terms).keepsModel || stateOf(study) !== 'finished')
    throw failureFor('option-invalid', 'queryUnavailable');
  let answer: StudyAnswer = { text: '', classes: null, others: 0 };
  await runFollowUpTask(study, { asks }, () =>
    start((told) => {
      answer = withAnswer(answer, told);
      onAnswer(answer);
    }),
  );
  return answer;
}

/** @throws Failure option-invalid, or as for `runFollowUpTask`. */
export async function compareWithLocalOnly(study: Study, start: Start): Promise<void> {
  if (decodeTerms(study.record.terms).keepsModel || stateOf(study) !== 'finished')
    throw failureFor('option-invalid', 'comparisonUnavailable');
  await runFollowUpTask(study, { compares: true }, start);
}
