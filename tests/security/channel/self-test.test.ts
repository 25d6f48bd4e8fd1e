import { expect, it } from 'vitest';
import { failedPrimitives, knownAnswers } from '../../../src-enclave/security/channel/self-test.ts';

it('every primitive passes its known-answer test', () => {
  expect(knownAnswers.map(({ name }) => name)).toEqual([
    'SHA-384',
    'HKDF',
    'AES-256-GCM',
    'X25519',
    'Ed25519',
    'Poly1305',
    'ML-KEM-768',
  ]);
  expect(failedPrimitives()).toEqual([]);
});

it('names each primitive that gives a wrong result or throws', () => {
  const [first, second] = knownAnswers;
  if (first === undefined || second === undefined) throw new TypeError('there are no answers');
  const broken = {
    ...second,
    compute: () => {
      throw new Error('not here');
    },
  };
  expect(failedPrimitives([{ ...first, compute: () => '00' }, broken])).toEqual(['SHA-384', 'HKDF']);
});
