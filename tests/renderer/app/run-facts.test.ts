// What may be done with a run, and which run Home is about.

import { describe, expect, it } from 'vitest';
import type { RunState } from '../../../src-main/contract/index.ts';
import { hospitalName } from '../../../src-enclave/common/i18n/hospital-names.ts';
import {
  canDelete,
  canExportAdapter,
  hasAdapter,
  canPause,
  canResume,
  canStop,
} from '../../../src-renderer/app/run-facts.ts';
import { startMs, summary } from '../records.ts';

const states: readonly RunState[] = [
  'preparing',
  'running',
  'pausing',
  'paused',
  'stopped',
  'interrupted',
  'failed',
  'finished',
];

describe('what may be done with a run', () => {
  it('depends on its state', () => {
    const allowed = (may: (state: RunState) => boolean): readonly RunState[] => states.filter((state) => may(state));
    expect(allowed(canPause)).toEqual(['preparing', 'running']);
    expect(allowed(canResume)).toEqual(['pausing', 'paused', 'stopped', 'interrupted', 'failed']);
    expect(allowed(canStop)).toEqual(['preparing', 'running', 'pausing', 'paused']);
    expect(allowed(canDelete)).toEqual(['stopped', 'interrupted', 'failed', 'finished']);
  });

  it('includes exporting the adapter once a round is complete, unless the run is active or a test run', () => {
    expect(canExportAdapter(summary({ state: 'finished', roundsDone: 4 }))).toBe(true);
    expect(canExportAdapter(summary({ state: 'stopped', roundsDone: 1 }))).toBe(true);
    expect(canExportAdapter(summary({ state: 'stopped', roundsDone: 0 }))).toBe(false);
    expect(canExportAdapter(summary({ state: 'running', roundsDone: 2 }))).toBe(false);
    const trial = summary({ state: 'finished', roundsDone: 4, trial: { endsAtMs: startMs } });
    expect([hasAdapter(trial), canExportAdapter(trial)]).toEqual([true, false]);
  });
});

describe('hospitals', () => {
  const name = (id: string): string => hospitalName(id, (number) => `Hospital ${number}`);

  it('are named after trees, then numbered', () => {
    expect(['hospital-1', 'hospital-4', 'hospital-12', 'hospital-13'].map((id) => name(id))).toEqual([
      'Ash',
      'Elm',
      'Willow',
      'Hospital 13',
    ]);
  });

  it('are shown by their ID if it is not a generated one', () => {
    expect(name('hospital-0')).toBe('hospital-0');
    expect(name('Northfield')).toBe('Northfield');
  });
});
