import { expect, it } from 'vitest';
import { describeProblem } from '../../../src-enclave/programs/cli/data/import-messages.ts';

it('names a language that the identifiers check does not cover', () => {
  const args = { language: 'ita', percent: 80 };
  const problem = { step: 'identifiers', code: 'language-not-covered', isBlocking: true, args } as const;
  expect(describeProblem(problem)).toContain('80% of the texts seem to be in another language (Italian).');
});
