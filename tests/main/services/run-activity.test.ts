import { describe, expect, it } from 'vitest';
import type { RunState } from '../../../src-enclave/common/schemas/results/run-record.ts';
import { RunActivity } from '../../../src-main/services/run-activity.ts';

function told(states: readonly RunState[], isResumed = false): (string | null)[] {
  const runs = new RunActivity();
  return states.map((state) => runs.changed({ id: 'a', state, isResumed }));
}

describe('a run', () => {
  it('is logged when it starts, pauses, resumes and finishes', () => {
    expect(told(['preparing', 'running', 'pausing', 'paused', 'running', 'finished'])).toEqual([
      'run-started',
      null,
      null,
      'run-paused',
      'run-resumed',
      'run-finished',
    ]);
  });

  it('that was stopped or has failed is logged as resumed when it is prepared again', () => {
    expect(told(['preparing', 'stopped', 'preparing', 'running', 'failed', 'preparing'])).toEqual([
      'run-started',
      'run-stopped',
      'run-resumed',
      null,
      'run-failed',
      'run-resumed',
    ]);
  });

  it('from an earlier launch is logged as resumed, not started', () => {
    expect(told(['preparing', 'running'], true)).toEqual(['run-resumed', null]);
  });

  it('is not logged again while its state stays the same', () => {
    expect(told(['preparing', 'running', 'running', 'running'])).toEqual(['run-started', null, null, null]);
  });

  it('whose pause was cancelled is logged neither as paused nor as resumed', () => {
    expect(told(['preparing', 'running', 'pausing', 'running'])).toEqual(['run-started', null, null, null]);
  });
});

it('a run stops being active when its enclave exits or it is removed, and is logged as resumed after an enclave exit', () => {
  const runs = new RunActivity();
  expect(runs.hasActiveRun).toBe(false);
  runs.changed({ id: 'a', state: 'running', isResumed: false });
  expect(runs.hasActiveRun).toBe(true);
  runs.enclaveEnded();
  expect(runs.hasActiveRun).toBe(false);
  expect(runs.changed({ id: 'a', state: 'preparing', isResumed: true })).toBe('run-resumed');
  expect(runs.hasActiveRun).toBe(true);
  runs.removed('a');
  expect(runs.hasActiveRun).toBe(false);
});
