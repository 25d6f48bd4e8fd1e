// Defines the operators of the tensor graph as data. Each has a shape rule (shapes.ts) and a gradient rule (gradient.ts), and composites
// also have a lowering to primitives (lowering.ts). Executors implement the primitives and may use fused kernels for composites. Shapes are
// static, and every float is float32.

export type DType = 'float32' | 'int32';
export type Shape = readonly number[];

export type BinaryKind = 'add' | 'sub' | 'mul' | 'div';
export type UnaryKind = 'neg' | 'exp' | 'log' | 'sqrt' | 'reciprocal' | 'sigmoid' | 'tanh' | 'erf';

export type Leaf =
  /** A value that differs from call to call, e.g. token ids. */
  | { readonly kind: 'input'; readonly name: string; readonly shape: Shape; readonly dtype: DType }
  | { readonly kind: 'parameter'; readonly name: string; readonly shape: Shape }
  /** A frozen tensor of the base model, identified by its name in the checkpoint. */
  | { readonly kind: 'weight'; readonly name: string; readonly shape: Shape }
  /** A constant table stored in the graph, identified by a label that is unique to its content. */
  | { readonly kind: 'constant'; readonly label: string; readonly shape: Shape; readonly dtype: DType }
  /** 0 with probability `rate`, else 1 / (1 - rate); the executor draws it from the run's seed, step and `site`. */
  | { readonly kind: 'dropoutMask'; readonly site: string; readonly rate: number; readonly shape: Shape };

type Primitive =
  | { readonly kind: BinaryKind }
  | { readonly kind: UnaryKind }
  /** alpha · op(a) · op(b) [+ c]; batch axes broadcast. */
  | { readonly kind: 'matmul'; readonly transposeA: boolean; readonly transposeB: boolean; readonly alpha: number }
  /**
   * x [n, in] · Wᵀ [+ c] for a frozen W [out, in], or x [n, out] · W if `transposed`. No gradient flows to W. It is a separate operator
   * because quantised weights, shielding and operation counts all depend on recognising it.
   */
  | { readonly kind: 'frozenLinear'; readonly transposed: boolean }
  | { readonly kind: 'reshape'; readonly shape: Shape }
  | { readonly kind: 'transpose'; readonly permutation: readonly number[] }
  | { readonly kind: 'concat'; readonly axis: number }
  | { readonly kind: 'slice'; readonly axis: number; readonly start: number; readonly end: number }
  | { readonly kind: 'expand'; readonly shape: Shape }
  /** Looks up rows of a table [rows, …] by integer IDs of any shape. The result has the shape ids.shape + table.shape[1…]. */
  | { readonly kind: 'gather' }
  /**
   * Selects the rows of x [n, width] at ids [m], giving [m, width]. The third input, `inverse` [n], gives each row's position in the
   * result, so the gradient is also a selection. This requires a zero gradient at any duplicate of a row, and at the positions that
   * `inverse` gives for rows that were not selected.
   */
  | { readonly kind: 'selectRows' }
  /** Returns x, but only once the second input has been computed. It delays a computation and has no gradient. */
  | { readonly kind: 'after' }
  /** Returns x but blocks its gradient, for values that a formula treats as constant although they depend on trainable tensors. */
  | { readonly kind: 'stopGradient' }
  /** Adds updates [n, width] to the rows ids [n] of a zero matrix [rows, width]. */
  | { readonly kind: 'scatterAddRows'; readonly rows: number }
  /** A reduction that keeps the reduced axes with size 1. */
  | { readonly kind: 'reduceSum' | 'reduceMax'; readonly axes: readonly number[] }
  /** A softmax over the last axis. */
  | { readonly kind: 'softmax' }
  /** Converts int32 to float32. */
  | { readonly kind: 'toFloat' }
  /** Converts ids [n] to one-hot float rows [n, depth]. */
  | { readonly kind: 'oneHot'; readonly depth: number };

/**
 * The keys that a query attends to: up to `before` and `after` positions around its own, where null means no limit. Queries are aligned
 * with the last keys. Any earlier keys form a prefix, which is always visible if `isPrefixSeen`.
 */
export type Band = { readonly before: number | null; readonly after: number | null; readonly isPrefixSeen: boolean };
export type AttentionOptions = { readonly scale: number; readonly band: Band };

export type Composite =
  /** (x [n, h], gamma [h], beta [h]) to (y, mean [n, 1], inverse deviation [n, 1]). */
  | { readonly kind: 'layerNorm'; readonly epsilon: number }
  /** (x [n, h], gamma [h]) to (y, inverse root mean square [n, 1]). Zhang & Sennrich 2019, eq. 4. */
  | { readonly kind: 'rmsNorm'; readonly epsilon: number }
  /**
   * Rotates the two halves of each head: (x [b, heads, t, d], positions [b, t], cos [p, d/2], sin [p, d/2]). `inverse` rotates backwards.
   */
  | { readonly kind: 'rope'; readonly inverse: boolean }
  /** x · Φ(x), computed with erf or with the tanh approximation (Hendrycks & Gimpel 2016). */
  | { readonly kind: 'gelu'; readonly approximation: 'none' | 'tanh' }
  /** (x, dy) to dy · gelu′(x). The gradient is a single node so that runtimes can use a faster implementation. */
  | { readonly kind: 'geluGradient'; readonly approximation: 'none' | 'tanh' }
  /** silu(gate) · up. Shazeer 2020, eq. 6. */
  | { readonly kind: 'swiglu' }
  /**
   * (q [b, heads, t, d], k [b, kv, s, d], v [b, kv, s, d], bias [b, 1, 1, s]) to (o [b, heads, t, d], log Σ exp of each query's scores [b,
   * heads, t, 1]). The bias is 0, or a large negative value for a masked key. A query whose own key is masked is padding: its output may be
   * any finite values, and its output gradient must be zero.
   */
  | ({ readonly kind: 'attention' } & AttentionOptions)
  /** (the inputs of an attention, its outputs, dy) to the gradients of (q, k, v). */
  | ({ readonly kind: 'attentionGradient' } & AttentionOptions)
  /** (logits [n, c], labels [n]) to (loss [n]). */
  | { readonly kind: 'softmaxCrossEntropy' }
  /**
   * (hidden [n, h], frozen head [v, h], labels [n][, bias [v]]) to (loss [n]). This is cross-entropy over a vocabulary, fused with the
   * output layer so that the probabilities are the only [n, v] values that the gradient needs.
   */
  | { readonly kind: 'linearCrossEntropy' };

export type Operation = Leaf | Primitive | Composite;
export type OperationKind = Operation['kind'];
export type OperationOf<Kind extends OperationKind> = Extract<Operation, { readonly kind: Kind }>;

const compositeKinds: ReadonlySet<string> = new Set([
  'layerNorm',
  'rmsNorm',
  'rope',
  'gelu',
  'geluGradient',
  'swiglu',
  'attention',
  'attentionGradient',
  'softmaxCrossEntropy',
  'linearCrossEntropy',
] satisfies Composite['kind'][]);

export function isComposite(operation: Operation): operation is Composite {
  return compositeKinds.has(operation.kind);
}
