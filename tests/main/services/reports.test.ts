import { describe, expect, it } from 'vitest';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import { RemoteFailure } from '../../../src-enclave/common/ipc/contract.ts';
import { rateLimitReports } from '../../../src-main/services/bounded-reports.ts';
import { describeFailure } from '../../../src-main/services/described-failures.ts';

describe('describeFailure', () => {
  it.each([
    new Failure('disk-full', 'The disk is full while writing /home/jane/planted/settings.json. Free some space.'),
    new Failure('no-permission', String.raw`No permission while writing C:\Users\planted\x.`),
    new Failure('option-invalid', String.raw`The folder \\planted\runs is gone.`),
    new Failure('option-invalid', 'Cannot use "~/planted/runs".'),
    new Failure('option-invalid', 'Under /My planted folder/runs, nothing.'),
    new RemoteFailure('model-corrupt', 'The file (/planted/model.gguf) ends early.'),
    new TypeError('cannot read the planted record'),
    'planted',
  ])('hides paths and unexpected messages: %s', (error) => {
    const { code, detail } = describeFailure(error, ['/My planted folder']);
    expect(detail).not.toContain('planted');
    expect(detail).toMatch(/^[A-Z].*\.$/);
    expect(code).toMatch(/^[a-z-]+$/);
  });

  it.each([
    new Failure('hub-missing', 'The hub has no model org/name. Check the name on https://huggingface.co/org/name.'),
    new RemoteFailure('run-busy', 'A run is under way. Pause or stop it, or wait until it ends.'),
    new Failure('disk-full', 'Free some space and run the same command with --resume.'),
    new Failure('disk-full', 'Downloading org/name needs 4.9 GB and the disk has 1.0 GB free.'),
  ])('keeps a message that contains nothing sensitive: %s', (error) => {
    expect(describeFailure(error, ['/data'])).toEqual({ code: error.code, detail: error.message });
  });
});

it('repeated reports are rate-limited, and the dropped ones are counted', () => {
  let nowMs = 0;
  const reported: string[] = [];
  const report = rateLimitReports((value: string) => reported.push(value), {
    clock: { now: () => nowMs, elapsed: () => nowMs },
    windowMs: 1000,
    maxInWindow: 2,
    onLeftOut: (count) => reported.push(`${count} left out`),
  });
  for (const value of ['a', 'b', 'c', 'd', 'e']) report(value);
  nowMs = 1000;
  report('f');
  nowMs = 2000;
  report('g');
  expect(reported).toEqual(['a', 'b', '3 left out', 'f', 'g']);
});
