// Records Playwright's failed files for `npm run test:failed`.

import type { Reporter, TestCase } from '@playwright/test/reporter';
import { FailedTests } from './failed-tests.ts';

// oxlint-disable-next-line import/no-default-export -- Playwright loads a reporter's default export.
export default class FailureReporter implements Reporter {
  readonly #failed = new Set<string>();

  onTestEnd(test: TestCase): void {
    const { file } = test.location;
    if (!test.ok()) this.#failed.add(file);
    new FailedTests().record(file, !this.#failed.has(file));
  }
}
