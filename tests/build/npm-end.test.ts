// npm runs a script through a shell that does not hand signals on: the program has to notice by itself that both are gone.

import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, it, onTestFinished } from 'vitest';
import { makeStudyOnDisk } from '../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { hasPosixShell } from '../support/capabilities.ts';

const program = join(import.meta.dirname, '../../bin/cloister.js');

it.runIf(hasPosixShell)(
  'a server started by npm shuts down gracefully when its parent shell is terminated',
  async () => {
    const { study, policyFile, folder } = await makeStudyOnDisk(temporaryFolder(), { hospitals: ['ash', 'birch'] });
    const words = ['serve', '--study', study, '--policy', policyFile, '--state', join(folder, 'state')];
    const command = [process.execPath, program, ...words, '--listen', '127.0.0.1:0', '--evidence', 'simulated'];
    // The shell stays between, as Debian’s does under npm.
    const shell = spawn('/bin/sh', ['-c', '"$@"; true', 'sh', ...command], {
      env: { ...process.env, npm_lifecycle_event: 'cloister' },
      stdio: ['ignore', 'pipe', 'ignore'],
      detached: true,
    });
    onTestFinished(() => {
      try {
        process.kill(-(shell.pid ?? 0), 'SIGKILL');
      } catch {
        // It is gone.
      }
    });
    const lines = createInterface({ input: shell.stdout })[Symbol.asyncIterator]();
    expect((await lines.next()).value).toMatch(/^SIMULATED\. Serving Small/);
    shell.kill('SIGTERM');
    expect((await lines.next()).value).toMatch(/^Stopped\./);
  },
);
