import { describe, expect, it } from 'vitest';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import { withoutFolders } from '../../../src-enclave/common/i18n/app-failure.ts';
import { bugTrace, sanitiseFailure } from '../../../src-enclave/programs/support/sanitise-errors.ts';

describe('a message that leaves the enclave', () => {
  it.each([
    ['There is no model at /home/me/models/x. Give another.', 'There is no model at x. Give another.'],
    ['plan.json in C:\\Users\\me\\runs\\a is damaged.', 'plan.json in a is damaged.'],
    ['The folder ../runs/b is not empty.', 'The folder b is not empty.'],
    ['It is 3/4 done, at 80/10/10.', 'It is 3/4 done, at 80/10/10.'],
    ['There is no such model. Run cloister model add.', 'There is no such model. Run cloister model add.'],
    ['Accept it at https://hub.example/org/name.', 'Accept it at https://hub.example/org/name.'],
    ['at file:///home/me/cloister/main.ts:12', 'at file://main.ts:12'],
    ['Give one of these, a model folder or a .gguf file.', 'Give one of these, a model folder or a .gguf file.'],
  ])('%j becomes %j', (message, crossing) => {
    expect(withoutFolders(message)).toBe(crossing);
  });

  it('loses known folder paths, even if they contain spaces', () => {
    const path = '/home/me/my secret folder/x.gguf';
    expect(withoutFolders(`${path} is damaged.`, ['/home/me', path])).toBe('x.gguf is damaged.');
    expect(withoutFolders('/home/Jane Doe/runs/a is full.', ['/home/Jane Doe'])).toBe('a is full.');
  });
});

describe('an error that leaves the enclave', () => {
  it('is a code and a message', () => {
    expect(sanitiseFailure(new Failure('run-busy', 'A run is under way.'))).toEqual({
      code: 'run-busy',
      detail: 'A run is under way.',
    });
  });

  it('names the withdrawal that it comes from', () => {
    const ended = new Failure('not-permitted', 'This ended here.', { withdrawal: 'WC-0002' });
    expect(sanitiseFailure(ended)).toEqual({
      code: 'not-permitted',
      detail: 'This ended here.',
      withdrawal: 'WC-0002',
    });
  });

  it('says what to do about a system error, without advice for the command line', () => {
    const error = Object.assign(new Error('ENOSPC: /home/me'), { code: 'ENOSPC' });
    expect(sanitiseFailure(error)).toMatchObject({
      code: 'disk-full',
      detail: 'The disk is full. Free some space and try again.',
    });
  });

  it.each([[new TypeError('patient Smith')], ['patient Smith'], [null]])(
    'that is a bug is reported as internal, without its message',
    (thrown) => {
      const traces: string[] = [];
      const { code, detail } = sanitiseFailure(thrown, [], (trace) => void traces.push(trace));
      expect(code).toBe('internal');
      expect(detail).not.toContain('Smith');
      expect(traces).toEqual([bugTrace(thrown)]);
      expect(traces[0]).not.toContain('Smith');
    },
  );

  it('that is a bug can be traced by its stack frames', () => {
    expect(bugTrace(new TypeError('patient Smith'))).toMatch(
      /^TypeError\n {2}at .*sanitise-errors\.test\.ts(\?vitest=\d+)?:\d+/,
    );
  });
});
