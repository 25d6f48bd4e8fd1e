// The ε of noisy steps, and the noise for a wanted ε, against Opacus, dp-accounting and direct integration.

import { describe, expect, it } from 'vitest';
import { z } from 'zod';

import { noiseFor } from '../../src-enclave/common/schemas/dp/calibrate-noise.ts';
import { gaussianEpsilon } from '../../src-enclave/common/schemas/dp/gaussian-noise.ts';
import type { NoisySteps } from '../../src-enclave/security/privacy/mechanism.ts';
import { privacyLossEpsilon } from '../../src-enclave/security/privacy/privacy-loss.ts';
import { renyiEpsilon, renyiOfStep } from '../../src-enclave/security/privacy/renyi.ts';
import { goldenJson, goldenNames } from '../support/golden.ts';

const phase = z
  .object({ noise_multiplier: z.number(), sample_rate: z.number(), steps: z.int() })
  .transform((row): NoisySteps => ({
    noiseMultiplier: row.noise_multiplier,
    sampleRate: row.sample_rate,
    steps: row.steps,
  }));
const rowsOf = <Row extends z.ZodType>(file: string, row: Row): z.output<Row>[] =>
  z.object({ rows: z.array(row) }).parse(goldenJson('dp', file)).rows;

/** Of the larger one. */
const apart = (actual: number, wanted: number): number => Math.abs(actual / wanted - 1);

describe.runIf(goldenNames('dp').length > 0)('accountants', () => {
  it('give the Rényi divergence of one step at each order', () => {
    const row = z.object({
      noise_multiplier: z.number(),
      sample_rate: z.number(),
      orders: z.array(z.number()),
      rdp_quadrature: z.array(z.number()),
    });
    const distances = rowsOf('rdp_by_order.json', row).flatMap((given) =>
      given.orders.map((order, index) =>
        apart(
          renyiOfStep(order, { noiseMultiplier: given.noise_multiplier, sampleRate: given.sample_rate }),
          given.rdp_quadrature[index] ?? Number.NaN,
        ),
      ),
    );
    expect(distances.length).toBeGreaterThan(0);
    expect(Math.max(...distances)).toBeLessThan(1e-6);
  });

  const epsilons = z.object({
    delta: z.number(),
    opacus_rdp_epsilon: z.number(),
    dp_accounting_pld_epsilon: z.number(),
    opacus_prv_epsilon: z.number().nullable().default(null),
  });
  const whole = z.intersection(phase, epsilons).transform((row) => ({ ...row, phases: [row] }));
  const inPhases = epsilons.extend({ phases: z.array(phase) });
  const cases = [...rowsOf('epsilon_grid.json', whole), ...rowsOf('heterogeneous.json', inPhases)];
  it.each(cases.map((row) => [row.phases.map((one) => Object.values(one).slice(0, 3).join(' ')).join(', '), row]))(
    'give the ε of %s',
    (_name, row) => {
      expect(apart(renyiEpsilon(row.phases, row.delta), row.opacus_rdp_epsilon)).toBeLessThan(1e-6);
      const tight = privacyLossEpsilon(row.phases, row.delta);
      // dp-accounting's grid of 10⁻⁴ adds variance to each step's loss, whose deviation is about q/σ: ours is finer.
      const coarseness = Math.max(...row.phases.map((one) => (1e-4 * one.noiseMultiplier) / one.sampleRate));
      expect(apart(tight, row.dp_accounting_pld_epsilon)).toBeLessThan(1e-3 + coarseness ** 2 / 12);
      expect(Math.abs(tight - (row.opacus_prv_epsilon ?? tight))).toBeLessThan(0.02);
    },
  );

  it('give the ε of tree aggregation, with one step for each level of the tree', () => {
    const row = z.object({
      noise_multiplier: z.number(),
      step_count: z.int(),
      delta: z.number(),
      epsilon: z.number(),
    });
    for (const { noise_multiplier: noiseMultiplier, step_count: count, delta, epsilon } of rowsOf(
      'tree_aggregation.json',
      row,
    )) {
      const levels = Math.ceil(Math.log2(count + 1));
      expect(apart(renyiEpsilon([{ noiseMultiplier, sampleRate: 1, steps: levels }], delta), epsilon)).toBeLessThan(
        1e-6,
      );
    }
  });

  it('find the noise multiplier for a target ε', () => {
    const row = z.object({
      target_epsilon: z.number(),
      delta: z.number(),
      sample_rate: z.number(),
      steps: z.int(),
      sigma_rdp_opacus: z.number(),
      sigma_pld_dp_accounting: z.number(),
    });
    for (const { target_epsilon: epsilon, delta, sample_rate: sampleRate, steps, ...wanted } of rowsOf(
      'calibration.json',
      row,
    )) {
      const byRenyi = noiseFor(epsilon, (noiseMultiplier) =>
        renyiEpsilon([{ noiseMultiplier, sampleRate, steps }], delta),
      );
      expect(Math.abs(byRenyi - wanted.sigma_rdp_opacus)).toBeLessThan(1e-4);
      // The reference looked for it on a coarser grid than its table of ε has.
      const byLoss = noiseFor(epsilon, (noiseMultiplier) =>
        privacyLossEpsilon([{ noiseMultiplier, sampleRate, steps }], delta, 1e-3),
      );
      expect(Math.abs(byLoss - wanted.sigma_pld_dp_accounting)).toBeLessThan(1e-4);
    }
  });

  it('find the noise of the analytic Gaussian mechanism', () => {
    const row = z.object({ epsilon: z.number(), delta: z.number(), sigma: z.number() });
    for (const { epsilon, delta, sigma } of rowsOf('analytic_gaussian.json', row))
      expect(
        apart(
          noiseFor(epsilon, (noise) => gaussianEpsilon(1 / noise, delta)),
          sigma,
        ),
      ).toBeLessThan(1e-4);
  });
});
