// Runs a synchronous study with secure aggregation in which something happens to the hospital `elm`. It works out from the frames on the
// wire who was in which sum, and checks that everything people are told agrees with that.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { expect, onTestFinished, vi } from 'vitest';
import { systemClock } from '../../../src-enclave/common/base/clock.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { TransferTransport } from '../../../src-enclave/security/channel/transfers.ts';
import { describeRowsUsed } from '../../../src-enclave/programs/cli/study/describe-rows-used.ts';
import { notifyLeaving } from '../../../src-enclave/programs/hospital/hospital-leaving.ts';
import { sumId } from '../../../src-enclave/federation/participants/secure-fedsgd-participant.ts';
import { leavingJobSchema } from '../../../src-enclave/common/schemas/study/hospital-job.ts';
import { rowsUsed } from '../../../src-enclave/common/schemas/study/rows-used.ts';
import { termRows } from '../../../src-enclave/common/schemas/study/term-rows.ts';
import {
  federationMessageSchema,
  type FederationMessage,
} from '../../../src-enclave/common/wire/federation-messages.ts';
import { readFrameHeader } from '../../../src-enclave/common/wire/tensor-frame.ts';
import { renderMessage } from '../../../src-enclave/common/i18n/sentence.ts';
import { StudyNews } from '../../../src-enclave/reports/describe-office.ts';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import { fakeContext } from '../../programs/cli/support/fake-context.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { acting, openRecordedStudy } from './recorded-study.ts';

/** After `off`, elm returns at once, after `changes` with fewer patients, and after `away` only when training has ended. */
type LifeEvent =
  | 'nothing'
  | 'swapped'
  | 'slow'
  | `${'off' | 'leaves' | 'changes'}-linear`
  | `${'off' | 'away' | 'leaves'}-steps`;

const deadlineSeconds = 60;

function rowsFor(hospital: string, people: number, isSwapped: boolean): string {
  const rows = Array.from({ length: people }, (_, at) => {
    const isNorth = at % 2 === 0;
    return `${hospital}${at},${isNorth ? 'fever and cough' : 'pain in the knee'} day ${at},${isNorth === isSwapped ? 'south' : 'north'}`;
  });
  return ['patient,note,ward', ...rows].join('\n');
}

const namesIn = (members: readonly { readonly id: string }[] = []): string[] => members.map(({ id }) => id);

/** Records the messages of both directions, and makes elm late or crashes it. Deadlines pass by moving the clock. */
function interfere(event: LifeEvent, signal: AbortSignal): readonly FederationMessage[] {
  const wire: FederationMessage[] = [];
  // oxlint-disable-next-line typescript/unbound-method -- It is the recording spy, whose implementation is called on its object.
  const spy = vi.mocked(TransferTransport.prototype.send);
  const send = expectDefined(spy.getMockImplementation(), 'recorder');
  let [skippedMs, answers, awaitsElm] = [0, 0, ''];
  const clock = vi.spyOn(systemClock, 'now').mockImplementation(() => Date.now() + skippedMs);
  onTestFinished(() => clock.mockRestore());
  const fatal = event.endsWith('-linear') ? 'linear-answer' : event.endsWith('-steps') ? 'masked-gradient' : null;
  const isAwaited = (sum: string): boolean => awaitsElm === sum;
  spy.mockImplementation(async function (this: TransferTransport, frame, use) {
    const message = federationMessageSchema.safeParse(readFrameHeader(frame)?.message).data;
    if (message?.kind === 'step' && message.sum && sumId({ ...message, sum: message.sum }) !== awaitsElm) {
      awaitsElm = namesIn(message.sum.members).includes('elm') ? sumId({ ...message, sum: message.sum }) : '';
      if (awaitsElm !== '' && (event === 'slow' || (event === 'away-steps' && answers > 0)))
        skippedMs += 1000 * deadlineSeconds + 1;
    }
    if (acting.getStore() === 'elm') {
      if (message?.kind === fatal && ++answers === 2) throw new TypeError('power cut');
      if (event === 'slow' && message?.kind === 'masked-gradient')
        while (isAwaited(message.sum)) await pause(5, null, { signal });
    }
    if (message) wire.push(message);
    await send.call(this, frame, use);
  });
  return wire;
}

/** Returns the members of each sum that went into a published model. */
function sumsOn(wire: readonly FederationMessage[]) {
  const answered = new Set(
    wire.flatMap((one) =>
      one.kind === 'linear-answer' || one.kind === 'masked-gradient' ? `${one.sum} ${one.participant}` : [],
    ),
  );
  const rounds = Math.max(...wire.map((one) => (one.kind === 'publish' ? one.round : 0)));
  const [linear, steps, selection] = [0, 1, 2].map(() => new Map<string, string[]>());
  for (const one of wire) {
    // A step that is requested again replaces the earlier request.
    if (one.kind === 'step' && !one.sum?.isCount && one.round <= rounds)
      steps?.set(`${one.round} ${one.step}`, namesIn(one.sum?.members));
    if (one.kind === 'linear-question' && one.members.every(({ id }) => answered.has(`${one.sum} ${id}`)))
      (steps?.size === 0 ? linear : selection)?.set(one.sum, namesIn(one.members));
  }
  // Only steps that follow a fitted linear stage carry its label offsets.
  const isAbandoned = wire.some((one) => one.kind === 'step' && one.labelOffsets === undefined);
  const all = (sums?: Map<string, string[]>): string[][] => [...(sums?.values() ?? [])];
  return { rounds, isAbandoned, linear: isAbandoned ? [] : all(linear), steps: all(steps), selection: all(selection) };
}

async function play(event: LifeEvent, others: readonly string[], flags: string) {
  const folder = temporaryFolder();
  let people = 40;
  const study = await openRecordedStudy({
    folder,
    flags: `--hospitals ${others.join()},elm --together steps --secure-aggregation --rounds 3 --epochs 1 --deadline ${deadlineSeconds}${flags}`,
    rowsOf: (name) => rowsFor(name, name === 'elm' ? people : 40, name === 'elm' && event === 'swapped'),
    split: { train: 0.6, validation: 0.2, test: 0.2 },
    confirmsLabels: true,
  });
  const { signal } = study.stop;
  const wire = interfere(event, signal);
  const staying = Promise.all(others.map(study.join));
  const elm = async () => {
    if (event.includes('-')) await expect(study.join('elm')).rejects.toThrow('power cut');
    if (event === 'changes-linear') people -= 10;
    if (event === 'away-steps') await staying;
    if (!event.startsWith('leaves')) return [await study.join('elm')];
    const invitation = readFileSync(join(folder, 'study/send/elm.cloister-study'), 'utf8');
    const job = {
      isLeaving: true,
      invitation,
      folder: join(folder, 'elm'),
      officeKey: null,
      padFolder: null,
      reattestEveryMs: 3_600_000,
    };
    const route = { connect: study.connectAs('elm'), emit: () => undefined, log: () => Promise.resolve(), signal };
    await notifyLeaving(leavingJobSchema.parse(job), route);
    return [];
  };
  const [news, ...finished] = await Promise.all([study.follow(), staying, elm()]);
  return { folder, terms: study.terms, news, finished: finished.flat(), sums: sumsOn(wire) };
}

const timesIn = (sums: readonly string[][], name: string): number => sums.filter((sum) => sum.includes(name)).length;
const everyoneIn = (sums: readonly string[][]): string[] => [...new Set(sums.flat())].toSorted();

function whoWasIn(sums: readonly string[][]): string {
  const names = everyoneIn(sums).map((name) =>
    timesIn(sums, name) === sums.length ? name : `${name} in ${timesIn(sums, name)} of ${sums.length}`,
  );
  return `${names.length} hospitals (${names.join(', ')}).`;
}

/** Returns how much of each stage elm was in, so that the caller can check that the event had its effect. */
export async function expectTrueRecord(event: LifeEvent, others = ['ash', 'birch', 'cedar'], flags = '') {
  const { folder, terms, news, finished, sums } = await play(event, others, flags);
  const { linear, steps, selection, isAbandoned, rounds } = sums;
  const read = (file: string): string => readFileSync(join(folder, 'study/results', file), 'utf8');
  const [card, report] = [read(`${terms.isSimulated ? 'SIMULATED-' : ''}final/README.md`), read('report.html')];
  const heard = new StudyNews();
  const live = news.flatMap((one) => (one.kind === 'view' ? heard.since(one.view, 0, terms) : [])).join('\n');
  const followed = fakeContext({ dataRoot: join(folder, 'office'), nowMs: Date.now() });
  expect(await runProgram(['office', 'follow', join(folder, 'study')], followed)).toBe(0);
  const stages = [
    ...(linear.length > 0 ? [`Linear stage: ${whoWasIn(linear)}`] : []),
    ...(steps.length > 0 ? [`Fine-tuning: ${steps.length} steps, ${whoWasIn(steps)}`] : []),
    ...(selection.length > 0 ? [`Model selection: ${whoWasIn(selection)}`] : []),
  ];
  for (const told of [followed.stdout.text, card, report])
    expect(told.match(/(?:Linear stage|Fine-tuning|Model selection): [^.]*\./g)).toEqual(stages);
  for (const told of [live, card, report]) expect(told.includes('abandoned, because elm')).toBe(isAbandoned);

  const trainers = everyoneIn([...linear, ...steps]);
  expect(card).toContain(`trained on data from: ${trainers.join(', ')}.`);
  expect(card.includes('fitted the linear models')).toBe(!isAbandoned);
  expect(report).toContain(`${steps.length > 0 ? 'trained' : 'fitted'} by ${trainers.length} hospitals`);
  expect(/development came from [^.]*elm/.test(report)).toBe(trainers.includes('elm'));
  expect(/regressions? w\w+ fitted/.test(report)).toBe(!isAbandoned);
  // Each hospital has 24 training rows. After an abandoned stage, the server has only a randomised total.
  const totals = `${live}\n${card}`.match(/\d+(?= (?:training )?examples)/g) ?? [];
  expect([...new Set(totals)]).toEqual(isAbandoned ? [] : [String(24 * trainers.length)]);

  const agreed = termRows(terms)
    .map(({ says }) => renderMessage(says))
    .join('\n');
  const stated = /continues without the missing hospitals, if at least (\d+)/.exec(agreed)?.[1];
  const smallest = Math.min(...[...linear, ...steps, ...selection].map(({ length }) => length));
  expect(smallest).toBeGreaterThanOrEqual(Number(stated ?? terms.hospitals.length));
  expect(stated === undefined).toBe(terms.unattested !== undefined);
  if (isAbandoned) expect(agreed).toContain('sums are not repeated');

  for (const [name, { events }] of finished) {
    const summary = describeRowsUsed(terms, rowsUsed(terms, events, false), rounds);
    const shares = [linear, steps, selection].flatMap((all) =>
      all.length === 0 ? [] : `${timesIn(all, name)} of ${all.length}`,
    );
    expect(summary.match(/\d+ of \d+(?= sums| training)/g)).toEqual(shares);
    if (timesIn(steps, name) === 0) expect(summary).toContain(`used in 1 of ${rounds} rounds (linear stage only).`);
  }
  const shareOf = (all: readonly string[][]): string =>
    timesIn(all, 'elm') === 0 ? 'none' : timesIn(all, 'elm') < all.length ? 'some' : 'all';
  return { linear: isAbandoned ? 'abandoned' : shareOf(linear), steps: shareOf(steps) };
}
