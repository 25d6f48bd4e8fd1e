import { setImmediate as turn } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { collectGarbage } from '../../../src-enclave/common/base/collect-garbage.ts';
import { remembering } from '../../../src-enclave/common/base/remembering.ts';

const wordSplitter = () => remembering((text) => text.split(' '));

it('reuses the result for an equal text', () => {
  const split = wordSplitter();
  const first = split('no fever');
  expect(split('no rash')).toEqual(['no', 'rash']);
  expect(split('no fever')).toBe(first);
});

it.each([
  ['many texts', Array.from({ length: 10_000 }, (_, at) => String(at))],
  ['long texts', ['a'.repeat(600_000), 'b']],
])('forgets after %s', (_name, texts) => {
  const split = wordSplitter();
  const first = split('no fever');
  for (const text of texts) split(text);
  expect(split('no fever')).not.toBe(first);
});

it('keeps no text through a garbage collection', async () => {
  const split = wordSplitter();
  const first = split('no fever');
  await turn();
  collectGarbage();
  expect(split('no fever')).not.toBe(first);
});
