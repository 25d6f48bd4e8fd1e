// Steps of the head alone: what hospitals are told of the labels, and how their gradients become one.

import { expect, it } from 'vitest';
import type { Gradient } from '../../src-enclave/federation/coordinators/combine-step.ts';
import { combineHeadStep, labelWeightsOf, withPenalty } from '../../src-enclave/federation/coordinators/head-steps.ts';
import { withRows, type Share } from '../../src-enclave/federation/coordinators/batch-schedule.ts';

const tensor = (value: number, shape = [1, 1]) => ({ shape, values: Float32Array.of(value) });

function meanOf(hospitals: readonly (readonly [rows: number, slope: number])[]): number | undefined {
  const shares = hospitals.reduce<Share[]>(
    (known, [rows], place) => withRows(known, { participant: `h${place}`, rows }, { batch: 8, leastRows: 4 }),
    [],
  );
  const gradients = new Map<string, Gradient>(
    hospitals.map(([examples, slope], place) => [
      `h${place}`,
      { examples, loss: 1, tensors: new Map([['w', tensor(slope)]]) },
    ]),
  );
  return combineHeadStep(shares, gradients, 3).mean.get('w')?.values[0];
}

it('coarsens the label weights, so that they do not reveal exact counts', () => {
  expect(labelWeightsOf([880, 120])).toEqual(labelWeightsOf([875, 131]));
  expect(labelWeightsOf([880, 120])[1]).toBe(4);
  expect(labelWeightsOf([9999, 1, 0])).toEqual([0.5, 16, 16]);
});

it('gives full weight to a small hospital that has all the positives, and to a large one among small ones', () => {
  expect(
    meanOf([
      [10, -30],
      [100, 1],
      [100, 1],
      [100, 1],
    ]),
  ).toBeCloseTo(0, 6);
  expect(
    meanOf([
      [970, 1],
      [10, 2],
      [10, 2],
      [10, 2],
    ]),
  ).toBeCloseTo(1.03, 6);
});

it('leaves out a gradient that is an outlier both per row and in total', () => {
  expect(
    meanOf([
      [100, -1e6],
      [100, 1],
      [100, 1],
      [100, 1],
    ]),
  ).toBeCloseTo(0.75, 6);
});

it('applies the L2 penalty only to the weights of the head', () => {
  const of = (value: number) =>
    new Map([
      ['lora', tensor(value)],
      ['weight', tensor(value)],
      ['bias', tensor(value, [1])],
    ]);
  const gradient = withPenalty(of(1), of(2), { steps: 1, rate: 1, penalty: 5, tensors: ['weight', 'bias'] }, 20);
  expect([...gradient.values()].map(({ values }) => values[0])).toEqual([1, 1.5, 1]);
});
