import { describe, expect, it } from 'vitest';
import { asFailure, Failure, isAbort, libraryRemedy } from '../../../src-enclave/common/base/failure.ts';

describe('isAbort', () => {
  const reason = new Failure('cancelled', 'Stopped.');
  const aborted = AbortSignal.abort(reason);

  it.each([
    ['the reason itself', reason],
    ['another cancellation', new Failure('cancelled', 'Stopped on request.')],
    ['what a waiting call throws', new DOMException('The operation was aborted', 'AbortError')],
  ])('is true for %s', (_, thrown) => {
    expect(isAbort(thrown, aborted)).toBe(true);
  });

  it('is false for other failures, and for any error before the abort', () => {
    expect(isAbort(new Failure('disk-full', 'The disk is full.'), aborted)).toBe(false);
    expect(isAbort(new TypeError('a bug'), aborted)).toBe(false);
    expect(isAbort(reason, new AbortController().signal)).toBe(false);
  });
});

it('explains a library that fails to load, and names the Visual C++ runtime on Windows', () => {
  const error = Object.assign(new Error('The specified module could not be found.'), { code: 'ERR_DLOPEN_FAILED' });
  expect(asFailure(error, 'opening')).toMatchObject({
    code: 'library-missing',
    message: `A library that Cloister needs cannot be loaded. ${libraryRemedy()}`,
  });
  expect(libraryRemedy('win32')).toContain('Visual C++ runtime');
  expect(libraryRemedy('linux')).toMatch(/^Reinstall Cloister, /);
});
