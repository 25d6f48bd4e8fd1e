// Cloister on Windows, from import to a study: prints a row for each stop, and exits with 1 when one failed. It needs no
// development packages. `.ci/wine` runs it under Wine; on Windows itself, `node tests/windows/tour.ts`.

import { rmSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { asError } from '../../src-enclave/common/base/failure.ts';
import { folder } from './commands.ts';
import { stops, stopsWithoutRuntime } from './stops.ts';

const { values, positionals } = parseArgs({
  options: { 'without-runtime': { type: 'boolean' } },
  allowPositionals: true,
});
for (const [name, visit] of values['without-runtime'] === true ? stopsWithoutRuntime : stops) {
  if (positionals.length > 0 && !positionals.some((word) => name.includes(word))) continue;
  const since = performance.now();
  const failure = await visit().then(() => null, asError);
  const seconds = `${Math.round((performance.now() - since) / 1000)} s`;
  process.stdout.write(`| ${name.padEnd(56)} | ${failure === null ? 'passed' : 'FAILED'} | ${seconds.padStart(5)} |\n`);
  if (failure === null) continue;
  process.stderr.write(`${failure.message}\n`);
  process.exitCode = 1;
}
rmSync(folder, { recursive: true, maxRetries: 10 });
