// Describes one model of many labels as plain data, so that any thread can load it (base/parallel).

import { openHeadKernel } from './head-kernel.ts';
import { termModel, type SiteModel } from './site-model.ts';

export type PortableModel = { readonly width: number; readonly weights: Float32Array } & (
  | { readonly kind: 'head' }
  | { readonly kind: 'terms'; readonly starts: Float32Array; readonly places: Float32Array }
);

/** Copies one word model out of the tensors of all folds. @param starts As the columns of `termModel`. */
export function portableTermModel(
  starts: Float32Array,
  places: Float32Array,
  weights: Float32Array,
  width: number,
): PortableModel {
  const [first = 0, end] = [starts[0], starts.at(-1)];
  return {
    kind: 'terms',
    width,
    starts: starts.map((start) => start - first),
    places: places.slice(first, end),
    weights: weights.slice(first, end),
  };
}

/** The kernel that was last released. Compiling one takes longer than most sums, and each holds one head at a time. */
const spare = new Map<string, Awaited<ReturnType<typeof openHeadKernel>>>();

/** The model must not be used after `release`. */
export async function loadModel(model: PortableModel): Promise<SiteModel & { readonly release?: () => void }> {
  const { width, weights } = model;
  if (model.kind === 'terms') return termModel(model.starts, model.places, weights, width);
  const shape = `${width} ${weights.length}`;
  const known = spare.get(shape);
  spare.clear();
  const load = known ?? (await openHeadKernel(width, weights.length / (width + 1)));
  return { ...load(weights), release: () => void spare.set(shape, load) };
}
