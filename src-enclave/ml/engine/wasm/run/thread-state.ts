// The state that a thread needs during one run.

import type { RunInputs } from '../../executor.ts';
import type { Place } from '../plan/steps.ts';

export type Kernel = (...values: readonly number[]) => void;

export type RunContext = {
  readonly memory: ArrayBufferLike;
  /** The memories that hold the frozen matrices. */
  readonly banks: readonly ArrayBufferLike[];
  readonly kernels: readonly Kernel[];
  /** The start address of each buffer. */
  readonly addresses: Uint32Array;
  readonly scratch: number;
  readonly dropout: RunInputs['dropout'];
};

export const addressOf = ({ addresses }: RunContext, { buffer, offset }: Place): number =>
  (addresses[buffer] ?? 0) + offset;

/** Returns the start of a part when `all` items are split into `parts` nearly equal parts. */
export const startOf = (part: number, parts: number, all: number): number => Math.floor((all * part) / parts);
