// Secure aggregation in rounds and of counts when the operator of an unattested server is one of the hospitals. It then knows the secret
// that the hospitals share, and can forge every MAC.

import { generateKeyPairSync } from 'node:crypto';
import { expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { membershipOf } from '../../../src-enclave/security/channel/membership.ts';
import { addTo } from '../../../src-enclave/security/secagg/masks.ts';
import { respond } from '../../../src-enclave/security/secagg/sum-hospital.ts';
import { askOne, beginSum, bytesFrom, hidden, length, membersOf, sumOf, type Member } from './summing.ts';

const random = createRandom(3);
const office = generateKeyPairSync('ed25519').privateKey;

/** @param signerOf Returns the hospital whose credentials a member signs with, or null if it has none. */
function fourHospitals(signerOf: (id: string) => string | null = (id) => id): Member[] {
  const members = membersOf(4, random, 4);
  const only = members.map(({ hospital }) => hospital.id);
  return members.map((member) => {
    const signer = signerOf(member.hospital.id);
    const membership = signer === null ? undefined : membershipOf(office, signer);
    return { ...member, hospital: { ...member.hospital, only, membership } };
  });
}

/** Returns the total without the self-masks, whose seeds the server obtains by forging the hospitals' agreement. */
function totalSeen(members: readonly Member[], usualOfOthers: number | null = null): Uint32Array {
  const sum = beginSum(members, 4);
  while (sum.stage !== 'masked') {
    for (const member of members) askOne(sum, member, random);
    sum.advance();
  }
  const total = new Uint32Array(length);
  for (const [place, { hospital, memory }] of members.entries()) {
    const honest = expectDefined(sum.questionFor(hospital.id), 'question');
    const question = place > 0 && honest.kind === 'masked' ? { ...honest, usual: usualOfOthers } : honest;
    const { part } = respond(hospital, { round: 1, attempt: 1, question }, memory, bytesFrom(random));
    const { words, masks } = expectDefined(part, 'part');
    addTo(total, hidden({ words, masks: masks.slice(1) }));
  }
  return total;
}

it('the masks cancel if all hospitals were sent the same request', () => {
  const members = fourHospitals();
  expect(totalSeen(members)).toEqual(sumOf(members));
});

it.each([null, 'hospital-3'])('the operator cannot pose as the other hospitals with the signature of %s', (signer) => {
  const members = fourHospitals((id) => (id === 'hospital-0' ? id : signer));
  expect(() => totalSeen(members)).toThrow('keys that do not belong to any hospital');
});

it('the total is random if the others are told to clip their updates to zero, and would not be without signed keys', () => {
  const [signed, unsigned] = [fourHospitals(), fourHospitals(() => null)];
  expect(totalSeen(signed, 1e-30).filter((word, at) => word === sumOf(signed)[at])).toHaveLength(0);
  expect(totalSeen(unsigned, 1e-30)).toEqual(sumOf(unsigned));
});
