import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { nodeProver } from '../../../src-enclave/federation/flower/node-identity.ts';
import { membershipSchema } from '../../../src-enclave/common/wire/masked-steps.ts';

it('makes the proof that the Python app’s tests verify', () => {
  const file = new URL('../../../integrations/flower/tests/node-proof.json', import.meta.url);
  const text = z.string();
  const { terms, hospital, membership, proof, ...asked } = z
    .object({ terms: text, hospital: text, membership: membershipSchema, proof: text, node: text, challenge: text })
    .parse(JSON.parse(readFileSync(file, 'utf8')));
  expect(nodeProver(terms, hospital, membership)(asked)).toEqual({ hospital, proof });
});
