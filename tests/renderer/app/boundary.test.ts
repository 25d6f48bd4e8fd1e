// What the boundary bar and the window's title say.

import { studyView } from '../../support/screens/study-views.ts';
import { describe, expect, it } from 'vitest';
import { insideOf, outsideOf, processState } from '../../../src-renderer/features/frame/boundary.ts';
import { isSimulatedPlace, placeName } from '../../../src-renderer/features/frame/title.ts';
import { emptyState } from '../../support/screens/app-double.ts';
import { enclave, summary } from '../records.ts';

const { egress, datasets } = emptyState();

describe('the boundary bar', () => {
  it('reports no outbound traffic until a connection is made', () => {
    expect(outsideOf(egress, true)).toEqual({ kind: 'nothing' });
    const used = {
      ...egress,
      destinations: ['huggingface.co'],
      sinceLaunch: egress.sinceLaunch.map((row) =>
        row.kind === 'hub' ? { ...row, connections: 2, bytesOut: 900, bytesIn: 4000 } : row,
      ),
    };
    expect(outsideOf(used, true)).toEqual({ kind: 'hub', sent: 900, received: 4000, host: 'huggingface.co' });
  });

  it('totals the bytes sent to studies over all launches', () => {
    const earlier = { bytesOut: 612_000, activations: 0 };
    const sinceLaunch = egress.sinceLaunch.map((row) => (row.kind === 'adapters' ? { ...row, bytesOut: 1000 } : row));
    expect(outsideOf({ ...egress, earlier }, true)).toEqual({ kind: 'sealed', sent: 612_000 });
    expect(outsideOf({ ...egress, earlier, sinceLaunch }, true)).toEqual({ kind: 'sealed', sent: 613_000 });
    const states = { bytesOut: 612_000, activations: 600_000 };
    expect(outsideOf({ ...egress, earlier: states }, true)).toEqual({ kind: 'states', sent: 612_000 });
  });

  it('reports unknown while disconnected, or before the log is read', () => {
    expect(outsideOf({ ...egress, earlier: null }, true)).toEqual({ kind: 'unknown' });
    expect(outsideOf(egress, false)).toEqual({ kind: 'unknown' });
    expect(processState(enclave(), [], false)).toBe('unknown');
  });

  it('distinguishes a working process from an idle one', () => {
    expect(processState(enclave(), [summary({ state: 'running' })], true)).toBe('working');
    expect(processState(enclave(), [summary({ state: 'paused' })], true)).toBe('ready');
    expect(processState(enclave({ state: 'restarting' }), [summary()], true)).toBe('restarting');
    const study = studyView({ state: 'running', isRunning: true });
    const inPhase = (phase: 'training' | 'waiting-round') => [{ ...study, progress: { ...study.progress, phase } }];
    expect(processState(enclave(), [], true, inPhase('training'))).toBe('working');
    expect(processState(enclave(), [], true, inPhase('waiting-round'))).toBe('ready');
  });

  it('counts the simulated hospitals and the rows of the displayed run', () => {
    expect(insideOf(summary(), datasets, [summary()])).toEqual({ kind: 'simulation', hospitals: 4, rows: 1600 });
    // A file of somebody's own is not the sample, and its rows are counted when it is read.
    const trial = summary({ rows: null, dataset: 'letters.csv', trial: { endsAtMs: 1 } });
    expect(insideOf(trial, datasets, [summary()])).toEqual({ kind: 'simulation', hospitals: 4, rows: null });
    expect(insideOf(null, datasets, [summary()])).toEqual({ kind: 'data', rows: 2240 });
    const trials = [trial, { ...trial, rows: 150 }, { ...trial, rows: 30 }];
    expect(insideOf(null, datasets, trials)).toEqual({ kind: 'training', rows: 180 });
    expect(insideOf(null, datasets, [])).toEqual({ kind: 'none' });
  });
});

describe('the title of the window', () => {
  it('says SIMULATED wherever a simulated run is shown', () => {
    const runs = [summary({ id: 'a' }), summary({ id: 'b', kind: 'train' })];
    const study = studyView({ id: 'small' });
    expect(isSimulatedPlace({ kind: 'study', id: 'small', tab: null }, runs, [study])).toBe(true);
    expect(isSimulatedPlace({ kind: 'run', id: 'a' }, runs, [])).toBe(true);
    expect(isSimulatedPlace({ kind: 'run', id: 'b' }, runs, [])).toBe(false);
    expect(isSimulatedPlace({ kind: 'try', runId: 'a' }, runs, [])).toBe(true);
    expect(isSimulatedPlace({ kind: 'home' }, runs, [])).toBe(false);
    expect(isSimulatedPlace({ kind: 'settings' }, runs, [])).toBe(false);
  });

  it('is Welcome on the home page if there has never been a run', () => {
    expect(placeName({ kind: 'home' }, true)).toBe('welcome');
    expect(placeName({ kind: 'home' }, false)).toBe('home');
  });
});
