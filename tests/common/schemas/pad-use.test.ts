import { expect, it } from 'vitest';
import { padUseOf } from '../../../src-enclave/common/schemas/study/pad-use.ts';
import { encodeTensorFrame } from '../../../src-enclave/common/wire/tensor-frame.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';

it.each([
  { secure: undefined, inHalves: true },
  { secure: true, inHalves: false },
] as const)(
  'a step is charged little more than its larger frame (secure aggregation: $secure)',
  ({ secure, inHalves }) => {
    const values = new Float32Array(50_000).fill(0.5);
    const sent = encodeTensorFrame({}, new Map([['a', { shape: [values.length], values }]]), inHalves).length;
    const { bytes } = padUseOf(
      sampleTerms({
        hospitals: ['ash', 'birch', 'cedar'],
        minimumHospitals: 3,
        adapterBytes: values.byteLength,
        steps: { leastRows: 4, passes: 1, fitted: [], rates: {} },
        aggregation: { rule: 'mean', ...(secure && { secure }) },
      }),
    );
    expect(bytes / sent).toBeGreaterThan(1);
    expect(bytes / sent).toBeLessThan(1.1);
  },
);
