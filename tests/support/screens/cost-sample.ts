// Estimates a study's cost on a made-up computer, for a model of the built-in one's shape.

import type { CostRequest } from '../../../src-enclave/common/schemas/study/study-cost.ts';
import { studyCost } from '../../../src-enclave/workflows/studies/estimate-cost.ts';
import { openCheckpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import { embeddedModels } from '../../../src-enclave/ml/model/built-in.ts';

type Machine = Parameters<typeof studyCost>[1];

export function sampleCost(request: CostRequest, machine: Partial<Machine> = {}) {
  const checkpoint = openCheckpoint(embeddedModels()['minilm-med']);
  checkpoint.close();
  const weightBytes = { stored: 45e6, int8: 23e6, int4: 19e6 };
  const { config } = checkpoint;
  return studyCost(request, {
    config,
    arithmetic: 'int16',
    weightBytes,
    pace: 1e-11,
    availableBytes: 16e9,
    ...machine,
  });
}
