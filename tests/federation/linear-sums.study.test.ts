// The sums of the linear stage between hospitals: they give the model of one site, survive crashes, and never isolate a hospital.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { adapterHash } from '../../src-enclave/federation/shared/adapter-hash.ts';
import { coordinatorStateSchema } from '../../src-enclave/federation/coordinators/coordinator-snapshot.ts';
import { sumTensor, tensorOf, fixedPointOf } from '../../src-enclave/federation/shared/sum-tensor.ts';
import { hasOnlyFiniteValues } from '../../src-enclave/federation/shared/tensor-checks.ts';
import { decodeFrame, encodeFrame } from '../../src-enclave/common/wire/federation-messages.ts';
import { addTo } from '../../src-enclave/security/secagg/masks.ts';
import { fitLinearStage } from '../../src-enclave/ml/training/linear/fit-linear.ts';
import { packModel, unpackModel } from '../../src-enclave/ml/training/linear/published-model.ts';
import { LinearSite } from '../../src-enclave/ml/training/linear/text-site.ts';
import { initialAdapter, linearTask, toyEncoder } from '../support/linear-rows.ts';
import { LinearFederation, shape, startMs, stepDeadlineMs, type LinearHospital } from './linear-federation.ts';
import { planHash } from './toy-federation.ts';
import { cacheAssertions } from '../support/cached-assertions.ts';

cacheAssertions();

const wordsIn = (frame: Uint8Array | null) =>
  fixedPointOf(decodeFrame(expectDefined(frame, 'answer')).tensors?.get(sumTensor));
const leave = ({ id }: LinearHospital) => encodeFrame({ kind: 'leave', participant: id, planHash }, null);
const isComplete = ({ published }: LinearFederation) => published.map((model) => unpackModel(model, 2).isComplete);

describe.each([
  ['with secure aggregation', true],
  ['with plain gradients', false],
])('a study %s', (_, isSecure) => {
  it('publishes the same linear model as a single site in round 1, and a better fine-tuned one in round 2', async () => {
    const federation = new LinearFederation({ isSecure, words: true });
    await federation.finish();
    const train = federation.hospitals.flatMap((hospital) => hospital.train);
    const site = new LinearSite({ ...shape, train, encoder: toyEncoder });
    const { model, baseline } = await site.run(fitLinearStage(linearTask(shape), initialAdapter(shape), true));
    const [first, second] = federation.published;
    expect(adapterHash(expectDefined(first, 'round 1'))).toBe(
      adapterHash(packModel(model, baseline, { fineTuning: 'not-reached' })),
    );
    const tuned = unpackModel(expectDefined(second, 'round 2'), 2);
    expect(tuned.adapter.get('gain')?.values[0]).toBeGreaterThan(1);
    expect(tuned).toMatchObject({ decision: { rows: 100 }, baseline });
  });

  async function expectSameAfterFaults(rounds: number): Promise<void> {
    const expected = await new LinearFederation({ isSecure, rounds }).finish();
    const turn = fc.record({
      what: fc.constantFrom('one', 'some', 'kill', 'restart'),
      who: fc.nat(3),
      sums: fc.nat(14),
    });
    const property = fc.asyncProperty(fc.array(turn, { minLength: 8, maxLength: 16 }), async (turns) => {
      const federation = new LinearFederation({ isSecure, rounds });
      for (const { what, who, sums } of turns) {
        if (what === 'kill') federation.join(federation.hospital(who));
        else if (what === 'restart') federation.restartServer();
        else if (what === 'one') await federation.answer([federation.hospital(who)]);
        else for (let sum = 0; sum < sums; sum++) await federation.answer();
      }
      expect(await federation.finish()).toBe(expected);
    });
    await fc.assert(property, { seed: 1, numRuns: 3 });
  }

  it.each([1])('of %i rounds gives a bit-identical result after kills, restarts and delays', expectSameAfterFaults);
  it.each([3])(
    'of %i rounds gives a bit-identical result after kills, restarts and delays',
    { tags: ['release'] },
    expectSameAfterFaults,
  );

  it('waits for a hospital that drops out of the linear stage and comes back', async () => {
    const federation = new LinearFederation({ isSecure });
    await federation.answer();
    await federation.answer(federation.hospitals.slice(0, 3));
    federation.wait(10 * stepDeadlineMs);
    expect(federation.coordinator.status()).toMatch(
      /fitting the linear models \(secure aggregation, sum 2\); waiting for h3 /,
    );
    federation.join(federation.hospital(3));
    expect(await federation.finish()).toBe(await new LinearFederation({ isSecure }).finish());
  });

  it.each(['leaves', 'stays away', 'has lost a row'])('repeats no sum without a hospital that %s', async (what) => {
    const federation = new LinearFederation({ isSecure });
    const [others, lost] = [federation.hospitals.slice(0, 3), federation.hospital(3)];
    for (let sum = 0; sum < 3; sum++) await federation.answer();
    await federation.answer(others);
    if (what === 'leaves') federation.send(lost, leave(lost));
    else if (what === 'stays away') for (const waitMs of [startMs + 1, 0]) federation.wait(waitMs);
    else {
      lost.train = lost.train.slice(1);
      federation.join(lost);
      await federation.answer();
    }
    expect(federation.events).toContainEqual({ kind: 'linear-stage-abandoned', round: 1, missing: ['h3'] });
    await federation.answer(others);
    federation.wait(stepDeadlineMs + 1);
    await federation.answer(others);
    expect(federation.coordinator.status()).toContain('the linear stage was abandoned');
    expect(federation.coordinator.status()).not.toContain('restarted');
    await federation.finish(others);
    expect(new Set(federation.trainingSums)).toEqual(new Set([4]));
    expect(isComplete(federation)).toEqual([false, false]);
  });

  it('ends without a model and takes no step if a hospital leaves while a linear extractor is fitted', async () => {
    const federation = new LinearFederation({ isSecure, words: true, rounds: 1, isOfForm: true });
    const [others, lost] = [federation.hospitals.slice(0, 3), federation.hospital(3)];
    await federation.answer();
    federation.send(lost, leave(lost));
    expect(others.flatMap(({ inbox }) => inbox.map(({ message }) => message.kind))).not.toContain('step');
    expect(federation.coordinator.state.round).toBe(2);
    expect(isComplete(federation)).toEqual([false]);
    expect(() => federation.restartServer()).not.toThrow();
  });

  it('compares the models on secret halves of the validation rows once a hospital is missing', async () => {
    const federation = new LinearFederation({ isSecure });
    const others = federation.hospitals.slice(0, 3);
    await federation.answerUntil(() => federation.stage === 'choosing');
    await federation.answer(others);
    federation.wait(stepDeadlineMs + 1);
    await federation.finish(others);
    const halves = others.map(({ takes }) => expectDefined(takes.at(-1), 'half'));
    expect(new Set(halves.map(String)).size).toBe(3);
    for (const half of halves) expect(half.filter(Boolean).length).toBeLessThan(20);
    expect(isComplete(federation)).toEqual([true, true]);
  });
});

it.each([0, 1, 3, 10, 20, 25, 30, 35])(
  'finishes with a valid model if one hospital sends random values from its sum %i on',
  async (first) => {
    const federation = new LinearFederation();
    const [hostile, random] = [federation.hospital(3), createRandom(first, 'hostile')];
    const honestly = hostile.answer.bind(hostile);
    hostile.answer = async (frame) => {
      const answer = await honestly(frame);
      if (frame.message.kind !== 'linear-question' || hostile.takes.length <= first) return answer;
      const words = expectDefined(wordsIn(answer), 'words').map(() => random.integer(2 ** 32));
      return encodeFrame(decodeFrame(expectDefined(answer, 'answer')).message, new Map([[sumTensor, tensorOf(words)]]));
    };
    await federation.finish();
    expect(federation.published.map((model) => hasOnlyFiniteValues(unpackModel(model, 2).adapter))).toEqual([
      true,
      true,
    ]);
    expect(coordinatorStateSchema.parse(JSON.parse(JSON.stringify(federation.coordinator.state))).round).toBe(3);
  },
);

describe('a hospital', () => {
  it('sends values that look random, and that add up to the counts of all hospitals', async () => {
    const { hospitals } = new LinearFederation({ isSecure: false });
    const sent = await Promise.all(
      hospitals.map(async (one) => expectDefined(wordsIn(await one.answer(one.question)), 'words')),
    );
    for (const words of sent) expect(words.filter((word) => word < 2 ** 16)).toHaveLength(0);
    const total = new Uint32Array(sent[0]?.length ?? 0);
    for (const words of sent) addTo(total, words);
    expect(total[0]).toBe(240);
  });

  it('makes the sum random if the server sent it a different request than the others', async () => {
    const federation = new LinearFederation();
    await federation.answer();
    const total = async (changed: boolean): Promise<number> => {
      let loss = 0;
      for (const hospital of federation.hospitals) {
        const { message, tensors } = hospital.question;
        const other = new Map([...(tensors ?? []), ['labelWeights', { shape: [2], values: Float32Array.of(0, 0) }]]);
        const asked = { message, tensors: changed && hospital.id !== 'h0' ? other : tensors };
        loss = (loss + (wordsIn(await hospital.answer(asked))?.[1] ?? 0)) >>> 0;
      }
      return loss;
    };
    expect(await total(false)).toBeLessThan(400);
    expect(await total(true)).toBeGreaterThan(2 ** 16);
  });

  it('declines sums of its training rows with a second set of hospitals, also after a restart', async () => {
    const federation = new LinearFederation();
    const hospital = federation.hospital(0);
    await hospital.answer(hospital.question);
    federation.join(hospital);
    const { message, tensors } = hospital.question;
    expect(
      wordsIn(await hospital.answer({ message: { ...message, members: message.members.slice(0, 3) }, tensors })),
    ).toBeNull();
    expect(wordsIn(await hospital.answer({ message, tensors }))).not.toBeNull();
  });

  it.each([
    ['too few hospitals', ({ members }) => ({ members: members.slice(0, 2) })],
    [
      'a made-up hospital',
      ({ members }) => ({ members: members.map((one) => (one.id === 'h3' ? { ...one, id: 'h9' } : one)) }),
    ],
    ['word counts that the terms do not have', () => ({ query: { kind: 'buckets', kinds: ['words'] } })],
  ] satisfies [
    string,
    (asked: LinearHospital['question']['message']) => Partial<LinearHospital['question']['message']>,
  ][])('refuses a sum with %s', async (_, change) => {
    const hospital = new LinearFederation().hospital(0);
    const { message, tensors } = hospital.question;
    const answering = hospital.answer({ message: { ...message, ...change(message) }, tensors });
    await expect(answering).rejects.toMatchObject({ code: 'contribution-refused' });
    expect(hospital.takes).toEqual([]);
  });
});

it('takes other rows for a step on key passages, so that two sums cannot isolate the long texts', async () => {
  const federation = new LinearFederation();
  const hospital = federation.hospital(0);
  const steps = () =>
    hospital.inbox.flatMap(({ message }) => (message.kind === 'step' && !message.sum?.isCount ? message : []));
  await federation.answerUntil(() => steps().length > 0);
  const { readsKeyPassages: _, ...step } = expectDefined(steps()[0], 'step');
  expect(hospital.drawFor({ ...step, readsKeyPassages: true })).not.toEqual(hospital.drawFor(step));
  expect(() => hospital.drawFor({ ...step, readsKeyPassages: true, labelOffsets: undefined })).toThrow(
    expect.objectContaining({ code: 'contribution-refused' }),
  );
});
