// Runs the study office's process, which holds the office's key. It polls the server for the study's state, saves each round's adapter with
// its model card, and forwards orders. The parent process provides the network and the display.

import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { Arrivals } from '../../common/base/message-queue.ts';
import { Failure, isAbort } from '../../common/base/failure.ts';
import { ChannelError } from '../../security/channel/errors.ts';
import { makeRenewal } from '../../security/channel/policy-renewal.ts';
import type { OfficeJob } from '../../common/schemas/study/hospital-job.ts';
import type { OfficeNews, OfficeOrder, OfficeStudy, OfficeView } from '../../common/schemas/study/office.ts';
import {
  awaitValidator,
  invitedValidators,
  expectInvitable,
  expectUsable,
  readOfficeFolder,
  unlocked,
  writeForOperator,
  writeInvitation,
  type OfficeFolder,
  type UnlockedFolder,
} from '../../federation/server/office-folder.ts';
import { hasPassphrase } from '../../federation/server/office-key.ts';
import { asRefusal, type Connect } from '../hospital/hospital-connection.ts';
import { isNetworkFailure } from '../hospital/relay-pipe.ts';
import { offerStudy } from './offer-study.ts';
import { openOfficeLink, type OfficeLink } from './office-link.ts';
import { OfficeResults } from './office-results.ts';
import { isCalledOff, pendingCount, type CountView } from '../../common/schemas/study/counts.ts';
import { sayCountStatus } from '../../common/i18n/count-messages.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { padSizesOf, statedRows } from '../../ml/recipe/pad-need.ts';
import { withExactCounts } from '../../common/schemas/results/result-model.ts';
import { withDepartures } from '../../common/schemas/study/account/office-account.ts';
import { invitedDays } from '../../common/schemas/study/invited-days.ts';
import { migrateOfficeResults } from '../../migrations/study-results.ts';

/**
 * The polling interval is `ofAnswer` times the server's last response time, within these limits. A large study takes longer to describe,
 * and this keeps that work to about a twentieth of the server's time.
 */
const pollIntervalMs = { least: 2000, most: 60_000, ofAnswer: 20 } as const;
const repeatViewMs = 30_000;
const [firstRetryMs, maxRetryMs] = [1000, 30_000];

type OfficeSurroundings = {
  readonly connect: Connect;
  readonly orders: Arrivals<OfficeOrder>;
  readonly tell: (news: OfficeNews) => void;
  readonly signal: AbortSignal;
};

/** @throws Failure if the user must decide something; the signal's reason if it is stopped. */
export async function runOffice(job: OfficeJob, surroundings: OfficeSurroundings): Promise<void> {
  const stored = readOfficeFolder(job.folder);
  const { server, policy, terms } = stored;
  if (terms.flower !== undefined) throw failureFor('option-invalid', 'studyOnFlower');
  if (server === null || policy === null) throw failureFor('option-invalid', 'inviteHospitalsFirst');
  const { order } = job;
  // The app needs the study to show its page, on which it asks for the passphrase.
  if (order?.kind !== 'invite') surroundings.tell({ kind: 'study', study: studyOf(stored, server) });
  const folder = await unlocked(stored, job.passphrase ?? []);
  if (order?.kind === 'invite') {
    const { kind: _kind, ...invited } = order;
    return await invite(folder, { server, policy, ...invited }, surroundings.tell);
  }
  if (order?.kind === 'offer') {
    const offering = offerStudy(folder, { ...order, server, policy }, surroundings.connect, surroundings.signal);
    return surroundings.tell(await offering.catch((error: unknown) => Promise.reject(asRefusal(error))));
  }
  const results = job.savesResults ? await OfficeResults.open(folder, job) : null;
  if (order !== null) surroundings.orders.push(order);
  let attempts = 0;
  try {
    const end = (await results?.end()) ?? null;
    if (end !== null && results !== null) {
      const view = withInvited(corrected(folder, end), folder);
      surroundings.tell({ kind: 'view', view });
      surroundings.tell({ kind: 'reported', file: await results.keepEnd(end) });
      if (isOver(view)) return;
    }
    for (;;) {
      try {
        const link = await openOfficeLink(folder, { server, policy }, surroundings.connect, surroundings.signal);
        attempts = 0;
        try {
          return await new Conversation(folder, link, results, job, surroundings).run();
        } finally {
          link.close();
        }
      } catch (error) {
        if (isAbort(error, surroundings.signal) || !job.follows || !isTransient(error)) throw asRefusal(error);
        const retryInMs = Math.min(maxRetryMs, firstRetryMs * 2 ** Math.min(attempts++, 10));
        const code = error instanceof Failure ? error.code : 'server-unreachable';
        surroundings.tell({ kind: 'offline', code, message: error instanceof Error ? error.message : '', retryInMs });
        await pause(retryInMs, undefined, { signal: surroundings.signal }).catch(() => {});
        surroundings.signal.throwIfAborted();
      }
    }
  } finally {
    await results?.close();
  }
}

/** Removes inexact row counts from the server's view, and completes its results. */
function corrected({ terms }: OfficeFolder, view: OfficeView): OfficeView {
  return withDepartures(terms, migrateOfficeResults(withExactCounts(terms, view)));
}

/** Adds to the server's view the validators that were invited later and have not connected to it yet. */
function withInvited(view: OfficeView, folder: OfficeFolder): OfficeView {
  const names = Object.entries(invitedValidators(folder)).flatMap(([name, until]) =>
    Date.parse(until) < Date.now() || view.hospitals.some(({ hospital }) => hospital === name) ? [] : name,
  );
  if (names.length === 0) return view;
  const isAwaited = view.state === 'finished';
  const invited = names.map(
    (hospital) =>
      ({ hospital, state: 'invited', isAwaited, validates: true, lastHeard: null, progress: null }) as const,
  );
  const hospitals = [...view.hospitals, ...invited];
  const { counts = [] } = view;
  if (!isAwaited || isCalledOff(counts)) return { ...view, hospitals };
  const known = counts.find(({ topic }) => topic === 'validation');
  const count: CountView = {
    ...(known ?? { topic: 'validation', fewest: 0, deadline: null, hospitals: [], byHospital: [] }),
    state: 'open',
    awaited: [...(known?.awaited ?? []), ...names],
  };
  const all = [...counts.filter((one) => one !== known), count];
  return { ...view, hospitals, counts: all, sentence: sayCountStatus(pendingCount(all) ?? count, 'en') };
}

const isOver = ({ state, counts }: OfficeView): boolean => state === 'finished' && pendingCount(counts) === undefined;

function studyOf({ path, terms, officeKey }: OfficeFolder, server: string): OfficeStudy {
  const { id: study, title, office, isSimulated, hospitals, mayAddHospitals = false } = terms;
  const canServe = isSimulated && server.startsWith('ws:') && !terms.consortium?.isSubmitted;
  const pads = terms.channel === 'pad' && {
    padSizes: statedRows(terms).map((rows) => ({ rows, bytes: padSizesOf(terms, rows).suggested })),
  };
  const ofKey = { officeKey, ...(hasPassphrase(path) && { hasPassphrase: true }) };
  return { study, title, office, isSimulated, hospitals, mayAddHospitals, terms, server, canServe, ...ofKey, ...pads };
}

async function invite(
  folder: OfficeFolder,
  given: { server: string; policy: string; hospital: string; days: number; validates?: true | undefined },
  tell: OfficeSurroundings['tell'],
): Promise<void> {
  const { hospital } = given;
  expectInvitable(folder.terms, hospital, given.validates);
  tell({ kind: 'invited', hospital, file: await writeInvitation(folder, given) });
}

class Conversation {
  readonly #folder: UnlockedFolder;
  readonly #link: OfficeLink;
  readonly #results: OfficeResults | null;
  readonly #job: OfficeJob;
  readonly #surroundings: OfficeSurroundings;
  #shown: OfficeView | null = null;
  #shownAtMs = -Infinity;

  constructor(
    folder: UnlockedFolder,
    link: OfficeLink,
    results: OfficeResults | null,
    job: OfficeJob,
    surroundings: OfficeSurroundings,
  ) {
    this.#folder = folder;
    this.#link = link;
    this.#results = results;
    this.#job = job;
    this.#surroundings = surroundings;
  }

  /** Polls the server until the study has ended, or only once if the job does not follow the study. */
  async run(): Promise<void> {
    const { orders, signal } = this.#surroundings;
    let kept: OfficeView | null = null;
    for (;;) {
      while (orders.length > 0) await this.#applyOrder(await orders.next(signal));
      const askedAtMs = performance.now();
      const told = corrected(this.#folder, await this.#link.view());
      const view = withInvited(told, this.#folder);
      const answerMs = performance.now() - askedAtMs;
      this.#show(view);
      for (const round of view.completed) {
        const saved = await this.#results?.save(round, view, (delta) => this.#link.adapterOf(round.round, delta));
        if (saved !== undefined && saved !== null)
          this.#surroundings.tell({ kind: 'saved', round: round.round, folder: saved });
      }
      if (view.state === 'finished' && this.#results !== null && !isDeepStrictEqual(told, kept)) {
        this.#surroundings.tell({ kind: 'reported', file: await this.#results.keepEnd(told) });
        kept = told;
      }
      if (!this.#job.follows || (isOver(view) && this.#results !== null)) return;
      const isOrdered = await this.#wait(answerMs);
      if (!isOrdered) signal.throwIfAborted();
    }
  }

  #show(view: OfficeView): void {
    // An unchanged view is reported again at intervals, because a long lack of change is itself worth showing.
    if (isDeepStrictEqual(view, this.#shown) && performance.now() - this.#shownAtMs < repeatViewMs) return;
    this.#shown = view;
    this.#shownAtMs = performance.now();
    this.#surroundings.tell({ kind: 'view', view });
  }

  /** Waits until the next poll is due or an order arrives. Returns true if there is an order. */
  async #wait(answerMs: number): Promise<boolean> {
    const { orders, signal } = this.#surroundings;
    const { least, most, ofAnswer } = pollIntervalMs;
    const waitMs = Math.min(most, Math.max(least, ofAnswer * answerMs));
    for (let waited = 0; waited < waitMs && orders.length === 0; waited += 100) {
      await pause(100, undefined, { signal }).catch(() => {});
      signal.throwIfAborted();
    }
    return orders.length > 0;
  }

  async #applyOrder(order: OfficeOrder): Promise<void> {
    const { tell } = this.#surroundings;
    try {
      const isInvited = order.kind === 'without' && order.hospital in invitedValidators(this.#folder);
      if (isInvited) await awaitValidator(this.#folder, order.hospital, null);
      const isUnknown =
        isInvited && (await this.#link.view()).hospitals.every(({ hospital }) => hospital !== order.hospital);
      if (!isUnknown) this.#show(withInvited(await this.#link.order(this.#signed(order)), this.#folder));
      // Store the policy that the server has accepted, so that later invitations carry it.
      if (order.kind === 'policy') await writeForOperator(this.#folder, this.#folder.server ?? '', order.renewal);
      if (order.kind === 'free') await this.#inviteAgain(order.hospital);
      tell({ kind: 'carried-out', order: order.kind });
    } catch (error) {
      if (!this.#job.follows || !(error instanceof Failure) || isNetworkFailure(error)) throw error;
      tell({ kind: 'refused', code: error.code, reason: error.message });
    }
  }

  /** Replaces the invitation that a reset has made void. It is dated after the reset even if this computer's clock is behind the server's. */
  async #inviteAgain(hospital: string): Promise<void> {
    const { server, policy } = readOfficeFolder(this.#folder.path);
    const { resetAt, validates } = this.#shown?.hospitals.find((one) => one.hospital === hospital) ?? {};
    const issuedAt = new Date(Math.max(Date.now(), resetAt === undefined ? 0 : Date.parse(resetAt) + 1)).toISOString();
    const given = { server: server ?? '', policy: policy ?? '', hospital, days: invitedDays, validates, issuedAt };
    this.#surroundings.tell({ kind: 'invited', hospital, file: await writeInvitation(this.#folder, given) });
  }

  /**
   * Signs a policy order with the office's key, and returns other orders unchanged.
   * @throws Failure policy-refused if no hospital would accept the policy.
   */
  #signed(order: OfficeOrder): OfficeOrder {
    if (order.kind !== 'policy') return order;
    const { terms, office, server } = this.#folder;
    expectUsable(terms, server ?? '', order.renewal);
    return { kind: 'policy', renewal: makeRenewal(terms.id, order.renewal, office) };
  }
}

function isTransient(error: unknown): boolean {
  if (error instanceof ChannelError) return !error.code.startsWith('version');
  if (error instanceof Failure) return isNetworkFailure(error);
  return error instanceof Error && error.name === 'TimeoutError';
}
