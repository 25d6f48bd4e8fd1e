// The interface for multiplying integers mod 2³² by public matrices. It is implemented by an enclave thread and by an untrusted
// accelerator.

/** An int8 matrix W [inner, outer] in row-major order. Both dimensions are multiples of 16. */
export type RingMatrix = { readonly values: Int8Array; readonly inner: number; readonly outer: number };

export interface Multiplier {
  /** A name for display and for run records. */
  readonly name: string;
  /** Stores a copy of a matrix under an ID that the caller chooses, until the multiplier is disposed of. */
  load(id: number, matrix: RingMatrix): Promise<void>;
  /**
   * Multiplies `rows` (the bytes of int32 [rows, inner]) by matrix `id` mod 2³², and writes int32 [rows, outer] to `answer`. The caller
   * must not touch either array until the promise settles.
   */
  multiply(id: number, rows: Uint8Array, answer: Uint8Array): Promise<void>;
  dispose(): Promise<void>;
}

/**
 * Returns the number of threads for a multiplier that shares the CPU with the enclave. It leaves one core out, because the enclave, the pads
 * and a local accelerator work at the same time, and the threads of a product all wait for one that has no core.
 */
export const sharingThreads = (threads: number): number => Math.max(1, threads - 1);
