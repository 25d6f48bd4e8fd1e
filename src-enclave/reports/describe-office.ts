// Formats a study's status for the study office as lines of text: hospitals, rounds, contributions, and refusals with their reasons.

import {
  shownStateOf,
  type OfficeHospital,
  type OfficeRound,
  type OfficeView,
} from '../common/schemas/study/office.ts';
import type { Action, OfficeAccount } from '../common/schemas/study/account/account-types.ts';
import { accountOf, isOver } from '../common/schemas/study/account/study-account.ts';
import { sayEffect, sayEnding } from '../common/i18n/account-messages.ts';
import { reportedLoss } from '../common/schemas/dp/dp-plan.ts';
import { formatBytes, plural } from './format.ts';
import { localTime } from './local-time.ts';
import type { PadShortage } from '../common/schemas/study/pad-use.ts';
import type { StudyTerms } from '../common/schemas/study/study.ts';
import { countLines } from './describe-counts.ts';
import { pendingCount } from '../common/schemas/study/counts.ts';
import { latenessPhrase } from '../common/schemas/study/lateness.ts';
import { renderMessage } from '../common/i18n/sentence.ts';
import { sayAbandoned } from '../common/i18n/stage-messages.ts';

const states: Readonly<Record<ReturnType<typeof shownStateOf>, string>> = {
  invited: 'invited, has not joined yet',
  reset: 'was reset, and must open its new invitation',
  excused: 'excused, so the study does not wait for it until it reconnects',
  left: 'has left the study',
  away: 'not connected',
  connected: 'connected',
  done: 'has nothing left to do',
};

function describeHospital(
  { hospital, state, isAwaited, late, lastHeard, progress, validates, resetAt }: OfficeHospital,
  view: OfficeView,
): string {
  return [
    `  ${hospital}: ${state === 'excused' && isAwaited ? 'excused, but required for the minimum' : states[shownStateOf({ state, isAwaited, resetAt }, view)]}`,
    ...(validates ? ['validation only'] : []),
    ...(late ? [renderMessage(latenessPhrase(late))] : []),
    ...(isAwaited
      ? [validates ? 'the study is waiting for this hospital' : 'the round is waiting for this hospital']
      : []),
    ...(progress === null ? [] : [`round ${progress.round}, step ${progress.step} of ${progress.steps}`]),
    ...(lastHeard === null ? [] : [`last seen ${localTime(lastHeard)}`]),
  ].join(', ');
}

function describeRound({ round, hospitals, examples, loss, completedAt, contributions }: OfficeRound): string {
  const shares = contributions.map((one) => `${one.hospital} ${one.examples}`).join(', ');
  const counted = examples === 0 ? '' : `${plural(examples, 'example', 'examples')} at `;
  const who = `${counted}${plural(hospitals, 'hospital', 'hospitals')}`;
  return `  Round ${round}, completed ${localTime(completedAt)}: ${who}${shares === '' ? '' : ` (${shares})`}${reportedLoss(loss) === null ? '' : `, mean loss ${loss.toPrecision(4)}`}`;
}

/** Waits shorter than this are normal and are not reported. */
const longWaitMs = 60_000;
/** After this long without news, the status is repeated to show that the study is still running. */
const quietMs = 600_000;

const isLong = ({ waitingSince, hospitals }: OfficeView, nowMs: number): boolean =>
  hospitals.some(({ isAwaited }) => isAwaited) && nowMs - Date.parse(waitingSince) >= longWaitMs;

const lateLines = ({ hospitals }: OfficeView): readonly string[] =>
  hospitals.flatMap(({ hospital, late }) => (late ? `${hospital}: ${renderMessage(latenessPhrase(late))}.` : []));

const padProblems: Readonly<Record<PadShortage['kind'], (needed: string) => string>> = {
  missing: () => 'The server has no pad book for this hospital.',
  empty: () => 'Its pad books are used up.',
  small: (needed) => `Its pad books hold less than the ${needed} that the study may need.`,
};

const padLines = ({ hospitals }: OfficeView): readonly string[] =>
  hospitals.flatMap(({ hospital, pad }) =>
    pad
      ? `${hospital}: ${padProblems[pad.kind](formatBytes(pad.neededBytes))} To create one, run cloister pad issue.`
      : [],
  );

/** The lines about single hospitals that `cloister office follow` prints whenever they are new. */
const warningLines = (view: OfficeView): readonly string[] => [...lateLines(view), ...padLines(view)];

/**
 * The server's sentence words the same account, and adds the progress. Once a study is over, its ending is taken from the account, because
 * the sentence in a stored view need not mention an early end.
 */
export function describeState({ sentence }: OfficeView, account: OfficeAccount): string {
  const [ending] = sayEnding(account, 'en');
  return ending !== undefined && isOver(account) ? ending : sentence;
}

const commands: Readonly<Partial<Record<Action['kind'], string>>> = {
  start: 'To start training, run cloister office resume.',
  resume: 'To resume it, run cloister office resume.',
  invite: 'To invite another hospital, run cloister invite.',
  end: 'To end the study, run cloister office end.',
  continue: 'To continue from the last model with the remaining hospitals, run cloister office continue.',
};

/** Lists the commands with which the office can go on, if the study is waiting for its decision or can be continued. */
export function describeChoices({ state, cause, actions }: OfficeAccount): readonly string[] {
  const isWaiting = state === 'blocked' || state === 'paused' || cause.kind === 'decision';
  const offered = actions.filter(({ kind }) =>
    isWaiting ? kind !== 'invite' || state === 'blocked' : kind === 'continue',
  );
  if (!isWaiting && offered.length === 0) return [];
  return [offered.flatMap((action) => [commands[action.kind] ?? [], sayEffect(action, 'en')].flat()).join(' ')];
}

/** Reports the notable changes between successive views of a study, rather than every step. */
export class StudyNews {
  #last: OfficeView | null = null;
  #reportedWait = '';
  #reportedChoices = '';
  #reportedAtMs = 0;

  since(view: OfficeView, nowMs: number, terms?: StudyTerms): readonly string[] {
    const [before, now] = [this.#last, view].map((one) =>
      one?.counts?.find(({ training, state }) => training === 'held' && state !== 'open'),
    );
    const choices = terms ? describeChoices(accountOf({ party: 'office', terms, view })) : [];
    const decision = [
      ...(now && terms && before === undefined ? countLines(now, terms) : []),
      ...(choices.join() === this.#reportedChoices ? [] : choices),
    ];
    this.#reportedChoices = choices.join();
    const abandoned = this.#last?.record?.abandoned ? undefined : view.record?.abandoned;
    const news = [...(abandoned ? [sayAbandoned(abandoned, 'en')] : []), ...this.#newsOf(view, nowMs), ...decision];
    if (news.length > 0) this.#reportedAtMs = nowMs;
    if (nowMs - this.#reportedAtMs < quietMs) return news;
    this.#reportedAtMs = nowMs;
    return [view.sentence];
  }

  #newsOf(view: OfficeView, nowMs: number): readonly string[] {
    const last = this.#last;
    this.#last = view;
    const [before, now] = [last, view].map((one) => pendingCount(one?.counts)?.awaited.join(', '));
    const isNews =
      last === null ||
      (now !== undefined && before !== now) ||
      last.state !== view.state ||
      last.earlyEnd?.cause !== view.earlyEnd?.cause ||
      JSON.stringify(last.shortage) !== JSON.stringify(view.shortage) ||
      (last.trouble === null) !== (view.trouble === null);
    const isLongWait = isLong(view, nowMs) && this.#reportedWait !== view.waitingSince;
    if (isLongWait || isNews) this.#reportedWait = view.waitingSince;
    if (last === null) return [view.sentence, ...warningLines(view)];
    const known = new Map(last.hospitals.map(({ hospital, state }) => [hospital, state]));
    const knownWarnings = new Set(warningLines(last));
    const [newest] = last.refusals;
    const seen = view.refusals.findIndex((refusal) => JSON.stringify(refusal) === JSON.stringify(newest));
    return [
      ...view.hospitals
        .filter(({ hospital, state }) => known.get(hospital) !== state)
        // After the last round, hospitals disconnect while they test the model.
        .filter(({ state }) => state !== 'away' || view.state !== 'finished')
        .map(({ hospital, state }) => `${hospital}: ${states[state]}.`),
      ...warningLines(view).filter((line) => !knownWarnings.has(line)),
      ...view.refusals
        .slice(0, seen === -1 ? undefined : seen)
        .toReversed()
        .map(({ hospital, reason }) => `Refused ${hospital ?? 'an unknown sender'}: ${reason}`),
      ...view.completed.slice(last.completed.length).map((round) => `${describeRound(round).trim()}.`),
      ...(isNews || isLongWait ? [view.sentence] : []),
    ];
  }
}

export function describeView(view: OfficeView, account?: OfficeAccount): readonly string[] {
  const { hospitals, completed, refusals, policy } = view;
  return [
    ...(account ? [describeState(view, account), ...describeChoices(account)] : [view.sentence]),
    'Hospitals',
    ...hospitals.map((one) => describeHospital(one, view)),
    ...padLines(view),
    ...(completed.length === 0 ? [] : ['Rounds', ...completed.map(describeRound)]),
    ...(refusals.length === 0
      ? []
      : [
          'Refused',
          ...refusals
            .slice(0, 20)
            .map(({ at, hospital, reason }) => `  ${localTime(at)}, ${hospital ?? 'an unknown sender'}: ${reason}`),
        ]),
    ...(policy === null ? [] : [`Policy    version ${policy.version}, valid until ${localTime(policy.validUntil)}`]),
  ];
}

/**
 * Describes a study after its results were fetched.
 * @param saved The folders that were just written.
 */
export function describeStudy(view: OfficeView, account: OfficeAccount, saved: readonly string[]): readonly string[] {
  const { completed } = view;
  const last = completed.at(-1);
  if (last === undefined && account.ending !== null) return [describeState(view, account)];
  if (last === undefined) return [`No round is complete yet. ${view.sentence}`];
  return [
    ...completed.map((round) => describeRound(round).trim()),
    ...(saved.length === 0
      ? [last.hasAdapter ? 'All adapters have already been saved.' : 'The server keeps the model.']
      : []),
    account.ending?.cause === 'completed'
      ? `The study has ended. Its final model is from round ${last.round}.`
      : describeState(view, account),
  ];
}
