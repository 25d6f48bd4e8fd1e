import { expect, it } from 'vitest';
import { acceleratorState, anyAcceleratorState } from '../../../src-renderer/features/runs/accelerator-state.ts';
import { studyView } from '../../support/screens/study-views.ts';

it('an accelerator is there for a shielded run only, and as long as that is at work', () => {
  expect(acceleratorState(null)).toBe('none');
  expect(acceleratorState({ method: 'federated', state: 'running' })).toBe('none');
  expect(acceleratorState({ method: 'shielded', state: 'preparing' })).toBe('starting');
  expect(acceleratorState({ method: 'shielded', state: 'pausing' })).toBe('working');
  expect(acceleratorState({ method: 'shielded', state: 'paused' })).toBe('waiting');
  expect(acceleratorState({ method: 'shielded', state: 'finished' })).toBe('none');
});

it('is at work for a study that uses one, while its process is there', () => {
  const study = studyView();
  const agreement = study.agreement && { ...study.agreement, accelerator: { address: null } };
  expect(anyAcceleratorState(null, [study])).toBe('none');
  expect(anyAcceleratorState(null, [study, { ...study, agreement }])).toBe('working');
  expect(anyAcceleratorState(null, [{ ...study, agreement, isRunning: false }])).toBe('none');
  expect(anyAcceleratorState({ method: 'shielded', state: 'paused' }, [study])).toBe('waiting');
});
