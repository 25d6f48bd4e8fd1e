// An audit log reopens its chain for every entry and skips the records that it has already verified. It must still notice every change.

import { describe, expect, it } from 'vitest';
import { openAuditChain } from '../../../src-enclave/security/ledger/audit-chain.ts';
import { openAuditLog } from '../../../src-enclave/security/ledger/audit-log.ts';
import { findEnd, VerifiedPrefix } from '../../../src-enclave/security/ledger/chain-tail.ts';
import { verifyChain } from '../../../src-enclave/security/ledger/verify-chain.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import {
  event,
  filesOf,
  linesOf,
  numbersIn,
  openSmall,
  readFiles,
  rewrittenFrom,
  ticking,
  writeFiles,
} from './support/chains.ts';

async function usedLog() {
  const folder = temporaryFolder();
  const log = openAuditLog(folder, ticking());
  for (const number of [1, 2, 3]) await log.append(event(number));
  return { folder, log, lines: linesOf(readFiles(folder)) };
}

describe('a log that has written before', () => {
  it('continues after the entries of other writers', async () => {
    const { folder, log } = await usedLog();
    await openAuditLog(folder, ticking()).append(event(4));
    await log.append(event(5));
    expect(await numbersIn(folder)).toEqual([1, 2, 3, 4, 5]);
    expect(await verifyChain(folder)).toMatchObject({ kind: 'intact' });
  });

  it('refuses to write after a change to any record, even if the size and the hashes fit', async () => {
    const { folder, log, lines } = await usedLog();
    const events = [...lines.entries()].filter(([, { record }]) => record.event.kind === 'event');
    expect(events).toHaveLength(3);
    for (const [place] of events) {
      const changed = rewrittenFrom(lines, place, (record) => ({ ...record.event, study: 'xyz' }));
      expect(changed.map(({ line }) => line.length)).toEqual(lines.map(({ line }) => line.length));
      writeFiles(folder, filesOf(changed));
      await expect(log.append(event(4))).rejects.toMatchObject({ code: 'run-invalid' });
    }
  });

  it('continues from the real end after an older copy has been restored', async () => {
    const { folder, log, lines } = await usedLog();
    for (const number of [4, 5]) await log.append(event(number));
    writeFiles(folder, filesOf(lines));
    await log.append(event(6));
    expect(await numbersIn(folder)).toEqual([1, 2, 3, 6]);
    expect(await verifyChain(folder)).toMatchObject({ kind: 'intact' });
  });
});

describe('the verified prefix of a segment', () => {
  it('leads to the same end as a full verification, across segments', async () => {
    const [folder, verified] = [temporaryFolder(), new VerifiedPrefix()];
    for (let number = 1; number <= 12; number++) {
      const chain = await openSmall(folder, { verified });
      await chain.append(event(number));
      await chain.close();
      expect(await findEnd(folder, verified)).toEqual(await findEnd(folder));
    }
    expect(readFiles(folder).size).toBeGreaterThan(2);
  });

  it('is reused while the segment is unchanged', async () => {
    const [folder, verified] = [temporaryFolder(), new VerifiedPrefix()];
    await (await openAuditChain(folder, { nowMs: ticking() })).close();
    const { end } = await findEnd(folder, verified);
    expect(end).toMatchObject({ records: 2 });
    expect((await findEnd(folder, verified)).end).toBe(end);
  });
});
