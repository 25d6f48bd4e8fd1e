import { describe, expect, test } from 'vitest';
import { decideAnswer, decideClose } from '../../../src-main/electron/closing.ts';

const idle = { hasActiveRun: false, preference: 'ask', isMac: false, canAsk: true } as const;
const running = { ...idle, hasActiveRun: true } as const;

describe('without a run', () => {
  test('closing the window quits, except on macOS, where it hides the window', () => {
    expect(decideClose('close', idle)).toBe('leave');
    expect(decideClose('close', { ...idle, isMac: true })).toBe('hide');
  });

  test('the Quit command always quits', () => {
    expect(decideClose('quit', idle)).toBe('leave');
    expect(decideClose('quit', { ...idle, isMac: true, preference: 'background' })).toBe('leave');
  });
});

describe('during a run', () => {
  test.each(['close', 'quit'] as const)('%s asks the user what to do', (reason) =>
    expect(decideClose(reason, running)).toBe('ask'),
  );

  test('a saved preference is applied without asking', () => {
    expect(decideClose('close', { ...running, preference: 'background' })).toBe('hide');
    expect(decideClose('close', { ...running, preference: 'pause' })).toBe('leave');
    expect(decideClose('quit', { ...running, preference: 'pause' })).toBe('leave');
  });

  test('quitting asks even where closing keeps training in the background', () => {
    expect(decideClose('quit', { ...running, preference: 'background' })).toBe('ask');
  });

  test('closing quits when the window cannot show the question', () => {
    expect(decideClose('close', { ...running, canAsk: false })).toBe('leave');
  });

  test('the answers background, pause and cancel hide the window, quit and stay', () => {
    expect(decideAnswer('background')).toBe('hide');
    expect(decideAnswer('pause')).toBe('leave');
    expect(decideAnswer('cancel')).toBe('stay');
  });
});
