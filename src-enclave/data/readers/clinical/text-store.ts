// Stores many texts for lookup by number, in bounded memory. Beyond a limit they spill to a temporary file, encrypted with a key that
// exists only in this process's memory. It is used where texts are kept apart from their rows, such as a workbook's shared strings and FHIR
// attachments.

import { ScratchFile } from '../../../security/storage/scratch-file.ts';

const inMemory = 4_000_000;

export class TextStore {
  readonly #limit: number;
  #texts: string[] | null = [];
  #characters = 0;
  /** The offset of each text in the file, followed by the offset where the next one will begin. */
  #starts = new Float64Array(1024);
  #count = 0;
  #file: ScratchFile | null = null;

  constructor(limit = inMemory) {
    this.#limit = limit;
  }

  /**
   * Stores a text and returns its number.
   * @throws Failure disk-full, or another write failure.
   */
  add(text: string): number {
    if (this.#texts !== null) {
      this.#texts.push(text);
      this.#characters += text.length;
      if (this.#characters <= this.#limit) return this.#texts.length - 1;
      const texts = this.#texts;
      this.#texts = null;
      this.#file = new ScratchFile();
      for (const one of texts) this.#append(one);
      return this.#count - 1;
    }
    return this.#append(text);
  }

  #append(text: string): number {
    const bytes = Buffer.from(text, 'utf8');
    if (this.#count + 2 > this.#starts.length) {
      const larger = new Float64Array(this.#starts.length * 2);
      larger.set(this.#starts);
      this.#starts = larger;
    }
    this.#starts[this.#count + 1] = (this.#starts[this.#count] ?? 0) + bytes.length;
    this.#file?.append(bytes);
    return this.#count++;
  }

  get size(): number {
    return this.#texts?.length ?? this.#count;
  }

  /** Returns a text, or undefined for an unknown number. */
  get(number: number): string | undefined {
    if (this.#texts !== null) return this.#texts[number];
    if (!(number >= 0 && number < this.#count)) return undefined;
    const [start = 0, end = 0] = this.#starts.subarray(number, number + 2);
    return this.#file?.read(start, end).toString('utf8');
  }

  close(): void {
    this.#texts = null;
    this.#count = 0;
    this.#file?.close();
    this.#file = null;
  }
}
