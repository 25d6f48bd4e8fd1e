// L-BFGS with a backtracking line search (Nocedal and Wright, Numerical Optimization, 2nd edition, algorithms 7.4 and 3.1). A search is
// a generator that yields the points to evaluate, so that the objective can be a sum over hospitals.

import { dot } from '../../../common/base/sums.ts';

export type Evaluation = { readonly value: number; readonly gradient: Float64Array };

/** Yields points, receives their evaluations, and returns the best point. */
export type Search = Generator<Float64Array, Float64Array, Evaluation>;

const rememberedSteps = 6;
/** The search ends when a step lowers the value by less than this share. */
const minGain = 1e-4;

/** One entry of the history. It is stored in float32, because a fit holds the histories of eighteen large searches at once. */
type Step = { readonly moved: Float32Array; readonly changed: Float32Array; readonly curvature: number };

function addTimes(into: Float64Array, factor: number, values: ArrayLike<number>): Float64Array {
  for (let at = 0; at < into.length; at++) into[at] = (into[at] ?? 0) + factor * (values[at] ?? 0);
  return into;
}

const difference = (a: Float64Array, b: Float64Array): Float32Array => new Float32Array(addTimes(a.slice(), -1, b));

/** Multiplies the gradient by the inverse Hessian, as approximated from the history (the two-loop recursion). */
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

/**
 * @param limit The maximum number of evaluations, which a function can lower during the search.
 * @param maxMove The largest change of any variable in one step.
 */
export function* minimise(start: Float64Array, limit: number | (() => number), maxMove = Infinity): Search {
  const maxEvaluations = typeof limit === 'number' ? () => limit : limit;
  let here = { point: start, ...(yield start) };
  let evaluations = 1;
  let steps: readonly Step[] = [];
  while (evaluations < maxEvaluations()) {
    const direction = newtonDirection(here.gradient, steps);
    const slope = dot(direction, here.gradient);
    if (!(slope > 0)) break;
    const largest = direction.reduce((most, value) => Math.max(most, Math.abs(value)), 0);
    let next = here;
    for (
      let length = Math.min(1, maxMove / largest);
      next === here && evaluations < maxEvaluations();
      length /= 2, evaluations++
    ) {
      const point = addTimes(here.point.slice(), -length, direction);
      const tried = yield point;
      if (tried.value <= here.value - 1e-4 * length * slope) next = { point, ...tried };
    }
    const [moved, changed] = [difference(next.point, here.point), difference(next.gradient, here.gradient)];
    const curvature = dot(moved, changed);
    // Skip steps without positive curvature, because the loss of pooled windows is not convex everywhere.
    if (curvature > 0) steps = [...steps.slice(1 - rememberedSteps), { moved, changed, curvature }];
    const gain = here.value - next.value;
    here = next;
    if (gain <= minGain * Math.abs(here.value)) break;
  }
  return here.point;
}

/** A search's latest point. `isOpen` is false once the search has ended there. */
export type Position = { readonly point: Float64Array; readonly isOpen: boolean };

/**
 * Advances all L-BFGS searches together, so that one request to the sites serves all of them.
 * @param evaluate Returns an evaluation at the index of each search that has not ended.
 */
export function* inLockstep<Question, Answer>(
  searches: readonly Search[],
  evaluate: (positions: readonly Position[]) => Generator<Question, readonly (Evaluation | null)[], Answer>,
): Generator<Question, readonly Float64Array[], Answer> {
  let states = searches.map((search) => search.next());
  while (states.some(({ done }) => done !== true)) {
    const evaluations = yield* evaluate(states.map(({ value, done }) => ({ point: value, isOpen: done !== true })));
    states = states.map((state, index) => {
      const [search, evaluation] = [searches[index], evaluations[index]];
      if (state.done === true) return state;
      if (!search || !evaluation) throw new TypeError('an open search was not evaluated');
      return search.next(evaluation);
    });
  }
  return states.map(({ value }) => value);
}
