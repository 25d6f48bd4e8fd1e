// The app ignores a study whose terms are invalid, so a browser test of such a scenario would only time out.

import { expect, it } from 'vitest';
import { termsSchema } from '../../src-enclave/common/schemas/study/study.ts';
import { scenarios } from '../support/screens/app-scenarios.ts';

it('shows only studies with valid terms in the scenarios of the screens', () => {
  const invalid = scenarios.filter(({ state }) => {
    const { studies, offices } = state();
    return [...studies, ...offices.flatMap(({ study }) => study ?? [])].some(
      ({ terms }) => !termsSchema.safeParse(terms).success,
    );
  });
  expect(invalid.map(({ name }) => name)).toEqual([]);
});
