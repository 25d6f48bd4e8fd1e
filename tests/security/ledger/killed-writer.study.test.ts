// A writing process that is killed with -9 at random moments: the chain verifies, before it is opened again and after, and
// every entry that was acknowledged is in it, once.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as wait } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { openAuditChain } from '../../../src-enclave/security/ledger/audit-chain.ts';
import { readRecords } from '../../../src-enclave/security/ledger/read-chain.ts';
import { verifyChain } from '../../../src-enclave/security/ledger/verify-chain.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { caseCount } from '../../support/soak.ts';

const writer = join(import.meta.dirname, 'support', 'writer.ts');
const kills = caseCount({ usual: 12, soak: 200 });

/** Runs a writer, and kills it so long after it began, or after it opened the chain. Gives what it acknowledged. */
async function killedAfter(
  folder: string,
  from: number,
  { entries, delayMs }: { readonly entries: number; readonly delayMs: number },
): Promise<readonly number[]> {
  const child = spawn(process.execPath, [writer, folder, String(from)], { stdio: ['ignore', 'pipe', 'inherit'] });
  const acknowledged: number[] = [];
  const lines = createInterface({ input: child.stdout });
  const written = new Promise<void>((resolve) => {
    lines.on('line', (line) => {
      if (line !== 'open') acknowledged.push(Number(line));
      if (acknowledged.length >= entries) resolve();
    });
  });
  const ended = once(lines, 'close');
  if (entries > 0) await Promise.race([written, ended]);
  await wait(delayMs);
  child.kill('SIGKILL');
  await ended;
  return acknowledged;
}

it('a writer that is killed keeps every acknowledged entry intact', async () => {
  const folder = temporaryFolder();
  const random = createRandom(4, 'kills');
  const acknowledged: number[] = [];
  let from = 1;
  for (let kill = 0; kill < kills; kill++) {
    // Each fourth as it starts, the others once they have written some.
    const isStarting = kill % 4 === 1;
    const entries = isStarting ? 0 : 5 + random.integer(20);
    const delayMs = isStarting ? 100 + random.integer(300) : random.integer(10);
    const some = await killedAfter(folder, from, { entries, delayMs });
    acknowledged.push(...some);
    from = Math.max(from, ...some) + 10;
    expect(await verifyChain(folder)).toMatchObject({ kind: 'intact' });
  }
  const chain = await openAuditChain(folder, { nowMs: () => Date.now() });
  await chain.close();
  expect(await verifyChain(folder)).toMatchObject({ kind: 'intact', unfinishedBytes: 0 });
  const found: number[] = [];
  const told = new Set<string>();
  for await (const { event } of readRecords(folder)) {
    told.add(event.kind);
    if (event.kind === 'event') found.push(event.counts?.['round'] ?? 0);
  }
  expect(acknowledged.length).toBeGreaterThan(kills * 3);
  expect(new Set(found).size).toBe(found.length);
  const there = new Set(found);
  expect(acknowledged.filter((number) => !there.has(number))).toEqual([]);
  expect(told).toContain('unclosed');
});

it('a writer locks the folder while it runs, and the lock is released when it is killed', async () => {
  const folder = temporaryFolder();
  const child = spawn(process.execPath, [writer, folder], { stdio: ['ignore', 'pipe', 'inherit'] });
  await once(child.stdout, 'data');
  await expect(openAuditChain(folder, { nowMs: () => Date.now() })).rejects.toMatchObject({
    code: 'data-folder-in-use',
  });
  child.kill('SIGKILL');
  await once(child, 'exit');
  const chain = await openAuditChain(folder, { nowMs: () => Date.now() });
  await chain.close();
  expect(await verifyChain(folder)).toMatchObject({ kind: 'intact' });
});
