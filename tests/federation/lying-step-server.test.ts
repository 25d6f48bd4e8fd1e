// The questions of the project's own coordinator, changed on their way. What comes out is measured by its cosine with a hospital's
// gradient: 1 is the gradient itself, the honest sum of four has 0.5, and noise less than 0.25.

import { generateKeyPairSync } from 'node:crypto';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { membershipOf } from '../../src-enclave/security/channel/membership.ts';
import type { Members, Membership } from '../../src-enclave/common/wire/masked-steps.ts';
import { StepMasks } from '../../src-enclave/security/secagg/step-masks.ts';
import { invited } from '../security/secagg/step-views.ts';
import { adapterOf, cosine, MaskedFederation, sumOf, width, type Question } from './masked-federation.ts';
import { planHash } from './toy-federation.ts';

afterEach(() => vi.restoreAllMocks());

async function atFirstStep() {
  const federation = new MaskedFederation();
  await federation.answer();
  const victim = federation.hospital(3);
  const question = federation.questionTo(victim);
  const { members } = expectDefined(question.message.sum, 'sum');
  const told = (change: Partial<Question['message']>): Question => ({
    ...question,
    message: { ...question.message, ...change },
  });
  const of = (some: Members): Question => told({ sum: { members: some } });
  return { others: federation.hospitals.slice(0, 3), victim, question, members, told, of };
}

/** Takes the guard away: masks no longer depend on what a hospital was told. */
function unbindMasks(): void {
  const hide: StepMasks['hide'] = Reflect.get(StepMasks.prototype, 'hide');
  vi.spyOn(StepMasks.prototype, 'hide').mockImplementation(function (this: StepMasks, words, members) {
    hide.call(this, words, members, '');
  });
}

describe('a server that sends the other hospitals weights whose gradients are 0', () => {
  async function found(): Promise<number> {
    const { others, victim, question } = await atFirstStep();
    const dead = others.map((hospital) => hospital.answer({ ...question, values: adapterOf(0) }));
    return cosine(sumOf(await Promise.all([...dead, victim.answer(question)])), victim.gradient);
  }

  it('sees only noise', async () => expect(Math.abs(await found())).toBeLessThan(0.25));

  it('would recover the victim’s gradient if the masks were not bound to the request', async () => {
    unbindMasks();
    expect(await found()).toBeGreaterThan(0.999);
  });
});

describe.each([{ batch: 32 }, { labelWeights: [1, 2] }, { part: 1 }, { isHeadOnly: true as const }])(
  'a server that asks twice, and sends one hospital %j the second time',
  (lie) => {
    async function found(): Promise<number> {
      const { others, victim, question, told } = await atFirstStep();
      const same = await Promise.all(others.map((hospital) => hospital.answer(question)));
      const first = sumOf([...same, await victim.answer(question)]);
      const before = victim.gradient;
      const second = sumOf([...same, await victim.answer(told(lie))]);
      const change = victim.gradient.map((value, at) => value - (before[at] ?? 0));
      return cosine(
        second.map((value, at) => value - (first[at] ?? 0)),
        change,
      );
    }

    it('sees only noise', async () => expect(Math.abs(await found())).toBeLessThan(0.25));

    it('would recover the change in that hospital’s gradient if the masks were not bound to the request', async () => {
      unbindMasks();
      expect(await found()).toBeGreaterThan(0.999);
    });
  },
);

describe('a server that declares a hospital missing although it has its response', () => {
  async function found(ignoresDraws: boolean): Promise<number> {
    const { others, victim, question, members, of } = await atFirstStep();
    for (const hospital of others) hospital.ignoresDraws = ignoresDraws;
    const all = sumOf(await Promise.all([...others, victim].map((hospital) => hospital.answer(question))));
    const rest = sumOf(await Promise.all(others.map((hospital) => hospital.answer(of(members.slice(0, 3))))));
    // Each of three weighs a third. A pace of 5⅓ takes 5 rows or 6, which the server can work out.
    const weight = ignoresDraws ? (3 / 4) * (16 / 15) : 3 / 4;
    return cosine(
      all.map((value, at) => value - weight * (rest[at] ?? 0)),
      victim.gradient,
    );
  }

  it('cannot recover its gradient by subtracting the sums', async () => expect(await found(false)).toBeLessThan(0.5));
  it('would recover it if the others reused their rows', async () => expect(await found(true)).toBeGreaterThan(0.97));
});

describe('a server that impersonates the other hospitals', () => {
  async function found(membershipFor: (id: string) => Membership): Promise<number> {
    const { victim, members, of } = await atFirstStep();
    const made = ['h01', 'h02'].map((id) => ({
      id,
      masks: new StepMasks({ id, termsHash: planHash, membership: membershipFor(id) }, 40),
    }));
    const set = [...made.map(({ id, masks }) => ({ id, ...masks.member })), ...members.slice(3)];
    const hide = vi.spyOn(StepMasks.prototype, 'hide');
    const sent = sumOf([await victim.answer(of(set))]);
    const context = expectDefined(hide.mock.calls[0], 'call')[2];
    const words = Uint32Array.from([...sent, 0]);
    for (const { masks } of made) masks.hide(words, set, context);
    return cosine(Float64Array.from(new Int32Array(words.buffer, 0, width)), victim.gradient);
  }

  it('is refused, also with the invitation of one of them', async () => {
    const ownOffice = generateKeyPairSync('ed25519').privateKey;
    await expect(found((id) => membershipOf(ownOffice, id))).rejects.toThrow(
      /a key that does not belong to that hospital/,
    );
    await expect(found(() => invited('h01'))).rejects.toThrow(/a key that does not belong to that hospital/);
  });

  it('would recover the victim’s gradient with the invitations of both', async () =>
    expect(await found(invited)).toBeGreaterThan(0.999));
});

it('a hospital refuses too few members, small batches, unmasked steps, and reusing masks for different values', async () => {
  const { victim, question, members, told, of } = await atFirstStep();
  const { sum: _sum, ...unmasked } = question.message;
  const refuses = async (asked: Question, why: RegExp): Promise<void> =>
    await expect(victim.answer(asked)).rejects.toThrow(why);
  await refuses(of(members.slice(3)), /fewer hospitals than the terms require/);
  await refuses(of(members.slice(2)), /fewer hospitals than the terms require/);
  await refuses(of([...members.slice(2), ...members.slice(3)]), /twice or out of order/);
  await refuses(told({ batch: 1 }), /fewer than 16 rows/);
  await refuses({ ...question, message: unmasked }, /without secure aggregation/);
  const first = await victim.answer(question);
  await victim.answer(told({ part: 1 }));
  expect(await victim.answer(question)).toEqual(first);
  victim.ignoresDraws = true;
  await refuses(question, /computed a different result/);
});
