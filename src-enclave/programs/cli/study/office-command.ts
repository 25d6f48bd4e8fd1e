// Implements `cloister office`, with which the study office checks its running server, fetches results and gives orders. A separate process
// holds the office's key, and this process is its relay.

import { Failure } from '../../../common/base/failure.ts';
import type { OfficeNews, OfficeOrder, OfficeView } from '../../../common/schemas/study/office.ts';
import {
  describeChoices,
  describeState,
  describeStudy,
  describeView,
  StudyNews,
} from '../../../reports/describe-office.ts';
import type { Invocation, GivenFlags } from '../invocation.ts';
import { requiredText, optionalText, readPolicy } from '../read-flags.ts';
import type { OfficeAction } from './office-flags.ts';
import { offerAgain } from './offer-command.ts';
import { changeOfficePassphrase, officePassphrase } from './office-passphrase.ts';
import { runHospital } from './run-hospital-process.ts';
import type { OfficeAccount } from '../../../common/schemas/study/account/account-types.ts';
import { accountOf, can } from '../../../common/schemas/study/account/study-account.ts';
import { pendingCount, resultsFirst } from '../../../common/schemas/study/counts.ts';
import type { StudyTerms } from '../../../common/schemas/study/study.ts';
import { countLines } from '../../../reports/describe-counts.ts';
import { withLocalTimes } from '../../../reports/local-time.ts';
import { identifierOf, tidyName } from '../../../common/schemas/study/real-names.ts';
import { withHospitalNames } from '../../../common/i18n/hospital-names.ts';
import { sayKept } from '../../../common/i18n/kept-messages.ts';
import { resultOfOffice } from '../../../common/schemas/results/result-model.ts';
import { sayStages } from '../../../common/i18n/stage-messages.ts';

/** @throws Failure option-invalid. */
function orderOf(
  action: Exclude<OfficeAction, 'passphrase' | 'offer' | 'continue'>,
  given: GivenFlags,
  nowMs: number,
): OfficeOrder | null {
  switch (action) {
    case 'show':
    case 'follow':
    case 'result':
      return null;
    case 'pause':
    case 'resume':
    case 'end':
      return { kind: action };
    case 'without':
    case 'free':
      return { kind: action, hospital: identifierOf(tidyName(requiredText(given, 'hospital'))) };
    case 'wait': {
      const minutes = Number(requiredText(given, 'minutes'));
      if (!(minutes >= 0 && minutes <= 525_600))
        throw new Failure('option-invalid', '--minutes must be a number from 0 to 525600.');
      return { kind: 'wait', until: new Date(nowMs + minutes * 60_000).toISOString() };
    }
    case 'policy':
      return { kind: 'policy', renewal: readPolicy(requiredText(given, 'policy')) };
  }
}

/** The account of the study says what the order `end` has done. */
const done: Readonly<Record<Exclude<OfficeOrder['kind'], 'end'>, string>> = {
  without:
    'The study will not wait for this hospital until it returns. Each round still needs the minimum number of hospitals set in the terms.',
  wait: 'Changed the current round’s deadline. Later rounds use the deadline set in the terms.',
  pause: 'The study is paused. Work in progress will finish, and no new work will start. The terms are unchanged.',
  resume: 'The study has resumed.',
  free: 'The hospital’s place is free, and its earlier invitations are revoked. It is locked out until it opens the new one.',
  policy:
    'The server will send the new policy to the hospitals, so no new invitations are needed. If it accepts different software, each hospital must approve that.',
};

/** @throws Failure. */
export async function runOfficeCommand(action: OfficeAction, folder: string, asked: Invocation): Promise<void> {
  if (action === 'passphrase') return await changeOfficePassphrase(folder, asked);
  if (action === 'offer') return await offerAgain(folder, asked);
  if (action === 'continue') return await (await import('./continue-command.ts')).continueAfterDeparture(folder, asked);
  const { given, isJson, context, say, tell, print } = asked;
  const order = orderOf(action, given, context.nowMs());
  const known: { view?: OfficeView; terms?: StudyTerms; report?: string; invitation?: string } = {};
  const heard = new StudyNews();
  const saved: string[] = [];
  const named = <View>(view: View): View => withHospitalNames(known.terms ?? {}, view);
  const take = (news: OfficeNews): void => {
    const isEchoed = isJson && action === 'follow';
    if (isEchoed) tell(news, null);
    switch (news.kind) {
      case 'view':
        known.view = news.view;
        if (action === 'follow') say(heard.since(named(news.view), context.nowMs(), known.terms).map(withLocalTimes));
        return;
      case 'study':
        known.terms = news.study.terms;
        return;
      case 'reported':
        known.report = news.file;
        return;
      case 'saved':
        saved.push(news.folder);
        say(`Saved the adapter from round ${news.round} to ${news.folder}.`);
        return;
      case 'offline':
        return isEchoed ? undefined : tell(news, `${news.message} Retrying in ${Math.round(news.retryInMs / 1000)} s.`);
      case 'refused':
        return isEchoed ? undefined : tell(news, news.reason);
      case 'invited':
        known.invitation = news.file;
        return say(`Send the hospital its new invitation: ${news.file}`);
      case 'offered':
      case 'carried-out':
    }
  };
  await runHospital(
    {
      job: {
        isOffice: true,
        folder,
        storeRoot: context.storeRoot,
        threads: 1,
        follows: action === 'follow',
        savesResults: action === 'follow' || action === 'result',
        results: optionalText(given, 'out'),
        order,
        passphrase: await officePassphrase(folder, asked),
      },
      onOffice: take,
    },
    context,
    'Stopped this command. The study keeps running on the server.',
  );
  const { view, terms, report, invitation } = known;
  if (view === undefined || terms === undefined) throw new TypeError('the office process ended without a result');
  // `cloister office follow` has already printed the feasibility counts, so they are left out here.
  const counts =
    order === null ? (view.counts ?? []).filter(({ topic }) => action !== 'follow' || topic !== 'feasibility') : [];
  const result = resultOfOffice(terms, view);
  const account = accountOf({ party: 'office', terms, view });
  print({ view, saved, ...(report !== undefined && { report }), ...(invitation !== undefined && { invitation }) }, [
    ...closingLines(action, order, named(view), account, saved).map(withLocalTimes),
    ...(order === null ? sayStages(result, 'en') : []),
    ...sayKept(result.fineTuning, 'en', result.keptRound),
    ...resultsFirst(counts).flatMap((count) => countLines(named(count), terms)),
    ...(report === undefined ? [] : [`Report for publication: ${report}`]),
  ]);
}

function closingLines(
  action: OfficeAction,
  order: OfficeOrder | null,
  view: OfficeView,
  account: OfficeAccount,
  saved: readonly string[],
): readonly string[] {
  if (action === 'show') return describeView(view, account);
  const now = [describeState(view, account), ...describeChoices(account)];
  if (order?.kind === 'end' || (order?.kind !== 'free' && order !== null && pendingCount(view.counts))) return now;
  if (order !== null) return [done[order.kind], ...now];
  // `cloister office follow` has already printed each round, so only the last line of the description is shown for it.
  const lines = describeStudy(view, account, saved).slice(action === 'follow' ? -1 : 0);
  return action === 'result' && can(account, 'continue') ? [...lines, ...describeChoices(account)] : lines;
}
