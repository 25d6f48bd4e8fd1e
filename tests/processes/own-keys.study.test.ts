// Whole studies in which the hospitals make their own keys: against a study office that plays the other hospitals, and with a hospital that
// joins late.

import { expect, it, onTestFinished, vi } from 'vitest';
import { systemClock } from '../../src-enclave/common/base/clock.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { describeHospitalEvent } from '../../src-enclave/programs/cli/study/join-command.ts';
import { CutFolder } from '../../src-enclave/programs/hospital/cut-folder.ts';
import { membersCode } from '../../src-enclave/common/schemas/study/key-code.ts';
import { keyMessageIn } from '../../src-enclave/common/wire/key-messages.ts';
import { OwnKeys } from '../../src-enclave/security/secagg/own-keys.ts';
import { acting, openRecordedStudy, recordStudy } from '../support/federation/recorded-study.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { wardNotes } from '../support/ward-notes.ts';

const three = '--hospitals ash,birch,cedar --max-tokens 16';
const rounds = '--together rounds --rounds 1 --learning-rate 0.01';
const studyOf = (flags: string) => ({
  folder: temporaryFolder(),
  flags: `${three} ${flags}`,
  rowsOf: (name: string) => wardNotes(name, 40),
});

/** Opens a study in which birch and cedar have started. `ash` holds changes to that hospital's job. */
async function withOthers(flags: string, ash: { membersCode?: string | undefined } = {}, clock = systemClock) {
  const study = await openRecordedStudy({ ...studyOf(flags), ash, clock, isReal: /--unattested|--flower/.test(flags) });
  const others = Promise.allSettled(['birch', 'cedar'].map(study.join));
  onTestFinished(async () => {
    study.stop.abort();
    await others;
  });
  const sentByAsh = () => study.sent.flatMap(({ hospital, frame }) => (hospital === 'ash' ? [frame] : []));
  return { ...study, others, sentByAsh };
}

it('an office posing as the server and the other hospitals gets only a public key from a hospital by default', async () => {
  const ash: { membersCode?: string | undefined } = {};
  const study = await withOthers('--unattested --adapter head --feasibility --results pooled', ash);
  // The real hospitals either have no code, or have one over other keys.
  for (ash.membersCode of [undefined, membersCode('', ['the real keys'])])
    await expect(study.join('ash')).rejects.toMatchObject({ code: 'members-not-confirmed' });
  expect(study.sentByAsh().map((frame) => keyMessageIn(frame)?.kind)).toEqual(['own-key', 'own-key']);
});

it('a hospital that pins the others’ code finishes, and one that trusts the office is told what that means', async () => {
  const ash = { membersCode: 'ask' };
  const study = await withOthers(`--unattested ${rounds}`, ash);
  const refusal = await study.join('ash').then(() => '', String);
  ash.membersCode = /(?:\d{5} ){11}\d{5}/.exec(refusal)?.[0] ?? '';
  const [, { events }] = await study.join('ash');
  expect(events.findLast(({ kind }) => kind === 'members')).toMatchObject({ state: 'confirmed' });
  const [birch] = await study.others;
  const told = birch?.status === 'fulfilled' ? birch.value[1].events.map((event) => describeHospitalEvent(event)) : [];
  expect(told.join('\n')).toMatch(new RegExp(`${ash.membersCode}.*is trusting the study office`));
});

it('a hospital that already contributes on trust, as under release 0.5.0, resumes without an answer', async () => {
  const ash: { membersCode?: string | undefined } = { membersCode: 'trust' };
  const study = await withOthers(`--unattested ${rounds}`, ash);
  await study.join('ash');
  ash.membersCode = undefined;
  const [, { events }] = await study.join('ash');
  expect(events.at(-1)).toMatchObject({ kind: 'finished' });
});

it('a hospital on Flower stops until it has an answer about the code', async () => {
  const ash: { membersCode?: string | undefined } = { membersCode: undefined };
  const study = await withOthers('--flower app.fab --secure-aggregation --adapter head', ash);
  await expect(study.join('ash')).rejects.toThrow(/contributes nothing until/);
  const afterEnrolment = study.sentByAsh().slice(1);
  expect(afterEnrolment.map((frame) => keyMessageIn(frame)?.kind)).toEqual(['own-key']);
  ash.membersCode = 'trust';
  const [, { events }] = await study.join('ash');
  expect(events.at(-1)).toMatchObject({ kind: 'finished' });
});

it.each([
  ['steps', '--together steps --rounds 1 --learning-rate 0.01'],
  ['the linear stage', '--together steps --adapter head'],
  ['rounds', rounds],
  ['counts', `${rounds} --feasibility`],
])('in %s, a hospital contributes to no sum in which a key does not belong to its member', async (sum, flags) => {
  // oxlint-disable-next-line typescript/unbound-method -- It is called with the object that its replacement was called on.
  const { credentials } = OwnKeys.prototype;
  // Birch knows the hospitals' secret, but signs with a key that the code does not cover.
  const spy = vi.spyOn(OwnKeys.prototype, 'credentials').mockImplementation(function (this: OwnKeys, ...given) {
    const real = credentials.apply(this, given);
    const membership = { ...real.membership, own: Buffer.alloc(32, 1).toString('base64') };
    return acting.getStore() === 'birch' ? { ...real, membership } : real;
  });
  onTestFinished(() => spy.mockRestore());
  const study = await withOthers(`--secure-aggregation ${flags}`);
  const ended = study.join('ash').then(() => '', String);
  // A hospital withholds its counts instead of stopping.
  const hasWithheld = () => study.sentByAsh().some((frame) => Buffer.from(frame).includes('"gives":"none"'));
  await expect
    .poll(async () => (sum === 'counts' ? hasWithheld() : (await ended).includes('not belong to')))
    .toBe(true);
  expect(study.sentByAsh().filter((frame) => Buffer.from(frame).includes('"shape"'))).toEqual([]);
  study.stop.abort();
  await ended;
});

it('validators have a code of their own, and their results are added up', async () => {
  const { hospitals } = await recordStudy(studyOf(`--secure-aggregation ${rounds} --validators elm,fir`));
  const last = (hospital: string, wanted: string) =>
    expectDefined(hospitals.get(hospital), hospital).events.findLast(({ kind }) => kind === wanted);
  expect(last('elm', 'members')).toMatchObject({ members: [{ hospital: 'elm' }, { hospital: 'fir' }] });
  expect(last('fir', 'members')).toEqual(last('elm', 'members'));
  for (const hospital of ['ash', 'elm']) expect(last(hospital, 'count')).toMatchObject({ count: { state: 'done' } });
});

it('a study finishes without a hospital that stays away, which can still fetch the model', async () => {
  const flags = `--secure-aggregation ${rounds} --hospitals ash,birch,cedar,elm --deadline 3`;
  let nowMs = Date.now();
  const study = await withOthers(flags, {}, { ...systemClock, now: () => nowMs });
  const finished = Promise.all([study.join('ash'), study.others]);
  // The deadline passes only once the three have trained, however long that takes.
  await expect.poll(() => study.sent.filter(({ frame }) => Buffer.from(frame).includes('"trained"'))).toHaveLength(3);
  nowMs += 3_600_000;
  const [[, ash]] = await finished;
  const [, elm] = await study.join('elm');
  expect(ash.events.find(({ kind }) => kind === 'members')).toMatchObject({ awaited: ['elm'] });
  expect(elm.events.at(-1)).toEqual({
    ...ash.events.at(-1),
    kind: 'finished',
    folder: expect.any(String) as unknown,
    participation: expect.objectContaining({ hospitals: 3, ownRounds: [] }) as unknown,
  });
});

it('a late hospital of a split study gets the secret while the others compute their hidden states', async () => {
  let finishComputing = (): void => undefined;
  const computed = new Promise<void>((resolve) => {
    finishComputing = resolve;
  });
  const open = CutFolder.open.bind(CutFolder);
  const computing = vi.spyOn(CutFolder, 'open').mockImplementation(async (...given) => {
    await computed;
    return await open(...given);
  });
  onTestFinished(() => computing.mockRestore());
  const study = await withOthers('--cut 1 --rounds 1 --learning-rate 0.01 --results pooled');
  onTestFinished(() => finishComputing());
  await expect.poll(() => computing.mock.calls).toHaveLength(2);
  const late = study.join('ash');
  await expect.poll(() => computing.mock.calls).toHaveLength(3);
  finishComputing();
  const [, { events }] = await late;
  expect(events.findLast(({ kind }) => kind === 'count')).toMatchObject({ count: { state: 'done' } });
});
