import { expect, it } from 'vitest';
import { acceleratorState, anyAcceleratorState } from '../../../src-renderer/features/runs/accelerator-state.ts';
import { studyView } from '../../support/screens/study-views.ts';

it('only a shielded run has an accelerator state, which follows the state of the run', () => {
  expect(acceleratorState(null)).toBe('none');
  expect(acceleratorState({ method: 'federated', state: 'running' })).toBe('none');
  expect(acceleratorState({ method: 'shielded', state: 'preparing' })).toBe('starting');
  expect(acceleratorState({ method: 'shielded', state: 'pausing' })).toBe('working');
  expect(acceleratorState({ method: 'shielded', state: 'paused' })).toBe('waiting');
  expect(acceleratorState({ method: 'shielded', state: 'finished' })).toBe('none');
});

it('the accelerator is shown as working while a study that uses one is running', () => {
  const study = studyView();
  const agreement = study.agreement && { ...study.agreement, accelerator: { address: null } };
  expect(anyAcceleratorState(null, [study])).toBe('none');
  expect(anyAcceleratorState(null, [study, { ...study, agreement }])).toBe('working');
  expect(anyAcceleratorState(null, [{ ...study, agreement, isRunning: false }])).toBe('none');
  expect(anyAcceleratorState({ method: 'shielded', state: 'paused' }, [study])).toBe('waiting');
});
