// Records Playwright's failed files for `npm run test:failed`.

import type { Reporter, TestCase } from '@playwright/test/reporter';
import { FailedTests } from './failed-tests.ts';

/** A run that selects tests by title or line may have left out the one that failed. */
const isPartial = process.argv.some((word) => /^(?:-g|--grep)(?:=|$)|\.spec\.ts:\d/.test(word));

// oxlint-disable-next-line import/no-default-export -- Playwright loads a reporter's default export.
export default class FailureReporter implements Reporter {
  readonly #failed = new Set<string>();

  onTestEnd(test: TestCase): void {
    const { file } = test.location;
    if (!test.ok()) this.#failed.add(file);
    if (!test.ok() || !isPartial) new FailedTests().record(file, !this.#failed.has(file));
  }
}
