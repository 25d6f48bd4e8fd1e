// Draws what can happen to a study, and does it to the real parties on a tiny model. After each event, every party's account must agree with
// a reference model. Afterwards, the actions that the accounts offer must bring the study to an end. A seed fixes the study and the draws.

import { expect, it, onTestFailed, vi } from 'vitest';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { createRandom, type Random } from '../../src-enclave/common/base/random.ts';
import type { OfficeAccount } from '../../src-enclave/common/schemas/study/account/account-types.ts';
import { actionOf, can, isOver } from '../../src-enclave/common/schemas/study/account/study-account.ts';
import { resultsWaitSeconds } from '../../src-enclave/common/schemas/study/count-terms.ts';
import { SteeredStudy } from '../support/federation/steered-study.ts';
import { StudyReference } from '../support/federation/study-reference.ts';
import {
  expectFinalAccount,
  expectTrueHospitalAccount,
  expectTrueOfficeAccount,
  hospitalAccountIn,
} from '../support/federation/true-accounts.ts';
import { caseCount, isSoak } from '../support/soak.ts';

const deadlineSeconds = 3600;
const maxEvents = 14;
const patienceMs = 90_000;

const ways = [
  '--mode steps --secure-aggregation --epsilon 3 --rounds 2 --epochs 1',
  '--mode steps --secure-aggregation --rounds 3 --epochs 1',
  '--mode steps --secure-aggregation --rounds 1 --epochs 1',
  '--mode rounds --no-secure-aggregation --rounds 3 --epochs 1',
];

const pick = <T>(random: Random, values: readonly T[]): T =>
  expectDefined(values[random.integer(values.length)], 'draw');

function drawFlags(random: Random): string {
  const hospitals = pick(random, ['ash,birch,cedar', 'ash,birch,cedar', 'ash,birch,cedar,elm']);
  const options = ['--feasibility', '--closed', '--channel pad'].filter(() => random.uniform() < 0.35);
  const terms = `--hospitals ${hospitals} --minimum 3 --results pooled --deadline ${deadlineSeconds}`;
  return [terms, pick(random, ways), ...options].join(' ');
}

async function expectNoEffect(order: Promise<unknown>): Promise<void> {
  await expect(order).rejects.toThrow(/a deadline has no effect/);
}

type Event = { readonly name: string; readonly weight: number; readonly happen: () => Promise<unknown> };

/** The users of a study: they act on the real parties, and tell the reference model what they have done. */
class Users {
  readonly #study: SteeredStudy;
  readonly #random: Random;
  readonly truth: StudyReference;

  constructor(study: SteeredStudy, random: Random) {
    this.#study = study;
    this.#random = random;
    this.truth = new StudyReference(study.terms);
    study.onMessage = (message) => this.truth.hear(message);
  }

  /** Waits until the study has settled and all accounts are true, and returns the office's. */
  async expectTrueAccounts(): Promise<OfficeAccount> {
    const [study, { truth }] = [this.#study, this];
    const check = async (): Promise<OfficeAccount> => {
      if (!truth.isTraining) study.allow(truth.end === null ? 1 : Infinity);
      await study.settle();
      const account = expectTrueOfficeAccount(study, truth, await study.office());
      for (const hospital of study.terms.hospitals) expectTrueHospitalAccount(study, truth, hospital);
      return account;
    };
    const account = await vi.waitFor(check, { timeout: patienceMs, interval: 300 });
    study.allow(0);
    return account;
  }

  /** Returns the events that can happen now. The office does only what its account offers. */
  possibleEvents(office: OfficeAccount): readonly Event[] {
    const { truth } = this;
    const event = (name: string, weight: number, happen: Event['happen']): Event => ({ name, weight, happen });
    const each = (name: string, weight: number, hospitals: readonly string[], act: (one: string) => Promise<void>) =>
      hospitals.map((one) => event(`${one} ${name}`, weight / hospitals.length, async () => await act(one)));
    const offered = (kind: 'reset' | 'without') => [...truth.places.keys()].filter((one) => can(office, kind, one));
    const [running, messages] = [truth.whoIs('running'), 1 + this.#random.integer(8)];
    const isKnown = !truth.mayHaveLostSteps;
    const mayTrain = truth.isTraining && running.length >= 3;
    return [
      ...each('joins', 30, truth.whoIs('invited'), (one) => this.start(one)),
      ...each('returns', 8, truth.whoIs('stopped', 'dry', 'reset'), (one) => this.start(one)),
      ...each('stops', 2, running, (one) => this.#stop(one)),
      ...each('leaves', isKnown ? 4 : 0, truth.whoIs('running', 'stopped'), (one) => this.#leave(one)),
      ...each('uses up its book', this.#study.terms.channel === 'pad' ? 3 : 0, running, (one) => this.#useUpBook(one)),
      ...each('is reset', truth.isBlocked ? 6 : 1, offered('reset'), (one) => this.#reset(one)),
      ...each('is skipped', 1, offered('without'), (one) => this.skip(one)),
      event(`training goes on for ${messages} messages`, mayTrain ? 14 : 0, () => this.#train(messages)),
      event('the office starts training', can(office, 'start') ? 8 : 0, () => this.resume()),
      event('the office pauses', can(office, 'pause') ? 2 : 0, () => this.#pause()),
      event('the office resumes', can(office, 'resume') ? 6 : 0, () => this.resume()),
      event('the office ends the study', can(office, 'end') && isKnown ? 0.5 : 0, () => this.end()),
      event('the office sets a deadline', truth.isTraining ? 1 : 0, () => this.#setDeadline(office)),
      event('the deadline passes', mayTrain ? 1 : 0, () => this.#passDeadline()),
      event('the server restarts', 2, () => this.#restartServer()),
    ].filter(({ weight }) => weight > 0);
  }

  async start(hospital: string): Promise<void> {
    await this.#study.stop(hospital);
    await this.#study.supplyPads(hospital);
    // A new computer gets the members' secret from another hospital, which cannot send it while it waits at the gate.
    if (this.truth.places.get(hospital) === 'reset') this.#study.allow(1);
    this.truth.places.set(hospital, 'running');
    await this.#study.start(hospital);
  }

  async skip(hospital: string): Promise<void> {
    await this.#study.office({ kind: 'without', hospital });
  }

  async resume(): Promise<void> {
    this.truth.isHeld = this.truth.isPaused = false;
    await this.#study.office({ kind: 'resume' });
  }

  async end(): Promise<void> {
    this.truth.endByOffice();
    await this.#study.office({ kind: 'end' });
    await this.#retryWhereOffered();
  }

  async #stop(hospital: string): Promise<void> {
    await this.#study.stop(hospital);
    this.truth.places.set(hospital, 'stopped');
  }

  async #leave(hospital: string): Promise<void> {
    await this.#study.supplyPads(hospital);
    await this.#study.leave(hospital);
    expectFinalAccount(this.#study, this.truth, hospital);
  }

  /** Each connection uses a part of the book. */
  async #useUpBook(hospital: string): Promise<void> {
    const study = this.#study;
    for (let connections = 0; hospitalAccountIn(study, hospital).cause.kind !== 'pad-wanted'; connections++) {
      if (connections === 20) throw new Error('The book is never used up.');
      await study.stop(hospital);
      await study.start(hospital);
      await study.settle();
    }
    this.truth.places.set(hospital, 'dry');
  }

  /** The hospital later opens the new invitation, on its old computer or on a new one. */
  async #reset(hospital: string): Promise<void> {
    const [study, { truth }] = [this.#study, this];
    await study.stop(hospital);
    truth.places.set(hospital, 'reset');
    await study.office({ kind: 'free', hospital });
    if (this.#random.uniform() < 0.5) study.replaceComputer(hospital);
    await this.#retryWhereOffered();
  }

  /** The hospitals that stopped because too few remained are not connected, and are offered to try again. */
  async #retryWhereOffered(): Promise<void> {
    for (const hospital of this.truth.whoIs('running'))
      if (can(hospitalAccountIn(this.#study, hospital), 'retry')) await this.start(hospital);
  }

  async #train(messages: number): Promise<void> {
    this.#study.allow(messages);
    await this.#study.settle();
  }

  async #pause(): Promise<void> {
    await this.#study.office({ kind: 'pause' });
    this.truth.isPaused = true;
  }

  /** A deadline that is not offered must be refused, because it would have no effect. */
  async #setDeadline(office: OfficeAccount): Promise<void> {
    const order = this.#study.office({ kind: 'wait', until: new Date(this.#study.serverNowMs).toISOString() });
    await (can(office, 'deadline') ? order : expectNoEffect(order));
  }

  async #passDeadline(): Promise<void> {
    this.#study.skipTime(deadlineSeconds + 1);
    await this.#train(1);
  }

  async #restartServer(): Promise<void> {
    const [study, running] = [this.#study, this.truth.whoIs('running')];
    for (const hospital of running) await study.supplyPads(hospital);
    this.truth.restartServer();
    study.restartServer();
    // A hospital at the gate cannot notice that its connection is gone, so it restarts too.
    for (const hospital of running) if (study.at(hospital).isHeld) await this.start(hospital);
  }
}

/** Ends the study with the office's actions alone, as if no missing hospital ever returned. */
async function endWithoutHelp(study: SteeredStudy, users: Users, office: OfficeAccount): Promise<void> {
  const skipping = actionOf(office, 'without');
  if (can(office, 'end')) await users.end();
  else if (skipping?.kind === 'without') for (const hospital of skipping.hospitals) await users.skip(hospital);
  else if (!can(office, 'deadline')) throw new Error(`No action leads on from ${JSON.stringify(office.cause)}.`);
  if (!can(office, 'end')) study.skipTime(resultsWaitSeconds + 1);
}

/** Brings every missing hospital back, and takes the step that the office's account asks for. */
async function carryOn(study: SteeredStudy, users: Users, office: OfficeAccount): Promise<void> {
  if (office.state === 'blocked') return await users.end();
  for (const hospital of users.truth.whoIs('invited', 'stopped', 'dry', 'reset')) await users.start(hospital);
  if (office.next === 'start' || office.next === 'resumeAll') await users.resume();
  study.isGateOpen = true;
}

/** The seeds that CI runs were chosen to cover every kind of event, and each way in which a study can end. */
const usualSeeds = [5, 7, 12, 13, 21, 23, 26, 27];
const seeds = isSoak ? Array.from({ length: caseCount({ usual: 30, soak: 400 }) }, (_, at) => at + 1) : usualSeeds;

it.each(seeds)('every party’s account is true, and an offered action ends the study (seed %i)', async (seed) => {
  const random = createRandom(seed, 'study account');
  const history = [drawFlags(random)];
  const study = await SteeredStudy.create(history.join());
  const users = new Users(study, random);
  onTestFailed(({ task }) => {
    for (const error of task.result?.errors ?? []) error.message += `\nafter: ${history.join('; ')}`;
  });

  let office = await users.expectTrueAccounts();
  for (let left = maxEvents - random.integer(6); left > 0 && !isOver(office); left--) {
    const events = users.possibleEvents(office);
    let point = random.uniform() * events.reduce((sum, { weight }) => sum + weight, 0);
    const { name, happen } = expectDefined(
      events.find(({ weight }) => (point -= weight) < 0),
      'event',
    );
    history.push(name);
    await happen();
    office = await users.expectTrueAccounts();
  }

  const finish = random.uniform() < 0.5 && !users.truth.mayHaveLostSteps ? endWithoutHelp : carryOn;
  history.push(finish.name);
  const deadlineMs = Date.now() + 2 * patienceMs;
  while (!isOver(office)) {
    expect(Date.now(), `the study is stuck at ${JSON.stringify(office.cause)}`).toBeLessThan(deadlineMs);
    await finish(study, users, office);
    office = await users.expectTrueAccounts();
  }

  // Every hospital that has not left learns how the study ended, however late it returns.
  history.push('everybody returns');
  for (const hospital of users.truth.whoIs('stopped', 'dry', 'reset')) await users.start(hospital);
  await vi.waitFor(
    () => expect(users.truth.whoIs('running').filter((hospital) => study.at(hospital).process !== null)).toEqual([]),
    { timeout: patienceMs },
  );
  await users.expectTrueAccounts();
});
