// Stores the token ids of many texts in a few shared buffers. For most models an id then takes two bytes, instead of eight in an array of
// numbers.

export type TokenIds = ArrayLike<number> & Iterable<number>;

const blockLength = 1 << 18;

export class TokenPool {
  readonly #create: (length: number) => Uint16Array | Int32Array;
  #block: Uint16Array | Int32Array;
  #used = 0;
  /** A buffer of zeros that is shared by all texts whose token type ids are all zero. */
  #zeros: Uint16Array | Int32Array;

  constructor(vocabularySize: number) {
    const isSmall = vocabularySize <= 1 << 16;
    this.#create = (length) => (isSmall ? new Uint16Array(length) : new Int32Array(length));
    this.#block = this.#create(0);
    this.#zeros = this.#create(0);
  }

  keep(ids: TokenIds): TokenIds {
    const { length } = ids;
    if (this.#used + length > this.#block.length) {
      this.#block = this.#create(Math.max(blockLength, length));
      this.#used = 0;
    }
    this.#block.set(ids, this.#used);
    this.#used += length;
    return this.#block.subarray(this.#used - length, this.#used);
  }

  keepTypes(types: TokenIds): TokenIds {
    for (const type of types) if (type !== 0) return this.keep(types);
    if (types.length > this.#zeros.length) this.#zeros = this.#create(2 * types.length);
    return this.#zeros.subarray(0, types.length);
  }
}
