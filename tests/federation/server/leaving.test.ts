// How a hospital leaves a study, and how its place is given to another computer.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { adapterHash } from '../../../src-enclave/federation/shared/adapter-hash.ts';
import { freePlace, listPlaces } from '../../../src-enclave/federation/server/places.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import {
  invitationFor,
  leaveToyStudy,
  newDevice,
  openedToyServer as opened,
  openToyServer,
  refusalOf as refusal,
  refusedBy as refused,
  toEnd,
  toyHospital,
  toyTerms,
  toyTrain,
} from './toy-study.ts';

const { signal } = new AbortController();

describe('a hospital that leaves', () => {
  it('is excluded across a server restart, and its contribution to the open round is erased', async () => {
    const folder = temporaryFolder();
    const server = openToyServer(folder);
    const ash = { invitation: invitationFor('ash'), device: newDevice() };
    const stop = new AbortController();
    toEnd(
      toyHospital(() => server, ash),
      stop.signal,
    ).catch(() => undefined);
    await expect.poll(() => server.facts().contributed).toBe(1);
    stop.abort();
    await leaveToyStudy(() => server, ash);
    expect(server.facts().contributed).toBe(0);
    expect(readdirSync(join(folder, 'contributions'))).toEqual([]);
    server.close();

    const again = opened(folder);
    expect(again.status()).toMatch(/waiting for birch since/);
    await expect(
      toEnd(
        toyHospital(() => again, ash),
        signal,
      ),
    ).rejects.toEqual(refusal('not-approved', /has left the study\. Ask the study office/));
    const { adapter } = await toEnd(
      toyHospital(() => again, { invitation: invitationFor('birch') }),
      signal,
    );
    expect(adapter.get('b')?.values[1]).toBe(3 + 1 / 8);
  });

  it('ends the study with the last complete round for the others, and too few test results are not awaited', async () => {
    const hospitals = ['ash', 'birch', 'cedar'];
    const terms = toyTerms({ hospitals, minimumHospitals: 3, counts: { results: 'pooled' } });
    const server = opened(temporaryFolder(), { terms });
    const ash = { invitation: invitationFor('ash', { terms }), device: newDevice() };
    const others = hospitals.slice(1).map((name) =>
      toEnd(
        toyHospital(() => server, { invitation: invitationFor(name, { terms }) }),
        signal,
      ),
    );
    const train: typeof toyTrain = (round, ...rest) => {
      if (round === 2) throw new Error('switched off');
      return toyTrain(round, ...rest);
    };
    await expect(
      toEnd(
        toyHospital(() => server, { ...ash, train }),
        signal,
      ),
    ).rejects.toThrow('switched off');
    await leaveToyStudy(() => server, ash);
    const kept = (await Promise.all(others)).map(({ adapter }) => adapterHash(adapter));
    expect(server.view()).toMatchObject({ state: 'finished', completed: [{ round: 1, adapterHash: kept[0] }] });
    expect(kept[1]).toBe(kept[0]);
    await expect
      .poll(() => server.view().counts, { timeout: 20_000 })
      .toMatchObject([{ state: 'too-few', awaited: [] }]);
  });

  it('makes the study fail for the others if the terms require more hospitals than remain', async () => {
    const terms = toyTerms({ minimumHospitals: 2 });
    const server = opened(temporaryFolder(), { terms });
    const birch = toEnd(
      toyHospital(() => server, { invitation: invitationFor('birch', { terms }) }),
      signal,
    );
    await expect.poll(() => server.facts().contributed).toBe(1);
    const [told] = await Promise.allSettled([
      birch,
      leaveToyStudy(() => server, { invitation: invitationFor('ash', { terms }) }),
    ]);
    expect(told).toMatchObject({
      status: 'rejected',
      reason: refusal('study-too-small', /1 remain and the study needs 2/),
    });
  });
});

describe('a hospital’s enrolment that is reset', () => {
  it('admits another computer with a new invitation, and revokes the earlier invitations', async () => {
    const folder = temporaryFolder();
    const terms = toyTerms({ hospitals: ['ash'], rounds: 1 });
    const server = openToyServer(folder, { terms });
    const old = { invitation: invitationFor('ash', { terms }), device: newDevice() };
    await leaveToyStudy(() => server, old);
    server.close();
    expect(await listPlaces(folder)).toEqual([{ hospital: 'ash', isTaken: true, hasLeft: true, freedAt: null }]);
    await expect(freePlace(folder, 'elm', new Date())).rejects.toEqual(refusal('option-invalid', /one of .* ash/));
    const now = new Date();
    expect(await freePlace(folder, 'ash', now)).toEqual([
      { hospital: 'ash', isTaken: false, hasLeft: false, freedAt: now.toISOString() },
    ]);

    const again = opened(folder, { terms });
    expect(await refused(again, old)).toEqual(refusal('enrolment-refused', /revoked this invitation/));
    await expect.poll(() => Date.now()).toBeGreaterThan(now.getTime());
    const { events } = await toEnd(
      toyHospital(() => again, { invitation: invitationFor('ash', { terms }) }),
      signal,
    );
    expect(events.at(-1)).toMatchObject({ kind: 'waiting' });
    expect(again.isFinished).toBe(true);
  });
});
