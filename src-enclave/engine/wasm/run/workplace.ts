// What a thread has for one run.

import type { RunInputs } from '../../executor.ts';
import type { Place } from '../plan/steps.ts';

export type Kernel = (...values: readonly number[]) => void;

export type Workplace = {
  readonly memory: ArrayBufferLike;
  /** The memories of frozen matrices. */
  readonly banks: readonly ArrayBufferLike[];
  readonly kernels: readonly Kernel[];
  /** Of each buffer. */
  readonly addresses: Uint32Array;
  readonly scratch: number;
  readonly dropout: RunInputs['dropout'];
};

export const addressOf = ({ addresses }: Workplace, { buffer, offset }: Place): number =>
  (addresses[buffer] ?? 0) + offset;

/** Where one of several even parts of `all` begins. */
export const startOf = (part: number, parts: number, all: number): number => Math.floor((all * part) / parts);
