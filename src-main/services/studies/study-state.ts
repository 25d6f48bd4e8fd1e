// The main process's in-memory state of a study (its record, progress and process), with the functions that derive views from it.

import type { HospitalProcess } from '../../../src-enclave/workflows/host/hospital-host.ts';
import type { StudyEgress } from '../../../src-enclave/common/schemas/datasets/data-view.ts';
import type { ServerAnswer } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import type { StudyStart } from '../../../src-enclave/common/schemas/study/hospital-job.ts';
import type { FailureRecord } from '../../../src-enclave/common/schemas/results/run-record.ts';
import type {
  StudyAnswer,
  StudyProgress,
  StudyRecord,
  StudyState,
  StudyView,
} from '../../../src-enclave/common/schemas/study/study-record.ts';
import { isCancelled } from '../../../src-enclave/common/schemas/study/account/hospital-account.ts';
import { noProgress } from '../../../src-enclave/common/schemas/study/study-progress.ts';

/** A follow-up task of a finished study: a question for the model that the server hosts, or a comparison with local-only training. */
export type FollowUpTask = Pick<StudyStart, 'asks' | 'compares'>;

export type Study = {
  record: StudyRecord;
  progress: StudyProgress;
  failure: FailureRecord | null;
  process: HospitalProcess | null;
  /** The follow-up task that `process` is running, or null if it is taking part in training. */
  errand: FollowUpTask | null;
  /** Resolves when the process has exited and its resources are closed. */
  over: Promise<void>;
  /** True if the process must restart once it has stopped, because its agreement was changed. */
  needsRestart: boolean;
  /** True while `cloister join` runs the study. */
  isElsewhere: boolean;
  bytesOut: number;
  bytesIn: number;
  /** The bytes sent and received before this launch, from the audit log. `in` is null if an older version did not record it. */
  before: { readonly out: number; readonly in: number | null };
  crashTimesMs: number[];
  restart: NodeJS.Timeout | null;
  notice: NodeJS.Timeout | null;
};

/** @param earlier The traffic totals in the audit log when the app was launched. */
export function newStudy(record: StudyRecord, earlier: readonly StudyEgress[]): Study {
  const logged = earlier.find(({ study }) => study === record.terms.id);
  return {
    record,
    progress: noProgress(Date.now()),
    failure: null,
    process: null,
    errand: null,
    over: Promise.resolve(),
    needsRestart: false,
    isElsewhere: false,
    bytesOut: 0,
    bytesIn: 0,
    before: logged === undefined ? { out: 0, in: 0 } : { out: logged.relayTotal, in: logged.received },
    crashTimesMs: [],
    restart: null,
    notice: null,
  };
}

export function stateOf({ record, progress, failure }: Study): StudyState {
  if (record.leftAtMs !== null) return 'left';
  if (record.agreement === null) return 'invited';
  if (progress.phase === 'finished') return 'finished';
  if (isCancelled(progress)) return 'cancelled';
  if (record.agreement.isPaused) return 'paused';
  return failure === null ? 'running' : 'failed';
}

/** Returns true if the study needs a process: it is running, or the server has yet to be told that this hospital left. */
export function hasWork(study: Study): boolean {
  const { record, progress } = study;
  return stateOf(study) === 'running' || (record.leftAtMs !== null && progress.leftToldAtMs === null);
}

const maxCrashes = 3;
const crashWindowMs = 300_000;

/** Records a crash of the study's process. Returns false if it has crashed too often recently. */
export function mayRestartAfterCrash(study: Study, nowMs: number): boolean {
  study.crashTimesMs = [...study.crashTimesMs.filter((atMs) => nowMs - atMs < crashWindowMs), nowMs];
  return study.crashTimesMs.length <= maxCrashes;
}

/** Returns true if the windows should be notified at once. All other changes are combined, because several can occur at every step. */
export function isNewStage(before: StudyProgress, after: StudyProgress): boolean {
  return before.phase !== after.phase || before.link.state !== after.link.state;
}

export function viewOf(study: Study): StudyView {
  const { record, progress, failure, process, errand, bytesOut, bytesIn, before } = study;
  return {
    ...record,
    state: stateOf(study),
    progress,
    bytesOut: before.out + bytesOut,
    bytesIn: before.in === null ? null : before.in + bytesIn,
    isRunning: process !== null,
    isComparing: errand?.compares === true,
    ...(study.isElsewhere && { isElsewhere: true }),
    processId: process?.processId ?? null,
    failure,
  };
}

export function withAnswer(answer: StudyAnswer, told: ServerAnswer): StudyAnswer {
  switch (told.kind) {
    case 'busy':
      return { ...answer, others: told.others };
    case 'cut':
      return { ...answer, cutAt: told.tokens };
    case 'wrote':
      return { ...answer, text: answer.text + told.text };
    case 'unfinished':
      return { ...answer, text: `${answer.text}…` };
    case 'checked':
      return { ...answer, checked: told.checked };
    case 'classified':
      return { ...answer, classes: told.classes };
  }
}
