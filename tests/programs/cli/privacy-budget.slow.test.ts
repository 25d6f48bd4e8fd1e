// `dataset privacy` refuses a budget that is too small for the audit log to store.

import { expect, it } from 'vitest';
import { cliHere } from '../../support/cli-here.ts';
import { labelledService } from '../../support/label-service.ts';
import { writePassphrase } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('refuses an ε or a δ that would be stored as 0, and keeps the earlier budget', async () => {
  const { home, service } = await labelledService();
  await service.end();
  const folder = temporaryFolder();
  const command = ['dataset', 'privacy', 'letters', '--passphrase-file', writePassphrase(folder)];
  const privacy = async (...flags: string[]) => await cliHere([...command, ...flags], folder, home);
  expect((await privacy('--budget', '0.000001', '--delta', '1e-12')).exitCode).toBe(0);
  for (const [flags, message] of [
    [['--budget', '4e-7'], '--budget must be a number from 0.000001 to 1000.'],
    [['--budget', '3', '--delta', '4e-13'], '--delta must be a number from 1e-12 to 0.1.'],
  ] as const) {
    const { exitCode, lines, stderr } = await privacy(...flags);
    expect([exitCode, [...lines, stderr].join('\n')]).toEqual([2, expect.stringContaining(message)]);
  }
  expect(JSON.parse((await privacy()).lines.at(-1) ?? '')).toMatchObject({ budget: 1e-6, delta: 1e-12 });
});
