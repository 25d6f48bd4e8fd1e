// When the app contacts a consortium's server. Every contact begins with a new process, so the test counts those.

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createClient } from '../../../src-enclave/common/ipc/contract.ts';
import { enclaveContract } from '../../../src-enclave/common/ipc/enclave-contract.ts';
import { settingsSchema } from '../../../src-main/contract/index.ts';
import { OfferChecks } from '../../../src-main/services/studies/offer-checks.ts';

const hourMs = 3_600_000;
const place = { officeKey: 'a'.repeat(64), hospital: 'ash', isSimulated: false };
const consortium = { ...place, office: 'Office', server: 'ws://127.0.0.1:1', fingerprint: '', members: [] };

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function openChecks() {
  const fork = vi.fn(() => {
    throw new Error('this test starts no process');
  });
  const checks = new OfferChecks({
    shell: { fork, hospitalModule: '', proxyOf: null },
    enclave: createClient(enclaveContract, { call: async () => ({ ok: true, value: [consortium] }) }),
    onSaved: async () => {},
    onOffered: () => {},
    onChanged: () => {},
    onTraffic: () => {},
    onConnect: () => {},
    onOutput: () => {},
    describe: () => ({ code: 'server-unreachable', detail: '' }),
  });
  const contactsAfter = async (hours: number): Promise<number> => {
    await vi.advanceTimersByTimeAsync(hours * hourMs);
    return fork.mock.calls.length;
  };
  return { checks, contactsAfter };
}

it('contacts no server with the default settings until the user asks', async () => {
  const { checks, contactsAfter } = openChecks();
  checks.setHourly(settingsSchema.parse({}).checksForStudies);
  checks.checkIfHourly();
  await checks.get();
  expect(await contactsAfter(48)).toBe(0);
  await checks.check();
  expect(await contactsAfter(48)).toBe(1);
});

it('checks at once and then hourly, until the setting is turned off', async () => {
  const { checks, contactsAfter } = openChecks();
  checks.setHourly(true);
  checks.setHourly(true);
  expect(await contactsAfter(2)).toBe(3);
  checks.setHourly(false);
  expect(await contactsAfter(48)).toBe(3);
});

it('suspends the hourly check from a disconnection until the user checks again', async () => {
  const { checks, contactsAfter } = openChecks();
  checks.setHourly(true);
  await checks.closeGate();
  expect(await contactsAfter(48)).toBe(0);
  expect(await checks.get()).toMatchObject({ isSuspended: true });
  await checks.check();
  expect(await contactsAfter(1)).toBe(2);
});
