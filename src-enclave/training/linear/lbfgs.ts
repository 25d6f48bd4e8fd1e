// L-BFGS with a backtracking line search (Nocedal and Wright, Numerical Optimization, 2nd edition, algorithms 7.4 and 3.1). The same
// bits for the same objective; it gives way to other work between evaluations.

import { setImmediate as turn } from 'node:timers/promises';
import { throwIfCancelled } from '../../base/failure.ts';

/** Returns the value at `point`, and adds the gradient to `gradient`, which comes as zeros. */
export type Objective = (point: Float64Array, gradient: Float64Array) => number;

export type Patience = {
  readonly signal?: AbortSignal | undefined;
  /** Called again and again while it works. */
  readonly onSign?: (() => void) | undefined;
};

const rememberedSteps = 6;
const mostEvaluations = 60;
/** Of the value: a step that gains less ends the search. */
const leastGain = 1e-4;

type Step = { readonly moved: Float64Array; readonly changed: Float64Array; readonly curvature: number };

function dot(a: Float64Array, b: Float64Array): number {
  let sum = 0;
  for (let at = 0; at < a.length; at++) sum += (a[at] ?? 0) * (b[at] ?? 0);
  return sum;
}

function addTimes(into: Float64Array, factor: number, values: Float64Array): Float64Array {
  for (let at = 0; at < into.length; at++) into[at] = (into[at] ?? 0) + factor * (values[at] ?? 0);
  return into;
}

/** The gradient times the inverse Hessian, as far as the remembered steps know it. */
function newtonDirection(gradient: Float64Array, steps: readonly Step[]): Float64Array {
  const rest = gradient.slice();
  const factors = steps.toReversed().map(({ moved, changed, curvature }) => {
    const factor = dot(moved, rest) / curvature;
    addTimes(rest, -factor, changed);
    return factor;
  });
  const last = steps.at(-1);
  const scale = last ? last.curvature / dot(last.changed, last.changed) : 1 / Math.sqrt(dot(gradient, gradient));
  const direction = addTimes(new Float64Array(rest.length), scale, rest);
  for (const { moved, changed, curvature } of steps)
    addTimes(direction, (factors.pop() ?? 0) - dot(changed, direction) / curvature, moved);
  return direction;
}

/** A point near the least value of `objective`. @throws Failure cancelled. */
export async function minimise(objective: Objective, start: Float64Array, patience: Patience): Promise<Float64Array> {
  let evaluations = 0;
  const mayGoOn = (): boolean => evaluations < mostEvaluations;
  const evaluate = async (point: Float64Array) => {
    await turn();
    throwIfCancelled(patience.signal);
    patience.onSign?.();
    evaluations++;
    const gradient = new Float64Array(point.length);
    return { point, value: objective(point, gradient), gradient };
  };
  let here = await evaluate(start);
  let steps: readonly Step[] = [];
  while (mayGoOn()) {
    const direction = newtonDirection(here.gradient, steps);
    const slope = dot(direction, here.gradient);
    if (!(slope > 0)) break;
    let next = here;
    for (let length = 1; next === here && mayGoOn(); length /= 4) {
      const tried = await evaluate(addTimes(here.point.slice(), -length, direction));
      if (tried.value <= here.value - 1e-4 * length * slope) next = tried;
    }
    const moved = addTimes(next.point.slice(), -1, here.point);
    const changed = addTimes(next.gradient.slice(), -1, here.gradient);
    const curvature = dot(moved, changed);
    // The loss of pooled windows is not convex everywhere.
    if (curvature > 0) steps = [...steps.slice(1 - rememberedSteps), { moved, changed, curvature }];
    const gain = here.value - next.value;
    here = next;
    if (gain <= leastGain * Math.abs(here.value)) break;
  }
  return here.point;
}
