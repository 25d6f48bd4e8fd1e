// Turns a graph of values into a plan: the steps that compute them and the memory that they need.

import { expectDefined } from '../../../../common/base/expect.ts';
import { elementCount } from '../../../../common/base/named-tensors.ts';
import { roundUp } from '../../../../common/base/round-up.ts';
import type { KernelDesign } from '../kernels/compile.ts';
import type { BankedMatrix } from '../packed-matrix.ts';
import { drawsTogether, elementBytes, lineBytes } from '../sizes.ts';
import { layOutArena, rowBytesOf } from './arena.ts';
import { directStep, unpackStep } from './matrix-steps.ts';
import { attentionStep } from './attention-step.ts';
import { productStep } from './product-step.ts';
import { rowStep } from './row-step.ts';
import type { Plan, PlannedStep, Planning, Step } from './steps.ts';
import { storedValues } from './stored-values.ts';
import { denseStrides, elementOf, inputOf, widthOf, windowOf, type Value, type Values } from './values.ts';

const narrowedStrides = (value: Value): readonly number[] => [
  ...denseStrides(value.shape.slice(0, -1)).map((rows) => rows * rowBytesOf(value)),
  0,
];

function stepsOf(planning: Planning, value: Value): readonly PlannedStep[] {
  const result = planning.locate(value);
  const alone = (step: Step): readonly PlannedStep[] => [{ step, aligned: [], others: value.inputs }];
  switch (value.kind) {
    case 'given':
      return [];
    case 'product':
      return [directStep(planning, value) ?? productStep(planning, value)];
    case 'unpacked':
      return alone(unpackStep(planning, value));
    case 'attention':
      return alone(attentionStep(planning, value));
    case 'draws': {
      const count = elementCount(value.shape);
      return alone({ kind: 'draws', tasks: Math.ceil(count / drawsTogether), result, site: value.site, count });
    }
    case 'scatter': {
      const rowsOf = (rows: Value) => ({ ...planning.locate(rows), rows: rows.shape[0] ?? 0 });
      const [ids, added] = [planning.locate(inputOf(value, 0)), rowsOf(inputOf(value, 1))];
      return alone({ kind: 'scatter', tasks: 1, result: rowsOf(value), ids, added, width: widthOf(value) });
    }
    case 'joined': {
      let start = 0;
      return value.inputs.map((part) => {
        const offset = start * (result.strides[value.axis] ?? 0);
        start += part.shape[value.axis] ?? 0;
        return rowStep(planning, value, part, { ...result, offset });
      });
    }
    case 'narrowed':
      return [rowStep(planning, value, inputOf(value, 0), result)];
    default:
      return [rowStep(planning, value, value, result)];
  }
}

/**
 * @param results The values to return, which must be dense.
 * @param matrices The frozen matrices, by name.
 */
export function makePlan(
  values: Values,
  results: readonly Value[],
  threads: number,
  matrices: ReadonlyMap<string, BankedMatrix> = new Map(),
): Plan {
  const stored = storedValues(values.all, results);
  const buffers = new Map(stored.map((value, buffer) => [value, buffer]));
  const kernels: KernelDesign[] = [];
  const kernelPlaces = new Map<string, number>();
  let scratchBytes = lineBytes;
  const planning: Planning = {
    threads,
    isStored: (value) => buffers.has(value),
    locate: (value, shape) => {
      const { whole, offset, strides } = windowOf(value, shape);
      const bytes = elementBytes[elementOf(whole)];
      return {
        buffer: expectDefined(buffers.get(whole), 'buffer'),
        offset: offset * bytes,
        strides: value.kind === 'narrowed' ? narrowedStrides(value) : strides.map((stride) => stride * bytes),
      };
    },
    held: (value) => {
      const { whole } = windowOf(value);
      if (whole.kind !== 'given' || whole.source.kind !== 'weight' || whole.source.part !== 'integers') return null;
      return expectDefined(matrices.get(whole.source.name), whole.source.name);
    },
    kernel: (design) => {
      const key = JSON.stringify(design);
      const place = kernelPlaces.get(key) ?? kernels.push(design) - 1;
      kernelPlaces.set(key, place);
      return place;
    },
    needScratch: (bytes) => {
      scratchBytes = Math.max(scratchBytes, roundUp(bytes, lineBytes));
    },
  };
  const made = new Map(stored.map((value) => [value, stepsOf(planning, value)]));
  const { offsets, bytes: arenaBytes } = layOutArena(made, results);
  return {
    kernels,
    steps: [...made.values()].flat().map(({ step }) => step),
    buffers: stored.map((value) => ({
      offset: offsets.get(value) ?? 0,
      source: value.kind === 'given' ? value.source : null,
    })),
    results: results.map((value) => {
      const { buffer, offset } = planning.locate(value);
      return { buffer, offset, length: elementCount(value.shape) };
    }),
    arenaBytes,
    scratchBytes,
  };
}
