// Plans the step that computes a value row by row from its nearest stored inputs, fusing all operations in between.

import { elementCount } from '../../../../common/base/named-tensors.ts';
import { scratchOf, type RowFormula, type Term } from '../kernels/row-formula.ts';
import { bitsOf } from '../kernels/writer.ts';
import { maxTasks, type Place, type PlannedStep, type Planning } from './steps.ts';
import { elementOf, inputOf, widthOf, windowOf, type Value } from './values.ts';

/** The minimum number of elements per task. Fewer would finish before another thread could start on them. */
const taskElements = 16_384;

type Target = Place & { readonly strides: readonly number[] };
/** An operand of a row kernel. Only the `strides` of the axes before the last are used. */
type Operand = Target & { readonly table?: { readonly rows: number; readonly stride: number } };

/** Returns the axes with each operand's stride, merging adjacent axes that are contiguous in every operand. */
function joinedAxes(sizes: readonly number[], operands: readonly Operand[]) {
  const axes: { readonly size: number; readonly strides: readonly number[] }[] = [];
  for (const [axis, size] of sizes.entries()) {
    if (size === 1) continue;
    const strides = operands.map((operand) => operand.strides[axis] ?? 0);
    const goesOn = axes.at(-1)?.strides.every((stride, index) => stride === size * (strides[index] ?? 0));
    axes.push({ size: size * (goesOn ? (axes.pop()?.size ?? 1) : 1), strides });
  }
  return axes;
}

/** @param made The stored value that the step writes: `value` itself, its int16 form, or a concatenation that contains it. */
export function rowStep(planning: Planning, made: Value, value: Value, target: Target): PlannedStep {
  const sizes = value.shape.slice(0, -1);
  const terms: Term[] = [];
  const places = new Map<Value, number>();
  const operands: Operand[] = [target];
  const [aligned, others]: [Value[], Value[]] = [[], []];

  const read = (from: Value, id: number | null): Term => {
    const place = planning.locate(from, id === null ? [...sizes, widthOf(from)] : from.shape);
    const table = { rows: from.shape[0] ?? 1, stride: place.strides[0] ?? 0 };
    operands.push(id === null ? place : { ...place, strides: [], table });
    (id === null && made === value && place.strides.join() === target.strides.join() ? aligned : others).push(from);
    const element = elementOf(windowOf(from).whole);
    return { kind: 'read', element, isWide: place.strides.at(-1) !== 0, inputs: id === null ? [] : [id] };
  };
  const termOf = (one: Value): Term => {
    if (one.kind === 'number') return { kind: 'number', bits: bitsOf(one.number), isWide: false, inputs: [] };
    if (one.kind === 'view' || (one !== made && planning.isStored(one))) return read(one, null);
    if (one.kind === 'lookup') return read(inputOf(one, 0), placeOf(inputOf(one, 1)));
    const inputs = one.inputs.map(placeOf);
    if (one.kind === 'sum' || one.kind === 'max')
      return { kind: one.kind, width: widthOf(inputOf(one, 0)), isWide: false, inputs };
    if (one.kind !== 'map') throw new TypeError(`a ${one.kind} cannot be computed row by row`);
    return { kind: 'map', formula: one.formula, isWide: inputs.some((input) => terms[input]?.isWide), inputs };
  };
  const placeOf = (one: Value): number => {
    const place = places.get(one) ?? terms.push(termOf(one)) - 1;
    places.set(one, place);
    return place;
  };
  placeOf(value);

  const storedAs = made.kind === 'narrowed' ? made.narrowing : 'float32';
  const formula: RowFormula = { kind: 'rows', terms, width: widthOf(value), storedAs };
  planning.needScratch(scratchOf(formula).bytes);
  const outer = joinedAxes(sizes, operands);
  const inner = outer.pop();
  const allRows = elementCount(sizes);
  const widest = Math.max(...[...places.keys()].map(widthOf));
  return {
    aligned,
    others,
    step: {
      kind: 'rows',
      tasks: Math.min(allRows, Math.ceil((allRows * widest) / taskElements), maxTasks(planning)),
      kernel: planning.kernel(formula),
      outer: outer.map(({ size }) => size),
      rows: inner?.size ?? 1,
      operands: operands.map(({ buffer, offset, table }, index) => ({
        buffer,
        offset,
        outer: outer.map(({ strides }) => strides[index] ?? 0),
        stride: table?.stride ?? inner?.strides[index] ?? 0,
        tableRows: table?.rows ?? 0,
      })),
    },
  };
}
