// Plans the steps that read a frozen matrix directly in its packed form: products with few rows, and row lookups.

import { expectDefined } from '../../../../common/base/expect.ts';
import { elementCount } from '../../../../common/base/named-tensors.ts';
import { stridesOf } from '../kernels/direct-kernel.ts';
import { matrixBytesOf, panelBytesOf } from '../packed-matrix.ts';
import { panelColumns } from '../sizes.ts';
import { maxTasks, type PlannedStep, type Planning, type Rows, type Step } from './steps.ts';
import { inputOf, widthOf, type Value, type ValueOf } from './values.ts';

/** With more rows than this, it is faster to expand the matrix to int16 first. */
const maxDirectRows = 16;
/** The minimum work per task, in matrix bytes times rows. Less work would finish before another thread could start on it. */
const taskBytes = 32_768;
const taskValues = 16_384;

/** Plans a forward product of a few rows with a frozen matrix. Returns null for any other product. */
export function directStep(planning: Planning, value: ValueOf<'product'>): PlannedStep | null {
  const { shape, inputs } = value;
  const [held, rows, columns] = [planning.held(inputOf(value, 1)), shape[0] ?? 0, widthOf(value)];
  if (!held || !value.hasScales || shape.length !== 2 || rows > maxDirectRows) return null;
  const design = { kind: 'direct', packing: held.packing, bank: held.bank, rows, depth: held.columns } as const;
  planning.needScratch(rows * stridesOf(design).sums);
  const rowsOf = (of: Value): Rows => {
    const { strides, ...place } = planning.locate(of, shape);
    return { ...place, outer: [], stride: strides[0] ?? 0 };
  };
  const addend = inputs[3];
  const isAligned = addend?.shape.join() === shape.join();
  const tasks = Math.min(Math.ceil(columns / panelColumns), Math.ceil((rows * matrixBytesOf(held)) / taskBytes));
  return {
    aligned: addend && isAligned ? [addend] : [],
    others: isAligned ? inputs.slice(0, 3) : inputs,
    step: {
      kind: 'direct',
      // Use few tasks, because long contiguous reads are prefetched best.
      tasks: Math.min(tasks, planning.threads === 1 ? 1 : 2 * planning.threads),
      kernels: [
        planning.kernel({ ...design, columns: Math.min(columns, panelColumns) }),
        planning.kernel({ ...design, columns: columns % panelColumns || panelColumns }),
      ],
      columns,
      left: planning.locate(inputOf(value, 0)),
      matrix: { ...planning.locate(inputOf(value, 1)), stride: panelBytesOf(held) },
      scales: planning.locate(inputOf(value, 2)),
      result: rowsOf(value),
      addend: addend ? rowsOf(addend) : null,
    },
  };
}

export function unpackStep(planning: Planning, value: Value): Step {
  const [matrix, ids] = [inputOf(value, 0), inputOf(value, 1)];
  const count = elementCount(ids.shape);
  return {
    kind: 'unpack',
    tasks: Math.min(count, Math.ceil(elementCount(value.shape) / taskValues), maxTasks(planning)),
    matrix: { ...planning.locate(matrix), ...expectDefined(planning.held(matrix), 'frozen matrix') },
    ids: { ...planning.locate(ids), count },
    result: planning.locate(value),
  };
}
