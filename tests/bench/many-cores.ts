// Measures the peak memory of a command, by default the demo, on a computer that reports 64 cores. It needs Linux.
// Usage: node tests/bench/many-cores.ts [--limit GB] [-- WORDS OF CLOISTER]
// With --limit, the command also sees a container's memory limit, and this exits with 1 if its processes together exceed that.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';

const { values, positionals } = parseArgs({ options: { limit: { type: 'string' } }, allowPositionals: true });
const limitBytes = 1e9 * Number(values.limit ?? Infinity);
const preload = `
  import os from 'node:os';
  import { syncBuiltinESMExports } from 'node:module';
  os.availableParallelism = () => 64;
  process.constrainedMemory = () => ${limitBytes};
  syncBuiltinESMExports();`;

/** Returns an empty string for a process that has just ended. */
function readProc(id: string, name: string): string {
  try {
    return readFileSync(`/proc/${id}/${name}`, 'utf8');
  } catch {
    return '';
  }
}

/** Sums the proportional set sizes of a process and its descendants, which counts shared pages once (proc_pid_smaps(5)). */
function treeBytes(root: string): number {
  const ids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  const parents = ids.map((id) => /^PPid:\s+(\d+)/m.exec(readProc(id, 'status'))?.[1]);
  const bytesOf = (id: string): number => {
    const own = 1024 * Number(/^Pss:\s+(\d+)/m.exec(readProc(id, 'smaps_rollup'))?.[1] ?? 0);
    return ids.filter((_, at) => parents[at] === id).reduce((sum, child) => sum + bytesOf(child), own);
  };
  return bytesOf(root);
}

const folder = mkdtempSync(join(tmpdir(), 'cloister-bench-'));
const words = positionals.length > 0 ? positionals : ['simulate', '--demo'];
const command = spawn(process.execPath, [join(import.meta.dirname, '../../bin/cloister.js'), ...words], {
  cwd: folder,
  stdio: 'inherit',
  env: {
    ...process.env,
    CLOISTER_HOME: join(folder, 'home'),
    NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(preload)}`,
  },
});
let peakBytes = 0;
const sampling = setInterval(() => (peakBytes = Math.max(peakBytes, treeBytes(String(command.pid)))), 250);
await once(command, 'exit');
clearInterval(sampling);
rmSync(folder, { recursive: true, force: true });
process.stdout.write(`All processes together used at most ${(peakBytes / 1e9).toFixed(2)} GB.\n`);
if (command.exitCode !== 0 || peakBytes > limitBytes) process.exitCode = 1;
