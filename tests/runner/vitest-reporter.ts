// Records Vitest's failed files for `npm run test:failed`.

import type { Reporter, TestModule } from 'vitest/node';
import { FailedTests } from './failed-tests.ts';

export const failureReporter: Reporter = {
  onTestModuleEnd(file: TestModule) {
    // A run with `-t` may have left out the test that failed.
    const isPartial = file.project.vitest.config.testNamePattern !== undefined;
    if (!file.ok() || !isPartial) new FailedTests().record(file.moduleId, file.ok());
  },
};
