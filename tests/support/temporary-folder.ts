// A folder that is gone after the test that asked for it.

import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { releaseClosedDatabases } from '../../src-enclave/security/storage/closed-databases.ts';

/** Deletes a folder, also on Windows, where a closed database, an ending process or a virus scanner may still hold one of its files. */
export async function removeFolder(folder: string): Promise<void> {
  try {
    rmSync(folder, { recursive: true, force: true });
  } catch {
    await releaseClosedDatabases();
    await rm(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** Call it inside a test. */
export function temporaryFolder(): string {
  // The system's folder lies behind a link on macOS, and can have a short name such as RUNNER~1 on Windows.
  const folder = realpathSync.native(mkdtempSync(join(tmpdir(), 'cloister-test-')));
  onTestFinished(() => removeFolder(folder));
  return folder;
}
