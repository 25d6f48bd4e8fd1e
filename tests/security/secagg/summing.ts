// A sum of a few integers for each of a few hospitals, any of which may drop out at any question, come back, or have lost its memory.

import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { createRandom, type Random } from '../../../src-enclave/common/base/random.ts';
import type { SumQuestion } from '../../../src-enclave/common/wire/secure-sum.ts';
import { applyMask, type UnmaskedInput } from '../../../src-enclave/security/secagg/masks.ts';
import {
  contextOf,
  respond,
  type SummingHospital,
  type SumMemory,
} from '../../../src-enclave/security/secagg/sum-hospital.ts';
import { SecureSum } from '../../../src-enclave/security/secagg/sum-server.ts';

export const study = 'a study';
export const length = 5;
const peersSecret = Buffer.from('what only hospitals have');

export type Member = { readonly hospital: SummingHospital; readonly words: Uint32Array; memory: SumMemory | null };

export function membersOf(count: number, random: Random, fewest = 3): Member[] {
  return Array.from({ length: count }, (_, index) => {
    const words = Uint32Array.from({ length }, () => random.integer(2 ** 32));
    const hospital = {
      id: `hospital-${index}`,
      study,
      peersSecret,
      fewest,
      summand: () => words,
      start: 'one adapter',
      digest: words.join(' '),
    };
    return { hospital, words, memory: null };
  });
}

export const bytesFrom =
  (random: Random) =>
  (bytes: number): Uint8Array =>
    Uint8Array.from({ length: bytes }, () => random.integer(256));

/** As `hide`, at once. */
export function hidden({ words, masks }: UnmaskedInput): Uint32Array {
  const copy = words.slice();
  for (const mask of masks) applyMask(copy, mask);
  return copy;
}

/** What a hospital answers, given its memory; the server takes it. */
export function askOne(
  sum: SecureSum,
  member: Member,
  random: Random,
  place = { round: 1, attempt: 1 },
): SumQuestion | null {
  const question = sum.questionFor(member.hospital.id);
  if (question === null) return null;
  const { memory, answer, part } = respond(member.hospital, { ...place, question }, member.memory, bytesFrom(random));
  member.memory = memory;
  const refusal = sum.take(member.hospital.id, answer, part && hidden(part));
  if (refusal !== null) throw new Error(refusal);
  return question;
}

export function beginSum(members: readonly Member[], fewest = 3, place = { round: 1, attempt: 1 }): SecureSum {
  const hospitals = members.map(({ hospital }) => hospital.id);
  return new SecureSum({ context: contextOf(study, place), hospitals, fewest, length, usual: null, mostRows: 1 });
}

export const sumOf = (members: readonly Member[]): Uint32Array =>
  Uint32Array.from({ length }, (_, index) => members.reduce((sum, { words }) => (sum + (words[index] ?? 0)) >>> 0, 0));

/** One round from a seed. `opened`: null where too few were left. */
export function randomRound(seed: number): { readonly opened: Uint32Array | null; readonly expected: Uint32Array } {
  const random = createRandom(seed, 'secure sum');
  const members = membersOf(3 + random.integer(6), random);
  const dropping = random.uniform() * 0.5;
  let sum = beginSum(members);
  for (;;) {
    const { stage } = sum;
    for (const member of random.shuffle(members)) if (random.uniform() >= dropping) askOne(sum, member, random);
    if (stage === 'open') {
      const counted = members.filter(({ hospital }) => sum.hospitals.includes(hospital.id));
      return { opened: sum.open(), expected: sumOf(counted) };
    }
    if (!sum.canProceed()) return { opened: null, expected: sumOf(members) };
    sum.advance();
    const { closed } = sum;
    // A server that starts again has what is on disk.
    if (closed !== null && random.uniform() < 0.5) sum = SecureSum.restore(structuredClone(closed), sum.sum.slice(), 3);
  }
}

/** What one of three sends where it adds `words`. */
export function maskedView(words: Uint32Array, seed: number): Uint32Array {
  const random = createRandom(seed, 'view');
  const members = membersOf(3, random).map((member) => ({
    ...member,
    hospital: { ...member.hospital, summand: () => words, digest: String(seed) },
  }));
  const sum = beginSum(members);
  while (sum.stage !== 'masked') {
    for (const member of members) askOne(sum, member, random);
    sum.advance();
  }
  const { hospital, memory } = expectDefined(members[0], 'member');
  const question = expectDefined(sum.questionFor(hospital.id), 'question');
  const { part } = respond(hospital, { round: 1, attempt: 1, question }, memory, bytesFrom(random));
  return hidden(expectDefined(part, 'part'));
}
