// Emits the sum of rows by their IDs.

import { expectDefined } from '../../../common/base/expect.ts';
import type { NodeWriter } from './node-writer.ts';

type Scatter = {
  /** The names of the int64 IDs [count] and of the rows [count, width]. */
  readonly ids: string;
  readonly updates: string;
  readonly updateShape: readonly number[];
  readonly rows: number;
  /** False only if the IDs are known to differ. */
  readonly mayRepeat: boolean;
};

export function addScatter(
  { add, sizes, provider }: NodeWriter,
  { ids, updates, updateShape, rows, mayRepeat }: Scatter,
  output: string,
): void {
  const [count, width] = [expectDefined(updateShape[0], 'count'), expectDefined(updateShape[1], 'width')];
  const named = (part: string): string => `${output}_${part}`;
  // On the CPU, ScatterND divides the rows among threads, which lose updates if they share an ID (ONNX Runtime's issue 23396).
  if (!mayRepeat || provider !== 'cpu') {
    add('ConstantOfShape', [sizes([rows, width])], [named('zeros')]);
    add('Reshape', [ids, sizes([count, 1])], [named('ids')]);
    return add('ScatterND', [named('zeros'), named('ids'), updates], [output], { reduction: 'add' });
  }
  // ScatterElements adds along its axis in order, and is several times faster if that axis is contiguous.
  const transposed = { perm: [{ int: 1 }, { int: 0 }] };
  add('ConstantOfShape', [sizes([width, rows])], [named('zeros')]);
  add('Expand', [ids, sizes([width, count])], [named('ids')]);
  add('Transpose', [updates], [named('columns')], transposed);
  add('ScatterElements', [named('zeros'), named('ids'), named('columns')], [named('sums')], {
    axis: { int: 1 },
    reduction: 'add',
  });
  add('Transpose', [named('sums')], [output], transposed);
}
