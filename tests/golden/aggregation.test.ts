// Every way of combining against Flower, or against own float64 arithmetic where Flower has none: at 1e-6 relative.

import { describe, expect, it } from 'vitest';
import { z } from 'zod';

import { bulyan, meanAroundMedian } from '../../src-enclave/ml/aggregation/bulyan.ts';
import type { Contribution } from '../../src-enclave/ml/aggregation/contribution.ts';
import { federatedAverage } from '../../src-enclave/ml/aggregation/fedavg.ts';
import { momentumStep } from '../../src-enclave/ml/aggregation/fedavgm.ts';
import { adaptiveStep } from '../../src-enclave/ml/aggregation/fedopt.ts';
import { addProximalGradient } from '../../src-enclave/ml/aggregation/fedprox.ts';
import { bestOf, krumScores, multiKrum, squaredDistances } from '../../src-enclave/ml/aggregation/krum.ts';
import { coordinateMedian } from '../../src-enclave/ml/aggregation/median.ts';
import { clipChange } from '../../src-enclave/ml/aggregation/norm-clipping.ts';
import type { ServerState, ServerStep } from '../../src-enclave/ml/aggregation/server-state.ts';
import { trimmedMean } from '../../src-enclave/ml/aggregation/trimmed-mean.ts';
import type { NamedTensors } from '../../src-enclave/common/base/named-tensors.ts';
import { goldenJson, goldenNames } from '../support/golden.ts';
import { aggregationFile, type AggregationFile } from '../support/golden-aggregation.ts';

const caseNames = goldenNames('agg')
  .filter((file) => file.endsWith('.safetensors'))
  .map((file) => file.replace('.safetensors', ''));
const namesOf = (start: string): string[] => caseNames.filter((name) => name.startsWith(start));

const tolerance = 1e-6;

/** The largest difference as a share of the largest value of its tensor; infinite for other names or shapes. */
function difference(result: NamedTensors, wanted: NamedTensors): number {
  if ([...result.keys()].join(' ') !== [...wanted.keys()].join(' ')) return Infinity;
  let most = 0;
  for (const [name, { shape, values }] of result) {
    const own = wanted.get(name);
    if (own?.shape.join('x') !== shape.join('x')) return Infinity;
    const largest = own.values.reduce((high, value) => Math.max(high, Math.abs(value)), 1e-30);
    for (const [index, value] of values.entries())
      most = Math.max(most, Math.abs(value - (own.values[index] ?? Number.NaN)) / largest);
  }
  return most;
}

function contributionsOf(file: AggregationFile, examples: readonly number[], prefix = 'client'): Contribution[] {
  return examples.map((count, client) => ({
    participant: `hospital-${String(client).padStart(3, '0')}`,
    examples: count,
    tensors: file.layers(`${prefix}${client}`),
  }));
}

const krumSchema = z.object({
  f: z.int(),
  scores: z.array(z.number()),
  krum_index: z.int(),
  multikrum_keep: z.int(),
  multikrum_selected: z.array(z.int()),
});
const robustSchema = z.object({
  num_examples: z.array(z.int()),
  krum: krumSchema,
  bulyan: z.object({ f: z.int(), theta: z.int(), beta: z.int() }).optional(),
});

describe('golden aggregation', () => {
  it('has cases', () => {
    for (const start of ['robust_', 'server_', 'fedprox', 'adaptive_clipping_'])
      expect(namesOf(start).length).toBeGreaterThan(0);
  });

  describe.each(namesOf('robust_'))('%s', (name) => {
    const { num_examples: examples, krum, bulyan: chosen } = robustSchema.parse(goldenJson('agg', `${name}.json`));
    const file = aggregationFile(name);
    const contributions = contributionsOf(file, examples);

    it('weights the average by the number of examples', () =>
      expect(difference(federatedAverage(contributions), file.layers('fedavg'))).toBeLessThanOrEqual(tolerance));

    it('takes the median', () =>
      expect(difference(coordinateMedian(contributions), file.layers('median'))).toBeLessThanOrEqual(tolerance));

    it.each([0.1, 0.2, 0.3])('trims %s at each end', (share) =>
      expect(
        difference(
          trimmedMean(contributions, Math.floor(share * contributions.length)),
          file.layers(`trimmed${share}`),
        ),
      ).toBeLessThanOrEqual(tolerance),
    );

    it('selects as Krum and Multi-Krum do', () => {
      const distances = squaredDistances(contributions);
      const wanted = file.floats('distances_squared');
      for (const [index, distance] of distances.flatMap((row) => [...row]).entries())
        expect(Math.abs(distance - (wanted[index] ?? Number.NaN))).toBeLessThanOrEqual(1e-5 * distance);
      const scores = krumScores(distances, [...distances.keys()], krum.f);
      for (const [index, score] of scores.entries())
        expect(score / (krum.scores[index] ?? Number.NaN)).toBeCloseTo(1, 5);
      expect(bestOf(scores, 1)).toEqual([krum.krum_index]);
      expect(bestOf(scores, krum.multikrum_keep)).toEqual(krum.multikrum_selected);
      expect(difference(multiKrum(contributions, krum.f, 1), file.layers('krum'))).toBeLessThanOrEqual(tolerance);
      expect(
        difference(multiKrum(contributions, krum.f, krum.multikrum_keep), file.layers('multikrum')),
      ).toBeLessThanOrEqual(tolerance);
    });

    it.runIf(chosen !== undefined)('matches Bulyan, both as in the paper and as in Flower’s newer API', () => {
      const { f = 0, theta = 0, beta = 0 } = chosen ?? {};
      expect(difference(bulyan(contributions, f), file.layers('bulyan'))).toBeLessThanOrEqual(tolerance);
      const scores = krumScores(squaredDistances(contributions), [...contributions.keys()], f);
      const best = new Set(bestOf(scores, theta));
      const kept = contributions.filter((_, place) => best.has(place));
      expect(difference(meanAroundMedian(kept, beta), file.layers('bulyan_newapi'))).toBeLessThanOrEqual(tolerance);
    });
  });

  describe.each(namesOf('server_'))('%s', (name) => {
    const { strategy, params, num_examples } = z
      .object({
        strategy: z.string(),
        params: z.record(z.string(), z.number()),
        num_examples: z.array(z.array(z.int())),
      })
      .parse(goldenJson('agg', `${name}.json`));
    const file = aggregationFile(name);
    const parameter = (key: string): number => params[key] ?? 0;
    const step = (state: ServerState | null, current: NamedTensors, average: NamedTensors): ServerStep => {
      if (strategy === 'FedAvgM')
        return momentumStep(state, current, average, {
          rate: parameter('server_learning_rate'),
          momentum: parameter('server_momentum'),
        });
      const kind = z.enum(['fedadam', 'fedyogi', 'fedadagrad']).parse(strategy.toLowerCase());
      const betas = [parameter('beta_1'), parameter('beta_2')] as const;
      return adaptiveStep(state, current, average, { kind, rate: parameter('eta'), betas, floor: parameter('tau') });
    };

    it('matches the reference result after every round', () => {
      let [adapter, state]: [NamedTensors, ServerState | null] = [file.layers('initial'), null];
      for (const [index, examples] of num_examples.entries()) {
        const average = federatedAverage(contributionsOf(file, examples, `round${index + 1}.client`));
        ({ adapter, state } = step(state, adapter, average));
        expect(difference(adapter, file.layers(`round${index + 1}.result`))).toBeLessThanOrEqual(tolerance);
      }
    });
  });

  it.each(namesOf('fedprox'))('%s', (name) => {
    const { values } = z.object({ values: z.record(z.string(), z.number()) }).parse(goldenJson('agg', `${name}.json`));
    const file = aggregationFile(name);
    const [local, global] = ['local', 'global'].map((part) => file.flat(part));
    for (const text of Object.keys(values)) {
      const gradient = new Float64Array(local?.length ?? 0);
      addProximalGradient(gradient, local ?? [], global ?? [], Number(text));
      const expected = file.flat(`gradient_mu${text}`);
      for (const [index, value] of gradient.entries()) expect(value).toBeCloseTo(expected[index] ?? Number.NaN, 12);
    }
  });

  it.each(namesOf('adaptive_clipping_'))('norms clipped as in %s', (name) => {
    const { clients, rounds } = z
      .object({ clients: z.int(), rounds: z.array(z.object({ clip_before: z.number() })) })
      .parse(goldenJson('agg', `${name}.json`));
    const file = aggregationFile(name);
    for (const [index, { clip_before: limit }] of rounds.entries())
      for (let client = 0; client < clients; client++)
        expect(
          difference(
            clipChange(null, file.layers(`round${index + 1}.update${client}`), limit),
            file.layers(`round${index + 1}.clipped${client}`),
          ),
        ).toBeLessThanOrEqual(tolerance);
  });
});
