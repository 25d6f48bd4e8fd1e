// What a sum without parts promises: the sum is exact or nothing is revealed, whoever drops out when; what the server sees of one hospital is
// noise to it (a server that lies: lying-server.test.ts).

import { describe, expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import type { SumQuestion } from '../../../src-enclave/common/wire/secure-sum.ts';
import { respond, UnsafeQuestion } from '../../../src-enclave/security/secagg/sum-hospital.ts';
import { askOne, beginSum, bytesFrom, maskedView, membersOf, randomRound, sumOf } from './summing.ts';
import { caseCount, isSoak } from '../../support/soak.ts';

const rounds = caseCount({ usual: 16, soak: 10_000 });

it('gives the exact sum of the received contributions, or nothing, in seeded rounds with dropouts at every stage', () => {
  const outcomes = Array.from({ length: rounds }, (_, seed) => randomRound(seed));
  const revealing = outcomes.filter(({ opened }) => opened !== null);
  expect(revealing.map(({ opened }) => opened)).toEqual(revealing.map(({ expected }) => expected));
  expect(revealing.length).toBeGreaterThan(rounds / 8);
  expect(revealing.length).toBeLessThan(rounds);
});

it('includes a hospital that drops out after sending its contribution, but not one that drops out before', () => {
  const random = createRandom(1);
  const members = membersOf(5, random);
  const sum = beginSum(members);
  const [first, second, ...others] = members;
  if (first === undefined || second === undefined) throw new Error('members');
  for (const stage of ['keys', 'shares'] as const) {
    expect(sum.stage).toBe(stage);
    for (const member of members) askOne(sum, member, random);
    sum.advance();
  }
  for (const member of [first, ...others]) askOne(sum, member, random);
  expect(sum.awaited()).toEqual([second.hospital.id]);
  sum.advance();
  for (const member of others) askOne(sum, member, random);
  sum.advance();
  for (const member of others.slice(0, 2)) askOne(sum, member, random);
  expect(sum.open()).toBeNull();
  askOne(sum, expectDefined(others[2], 'member'), random);
  expect(sum.open()).toEqual(sumOf([first, ...others]));
});

it.each(['keys', 'shares', 'masked', 'agree', 'open'])('opens no sum of two if one drops out at %s', (stage) => {
  const random = createRandom(6);
  const members = membersOf(2, random, 2);
  const sum = beginSum(members, 2);
  for (; sum.stage !== stage; sum.advance()) for (const member of members) askOne(sum, member, random);
  askOne(sum, expectDefined(members[0], 'member'), random);
  sum.drop('hospital-1');
  expect([sum.canProceed(), sum.canStillComplete(), sum.open()]).toEqual([false, false, null]);
});

it('shares secrets with only 64 neighbours in a sum of 70 hospitals', () => {
  const random = createRandom(5);
  const members = membersOf(70, random, 60);
  const sum = beginSum(members, 60);
  for (const member of members) askOne(sum, member, random);
  sum.advance();
  // A day's test sees that each shares with 64 others; all of them take seconds.
  const asked = isSoak ? members : members.slice(0, 1);
  const [question] = asked.map((member) => askOne(sum, member, random));
  expect(question).toMatchObject({ ring: { length: 70 }, neighbours: { length: 65 } });
  if (!isSoak) return;
  sum.advance();
  for (const member of members.slice(3)) askOne(sum, member, random);
  sum.advance();
  for (const member of members.slice(3, 40)) askOne(sum, member, random);
  sum.advance();
  for (const member of members.slice(3, 64)) askOne(sum, member, random);
  expect(sum.open()).toEqual(sumOf(members.slice(3)));
});

it('recovers from a forged share by using an honest one', () => {
  const random = createRandom(2);
  const members = membersOf(4, random);
  const sum = beginSum(members);
  while (sum.stage !== 'open') {
    for (const member of members) askOne(sum, member, random);
    sum.advance();
  }
  const [first, ...honest] = members;
  const liar = expectDefined(first, 'liar');
  const question = expectDefined(sum.questionFor(liar.hospital.id), 'question');
  const { answer } = respond(liar.hospital, { round: 1, attempt: 1, question }, liar.memory, bytesFrom(random));
  if (answer.kind !== 'open') throw new Error(answer.kind);
  const madeUp = answer.shares.map(({ of, share }) => ({ of, share: `${share.slice(0, 8)}AAAA${share.slice(12)}` }));
  sum.take(liar.hospital.id, { kind: 'open', shares: madeUp }, null);
  for (const member of honest.slice(0, 2)) askOne(sum, member, random);
  expect(sum.open()).toBeNull();
  askOne(sum, expectDefined(honest[2], 'member'), random);
  expect(sum.open()).toEqual(sumOf(members));
});

describe('a hospital', () => {
  const random = createRandom(3);
  const members = membersOf(4, random);
  const own = expectDefined(members[0], 'own');
  const sum = beginSum(members);
  const asked: SumQuestion[] = [];
  while (sum.stage !== 'open') {
    for (const member of members) {
      const question = askOne(sum, member, random);
      if (member === own && question !== null) asked.push(question);
    }
    sum.advance();
  }
  const [, shares, masked, agree] = asked;
  if (shares?.kind !== 'shares' || masked?.kind !== 'masked' || agree?.kind !== 'agree') throw new Error('questions');
  const answerTo = (question: SumQuestion, attempt = 1, memory = own.memory) =>
    respond(own.hospital, { round: 1, attempt, question }, memory, bytesFrom(random));
  const ids = members.map(({ hospital }) => hospital.id);

  it('gives an identical response to a repeated request', () => {
    const before = own.memory;
    expect(answerTo(masked).part).toEqual(answerTo(masked).part);
    expect(answerTo(shares)).toEqual({ ...answerTo(shares), memory: before });
  });

  it('masks for one set of hospitals only, and agrees on one sum', () => {
    expect(() => answerTo({ ...masked, boxes: masked.boxes.slice(1) })).toThrow(UnsafeQuestion);
    expect(() => answerTo({ ...agree, counted: ids.slice(0, 3) })).toThrow('two conflicting requests');
  });

  it('shares no secrets with a hospital that the server has invented, or whose keys it has replaced', () => {
    const [, second, ...others] = shares.neighbours;
    const { keys } = expectDefined(second, 'neighbour');
    const { memory } = answerTo({ kind: 'keys' }, 3);
    const outsider = { ...own.hospital, id: 'hospital-1', peersSecret: Buffer.from('what the server has') };
    const { answer } = respond(outsider, { round: 1, attempt: 3, question: { kind: 'keys' } }, null, bytesFrom(random));
    for (const forged of [keys, answer.kind === 'keys' ? answer.keys : keys]) {
      const genuine = answerTo({ kind: 'keys' }, 3).answer;
      const first = { id: own.hospital.id, keys: genuine.kind === 'keys' ? genuine.keys : keys };
      const neighbours = [first, { id: 'hospital-1', keys: forged }, ...others];
      expect(() => answerTo({ ...shares, neighbours }, 3, memory)).toThrow('do not belong to any hospital');
    }
  });

  it('responds "forgotten" if it has lost its state or its data has changed', () => {
    expect(answerTo(masked, 1, null).answer).toEqual({ kind: 'forgotten' });
    const changed = { ...own.hospital, digest: 'other rows' };
    expect(respond(changed, { round: 1, attempt: 1, question: masked }, own.memory, bytesFrom(random)).answer).toEqual({
      kind: 'forgotten',
    });
  });
});

it('masks its contribution so that the server cannot guess its bits better than chance', () => {
  const [runs, bits, random] = [8, 1000, createRandom(4)];
  /** How often the server is right that knows both candidates, and sees what one hospital sends before the sum is opened. */
  const rightGuesses = (isMasked: boolean): number => {
    let right = 0;
    for (let run = 0; run < runs; run++) {
      const words = Uint32Array.from({ length: bits }, () => (random.integer(2) === 0 ? 0 : 2 ** 30));
      const seen = isMasked ? maskedView(words, run) : words;
      // What lies nearer, around the circle of integers.
      for (const [index, word] of seen.entries())
        if (Math.abs(word | 0) < Math.abs((word - 2 ** 30) | 0) === (words[index] === 0)) right++;
    }
    return right / (runs * bits);
  };
  expect(rightGuesses(false)).toBe(1);
  // Four standard deviations of a fair coin.
  expect(Math.abs(rightGuesses(true) - 0.5)).toBeLessThan(4 * Math.sqrt(0.25 / (runs * bits)));
});
