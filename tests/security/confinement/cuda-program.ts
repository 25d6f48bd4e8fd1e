// A process that pretends to have CUDA, confines itself, and prints which of its own files in /proc it can write. A relay starts a second
// such process, as `join` does. Arguments: `computing` or `relay`, and `user`, `root` or `no-cuda`.

import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { confine, confineRelay } from '../../../src-enclave/security/confinement/confine.ts';

const [role, computer = ''] = process.argv.slice(2);
const { existsSync, statSync, accessSync } = fs;
Object.assign(fs, {
  existsSync: (path: string) => path === '/dev/nvidiactl' || existsSync(path),
  statSync: (path: string, options: fs.StatSyncOptions) =>
    /providers_cuda/.test(path) ? { size: Number(computer !== 'no-cuda') } : statSync(path, options),
  accessSync: () => accessSync(computer === 'root' ? '/' : '/missing'),
});
syncBuiltinESMExports();

function canWrite(path: string): boolean {
  try {
    fs.writeFileSync(path, 'renamed');
    return true;
  } catch {
    return false;
  }
}

if (role === 'relay') {
  await confineRelay({ reads: [import.meta.dirname] });
  process.stdout.write(
    execFileSync(process.execPath, [...process.execArgv, import.meta.filename, 'computing', computer]),
  );
} else {
  await confine({});
  const threads = fs.readdirSync('/proc/self/task').every((thread) => canWrite(`/proc/self/task/${thread}/comm`));
  process.stdout.write(JSON.stringify({ threads, rest: canWrite('/proc/self/comm') }));
}
