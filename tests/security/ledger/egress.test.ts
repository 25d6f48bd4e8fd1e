import { describe, expect, it } from 'vitest';
import { openAuditLog } from '../../../src-enclave/security/ledger/audit-log.ts';
import { egressEvent, EgressLog, egressOf } from '../../../src-enclave/security/ledger/egress.ts';
import { noBytes } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const sent = (adapters: number) => ({ ...noBytes, handshake: 300, adapters });
const none = { enclave: noBytes, relay: noBytes, received: 0 };

describe('outgoing traffic', () => {
  it('is logged incrementally, and adds up to the last count of each process', async () => {
    const folder = temporaryFolder();
    expect(await egressOf(folder)).toEqual([]);
    const log = openAuditLog(folder, () => Date.parse('2026-12-01T12:00:00Z'));
    for (const last of [9000, 500]) {
      const ofProcess = new EgressLog('pilot', log);
      for (const adapters of [last / 2, last, last])
        await ofProcess.take({ enclave: sent(adapters), relay: sent(adapters), received: 700 });
    }
    expect(await egressOf(folder)).toMatchObject([
      {
        study: 'pilot',
        sent: { ...sent(9500), handshake: 600 },
        enclaveTotal: 10_100,
        relayTotal: 10_100,
        received: 1400,
        mismatches: 0,
      },
    ]);
  });

  it('is included in the next entry if an entry could not be written', async () => {
    const folder = temporaryFolder();
    const log = openAuditLog(folder, () => Date.parse('2026-12-01T12:00:00Z'));
    let isFull = true;
    const egress = new EgressLog('pilot', {
      append: async (event) => {
        if (isFull) throw new Error('disk full');
        return await log.append(event);
      },
    });
    await expect(egress.take({ enclave: sent(1000), relay: sent(1000), received: 700 })).rejects.toThrow('disk full');
    isFull = false;
    await egress.take({ enclave: sent(1500), relay: sent(1500), received: 700 });
    expect(await egressOf(folder)).toMatchObject([{ sent: sent(1500) }]);
  });

  it('is logged as a mismatch if the relay sent one byte more than the enclave encrypted', () => {
    const event = egressEvent('pilot', { enclave: sent(1000), relay: sent(1001), received: 700 }, none);
    expect(event).toMatchObject({
      action: 'egress.mismatched',
      outcome: 'failed',
      counts: { enclaveTotal: 1300, relayTotal: 1301 },
    });
    expect(egressEvent('pilot', none, none)).toBeNull();
  });
});
