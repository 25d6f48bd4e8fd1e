// Remembers which test files have failed, until they pass. Each has a marker file, so runners that work at the same time lose no entry.

import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';

export class FailedTests {
  readonly #root: string;
  readonly #markers: string;

  constructor(root = join(import.meta.dirname, '../..')) {
    this.#root = root;
    this.#markers = join(root, '.cache/failed-tests');
  }

  /** @param file The absolute path of a test file. */
  record(file: string, hasPassed: boolean): void {
    const marker = join(this.#markers, encodeURIComponent(relative(this.#root, file).replaceAll(sep, '/')));
    mkdirSync(this.#markers, { recursive: true });
    if (hasPassed) rmSync(marker, { force: true });
    else writeFileSync(marker, '');
  }

  /** Returns paths relative to the repository, without those of deleted tests. */
  list(): string[] {
    const names = existsSync(this.#markers) ? readdirSync(this.#markers) : [];
    return names.map((name) => decodeURIComponent(name)).filter((path) => existsSync(join(this.#root, path)));
  }
}
