// The app's simulations with the protocol of a study, in the real enclave process on a tiny model.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { PadBook } from '../../src-enclave/security/channel/pad-book.ts';
import { sampleSimulation, type SimulationChoice } from '../../src-enclave/common/ipc/run-calls.ts';
import type { RunRecord } from '../../src-enclave/common/schemas/results/run-record.ts';
import { builtProgram } from '../support/built-programs.ts';
import { writeSmallData } from '../support/cli-data.ts';
import { adapterDigest } from '../support/cli-runs.ts';
import { enclaveInTest } from '../support/enclave-in-test.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';

const demo: SimulationChoice = {
  ...sampleSimulation,
  model: 'tiny',
  hospitals: 3,
  data: 'alike',
  maxTokens: 16,
  local: false,
};

async function openApp() {
  const folder = temporaryFolder();
  const home = join(folder, 'home');
  writeSmallData(folder, { train: 64, validation: 8, test: 8 });
  const start = () => enclaveInTest(home, { module: builtProgram('small-enclave'), args: ['--rows', folder] });
  let enclave = start();
  const path = await writeTinyModel(join(folder, 'tiny'));
  await enclave.client.models.add({ jobId: 'a', path, title: 'tiny', name: null, isOwned: false, hub: null });
  const runs = () => enclave.client.runs;
  const until = (id: string, holds: (record: RunRecord) => boolean | undefined): Promise<RunRecord> =>
    vi.waitUntil(
      async () => {
        const record = await runs().get({ id });
        expect(record.summary.failure).toBeNull();
        return holds(record) === true && record;
      },
      { timeout: 100_000, interval: 50 },
    );
  return {
    runs,
    until,
    hasPads: (id: string) => existsSync(join(home, 'runs', id, 'federation/pads')),
    /** Marks all but 2 kB of one side's sending direction as used. */
    spendPad: async (id: string, side: string) => {
      const pad = await PadBook.open(join(home, 'runs', id, 'federation/pads', side));
      await pad.marks.adopt({ send: 0, receive: pad.book.halfBytes - 2000, granted: 0 });
      await pad.close();
    },
    adapterOf: async ({ id }: { readonly id: string }) => {
      await until(id, ({ summary }) => summary.state === 'finished');
      return adapterDigest(join(home, 'runs', id));
    },
    crash: async () => {
      enclave.child.kill('SIGKILL');
      await enclave.exit;
      enclave = start();
    },
  };
}

it('refuses each kind of forged evidence, and gives the same adapter after that, used-up pad books, a pause and a crash', async () => {
  const { runs, until, adapterOf, hasPads, spendPad, crash } = await openApp();
  const choice = { ...demo, rounds: 6 };
  const expected = await adapterOf(await runs().start({ ...choice, usesProtocol: false }));
  const { id } = await runs().start(choice);
  await until(id, ({ summary }) => summary.roundsDone >= 1);
  for (const [tampering, code] of [
    ['wrong-software', 'measurement-not-allowed'],
    ['altered-evidence', 'signature-invalid'],
    ['other-connection', 'binding-mismatch'],
  ] as const) {
    await runs().tamper({ id, tampering: null });
    await runs().tamper({ id, tampering });
    await until(id, ({ links }) => links?.hospitals.every(({ refusal }) => refusal === code));
  }
  const refused = await runs().get({ id });
  await pause(1200);
  expect((await runs().get({ id })).links).toEqual(refused.links);

  for (const side of ['hospital-1', 'server/hospital-2']) await spendPad(id, side);
  await runs().pause({ id });
  await runs().tamper({ id, tampering: null });
  await until(id, ({ summary }) => summary.state === 'paused');
  await runs().resume({ id });
  await runs().tamper({ id, tampering: 'wrong-software' });
  await runs().stop({ id });
  expect((await runs().get({ id })).links).toMatchObject({ isServing: false, tampering: null });
  expect(hasPads(id)).toBe(false);
  await expect(runs().tamper({ id, tampering: 'wrong-software' })).rejects.toMatchObject({ code: 'option-invalid' });

  await runs().resume({ id });
  await until(id, ({ summary }) => summary.roundsDone >= 4);
  await crash();
  expect(await adapterOf({ id })).toBe(expected);
  expect(hasPads(id)).toBe(false);

  // A new process has only the stored events.
  await crash();
  const { links } = await runs().get({ id });
  expect(links).toMatchObject({ updates: 'secure-sum', isServing: false, hospitals: { length: 3 } });
  for (const link of links?.hospitals ?? []) {
    expect(link).toMatchObject({ hasApproved: true, attestation: 'accepted' });
    expect(link.bytesUp).toBeGreaterThan(10_000);
    expect(link.pad?.leftBytes).toBeLessThan(link.pad?.totalBytes ?? 0);
  }
});

it('trains the same adapter as without the protocol in split training and without secure aggregation', async () => {
  const { runs, adapterOf } = await openApp();
  for (const method of [{ kind: 'split', cut: 1, spf: null }, { kind: 'federated' }] as const) {
    const choice = { ...demo, hospitals: 2, rounds: 2, method };
    const expected = await adapterOf(await runs().start({ ...choice, usesProtocol: false }));
    const run = await runs().start(choice);
    expect(await adapterOf(run)).toBe(expected);
    expect((await runs().get(run)).links?.updates).toBe(method.kind === 'split' ? null : 'clear');
  }
});
