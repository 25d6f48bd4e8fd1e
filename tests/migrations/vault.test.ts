// Tests that the register takes over the exclusion list of earlier releases.

import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { sha256Hex } from '../../src-enclave/common/base/digest.ts';
import { CurrentRegister } from '../../src-enclave/data/registry/consent/current-register.ts';
import { migrations } from '../../src-enclave/migrations/vault.ts';
import { openVaultDatabase } from '../../src-enclave/security/storage/vault-database.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

it('keeps every withdrawal with its scope, time and certificate', () => {
  const path = join(temporaryFolder(), 'vault.sqlite');
  const key = new Uint8Array(32);
  const people = Array.from({ length: 12 }, (_, at) => sha256Hex(`patient ${at}`));
  const earlier = openVaultDatabase(path, key, migrations.slice(0, 16));
  for (const person of people.slice(0, 6))
    earlier.run(`insert into opt_out values ('', ?, 1790000000123, 'WC-0001')`, [person]);
  for (const person of people.slice(6, 9))
    earlier.run(`insert into opt_out values ('notes', ?, 1790000000456, 'WC-0002')`, [person]);
  earlier.close();
  const database = openVaultDatabase(path, key);
  onTestFinished(() => database.close());
  const current = new CurrentRegister({ database }, Date.now);
  const inUse = (dataset: string) => people.filter((person) => current.gateOf(dataset).permits({ person }));
  expect([inUse('notes'), inUse('other')]).toEqual([people.slice(9), people.slice(6)]);
  expect(current.register.entries).toMatchObject([
    { certificate: 'WC-0001', recordedAtMs: 1_790_000_000_123, source: { kind: 'withdrawal' } },
    { certificate: 'WC-0002', recordedAtMs: 1_790_000_000_456 },
  ]);
});

it('keeps the register of release 0.5.0, which can then no longer open the data', () => {
  const path = join(temporaryFolder(), 'vault.sqlite');
  const key = new Uint8Array(32);
  const released = migrations.slice(0, 22);
  const person = sha256Hex('patient');
  const entry = {
    kind: 'entry',
    decision: 'refused',
    source: { kind: 'column', fileName: 'january.csv', column: 'consent' },
    scope: { kind: 'all', foundIn: ['notes'] },
    decidedAtMs: null,
    untilMs: null,
    recordedAtMs: 1_790_000_000_123,
    certificate: null,
    patients: person.slice(0, 13),
  };
  const earlier = openVaultDatabase(path, key, released);
  earlier.run(`insert into register_item (id, body) values ('first', ?)`, [JSON.stringify(entry)]);
  earlier.close();
  const database = openVaultDatabase(path, key);
  onTestFinished(() => database.close());
  const current = new CurrentRegister({ database }, Date.now);
  expect(current.register.entries).toEqual([entry]);
  expect(['notes', 'other'].map((dataset) => current.gateOf(dataset).permits({ person }))).toEqual([false, false]);
  expect(() => openVaultDatabase(path, key, released)).toThrow(expect.objectContaining({ code: 'state-newer' }));
});
