// Our own server of secure sums, with its questions changed on the way: no hospital helps it to a single part.

import { expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import type { SumQuestion } from '../../../src-enclave/common/wire/secure-sum.ts';
import { isConnected } from '../../../src-enclave/security/secagg/neighbours.ts';
import { respond, sumMemorySchema } from '../../../src-enclave/security/secagg/sum-hospital.ts';
import { aggregate, statementMac } from '../../../src-enclave/security/secagg/sum-view.ts';
import { askOne, beginSum, bytesFrom, hidden, membersOf, sumOf, type Member } from './summing.ts';

const random = createRandom(7);
/** The question as hospital number `index` gets it; null: it is not asked. */
type Lie = (question: SumQuestion, index: number) => SumQuestion | null;

/** The server itself is content with two. */
function addUp(members: readonly Member[], lie: Lie, attempt = 1): Uint32Array | null {
  const sum = beginSum(members, 2, { round: 1, attempt });
  for (;;) {
    for (const [index, member] of members.entries()) {
      const honest = sum.questionFor(member.hospital.id);
      const question = honest && lie(honest, index);
      if (question === null) continue;
      const asked = { round: 1, attempt, question };
      const { memory, answer, part } = respond(member.hospital, asked, member.memory, bytesFrom(random));
      member.memory = memory;
      sum.take(member.hospital.id, answer, part && hidden(part));
    }
    if (sum.stage === 'open') return sum.open();
    sum.advance();
  }
}

const idsOf = (members: readonly Member[]): string[] => members.map(({ hospital }) => hospital.id);
const honestly: Lie = (question) => question;
const without =
  (absent: number, lie = honestly): Lie =>
  (question, index) =>
    index === absent && question.kind !== 'keys' && question.kind !== 'shares' ? null : lie(question, index);

it('cannot pass off a sum of two hospitals as a sum of three', () => {
  const members = membersOf(3, random);
  const counting: Lie = (question) => ('counted' in question ? { ...question, counted: idsOf(members) } : question);
  expect(() => addUp(members, without(2, counting))).toThrow('included hospitals that sent nothing');
  expect(() => addUp(membersOf(3, random), without(2))).toThrow('fewer than 3');
  // Where the terms allow it, it is opened.
  const two = membersOf(3, random, 2);
  expect(addUp(two, without(2))).toEqual(sumOf(two.slice(0, 2)));
});

it('cannot claim that a hospital is present if it has exchanged no masks', () => {
  const lie: Lie = (question, index) => {
    if (index === 2 && question.kind !== 'keys') return null;
    return question.kind === 'masked' ? { ...question, absent: [] } : question;
  };
  expect(() => addUp(membersOf(3, random), lie)).toThrow('inconsistent list of the hospitals');
});

it.each([{ usual: 1e-30 }, { mostRows: 1e12 }])(
  'cannot unmask a sum if it sent some hospitals %o, which zeroes their contributions',
  (told) => {
    const lie: Lie = (question, index) =>
      question.kind === 'masked' && index > 0 ? { ...question, ...told } : question;
    expect(() => addUp(membersOf(3, random), lie)).toThrow('received a different request');
  },
);

it('cannot unmask a sum of hospitals that started from different adapters', () => {
  const members = membersOf(3, random).map((member, index) => ({
    ...member,
    hospital: { ...member.hospital, start: index === 0 ? 'one adapter' : 'one that learns nothing' },
  }));
  expect(() => addUp(members, honestly)).toThrow('received a different request');
});

it('cannot send each hospital a different dropout list to collect the keys of one hospital’s partners', () => {
  const members = membersOf(7, random);
  const ids = idsOf(members);
  const setOf = (index: number): string[] => [...new Set([0, index, 1, 2])].map((place) => ids[place] ?? '');
  const lie: Lie = (question, index) =>
    question.kind === 'open' ? { ...question, counted: setOf(index + 3) } : question;
  expect(() => addUp(members, lie)).toThrow('have not confirmed');
});

it('cannot forge the hospitals’ confirmations, or count one twice', () => {
  for (const forge of [
    (ids: string[]) => ({
      agreed: ids,
      proof: aggregate(ids.map((id) => statementMac(Buffer.from('its own'), id, ''))),
    }),
    (ids: string[]) => ({ agreed: [...ids, ...ids], proof: aggregate([]) }),
  ]) {
    const lie: Lie = (question) => (question.kind === 'open' ? { ...question, ...forge(question.agreed) } : question);
    expect(() => addUp(membersOf(3, random), lie)).toThrow('have not confirmed');
  }
});

it('can repeat a sum, but not with one hospital fewer or with different scaling', () => {
  const members = membersOf(4, random);
  expect(addUp(members, honestly)).toEqual(sumOf(members));
  expect(() => addUp(members, without(3), 2)).toThrow('differ by fewer than 3 hospitals');
  const scaling: Lie = (question) => (question.kind === 'masked' ? { ...question, mostRows: 500 } : question);
  expect(() => addUp(members, scaling, 3)).toThrow('different scaling or clipping');
  expect(addUp(members, honestly, 4)).toEqual(sumOf(members));
});

it('gets a second sum only if it differs from the first by at least three hospitals', () => {
  const members = membersOf(6, random);
  addUp(members, honestly);
  expect(() => addUp(members.slice(0, 4), honestly, 2)).toThrow('differ by fewer than 3 hospitals');
  expect(addUp(members.slice(0, 3), honestly, 3)).toEqual(sumOf(members.slice(0, 3)));
});

it('gets the sum of only one pair once a third hospital has joined a study of two', () => {
  const members = membersOf(3, random, 2);
  const addPair = (from: number) => {
    const [pair, place] = [members.slice(from, from + 2), { round: 1, attempt: from + 1 }];
    const sum = beginSum(pair, 2, place);
    for (; ; sum.advance()) {
      for (const member of pair) askOne(sum, member, random, place);
      if (sum.stage === 'open') return sum.open();
    }
  };
  expect(addPair(0)).toEqual(sumOf(members.slice(0, 2)));
  expect(() => addPair(1)).toThrow('differ by fewer than 3 hospitals');
});

it('cannot fill a sum with hospitals that closed terms do not name', () => {
  const members = membersOf(3, random);
  const only = [...idsOf(members.slice(0, 2)), 'another'];
  const closed = members.map((member) => ({ ...member, hospital: { ...member.hospital, only } }));
  expect(() => addUp(closed, honestly)).toThrow('a hospital that is not in the terms');
});

it('does not choose who holds the shares of a hospital', () => {
  const lie: Lie = (question) =>
    question.kind === 'shares' ? { ...question, neighbours: question.neighbours.slice(0, 3) } : question;
  expect(() => addUp(membersOf(5, random), lie)).toThrow('different partners');
});

it('cannot split a large ring into groups whose sums can be unmasked separately', () => {
  const ring = Array.from({ length: 200 }, (_, index) => String(index));
  const lacking = (...gaps: [number, number][]) =>
    new Set(ring.filter((_, place) => !gaps.some(([from, length]) => place >= from && place < from + length)));
  expect(isConnected(ring, lacking([0, 40], [100, 31]))).toBe(true);
  expect(isConnected(ring, lacking([0, 32], [100, 32]))).toBe(false);
});

it('hospitals remember the sums that an earlier release has unmasked', () => {
  const members = membersOf(4, random);
  const [first] = members;
  expectDefined(first, 'member').memory = sumMemorySchema.parse({
    round: 1,
    root: Buffer.alloc(32).toString('base64'),
    digest: first?.hospital.digest,
    attempt: 1,
    answered: [{ kind: 'keys' }, { kind: 'open', counted: idsOf(members), missing: [] }],
    opened: [idsOf(members)],
  });
  expect(() => addUp(members, without(3), 2)).toThrow('differ by fewer than 3 hospitals');
});
