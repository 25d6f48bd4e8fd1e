// The installed command in processes of its own, in a folder whose name has a space and an umlaut, as a person's may.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import { jsonOrNull } from '../../src-enclave/common/base/json.ts';

export const root = join(import.meta.dirname, '../..');
export const folder = mkdtempSync(join(tmpdir(), 'Jörg Müller '));

const lineSchema = z.record(z.string(), z.unknown()).catch({});
type Line = z.infer<typeof lineSchema>;
type End = { readonly exitCode: number | null; readonly last: Line; readonly printed: string };

export function start(words: readonly string[], home = 'home'): { ended: Promise<End>; kill: () => void } {
  const child = spawn(process.execPath, [join(root, 'bin/cloister.js'), ...words, '--json'], {
    cwd: folder,
    env: { ...process.env, CLOISTER_HOME: join(folder, home), CLOISTER_DEBUG: '1' },
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: 600_000,
  });
  let [stdout, stderr] = ['', ''];
  child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  const ended = once(child, 'close').then(() => ({
    exitCode: child.exitCode,
    last: lineSchema.parse(jsonOrNull(stdout.trim().split('\n').at(-1) ?? '')),
    printed: stdout + stderr,
  }));
  return { ended, kill: () => void child.kill() };
}

export const cloister = async (words: readonly string[], home?: string): Promise<End> => await start(words, home).ended;

/** @throws where it does not end well. */
export async function resultOf(words: readonly string[], home?: string): Promise<Line> {
  const { exitCode, last, printed } = await cloister(words, home);
  assert.equal(exitCode, 0, `cloister ${words.join(' ')}\n${printed.slice(-2000)}`);
  return last;
}
