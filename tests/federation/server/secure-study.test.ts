// The server of a study that learns sums only: what it keeps of hospitals, and where it goes on after it was gone.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { Journal } from '../../../src-enclave/common/base/journal.ts';
import { adapterHash } from '../../../src-enclave/federation/shared/adapter-hash.ts';
import { memoryJournal } from '../toy-federation.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { invitationFor, openToyServer, toEnd, toyHospital, toyTerms } from './toy-study.ts';

const hospitals = ['ash', 'birch', 'cedar'];
const terms = toyTerms({
  hospitals,
  minimumHospitals: 3,
  rounds: 1,
  aggregation: { rule: 'mean', clip: 2, secure: true },
});

/** Holds up whoever is about to help to take the masks off. */
function heldJournal(until: Promise<void>): Pick<Journal, 'read' | 'write'> {
  const journal = memoryJournal();
  return {
    read: journal.read,
    write: async (parts) => {
      if (/"opened":\[\[/.test(Buffer.concat(parts).toString())) await until;
      return await journal.write(parts);
    },
  };
}

it('resumes secure aggregation after a server restart, and stores no single hospital’s values', async () => {
  const folder = temporaryFolder();
  let server = openToyServer(folder, { terms });
  onTestFinished(() => server.close());
  let release = (): void => undefined;
  const held = new Promise<void>((resolve) => {
    release = resolve;
  });
  const { signal } = new AbortController();
  const running = hospitals.map(
    async (hospital) =>
      await toEnd(
        toyHospital(() => server, { invitation: invitationFor(hospital, { terms }), sums: heldJournal(held) }),
        signal,
      ),
  );
  await expect
    .poll(() => server.status())
    .toMatch(/has received the masked updates; waiting since .* ash, birch and cedar/);
  server.close();
  server = openToyServer(folder, { terms });
  expect(server.status()).toMatch(/has received the masked updates/);
  release();
  const ends = await Promise.all(running);
  expect(new Set(ends.map(({ adapter }) => adapterHash(adapter))).size).toBe(1);
  // Each added 1 to what was 1/8.
  expect(ends[0]?.adapter.get('b')?.values[1]).toBeCloseTo(1 + 1 / 8, 4);
  const [round] = server.view().completed;
  expect(round).toMatchObject({ hospitals: 3, examples: 30, contributions: [] });
  expect(server.facts().counted).toBe(3);
  expect(readdirSync(join(folder, 'contributions'))).toEqual([]);
  expect(readFileSync(join(folder, 'study.sqlite')).length).toBeGreaterThan(0);
});
