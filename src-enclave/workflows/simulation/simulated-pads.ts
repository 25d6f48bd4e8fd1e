// Supplies a simulation with real pad books, one for each hospital and the server. Books for the worst case would fill gigabytes, so they
// are small and are replaced when they run out. No book outlives the process that made it: a resumed run gets new ones.

import { existsSync } from 'node:fs';
import { mkdir, rm, statfs } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { takeFolder } from '../../common/base/folder-lock.ts';
import { createPadBook, readPadBookStatus } from '../../security/channel/pad-book.ts';
import { summedStageOf, type StudyTerms } from '../../common/schemas/study/study.ts';
import { padBytesAtMost } from '../../ml/recipe/pad-need.ts';

/** The usual size of a book in each direction. It lasts for a run on the sample letters. */
const usualBytes = 48e6;
/** How long to wait for the server to close the book of a hospital that has stopped. */
const closingMs = 60_000;

export class SimulatedPads {
  /** The folder for `cloister serve --pads`. */
  readonly serverFolder: string;
  readonly #folder: string;
  readonly #hospitals: readonly string[];
  readonly #halfBytes: number;
  #books = 0;
  #usedBytes = 0;

  /** @param rows The number of training rows of all hospitals. */
  constructor(folder: string, terms: StudyTerms, rows: number) {
    this.#folder = folder;
    this.serverFolder = join(folder, 'server');
    this.#hospitals = terms.hospitals;
    // A book must hold several of the largest messages, or replacing it would not help.
    const roomy = Math.max(
      usualBytes,
      3 * (summedStageOf(terms)?.maxBytes ?? 0),
      16 * terms.adapterBytes,
      terms.deltaBytes ?? 0,
    );
    const needed =
      terms.recipe.federation.mode === 'split' ? Infinity : padBytesAtMost(terms, rows / terms.hospitals.length);
    this.#halfBytes = Math.min(roomy, needed);
  }

  /** Returns true if the books would take at most half of the free disk space. */
  async fitsOnDisk(): Promise<boolean> {
    const { bavail, bsize } = await statfs(dirname(this.#folder));
    // A book has two sides, and each side holds both directions.
    return 4 * this.#halfBytes * this.#hospitals.length <= (bavail * bsize) / 2;
  }

  folderOf(hospital: string): string {
    return join(this.#folder, hospital);
  }

  /** Gives a hospital that is not running a new book, in place of any that it has. @throws Failure disk-full. */
  async issue(hospital: string): Promise<void> {
    const sides = this.#sidesOf(hospital);
    if (existsSync(sides.b)) {
      (await takeFolder(sides.b, 'The simulated server did not close a pad book.', closingMs)).release();
      const bytes = await this.#usedBy(hospital);
      this.#usedBytes += bytes;
      for (const side of Object.values(sides)) await rm(side, { recursive: true });
    }
    await mkdir(this.serverFolder, { recursive: true, mode: 0o700 });
    await createPadBook(sides, this.#halfBytes, new Date());
    this.#books++;
  }

  /** Returns true if half of a direction is used. A failure with a fuller book has another cause, which a new book would not cure. */
  async isSpent(hospital: string): Promise<boolean> {
    const { left } = await readPadBookStatus(this.folderOf(hospital));
    return Math.min(left.send, left.receive) < this.#halfBytes / 2;
  }

  /** Returns the number of books made, and the bytes that their saved positions show as used. */
  async used(): Promise<{ readonly books: number; readonly bytes: number }> {
    let bytes = this.#usedBytes;
    for (const hospital of this.#hospitals) bytes += await this.#usedBy(hospital);
    return { books: this.#books, bytes };
  }

  /** Deletes all books. They need no overwriting: used bytes are already zero, and the others have encrypted nothing. */
  async remove(): Promise<void> {
    await rm(this.#folder, { recursive: true, force: true });
  }

  #sidesOf(hospital: string) {
    return { a: this.folderOf(hospital), b: join(this.serverFolder, hospital) };
  }

  async #usedBy(hospital: string): Promise<number> {
    const sides = await Promise.all(Object.values(this.#sidesOf(hospital)).map(readPadBookStatus));
    return sides.reduce((total, { book, left }) => total + book.halfBytes - left.send, 0);
  }
}
