// Words of a file in a message: short ones that name nobody, and how many there are besides.

import { expect, it } from 'vitest';
import { tellable } from '../../../src-enclave/data/readers/safe-to-quote.ts';

it('lists what may be told, and counts the rest', () => {
  expect(tellable(['yes', 'no'])).toBe('yes, no');
  expect(tellable(['ward', 'Dr. Anna Schmidt'])).toBe('ward, and 1 other');
  expect(tellable(['ward', 'Dr. Anna Schmidt', 'born 03.04.1961'])).toBe('ward, and 2 others');
});
