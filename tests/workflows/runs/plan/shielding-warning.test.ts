import { expect, it } from 'vitest';
import { shieldingWarnings } from '../../../../src-enclave/workflows/runs/plan/shielding-warning.ts';

const two = ['a.example.org:7500', 'b.example.org:7500'];

it.each([
  ['book', ['a.example.org:7500'], 2048, 'multiplies the one-time pads itself'],
  ['two-accelerators', [], 2048, 'share this computer'],
  ['two-accelerators', two, 576, 'a model this small'],
  ['two-accelerators', two, null, 'unless the model is large'],
] as const)('the warning for %s at %j and the width %s names the cause', (masks, named, width, cause) => {
  expect(shieldingWarnings({ masks, named }, width)).toMatchObject([{ message: expect.stringContaining(cause) }]);
});

it('there is no warning without shielding, or with two named accelerators and a wide model', () => {
  expect(shieldingWarnings(null, 384)).toEqual([]);
  expect(shieldingWarnings({ masks: 'two-accelerators', named: two }, 1536)).toEqual([]);
});
