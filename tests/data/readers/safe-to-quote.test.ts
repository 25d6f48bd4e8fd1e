// Words of a file in a message: short ones that name nobody, and how many there are besides.

import { expect, it } from 'vitest';
import { quoteIfSafe } from '../../../src-enclave/data/readers/safe-to-quote.ts';

it('lists the values that are safe to quote, and counts the rest', () => {
  expect(quoteIfSafe(['yes', 'no'])).toBe('yes, no');
  expect(quoteIfSafe(['ward', 'Dr. Anna Schmidt'])).toBe('ward, and 1 other');
  expect(quoteIfSafe(['ward', 'Dr. Anna Schmidt', 'born 03.04.1961'])).toBe('ward, and 2 others');
});
