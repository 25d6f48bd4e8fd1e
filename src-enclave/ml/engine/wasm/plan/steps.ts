// Describes the work of the threads as plain data. Steps run in sequence; the tasks of one step write disjoint bytes, so any thread can
// take any of them. Kernels and buffers are identified by their indices in the plan, and offsets and strides are in bytes.

import type { AttentionOptions } from '../../../tensor/operation.ts';
import type { KernelDesign } from '../kernels/compile.ts';
import type { BankedMatrix } from '../packed-matrix.ts';
import type { Source, Value } from './values.ts';

export type Place = { readonly buffer: number; readonly offset: number };
/** The location of some rows, with a row stride and one stride for each of the step's `outer` axes. */
export type Rows = Place & { readonly outer: readonly number[]; readonly stride: number };

export type RowStep = {
  readonly kind: 'rows';
  readonly kernel: number;
  /** The sizes of the outer axes. The kernel processes `rows` rows for each index on these axes. */
  readonly outer: readonly number[];
  readonly rows: number;
  /** The result, followed by the inputs. */
  readonly operands: readonly (Rows & { readonly tableRows: number })[];
};

/** The size of one axis of a product, and how much of it is processed at once. */
export type Cut = { readonly size: number; readonly piece: number };
export const piecesOf = ({ size, piece }: Cut): number => Math.ceil(size / piece);

export type ProductStep = {
  readonly kind: 'product';
  /** The kernels for copying into panels, for full panels, and for the remaining columns. */
  readonly kernels: readonly [copy: number, whole: number, rest: number];
  readonly outer: readonly number[];
  /** The total number of row-by-column tiles, over all indices on the `outer` axes. */
  readonly tiles: number;
  readonly rows: Cut;
  readonly columns: Cut;
  readonly words: Cut;
  readonly panelBytes: number;
  readonly factor: number;
  /** `pieceStride` is the distance between consecutive pieces of the summed axis (`words`). */
  readonly left: Rows & { readonly pieceStride: number };
  readonly right: Rows & { readonly pieceStride: number; readonly columnStride: number };
  readonly result: Rows;
  readonly addend: Rows | null;
  readonly scales: Place | null;
};

/** Multiplies a few rows by a frozen matrix in its packed form. */
export type DirectStep = {
  readonly kind: 'direct';
  /** The kernels for full panels and for the remaining columns. */
  readonly kernels: readonly [whole: number, rest: number];
  readonly columns: number;
  readonly left: Place;
  /** The location of the matrix. `stride` is the size of one panel. */
  readonly matrix: Place & { readonly stride: number };
  readonly scales: Place;
  readonly result: Rows;
  readonly addend: Rows | null;
};

export type UnpackStep = {
  readonly kind: 'unpack';
  readonly matrix: Place & BankedMatrix;
  readonly ids: Place & { readonly count: number };
  readonly result: Place;
};

export type ScatterStep = {
  readonly kind: 'scatter';
  readonly result: Place & { readonly rows: number };
  readonly ids: Place;
  readonly added: Place & { readonly rows: number };
  readonly width: number;
};

export type DrawStep = {
  readonly kind: 'draws';
  readonly result: Place;
  readonly site: string;
  readonly count: number;
};

/** The location and strides of a tensor [batch, heads, rows, width]. */
export type Heads = Place & { readonly strides: readonly number[] };
/** The kernels of a product: one for full panels and one for the remaining columns. */
export type ProductKernels = readonly [whole: number, rest: number];

/** The dot products of key rows with query rows. `stepOffset` is the position of the scale in an int16 row, or null for float32 rows. */
export type ScoreProduct = {
  readonly kernel: number;
  readonly ofQueries: Heads;
  readonly ofKeys: Heads;
  readonly words: number;
  readonly stepOffset: number | null;
};

export type AttentionStep = AttentionOptions & {
  readonly kind: 'attention';
  readonly sizes: Readonly<Record<'batch' | 'heads' | 'groups' | 'queries' | 'keys' | 'width', number>>;
  /** The numbers of queries and keys in a tile are multiples of this. */
  readonly multiple: number;
  readonly kernels: Readonly<Record<'turn' | 'copy' | 'softmax' | 'scale' | 'clear' | 'logSum', number>>;
  /** The kernels that multiply a tile by one row per key, summing over the keys. */
  readonly overKeys: ProductKernels;
  /** The size of a tile, and the size of its query or key rows when copied into panels. */
  readonly tileBytes: number;
  readonly panelsBytes: number;
  readonly scores: ScoreProduct;
  /** The rows of which the result is a weighted sum: the values in the forward pass, and the keys in the backward pass. */
  readonly mixed: Heads;
  readonly bias: Heads;
  /** The attention output in the forward pass, or the gradient of the queries in the backward pass. */
  readonly result: Heads;
  /** Each query's log Σ exp of its scores. Null if no backward pass follows. */
  readonly logSums: Heads | null;
  readonly backward: {
    readonly q: Heads;
    readonly dy: Heads;
    readonly delta: Heads;
    /** The dot products of the values with dy, which are the gradients of the probabilities. */
    readonly slopes: ScoreProduct;
    /** The kernels that multiply a tile by one row per query, summing over the queries. */
    readonly overQueries: ProductKernels;
    /** A group's queries are split into this many parts, each with its own sums for dk and dv: [parts · batch, groups, keys, width]. */
    readonly parts: number;
    readonly dk: Heads | null;
    readonly dv: Heads | null;
  } | null;
};

export type Step = (RowStep | ProductStep | DirectStep | UnpackStep | AttentionStep | ScatterStep | DrawStep) & {
  readonly tasks: number;
};

export type Plan = {
  readonly kernels: readonly KernelDesign[];
  readonly steps: readonly Step[];
  /** Weights stay where they were loaded. Every other buffer is at `offset` in the arena. */
  readonly buffers: readonly { readonly offset: number; readonly source: Source | null }[];
  readonly results: readonly (Place & { readonly length: number })[];
  readonly arenaBytes: number;
  /** The size of each thread's private scratch memory. It comes after all buffers, so kernels can safely read this far past any of them. */
  readonly scratchBytes: number;
};

/** The context in which steps are planned. */
export type Planning = {
  readonly threads: number;
  readonly isStored: (value: Value) => boolean;
  /** Returns the location of a stored value or a view, broadcast to `shape`. */
  readonly locate: (value: Value, shape?: readonly number[]) => Place & { readonly strides: readonly number[] };
  /** Returns the packed layout if the value is a frozen matrix's integers or a view of them, otherwise null. */
  readonly held: (value: Value) => BankedMatrix | null;
  readonly kernel: (design: KernelDesign) => number;
  readonly needScratch: (bytes: number) => void;
};

/** The maximum number of tasks per step. It is enough for threads to finish together; each task costs an access to a shared counter. */
export const maxTasks = ({ threads }: Planning): number => 16 * threads;

/** A step and the values that it reads. The result may overwrite an `aligned` value, as each element is read just before it is written. */
export type PlannedStep = {
  readonly step: Step;
  readonly aligned: readonly Value[];
  readonly others: readonly Value[];
};
