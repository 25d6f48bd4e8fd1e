// Implements `cloister join`, with which a hospital takes part in a study. This process is the relay: it owns the socket and sees encrypted
// messages, while the enclave process that it starts reads the data. The user approves the terms by their hash before any data is read.

import { readFileSync } from 'node:fs';
import { join as joinPath } from 'node:path';
import { z } from 'zod';
import { Failure } from '../base/failure.ts';
import { expectServerAllowed } from '../channel/attestation-rule.ts';
import { readInvitation, type CheckedInvitation } from '../channel/invitation.ts';
import { allRoundsAreComplete, describeWaitNote } from '../federation/coordinator-status.ts';
import type { HospitalEvent } from '../protocol/study/hospital-events.ts';
import { fileChoiceNames, fileChoicesOf, type HospitalJob } from '../protocol/study/hospital-job.ts';
import { fallbackDelta } from '../protocol/dp/dp-plan.ts';
import { choicesOfHospital } from '../protocol/combinations/choices.ts';
import { expectCombination, reasonText } from '../protocol/combinations/refusals.ts';
import { linearForm } from '../protocol/options/reading.ts';
import type { TrainOptions } from '../protocol/options/run-options.ts';
import { confirmationCode } from '../protocol/study/key-code.ts';
import { rowsUsed } from '../protocol/study/rows-used.ts';
import { isServerAddress, type StudyTerms } from '../protocol/study/study.ts';
import { expectRegistered } from '../registry/permission.ts';
import { formatBytes, plural } from '../report/format.ts';
import { hospitalNameIn, withHospitalNames } from '../protocol/words/hospital-names.ts';
import { StudyPermit } from '../runs/study-permit.ts';
import type { Invocation, GivenFlags } from './invocation.ts';
import type { CliContext } from './cli-context.ts';
import { compareWithLocalOnly, describeCompared } from './local-only-command.ts';
import { describeMetrics } from './describe-event.ts';
import { describeRowsUsed, describeSentSteps } from './describe-rows-used.ts';
import { probeGpu } from '../host/probes.ts';
import { describeEgress } from './egress-command.ts';
import { describeTerms } from './describe-terms.ts';
import { hospitalEvidence } from './evidence-flags.ts';
import { takePart } from './run-hospital-process.ts';
import { optionalText, readOr } from './read-flags.ts';
import { confineJoin } from './join-confinement.ts';
import { describeIssuedKeys, describeMembers, membersCodeFlag } from './join-members.ts';
import { createJoinProgress, describeEvaluation } from './join-progress.ts';
import { agreeToSoftware, describeProof, describeSoftware, logAgreement } from './join-software.ts';
import { confirmByHash } from './types-hash.ts';
import { parseTrainOptions } from './parse-options.ts';
import { withDatasets, type WithDatasets } from './run-datasets.ts';
import { sayCountStatus } from '../protocol/words/count-words.ts';
import { countLines, keptLines } from '../report/describe-counts.ts';
import { localDate, localTime, withLocalTimes } from '../report/local-time.ts';

const placeFlags = ['threads', 'weights', 'engine', 'arithmetic', 'epsilon', 'delta'] as const;
const shieldingFlags = ['shielded', 'masks', 'accelerator'] as const;
const defaultReattestMinutes = 30;

/**
 * Resolves `--engine` to a concrete engine. `gpu` means the first GPU engine that computes correctly on this computer.
 * @throws Failure engine-failed.
 */
async function engineNamed({ engine, storeRoot }: TrainOptions): Promise<HospitalJob['engine']> {
  const { resolveComputing } = await import('../engine/choose-engine.ts');
  return (await resolveComputing({ engine, storeRoot, arithmetic: 'float32' })).engine;
}

/** Returns the interval at which the server must pass attestation again. @throws Failure option-invalid. */
function reattestMs(given: GivenFlags): number {
  const minutes = Number(given['reattest'] ?? defaultReattestMinutes);
  if (minutes > 0 && minutes <= 1440) return minutes * 60_000;
  throw new Failure('option-invalid', '--reattest must be above 0 and at most 1440 minutes.');
}

/** @throws Failure not-approved unless the user agrees to exactly these terms. */
async function approve(checked: CheckedInvitation, folder: string, asked: Invocation): Promise<string> {
  const { given, say } = asked;
  const { invitation, officeKey, termsHash } = checked;
  const approved = optionalText(given, 'approve');
  if (approved === termsHash) return termsHash;
  if (approved !== null)
    throw new Failure(
      'not-approved',
      `The hash passed to --approve does not match this invitation’s terms. Review the terms again; their hash is ${termsHash}. No data was read or sent.`,
    );
  say([
    ...describeTerms(invitation.terms, invitation),
    `You       ${hospitalNameIn(invitation.terms, invitation.hospital)}, connecting to ${invitation.server}; the invitation expires on ${localDate(invitation.expiresAt)}`,
    ...(await describeSoftware(folder, checked)),
    `Signed by ${officeKey}`,
    `Code      ${confirmationCode(officeKey)} (compare this confirmation code with the study office)`,
    `Hash      ${termsHash}`,
  ]);
  const isTyped = await confirmByHash(
    termsHash,
    'Check that all 40 digits of the code match those that the study office reads to you.',
    asked,
  );
  if (isTyped === true) return termsHash;
  throw new Failure(
    'not-approved',
    isTyped === null
      ? `No data was read or sent. To approve these terms, run the command again with --approve ${termsHash}`
      : 'The terms were not approved. No data was read or sent.',
  );
}

/**
 * Events about the current state of the connection. They are not shown when they are replayed from an earlier invocation of the command.
 */
const transientEventKinds: ReadonlySet<HospitalEvent['kind']> = new Set([
  'connecting',
  'members',
  'offline',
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
      return terms?.recipe.split === undefined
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
    case 'texts-read':
    case 'linear-sum':
      return null;
    case 'compared':
      return describeCompared(event);
    case 'left':
      return 'This hospital has left the study. Future rounds will not wait for it or train on its data.';
    case 'finished':
      return `${allRoundsAreComplete(event.rounds, terms?.rounds)}. ${event.folder === null ? 'The model stays on the server; query it with cloister ask.' : `The adapter is in ${event.folder}.`}`;
  }
}

/** Returns the folder in which a hospital keeps its state for a study. A different study with the same title gets its own folder. */
function stateFolder(
  given: GivenFlags,
  { invitation: { terms, hospital }, termsHash }: Pick<CheckedInvitation, 'invitation' | 'termsHash'>,
  { dataRoot }: Pick<CliContext, 'dataRoot'>,
): string {
  const usual = joinPath(dataRoot, 'studies', `${terms.id}-${hospital}`);
  const own = (termsOfFolder(usual) ?? termsHash) === termsHash ? usual : `${usual}-${termsHash.slice(0, 8)}`;
  return optionalText(given, 'state') ?? own;
}

/** Returns the terms hash of the study stored in the folder, or null if there is no readable study. */
function termsOfFolder(folder: string): string | null {
  try {
    return z.object({ termsHash: z.string() }).parse(JSON.parse(readFileSync(joinPath(folder, 'study.json'), 'utf8')))
      .termsHash;
  } catch {
    return null;
  }
}

/** @throws Failure option-invalid. */
function movedServer(given: GivenFlags): string | null {
  const server = optionalText(given, 'server');
  if (server === null || isServerAddress(server)) return server;
  throw new Failure('option-invalid', '--server must be an address such as wss://study.example.org:7443.');
}

/** Parses `--map` into a mapping from the file's labels to the study's labels. @throws Failure option-invalid. */
function labelMap(given: GivenFlags, labels: readonly string[]): Record<string, string> {
  const pairs = (optionalText(given, 'map') ?? '').split(',').filter((pair) => pair.trim() !== '');
  return Object.fromEntries(
    pairs.map((pair) => {
      const [from = '', to = ''] = pair.split('=').map((label) => label.trim());
      if (from !== '' && (labels.includes(to) || pair.trim() === `${from}=`)) return [from, to];
      throw new Failure(
        'option-invalid',
        `--map must be a comma-separated list of YOUR_LABEL=STUDY_LABEL. The study’s labels are ${labels.join(', ')}.`,
      );
    }),
  );
}

/**
 * Reads this hospital's invitation and returns the study's terms and the settings for connecting to it.
 * @throws Failure invitation-invalid, option-invalid.
 */
export function joinedStudy(file: string, given: GivenFlags, context: Pick<CliContext, 'dataRoot'>) {
  const unreadable = `Cannot read ${file}. Pass the invitation file from the study office.`;
  const text = readOr(file, unreadable, 'invitation-invalid');
  const officeKey = optionalText(given, 'officeKey');
  const checked = readInvitation(text, officeKey);
  return {
    checked,
    terms: checked.invitation.terms,
    link: {
      invitation: text.toString('utf8'),
      officeKey,
      folder: stateFolder(given, checked, context),
      padFolder: optionalText(given, 'pad'),
      server: movedServer(given),
      reattestEveryMs: reattestMs(given),
    },
  };
}

/** @throws Failure. */
export async function joinStudy(file: string, asked: Invocation): Promise<void> {
  await withDatasets(asked, async (datasets) => await join(file, datasets, asked));
}

async function join(file: string, { flags: given, open, store }: WithDatasets, asked: Invocation): Promise<void> {
  const { context, tell, print } = asked;
  const { checked, terms, link } = joinedStudy(file, given, context);
  const { termsHash } = checked;
  const { hospital, validates } = checked.invitation;
  const isComparing = given['alone'] === true;
  if (!isComparing) expectServerAllowed(terms);
  const approved = await approve(checked, link.folder, asked);
  const evidence = isComparing ? {} : await hospitalEvidence(terms, given);
  const { task, labels, split, extractor } = terms.recipe;
  // Earlier releases accepted --shielded with a registered dataset here, so it is ignored instead of refused.
  const skipsShielding = given['shielded'] === true && linearForm(terms.recipe) !== undefined;
  if (skipsShielding) {
    const message = `--shielded is ignored. ${reasonText('linearReadsWords')}`;
    tell({ kind: 'warning', message }, message);
  }
  const ownFlags = Object.fromEntries(
    [...fileChoiceNames, ...placeFlags, ...(skipsShielding ? [] : shieldingFlags)].flatMap((name) =>
      given[name] === undefined ? [] : [[name, given[name]]],
    ),
  );
  const hasData = ownFlags['data'] !== undefined;
  const dataset = optionalText(given, 'dataset');
  if (dataset !== null && hasData) throw new Failure('option-invalid', '--data cannot be combined with --dataset.');
  if (dataset === null && given['sign'] !== undefined)
    throw new Failure('option-invalid', '--sign requires --dataset.');
  const described = {
    task,
    ...(extractor && { model: terms.model.name }),
    ...(labels.length > 0 ? { labels: labels.join(',') } : {}),
  };
  const ofTerms = terms.shielded && !validates && !isComparing && { shielded: true };
  const options = parseTrainOptions({ ...ofTerms, ...ownFlags, ...(hasData ? described : {}) }, context);
  expectRegistered(terms, dataset);
  const { shielding: masks, threads } = options;
  expectCombination(choicesOfHospital(terms, { shielded: masks !== null, weights: options.weights }));
  if (given['showOwn'] === true && terms.counts?.results !== 'by-hospital')
    throw new Failure('option-invalid', 'This study’s terms do not include per-hospital results. Remove --show-own.');
  const part = { folder: link.folder, terms, hospital, termsHash, isCompared: isComparing };
  const studyOf = async (name: string): Promise<string> =>
    await (await import('./join-records.ts')).studyToJoin(await store(), name, { terms, termsHash }, asked);
  const permit = dataset === null ? null : new StudyPermit(open, { ...part, dataset, study: await studyOf(dataset) });
  if (options.engine === 'auto' && masks === null) await probeGpu(context.storeRoot, threads);
  const job: HospitalJob = {
    ...link,
    approved,
    ...membersCodeFlag(given, checked.invitation),
    storeRoot: context.storeRoot,
    threads,
    weights: options.weights,
    ...(options.arithmetic === 'auto' ? {} : { arithmetic: options.arithmetic }),
    ...(options.engine === 'auto' ? {} : { engine: await engineNamed(options) }),
    data: {
      ...fileChoicesOf(options),
      labelMap: labelMap(given, labels),
      dataset,
      task,
      rows: null,
      seed: terms.recipe.seed,
    },
    ...(options.epsilon === null
      ? {}
      : { privacy: { epsilon: options.epsilon, delta: options.delta ?? fallbackDelta } }),
    ...(given['showOwn'] === true && { showsOwn: true }),
    hasTurns: false,
    ownRows: 64,
    evaluatesShared: true,
    keepsRounds: false,
  };
  if (!isComparing) await agreeToSoftware(link.folder, checked, asked);
  if (given['withoutWithdrawn'] === true) await permit?.goOnWithout();
  await confineJoin(job, dataset === null ? null : await store(), asked);
  let [up, down] = [0, 0];
  let last: Extract<HospitalEvent, { kind: 'finished' }> | null = null;
  const heard: HospitalEvent[] = [];
  const startedMs = context.nowMs();
  const describe = (event: HospitalEvent): string | null => {
    if (event.kind === 'evaluation' && validates)
      return `Results on all of this hospital’s rows: ${describeMetrics(event.metrics)}`;
    if (event.kind === 'finished' && validates) return `Validation complete. The adapter is in ${event.folder}.`;
    if (event.kind !== 'contributed' || terms.steps === undefined) return describeHospitalEvent(event, terms);
    return describeSentSteps(terms, heard, event.round);
  };
  const progress = createJoinProgress();
  const show = (event: HospitalEvent, atMs: number): void => {
    if (atMs >= startedMs) asked.say(progress(event, atMs));
    // These events serve only the progress lines, and are not part of the `--json` output.
    if (event.kind === 'texts-read' || event.kind === 'linear-sum') return;
    heard.push(event);
    if (event.kind === 'finished') last = event;
    const isPast = atMs < startedMs && transientEventKinds.has(event.kind);
    const count = event.kind === 'count' && event.count.training !== 'begun' ? event.count : null;
    if (count && (count.pooled ?? count.feasibility)) asked.say(countLines(withHospitalNames(terms, count), terms));
    tell(event, isPast ? null : describe(withHospitalNames(terms, event)));
    if (event.kind === 'evaluation' && !isPast) asked.say(keptLines(event.metrics));
  };
  if (isComparing) {
    const compared = await compareWithLocalOnly({ job, permit, study: terms.id, show }, context);
    print({ study: terms.id, hospital, ...compared }, null);
    return;
  }
  await logAgreement(link.folder, checked, dataset, asked);
  asked.say(describeIssuedKeys(checked.invitation));
  await takePart(
    {
      job,
      permit,
      study: terms.id,
      ...(masks === null ? {} : { shielding: { masks, threads, named: options.accelerator } }),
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
  const used = rowsUsed(terms, heard, terms.recipe.privacy !== undefined || options.epsilon !== null);
  const took = split === undefined && !validates ? `${describeRowsUsed(terms, used, finished.rounds)} ` : '';
  const sealed =
    terms.flower === undefined
      ? 'all encrypted'
      : terms.steps === undefined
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
    `${took}${terms.isSimulated ? 'SIMULATED. ' : ''}Sent from this computer: ${describeEgress(up, sealed, split !== undefined)}`,
  );
}
