// Hospitals behind their disclosure gates, and the project's own coordinator: once honest but crashing, and once with its requests
// repeated, reordered and altered. A kill keeps nothing of a hospital's gate but its journal.

import { describe, expect, it } from 'vitest';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { hasCode } from '../../src-enclave/common/base/failure.ts';
import { createRandom, type Random } from '../../src-enclave/common/base/random.ts';
import { memoryTransport } from '../../src-enclave/security/channel/transport.ts';
import { DisclosureGate } from '../../src-enclave/programs/hospital/disclosure-gate.ts';
import type { StudyResponse } from '../../src-enclave/programs/hospital/response-journal.ts';
import { adapterHash } from '../../src-enclave/federation/shared/adapter-hash.ts';
import { isOfValidation } from '../../src-enclave/federation/participants/linear-participant.ts';
import type { ResponseLimits } from '../../src-enclave/common/schemas/study/response-limits.ts';
import { decodeFrame, encodeFrame, type FederationFrame } from '../../src-enclave/common/wire/federation-messages.ts';
import type { Members } from '../../src-enclave/common/wire/masked-steps.ts';
import { sampleTerms } from '../support/federation/sample-terms.ts';
import { caseCount } from '../support/soak.ts';
import { LinearFederation, LinearHospital, startMs } from './linear-federation.ts';

const rounds = 3;
const seeds = Array.from({ length: caseCount({ usual: 2, soak: 20 }) }, (_, seed) => seed);
const head = { steps: 2, rate: 0.1, penalty: 0.1, tensors: ['weight', 'bias'] };
const linear = { words: false, maxBytes: 2 ** 24 };

function guardedHospital(isSecure: boolean, limits?: ResponseLimits) {
  const terms = sampleTerms({
    hospitals: ['h0', 'h1', 'h2', 'h3'],
    minimumHospitals: 3,
    rounds,
    limits,
    aggregation: { rule: 'mean', ...(isSecure && { secure: true }) },
    steps: { leastRows: 4, passes: 1, fitted: [], rates: {}, restarts: 1, head, linear },
  });
  return class extends LinearHospital {
    readonly #earlier: StudyResponse[] = [];
    #ends = memoryTransport();
    #guarded: Parameters<DisclosureGate['guard']>[0] = this.#ends.client;

    override join(): Uint8Array {
      const earlier = this.#earlier;
      const journal = { earlier, append: (entry: StudyResponse) => Promise.resolve(void earlier.push(entry)) };
      const own = { hospital: this.id, hasNoise: false, rows: 'a file', rowsSha256: '' } as const;
      const gate = new DisclosureGate({ ...own, terms, journal, log: async () => {} });
      this.#ends = memoryTransport();
      this.#guarded = gate.guard(this.#ends.client);
      this.onMemberRows = gate.onMemberRows;
      return super.join();
    }

    override async answer({ message, tensors }: FederationFrame): Promise<Uint8Array | null> {
      await this.#ends.server.send(encodeFrame(message, tensors));
      const response = await super.answer(decodeFrame(await this.#guarded.receive()));
      if (response === null) return null;
      await this.#guarded.send(response);
      return await this.#ends.server.receive();
    }
  };
}

/** Runs a study in which hospitals are killed or late, and the server loses its last steps. Returns the hash of the model. */
async function withFaults(isSecure: boolean, random: Random, hasDropouts: boolean): Promise<string> {
  const federation = new LinearFederation({ isSecure, rounds }, guardedHospital(isSecure));
  let [saved, savedAt, faults] = [federation.coordinator.snapshot(), '', 8];
  while (federation.coordinator.state.round <= rounds) {
    const now = `${federation.coordinator.state.round} ${federation.stage}`;
    if (now !== savedAt) [saved, savedAt] = [federation.coordinator.snapshot(), now];
    const victim = federation.hospital(random.integer(4));
    const fault = random.integer(federation.stage === 'fitting' ? 80 : federation.stage === 'choosing' ? 25 : 6);
    if (fault > 2 || faults-- <= 0) await federation.answer();
    else {
      await federation.answer(federation.hospitals.filter((one) => one !== victim));
      if (fault === 2 && hasDropouts) federation.wait(startMs + 1);
      if (fault === 0 && savedAt === `${federation.coordinator.state.round} ${federation.stage}`)
        federation.restartServer(saved);
      else federation.join(victim);
    }
  }
  return federation.coordinator.state.adapterHash;
}

/** Returns the requests that an honest server sends to the first hospital, each with all of its tensors. */
async function honestRequests(isSecure: boolean): Promise<readonly FederationFrame[]> {
  const federation = new LinearFederation({ isSecure, rounds });
  const requests: FederationFrame[] = [];
  while (federation.coordinator.state.round <= rounds) {
    for (const { message, tensors } of federation.hospital(0).inbox) {
      if (message.kind === 'step') requests.push({ message, tensors });
      if (message.kind !== 'linear-question') continue;
      const before = requests.findLast((one) => one.message.kind === message.kind)?.tensors ?? [];
      const all = [...[...before].filter(([name]) => message.repeated.includes(name)), ...(tensors ?? [])];
      requests.push({ message: { ...message, repeated: [] }, tensors: new Map(all) });
    }
    await federation.answer();
  }
  return requests;
}

function altered({ message, tensors }: FederationFrame, random: Random): FederationFrame {
  const [change, factor] = [random.integer(6), 1 + (1 + random.integer(50)) / 64];
  if (change === 0 && 'round' in message) return { message: { ...message, round: 1 + random.integer(5) }, tensors };
  if (change < 4 && message.kind === 'step') {
    const { labelOffsets: _offsets, readsKeyPassages: _passages, ...plain } = message;
    const place = random.integer(change === 1 ? 4 : 30);
    const asked = change === 1 ? { ...plain, round: 1, isHeadOnly: true as const } : message;
    return { message: { ...asked, part: place, step: place + 1 }, tensors };
  }
  const scaled = Array.from(tensors ?? [], ([name, { shape, values }]) => {
    return [name, { shape, values: values.map((value) => value * factor) }] as const;
  });
  return { message, tensors: new Map(scaled) };
}

/** Describes a request without the gate's code. `time` orders the requests as an honest server sends them. */
function summaryOf({ message, tensors }: FederationFrame) {
  const model = adapterHash(tensors ?? new Map());
  if (message.kind === 'step') {
    const { round, step, part, isHeadOnly } = message;
    const time = 1000 * round + (isHeadOnly ? 100 : 200) + (message.sum ? part : step - 1);
    return { round, time, stage: isHeadOnly ? 'head' : 'step', id: [time, step, part, model].join() };
  }
  if (message.kind !== 'linear-question') throw new TypeError(message.kind);
  const { round, query } = message;
  const [stage, time] = isOfValidation(query) ? ['choice', 1000 * round + 900] : ['fit', 1000 * round];
  return { round, time, stage, id: JSON.stringify([round, query, model]) };
}

/** Returns the different requests that a hospital responded to with values, and how many it refused. It is restarted after each refusal. */
async function underAttack(hospital: LinearHospital, honest: readonly FederationFrame[], random: Random) {
  const answered = new Map<string, ReturnType<typeof summaryOf>>();
  let [joined, refusals] = [decodeFrame(hospital.join()).message, 0];
  const withKey = (members: Members, key: 'member' | 'linear'): Members =>
    members.map((one) => (one.id === hospital.id && joined.kind === 'join' ? { ...one, ...joined[key] } : one));
  const steps = honest.filter(({ message }) => message.kind === 'step');
  for (const [at, request] of honest.entries()) {
    const pool = at > 20 && random.integer(8) === 0 ? steps : honest.slice(Math.max(0, at - 30), at + 2);
    const extra = Array.from({ length: random.integer(request.message.kind === 'step' ? 12 : 3) }, () => {
      const picked = random.integer(2) === 0 ? request : expectDefined(pool[random.integer(pool.length)], 'request');
      return random.integer(4) === 0 ? picked : altered(picked, random);
    });
    for (const frame of [request, ...extra]) {
      const message = structuredClone(frame.message);
      if (message.kind === 'linear-question') message.members = withKey(message.members, 'linear');
      if (message.kind === 'step' && message.sum) message.sum.members = withKey(message.sum.members, 'member');
      const response = await hospital.answer({ ...frame, message }).catch((error: unknown) => {
        if (hasCode(error, 'contribution-refused')) return null;
        throw error;
      });
      if (response === null) refusals++;
      else answered.set(summaryOf(frame).id, summaryOf(frame));
      if (response === null || random.integer(20) === 0) joined = decodeFrame(hospital.join()).message;
    }
  }
  return { answered: [...answered.values()], refusals };
}

const limits = {
  gradients: 6,
  gradientsPerThousandRows: 0,
  linearSums: 30,
  validationSums: 12,
  repeats: 1,
  rollbacks: 3,
};

/** Returns the names of the terms' rules that these responses break. */
function brokenRules(answered: readonly ReturnType<typeof summaryOf>[]): readonly string[] {
  const of = (stage: string) => answered.filter((one) => one.stage === stage);
  const mostAtOnce = (stage: string): number =>
    Math.max(0, ...Array.from(Map.groupBy(of(stage), ({ time }) => time).values(), ({ length }) => length));
  const rules = {
    rounds: answered.every(({ round, stage }) => round <= (stage === 'fit' || stage === 'head' ? 1 : rounds)),
    linearSums: of('fit').length <= limits.linearSums,
    linearFirst: answered.slice(of('fit').length).every(({ stage }) => stage !== 'fit'),
    headSteps: of('head').every(({ time }) => time % 100 < head.steps),
    headOnlyIfAbandoned: of('head').length === 0 || of('step').length + of('choice').length === 0,
    gradients: of('step').length <= limits.gradients,
    repeats: Math.max(mostAtOnce('step'), mostAtOnce('head')) <= 1 + limits.repeats,
    validationSums: mostAtOnce('choice') <= limits.validationSums,
    rollbacks: answered.filter(({ time }, at) => time < (answered[at - 1]?.time ?? 0)).length <= limits.rollbacks,
  };
  return Object.entries(rules).flatMap(([name, holds]) => (holds ? [] : name));
}

describe.each([true, false])('with secure aggregation: %s', (isSecure) => {
  const setting = { isSecure, words: false, rounds, isOfForm: false };

  it('kills and lost steps give the same model as an uninterrupted run, and dropouts cause no refusal', async () => {
    const undisturbed = await new LinearFederation(setting).finish();
    for (const seed of seeds) {
      const hasDropouts = seed % 2 === 1;
      const model = await withFaults(isSecure, createRandom(seed, 'faults'), hasDropouts);
      expect(hasDropouts || model === undisturbed, `seed ${seed}`).toBe(true);
    }
  });

  it('no hospital responds beyond its terms, whatever the server repeats, reorders or alters', async () => {
    const [honest, Guarded] = [await honestRequests(isSecure), guardedHospital(isSecure, limits)];
    const brokenWithoutGate = new Set<string>();
    for (const seed of seeds) {
      const { answered, refusals } = await underAttack(new Guarded(0, setting), honest, createRandom(seed, 'lies'));
      expect(brokenRules(answered), `seed ${seed}`).toEqual([]);
      expect(Math.min(answered.length, refusals)).toBeGreaterThan(5);
      const unguarded = await underAttack(new LinearHospital(0, setting), honest, createRandom(seed, 'lies'));
      for (const rule of brokenRules(unguarded.answered)) brokenWithoutGate.add(rule);
    }
    expect(brokenWithoutGate.size, [...brokenWithoutGate].join()).toBe(9);
  });
});
