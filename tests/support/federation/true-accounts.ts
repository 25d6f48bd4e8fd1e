// Checks the account of every party of a running study against the reference model.

import { expect } from 'vitest';
import { sayEnding, sayOwnRows } from '../../../src-enclave/common/i18n/account-messages.ts';
import type {
  AccountState,
  HospitalAccount,
  OfficeAccount,
  StudyAccount,
} from '../../../src-enclave/common/schemas/study/account/account-types.ts';
import { accountOf, actionOf, can, isOver } from '../../../src-enclave/common/schemas/study/account/study-account.ts';
import type { OfficeView } from '../../../src-enclave/common/schemas/study/office.ts';
import type { SteeredStudy } from './steered-study.ts';
import type { RowUse, StudyReference } from './study-reference.ts';

const endStates = { completed: 'finished', cancelled: 'cancelled', office: 'ended-early', departure: 'ended-early' };

const isUsed = ({ isInLinearStage, steps, rounds }: RowUse): boolean => isInLinearStage || steps + rounds > 0;

/** Returns the account as the app would show it a minute from now, if nothing happened until then. */
export function hospitalAccountIn(study: SteeredStudy, hospital: string): HospitalAccount {
  const { progress, failure } = study.at(hospital);
  const hasFailed = failure !== null && progress.standing?.earlyEnd?.cause !== 'cancelled';
  const stopped = hasFailed && { state: 'failed' as const, failure: { code: failure.code, detail: failure.message } };
  return accountOf({ party: 'hospital', terms: study.terms, progress, ...stopped }, Date.now() + 60_000);
}

function expectTrueEnding(account: StudyAccount, { end, published, completed }: StudyReference, planned: number): void {
  if (end === null) return expect(account.ending, 'ending').toBeNull();
  expect(account.ending, 'ending').toMatchObject({ cause: end.cause, round: published });
  expect(account.rounds, 'rounds').toMatchObject({ done: completed, planned });
  if (isOver(account)) expect(account.state, 'state after the end').toBe(endStates[end.cause]);
  if (end.cause !== 'completed') for (const name of end.left) expect(sayEnding(account, 'en').join()).toContain(name);
}

export function expectTrueOfficeAccount(study: SteeredStudy, truth: StudyReference, view: OfficeView): OfficeAccount {
  const account = accountOf({ party: 'office', terms: study.terms, view });
  const { state, cause, rounds, model } = account;
  expectTrueEnding(account, truth, study.terms.recipe.federation.rounds);
  expect(rounds.done, 'completed rounds').toBe(truth.completed);
  if (truth.end === null) {
    const states: AccountState[] = truth.isBlocked ? ['blocked'] : truth.isPaused ? ['paused'] : ['waiting', 'running'];
    expect(states, 'state').toContain(state);
    expect(actionOf(account, 'end'), 'offer to end').toMatchObject({
      result: truth.published || (truth.hasModel ? 'partial' : 'cancel'),
    });
  }
  if (truth.isBlocked) expect(cause).toMatchObject({ shortage: { left: truth.whoIs('left') } });
  if (truth.isBlocked || !truth.isHeld) expect(can(account, 'start'), 'offer to start').toBe(false);
  if (truth.isTraining) expect(can(account, 'deadline'), 'offer of a deadline').toBe(truth.spare > 0);

  const awaited = cause.kind === 'waits' ? cause.hospitals : cause.kind === 'count' ? cause.count.awaited : [];
  const working = truth.whoIs('running').filter((name) => study.at(name).process !== null && !study.at(name).isHeld);
  const blameless = new Set([...working, ...truth.whoIs('left')]);
  expect(
    awaited.filter((name) => blameless.has(name)).map((name) => [name, hospitalAccountIn(study, name).cause]),
    'awaited without reason',
  ).toEqual([]);

  if (truth.end === null || model.participation === null) return account;
  const trainers = study.terms.hospitals.filter((hospital) => isUsed(truth.useOf(hospital)));
  expect(model.participation.hospitals, 'hospitals in the model').toBe(trainers.length);
  return account;
}

/** Checks the account of a hospital that has just heard from the server for the last time, because it has finished or left. */
export function expectFinalAccount(study: SteeredStudy, truth: StudyReference, hospital: string): void {
  const account = hospitalAccountIn(study, hospital);
  const [use, { own, open }] = [truth.useOf(hospital), account.model];
  expectTrueEnding(account, truth, study.terms.recipe.federation.rounds);
  expect((own?.steps ?? 0) + (open?.steps ?? 0), `steps of ${hospital}`).toBe(use.steps);
  if (truth.end !== null) expect({ own, open }, `rows of ${hospital}`).toEqual({ own: use, open: null });
  if (isUsed(use) || !truth.senders.has(hospital))
    expect(sayOwnRows(account, 'en').join().startsWith('No shared model'), `rows of ${hospital}`).toBe(!isUsed(use));
  const { rounds } = study.at(hospital).progress;
  expect(
    rounds.filter(({ round }) => round > truth.published),
    'rounds shown as in progress',
  ).toEqual([]);
}

export function expectTrueHospitalAccount(study: SteeredStudy, truth: StudyReference, hospital: string): void {
  const [account, place] = [hospitalAccountIn(study, hospital), truth.places.get(hospital)];
  const { state, cause, model } = account;
  if (place === 'invited' || place === 'reset') return;
  // A hospital that is not connected may overstate the use of its rows, but never understate it.
  const use = truth.useOf(hospital);
  if (isUsed(use)) expect(model.isUsed, `rows of ${hospital} are used`).toBe(true);
  if (place === 'left') expect(state, `state of ${hospital}`).toBe('left');
  if (place === 'dry') expect(cause.kind, `cause at ${hospital}`).toBe('pad-wanted');
  if (place !== 'running') return;

  if (truth.end !== null) {
    if (study.at(hospital).process !== null)
      return expectTrueEnding(account, truth, study.terms.recipe.federation.rounds);
    expect(isOver(account), `${hospital} has ended with ${study.at(hospital).failure?.message}`).toBe(true);
    return expectFinalAccount(study, truth, hospital);
  }
  expect(account.ending, `ending at ${hospital}`).toBeNull();
  const states: AccountState[] = truth.isBlocked ? ['blocked'] : truth.isPaused ? ['paused'] : ['running'];
  expect(states, `state of ${hospital}, ${JSON.stringify(cause)} ${study.at(hospital).failure?.message}`).toContain(
    state,
  );
  const prevents = truth.isBlocked ? null : truth.spare === 0 ? 'training' : 'none';
  expect(actionOf(account, 'leave'), `warning before ${hospital} leaves`).toEqual({ kind: 'leave', prevents });
}
