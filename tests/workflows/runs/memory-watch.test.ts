import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { hasProcFolder } from '../../support/capabilities.ts';

const printedSchema = z.object({ before: z.number(), after: z.number(), resident: z.number() });

/** In a process of its own: in a shared one, what others leave behind is freed while this one takes. */
const program = `
import { MemoryWatch } from './src-enclave/workflows/runs/compute/memory-watch.ts';
const watch = new MemoryWatch();
const before = watch.peakBytes();
const taken = Buffer.alloc(100_000_000, 1);
const after = watch.peakBytes();
watch.end();
console.log(JSON.stringify({ before, after, last: taken.at(-1), resident: process.resourceUsage().maxRSS * 1024 }));
`;

it('measures the memory allocated while it watches, and no more than is resident', () => {
  const printed = execFileSync(process.execPath, ['--input-type=module', '--eval', program], { encoding: 'utf8' });
  const { before, after, resident } = printedSchema.parse(JSON.parse(printed));
  expect(after - before).toBeGreaterThan(80_000_000);
  expect(after).toBeLessThanOrEqual(resident * 1.05);
});

const withChild = `
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { MemoryWatch } from './src-enclave/workflows/runs/compute/memory-watch.ts';
const watch = new MemoryWatch();
const before = watch.peakBytes();
const taking = 'const taken = Buffer.alloc(100_000_000, 1); console.log(taken.at(-1)); process.stdin.resume();';
const child = spawn(process.execPath, ['--eval', taking], { stdio: ['pipe', 'pipe', 'inherit'] });
await once(child.stdout, 'data');
const after = watch.peakBytes();
child.stdin.end();
await once(child, 'exit');
watch.end();
console.log(JSON.stringify({ before, after, resident: process.resourceUsage().maxRSS * 1024 }));
`;

it.runIf(hasProcFolder)('includes the memory of a run’s child processes', () => {
  const printed = execFileSync(process.execPath, ['--input-type=module', '--eval', withChild], { encoding: 'utf8' });
  const { before, after } = printedSchema.parse(JSON.parse(printed));
  expect(after - before).toBeGreaterThan(100_000_000);
});
