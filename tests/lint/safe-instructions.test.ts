// Checks the instructions in the manual that would put a hospital's computer at risk if they were incomplete.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const guide = (name: string): string => readFileSync(join(import.meta.dirname, '../../docs', name), 'utf8');

it('every terminal that runs Flower turns off its telemetry and update check first', () => {
  const blocks = [...guide('flower.md').matchAll(/```sh\n(.*?)```/gs)].map(([, block = '']) => block);
  const starts = blocks.filter((block) => /flower-super(link|node) |flwr build|FLWR_HOME=/.test(block));
  expect(starts).toHaveLength(4);
  for (const block of starts) expect(block).toMatch(/^export FLWR_TELEMETRY_ENABLED=0 FLWR_DISABLE_UPDATE_CHECK=1\n/);
});

it('the Windows task’s instructions use an administrator-only code folder, the settings needed to start, and a log', () => {
  const page = guide('deploy.md').replaceAll(/\s+/g, ' ');
  expect(page).toContain(String.raw`$code = 'C:\Program Files`);
  expect(page).not.toMatch(/C:\\(?!Program Files\\|Users\\cloister\\)\w/);
  for (const needed of ['Log on as a batch job', '-AllowStartIfOnBatteries', '-DontStopIfGoingOnBatteries', '2>&1'])
    expect(page).toContain(needed);
});
