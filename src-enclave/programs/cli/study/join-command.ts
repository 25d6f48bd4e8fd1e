// Implements `cloister join`, with which a hospital takes part in a study. This process is the relay: it owns the socket and sees encrypted
// messages, while the enclave process that it starts reads the data. The user approves the terms by their hash before any data is read.

import { expectServerAllowed } from '../../../security/channel/attestation-rule.ts';
import { jobOfAgreement } from '../../../workflows/runs/study-job.ts';
import { describeWaitNote } from '../../../federation/coordinators/coordinator-status.ts';
import type { HospitalEvent } from '../../../common/schemas/study/hospital-events.ts';
import { padWantedCode } from '../../../common/schemas/study/pad-use.ts';
import { rowsUsed } from '../../../common/schemas/study/rows-used.ts';
import { decodeTerms, type StudyTerms } from '../../../common/schemas/study/study.ts';
import { usualThreads } from '../../../common/options/threads.ts';
import { outsideHoursCode } from '../../../common/schemas/study/training-hours.ts';
import { eventsOfFolder } from '../../../security/storage/study-events.ts';
import { formatBytes, plural } from '../../../reports/format.ts';
import { withHospitalNames } from '../../../common/i18n/hospital-names.ts';
import { StudyPermit } from '../../../workflows/runs/study-permit.ts';
import type { Invocation } from '../invocation.ts';
import { compareWithLocalOnly, describeCompared } from './local-only-command.ts';
import { AccountLines } from './describe-account.ts';
import { printHospitalCost } from './describe-cost.ts';
import { describeMetrics } from '../train/describe-event.ts';
import { describeRowsUsed, describeSentSteps } from './describe-rows-used.ts';
import { probeGpu } from '../../../workflows/host/probes.ts';
import { describeEgress } from '../data/egress-command.ts';
import { hospitalEvidence } from '../server/evidence-flags.ts';
import { sentInStudy, takePart } from './run-hospital-process.ts';
import { optionalText } from '../read-flags.ts';
import { agreementOfFlags, agreementText, resumedAgreement, shieldingOf } from './join-agreement.ts';
import { approve } from './join-approval.ts';
import { logAnswers } from './join-answers.ts';
import { describeHours } from './join-hours.ts';
import { withImportedFile } from './join-import.ts';
import { joinedStudy } from './joined-study.ts';
import { confineJoin } from './join-confinement.ts';
import { describeIssuedKeys, describeMembers } from './join-members.ts';
import { createJoinProgress, describeEvaluation } from './join-progress.ts';
import { agreeToSoftware, describeProof, logAgreement } from './join-software.ts';
import { withDatasets, type WithDatasets } from '../train/run-datasets.ts';
import { sayCountStatus } from '../../../common/i18n/count-messages.ts';
import { countLines, keptLines } from '../../../reports/describe-counts.ts';
import { localTime, withLocalTimes } from '../../../reports/local-time.ts';
import { grantJson } from '../../../security/storage/key-grant.ts';
import { isSealedStudy } from '../../hospital/folder-identity.ts';
import { watchForRefusals } from '../../../data/registry/locked-refusals.ts';
import { simulatedBook, storedBook } from '../../../data/registry/member-book.ts';
import { studyKeeper } from '../../../workflows/runs/consortium/membership.ts';
import { offeredStudy } from './check-offers.ts';

/**
 * Events about the current state of the connection. They are not shown when they are replayed from an earlier invocation of the command.
 */
const transientEventKinds: ReadonlySet<HospitalEvent['kind']> = new Set([
  'connecting',
  'members',
  'offline',
  'standing',
  'status',
  'verified',
]);

/** Formats a hospital's event as one line, or returns null if it is not shown. */
export function describeHospitalEvent(event: HospitalEvent, terms?: StudyTerms): string | null {
  switch (event.kind) {
    case 'connecting':
      return `Connecting to ${event.server}.`;
    case 'verified':
      return describeProof(event.proof, event.isAgain);
    case 'offline':
      if (event.code === outsideHoursCode)
        return `${event.message} Training resumes on ${localTime(event.sinceMs + event.retryInMs)}; leave this command running.`;
      if (event.code === padWantedCode) {
        const size =
          event.pad && event.pad.kind !== 'missing'
            ? ` The new book should hold ${formatBytes(event.pad.neededBytes)}.`
            : '';
        return `Waiting for a pad book: ${event.message}${size} Leave this command running; no progress is lost.`;
      }
      return `Offline: ${event.message} Retrying in ${Math.round(event.retryInMs / 1000)} s; no progress is lost.`;
    case 'announced':
      return `Round ${event.round} of ${event.rounds} started${event.deadline === null ? '' : `; its deadline is ${localTime(event.deadline)}`}.`;
    case 'step':
      return event.step === event.steps
        ? `Round ${event.round}: trained locally for ${plural(event.steps, 'step', 'steps')}.`
        : null;
    case 'states':
      if (event.done < event.parts) return null;
      return event.doing === 'compute'
        ? `Computed this hospital’s layers locally, in ${plural(event.parts, 'part', 'parts')}.`
        : `Sent ${formatBytes(event.totalBytes)} of encrypted hidden states. Training starts when all hospitals have sent theirs, or at the deadline.`;
    case 'server-step':
      return event.step === event.steps
        ? `Round ${event.round}: the server trained for ${plural(event.steps, 'step', 'steps')} on the hospitals’ hidden states.`
        : null;
    case 'evaluation':
      return describeEvaluation(event, terms);
    case 'contributed': {
      const examples = plural(event.examples, 'example', 'examples');
      return !terms || terms.recipe.federation.mode !== 'split'
        ? `Round ${event.round}: sent a model update trained on ${examples}.`
        : `Round ${event.round}: the server trained on ${examples} from this hospital.`;
    }
    case 'published':
      return `Round ${event.round} is complete, with contributions from ${plural(event.hospitals, 'hospital', 'hospitals')}.`;
    case 'members':
      return describeMembers(event);
    case 'count':
      return sayCountStatus(event.count, 'en');
    case 'counts-sent':
      return event.isMasked
        ? 'Sent counts with secure aggregation.'
        : 'Sent this hospital’s counts under its name, without secure aggregation.';
    case 'refused':
      // The error that ends the command gives the reason.
      return null;
    case 'warning':
      return `warning: ${event.message}`;
    case 'status':
      return withLocalTimes(event.message);
    case 'waiting': {
      const note = describeWaitNote(event, terms);
      return note === null ? null : withLocalTimes(note);
    }
    case 'alone-step':
      return event.step === event.steps
        ? `Trained the local-only model for ${plural(event.steps, 'step', 'steps')}.`
        : null;
    case 'working':
      return null;
    case 'compared':
      return describeCompared(event);
    case 'standing':
    case 'left':
    case 'finished':
      // `AccountLines` words these from all events so far.
      return null;
  }
}

/** @throws Failure. */
export async function joinStudy(named: string | null, typed: Invocation): Promise<void> {
  const { file, asked } = await withImportedFile(named, typed);
  await withDatasets(asked, async (datasets) => await join(file, datasets, asked));
}

async function join(
  file: string | null,
  { flags: given, open, store, closeStore }: WithDatasets,
  asked: Invocation,
): Promise<void> {
  const { context, tell, print } = asked;
  const joined = await joinedStudy(file ?? (await offeredStudy(store, asked)), given, context);
  const { checked, terms, link } = joined;
  const { termsHash } = checked;
  const { hospital, validates } = checked.invitation;
  if (given['estimate'] === true) return await printHospitalCost(checked.invitation, asked);
  const isComparing = given['alone'] === true;
  if (!isComparing) expectServerAllowed(terms);
  const resumed = given['resume'] === true ? await resumedAgreement(joined, given) : null;
  const chosen = optionalText(given, 'dataset');
  if (chosen !== null) asked.say(await (await import('./join-records.ts')).describeConsent(await store(), chosen));
  if (resumed === null || given['approve'] !== undefined) await approve(checked, link.folder, asked);
  // A service also starts after the study has ended, when its server may be gone.
  const earlier = resumed === null ? [] : (await eventsOfFolder(link.folder)).map(({ event }) => event);
  const ended = earlier.findLast(({ kind }) => kind === 'finished');
  if (ended?.kind === 'finished' && !isComparing) {
    const result = { study: terms.id, hospital, termsHash, adapterHash: ended.adapterHash, adapter: ended.folder };
    return print(result, new AccountLines(checked.invitation, earlier).after(ended));
  }
  const evidence = isComparing ? {} : await hospitalEvidence(terms, given);
  const { mode, privacy } = decodeTerms(terms);
  // A process that was just stopped may take a moment to be gone.
  await joined.folder.expectUnused(15_000);
  const agreement = resumed ?? (await agreementOfFlags(joined, store, asked));
  const shielding = resumed !== null && isComparing ? null : shieldingOf(agreement);
  const place = { ...link, storeRoot: context.storeRoot, threads: usualThreads(context.cores) };
  const job = {
    ...jobOfAgreement(agreement, terms, place, shielding !== null),
    ...(!isComparing && { agreement: await agreementText(agreement, store) }),
  };
  const { threads } = job;
  const { dataset } = job.data;
  const part = { folder: link.folder, terms, hospital, termsHash, epsilon: agreement.epsilon, isCompared: isComparing };
  const permit =
    agreement.data && 'dataset' in agreement.data ? new StudyPermit(open, { ...part, ...agreement.data }) : null;
  if (job.engine === undefined && shielding === null) await probeGpu(context.storeRoot, threads);
  if (!isComparing) await agreeToSoftware(link.folder, checked, asked);
  if (given['withoutWithdrawn'] === true) await permit?.goOnWithout();
  const stored = dataset !== null || (await isSealedStudy(link.folder)) ? await store() : null;
  // With a plain file, this process gives up the stored data's key before it is confined, so it cannot read a later refusal.
  const hasNewRefusal = job.data.data === null ? null : await watchForRefusals(context.dataRoot);
  const known = job.data.data === null ? null : await open.refusals();
  if (stored === null && terms.isSimulated) closeStore();
  const grantKey = async (publicKey: string) => {
    const refusals = (await hasNewRefusal?.()) ? 'locked' : known;
    return grantJson(publicKey, { key: stored?.vault.folderKey(termsHash) ?? null, refusals });
  };
  const book = terms.isSimulated ? simulatedBook(context.dataRoot, hospital) : storedBook((await store()).vault);
  const member = studyKeeper(book, checked, link.server, context.nowMs);
  await confineJoin(job, stored, asked);
  let [up, down] = [0, 0];
  let last: Extract<HospitalEvent, { kind: 'finished' }> | null = null;
  const heard: HospitalEvent[] = [];
  const describe = (event: HospitalEvent): string | null => {
    if (event.kind === 'evaluation' && validates)
      return `Results on all of this hospital’s rows: ${describeMetrics(event.metrics)}`;
    if (event.kind !== 'contributed' || mode !== 'steps') return describeHospitalEvent(event, terms);
    return describeSentSteps(terms, heard, event.round);
  };
  const progress = createJoinProgress();
  const account = new AccountLines(checked.invitation);
  const show = (event: HospitalEvent, atMs: number, isReplayed = false): void => {
    if (!isReplayed) asked.say(progress(event, atMs));
    // These events serve only the progress lines, and are not part of the `--json` output.
    if (event.kind === 'working') return;
    heard.push(event);
    if (event.kind === 'finished') last = event;
    // Each start checks the pad books again, and there may be a further one by now.
    const isAboutPads = event.kind === 'warning' && event.code === 'pad-book-small';
    const isPast = isReplayed && (transientEventKinds.has(event.kind) || isAboutPads);
    const count = event.kind === 'count' && event.count.training !== 'begun' ? event.count : null;
    if (count && (count.pooled ?? count.feasibility)) asked.say(countLines(withHospitalNames(terms, count), terms));
    const line = account.after(event) ?? describe(withHospitalNames(terms, event));
    tell(event, isPast ? null : line);
    if (event.kind === 'evaluation' && !isPast) asked.say(keptLines(event.metrics));
  };
  if (isComparing) {
    const compared = await compareWithLocalOnly({ job, permit, grantKey, study: terms.id, show }, context);
    print({ study: terms.id, hospital, ...compared }, null);
    return;
  }
  await logAgreement(link.folder, checked, dataset, asked);
  await logAnswers(agreement, joined, context);
  if (job.hours) {
    const message = describeHours(job.hours, checked.invitation);
    tell({ kind: 'status', message }, message);
  }
  asked.say(describeIssuedKeys(checked.invitation));
  await takePart(
    {
      job,
      permit,
      grantKey,
      member,
      study: terms.id,
      ...(shielding && { shielding: { ...shielding, threads } }),
      ...evidence,
      onEvent: show,
      onBytes: (sent, received) => {
        up += sent;
        down += received;
      },
    },
    context,
  );
  const finished = last as Extract<HospitalEvent, { kind: 'finished' }> | null;
  if (finished === null) throw new TypeError('the enclave process ended without a result');
  const used = rowsUsed(terms, heard, privacy !== undefined || job.privacy !== undefined);
  const took = mode !== 'split' && !validates ? `${describeRowsUsed(terms, used, finished.rounds)} ` : '';
  const sealed =
    terms.flower === undefined
      ? 'all encrypted'
      : mode === 'rounds'
        ? 'readable by the SuperLink’s operator'
        : 'with secure aggregation for all gradients';
  print(
    {
      study: terms.id,
      hospital,
      simulated: terms.isSimulated,
      ...(terms.unattested && { unattested: true }),
      termsHash,
      adapterHash: finished.adapterHash,
      adapter: finished.folder,
      countedRounds: used.rounds,
      passes: used.passes,
      ...(terms.counts && {
        counts: heard
          .flatMap((event) => (event.kind === 'count' ? event.count : []))
          .filter((count, _, all) => count === all.findLast(({ topic }) => topic === count.topic)),
      }),
      bytesUp: up,
      bytesDown: down,
    },
    `${took}${terms.isSimulated ? 'SIMULATED. ' : ''}Sent from this computer: ${describeEgress(await sentInStudy(terms.id, up, context), sealed, mode === 'split')}`,
  );
}
