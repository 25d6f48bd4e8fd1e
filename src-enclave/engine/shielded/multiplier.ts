// Whoever multiplies ring elements with public matrices: a thread of the enclave, or an accelerator that is trusted with nothing.

/** W [inner, outer] by rows, int8; both sizes are multiples of 16. */
export type RingMatrix = { readonly values: Int8Array; readonly inner: number; readonly outer: number };

export interface Multiplier {
  /** For people and records. */
  readonly name: string;
  /** Ids are the caller's; a matrix stays until the end. */
  load(id: number, matrix: RingMatrix): Promise<void>;
  /**
   * The bytes of int32 `rows` [rows, inner] times matrix `id` mod 2³², written to `answer` as int32 [rows, outer]. Both arrays
   * belong to the multiplier until it is done.
   */
  multiply(id: number, rows: Uint8Array, answer: Uint8Array): Promise<void>;
  dispose(): Promise<void>;
}

/** What a multiplier computes with, on its own thread. Who asks again waits for the answer first. */
export interface Ring extends Omit<Multiplier, 'load'> {
  load(id: number, matrix: RingMatrix): void;
}
