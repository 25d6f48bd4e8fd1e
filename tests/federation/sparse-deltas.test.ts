import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { NamedTensors } from '../../src-enclave/common/base/named-tensors.ts';
import { adapterHash } from '../../src-enclave/federation/shared/adapter-hash.ts';
import { DeltaFiles, referenceTo } from '../../src-enclave/federation/shared/sparse-deltas.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const matrix = (first: number) => ({ shape: [2, 3], values: Float32Array.of(first, 2, 3, 4, 5, 6) });
const adapterWith = (first: number): NamedTensors =>
  new Map([
    ['o.lora_A.weight', matrix(9)],
    ['q.delta', matrix(8)],
    ['v.delta', matrix(first)],
  ]);

it('replaces only the deltas, by references that change the adapter’s hash with them', async () => {
  const files = new DeltaFiles(temporaryFolder());
  const [one, other] = [await files.detach(adapterWith(1)), await files.detach(adapterWith(-1))];
  expect([...one.values()].map(({ shape }) => shape)).toEqual([[2, 3], [34], [34]]);
  expect(adapterHash(one)).not.toBe(adapterHash(other));
  expect(adapterHash(files.attach(one))).toBe(adapterHash(adapterWith(1)));
  expect(files.attach(new Map([['q.delta', referenceTo([1, 2])]])).get('q.delta')?.values).toEqual(new Float32Array(2));
});

it('refuses a delta that was altered on the way, and then downloads only what is missing', async () => {
  const [server, client] = [new DeltaFiles(temporaryFolder()), new DeltaFiles(temporaryFolder())];
  const sent = await server.detach(adapterWith(1));
  await expect(client.download(sent, () => Promise.resolve(adapterWith(-1)))).rejects.toThrow(/do not match the hash/);
  const asked: number[] = [];
  const whole = await client.download(sent, (index) => {
    asked.push(index);
    return Promise.resolve(server.toSend(sent, index));
  });
  expect(asked).toEqual([1]);
  expect(adapterHash(whole)).toBe(adapterHash(adapterWith(1)));
  expect(server.toSend(sent, 2)).toBeNull();
});

it('reports a damaged file', async () => {
  const folder = temporaryFolder();
  const files = new DeltaFiles(folder);
  const sent = await files.detach(adapterWith(1));
  for (const name of readdirSync(join(folder, 'sparse-deltas')))
    writeFileSync(join(folder, 'sparse-deltas', name), new Uint8Array(24));
  expect(() => files.toSend(sent, 0)).toThrow(/missing or damaged/);
});
