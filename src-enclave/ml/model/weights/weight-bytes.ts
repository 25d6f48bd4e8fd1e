// Computes how much memory a model's weights take in the engine, which depends on the arithmetic (docs/hardware.md).

import { elementCount } from '../../../common/base/named-tensors.ts';
import { bitsOfSteps, int4Grouping, isPlainGrouping, type Grouping } from '../../engine/weight-groups.ts';
import type { Arithmetic } from '../../../common/schemas/results/run-plan.ts';
import { groupingOf, isBlockFormat } from './gguf-blocks.ts';
import type { WeightFormat, WeightInfo, WeightStore } from './weight-store.ts';

/** Returns null if the format is not group-quantised. */
export function groupingOfFormat(format: WeightFormat): Grouping | null {
  if (format === 'INT4_GROUPS') return int4Grouping;
  return isBlockFormat(format) ? groupingOf(format) : null;
}

function bytesPerValue({ format, shape }: WeightInfo, arithmetic: Arithmetic): number {
  if (shape.length !== 2) return 4;
  if (format === 'INT8_ROWS') return 1;
  const grouping = groupingOfFormat(format);
  if (grouping && (arithmetic === 'int16' || isPlainGrouping(grouping)))
    return bitsOfSteps(grouping) / 8 + 4 / grouping.length;
  return arithmetic === 'int16' ? 2 : 4;
}

export function weightBytes({ tensors }: Pick<WeightStore, 'tensors'>, arithmetic: Arithmetic): number {
  return [...tensors.values()].reduce(
    (sum, info) => sum + elementCount(info.shape) * bytesPerValue(info, arithmetic),
    0,
  );
}
