// node tests/bench/audit-checks.ts [--entries 1000,10000,100000]: the CPU time of a process's first privacy budget check, and of later ones.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { openAuditLog, type AuditLog } from '../../src-enclave/security/ledger/audit-log.ts';
import { spendPrivacy } from '../../src-enclave/data/registry/privacy-account.ts';

const { values } = parseArgs({ options: { entries: { type: 'string', default: '1000,10000,100000' } } });
const counts = { enclaveTotal: 1, relayTotal: 1, received: 1 };
const event = { action: 'egress.counted', role: 'system', outcome: 'done', study: 'pilot', counts } as const;
const repeats = 20;

async function checkMs(log: AuditLog): Promise<number> {
  await log.append(event);
  const before = process.cpuUsage();
  await spendPrivacy(log, { dataset: 'letters', run: 'pilot' }, null);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

for (const length of values.entries.split(',').map(Number)) {
  const folder = mkdtempSync(join(tmpdir(), 'cloister-audit-'));
  const log = openAuditLog(folder, Date.now);
  await log.use(async (chain) => await Promise.all(Array.from({ length }, async () => await chain.append(event))));
  const first = await checkMs(log);
  let later = 0;
  for (let check = 0; check < repeats; check++) later += (await checkMs(log)) / repeats;
  process.stdout.write(`${length} entries: first check ${first.toFixed(0)} ms, later checks ${later.toFixed(0)} ms\n`);
  rmSync(folder, { recursive: true });
}
