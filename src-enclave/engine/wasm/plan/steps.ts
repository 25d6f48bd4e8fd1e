// What threads carry out, as plain data. Steps follow each other; the tasks of one step write different bytes, and any thread takes any.
// Kernels and buffers are named by their places in the plan. Offsets and strides are bytes.

import type { Attending } from '../../../tensor/operation.ts';
import type { KernelDesign } from '../kernels/compile.ts';
import type { HeldMatrix } from '../packed-matrix.ts';
import type { Source, Value } from './values.ts';

export type Place = { readonly buffer: number; readonly offset: number };
/** With a stride for each of the step's `outer` axes. */
export type Rows = Place & { readonly outer: readonly number[]; readonly stride: number };

export type RowStep = {
  readonly kind: 'rows';
  readonly kernel: number;
  /** The kernel goes along `rows`, once for each place on the `outer` axes. */
  readonly outer: readonly number[];
  readonly rows: number;
  /** The result first. */
  readonly operands: readonly (Rows & { readonly tableRows: number })[];
};

/** An axis of a product, and how much of it is worked on at once. */
export type Cut = { readonly size: number; readonly piece: number };
export const piecesOf = ({ size, piece }: Cut): number => Math.ceil(size / piece);

export type ProductStep = {
  readonly kind: 'product';
  /** For copying into panels, for whole panels, and for the columns that are left over. */
  readonly kernels: readonly [copy: number, whole: number, rest: number];
  readonly outer: readonly number[];
  /** Of rows and columns, over all places on the `outer` axes. */
  readonly tiles: number;
  readonly rows: Cut;
  readonly columns: Cut;
  readonly words: Cut;
  readonly panelBytes: number;
  readonly factor: number;
  /** `pieceStride`: from one piece of the words to the next. */
  readonly left: Rows & { readonly pieceStride: number };
  readonly right: Rows & { readonly pieceStride: number; readonly columnStride: number };
  readonly result: Rows;
  readonly addend: Rows | null;
  readonly scales: Place | null;
};

/** A few rows times a frozen matrix as it lies. */
export type DirectStep = {
  readonly kind: 'direct';
  /** For whole panels, and for the columns that are left over. */
  readonly kernels: readonly [whole: number, rest: number];
  readonly columns: number;
  readonly left: Place;
  /** With the bytes of each of its panels. */
  readonly matrix: Place & { readonly stride: number };
  readonly scales: Place;
  readonly result: Rows;
  readonly addend: Rows | null;
};

export type UnpackStep = {
  readonly kind: 'unpack';
  readonly matrix: Place & HeldMatrix;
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

/** Of [batch, heads, rows, width]. */
export type Heads = Place & { readonly strides: readonly number[] };
/** Kernels of a product: for whole panels, and for the columns that are left over. */
export type Multiplier = readonly [whole: number, rest: number];

/** The products of rows of keys with rows of queries. `stepOffset`: where rows that are rounded to int16 have their step. */
export type Comparison = {
  readonly kernel: number;
  readonly ofQueries: Heads;
  readonly ofKeys: Heads;
  readonly words: number;
  readonly stepOffset: number | null;
};

export type AttentionStep = Attending & {
  readonly kind: 'attention';
  readonly sizes: Readonly<Record<'batch' | 'heads' | 'groups' | 'queries' | 'keys' | 'width', number>>;
  /** Tiles have a multiple of so many queries and keys. */
  readonly multiple: number;
  readonly kernels: Readonly<Record<'turn' | 'copy' | 'softmax' | 'scale' | 'clear' | 'logSum', number>>;
  /** Of a tile with rows that belong to its keys. */
  readonly overKeys: Multiplier;
  /** Of a tile, and of the rows of its queries or keys as panels. */
  readonly tileBytes: number;
  readonly panelsBytes: number;
  readonly scores: Comparison;
  /** What the result is a weighted sum of: the values, or backward the keys. */
  readonly mixed: Heads;
  readonly bias: Heads;
  /** The output, or the gradient of the queries. */
  readonly result: Heads;
  /** Null where no backward pass follows. */
  readonly logSums: Heads | null;
  readonly backward: {
    readonly q: Heads;
    readonly dy: Heads;
    readonly delta: Heads;
    /** Of the values with dy. */
    readonly slopes: Comparison;
    /** Of a tile with rows that belong to its queries. */
    readonly overQueries: Multiplier;
    /** A group's queries are dealt to so many parts, each with its own sums: [parts · batch, groups, keys, width]. */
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
  /** Weights lie where they are kept, all others at `offset` in the arena. */
  readonly buffers: readonly { readonly offset: number; readonly source: Source | null }[];
  readonly results: readonly (Place & { readonly length: number })[];
  readonly arenaBytes: number;
  /** What each thread needs for itself. It lies behind all else, so that kernels may read so much beyond any buffer. */
  readonly scratchBytes: number;
};

/** What steps are made with. */
export type Planning = {
  readonly threads: number;
  readonly isStored: (value: Value) => boolean;
  /** Of a stored value or a view, broadcast to `shape`. */
  readonly locate: (value: Value, shape?: readonly number[]) => Place & { readonly strides: readonly number[] };
  /** How a value lies that is a frozen matrix's integers, or a view of them; null for all others. */
  readonly held: (value: Value) => HeldMatrix | null;
  readonly kernel: (design: KernelDesign) => number;
  readonly needScratch: (bytes: number) => void;
};

/** Enough for threads to end together; each costs a look at a counter that all share. */
export const mostTasks = ({ threads }: Planning): number => 16 * threads;

/** A step with what it reads; the result may take the place of an `aligned` value, whose every element is read just before it is written. */
export type PlannedStep = {
  readonly step: Step;
  readonly aligned: readonly Value[];
  readonly others: readonly Value[];
};
