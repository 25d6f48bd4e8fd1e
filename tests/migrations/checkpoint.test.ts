import { expect, it } from 'vitest';
import { z } from 'zod';
import { initialSafeguards, safeguardFields } from '../../src-enclave/ml/training/safeguards.ts';

const headerSchema = z.object(safeguardFields);

it('reads safeguards that recorded neither norms nor the kept score', () => {
  const stored = { watch: { restarts: 1, lossSum: 2 }, earlyStopping: { evaluationsSinceBest: 3, shouldStop: false } };
  expect(headerSchema.parse(stored)).toEqual({
    watch: { restarts: 1, lossSum: 2, firstNorm: 0, normSum: 0 },
    earlyStopping: { kept: null, evaluationsSinceBest: 3, shouldStop: false },
  });
});

it('keeps what was recorded, and starts afresh what was not', () => {
  const watch = { restarts: 1, lossSum: 2, firstNorm: 3, normSum: 4 };
  expect(headerSchema.parse({ watch })).toEqual({ watch, earlyStopping: initialSafeguards().earlyStopping });
});
