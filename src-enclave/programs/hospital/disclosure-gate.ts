// The single checkpoint between a hospital's process and its connection. Before a frame is sent, the gate checks that the approved terms
// declare all of its contents and allow them at this point of the study, that the dataset is still permitted, that nobody has withdrawn, and
// that the privacy budget covers it; it then records the disclosure in the audit log. Protocol code only ever gets a guarded transport
// (hospital-connection.ts).

import { sha256OfJson } from '../../common/base/digest.ts';
import type { Failure } from '../../common/base/failure.ts';
import { createSerialQueue } from '../../common/base/serial-queue.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { Transport } from '../../security/channel/transport.ts';
import { stepsCharged } from '../../federation/participants/secure-fedsgd-participant.ts';
import type { PrivacySpend } from '../../common/schemas/dp/dp-plan.ts';
import {
  disclosuresOf,
  loggedDisclosureSchema,
  type Discloser,
  type Disclosure,
  type DisclosureKind,
  type LoggedDisclosure,
} from '../../common/schemas/study/disclosures.ts';
import { decodeTerms, type InvitationBody, type StudyTerms } from '../../common/schemas/study/study.ts';
import {
  contentAskedFor,
  questionIn,
  readOutgoingFrame,
  readOutgoingPart,
  type Content,
  type Question,
} from './message-contents.ts';
import { noJournal, type ResponseJournal } from './response-journal.ts';
import { ServerRequests, type ServerRequest } from './server-requests.ts';
import { StudySchedule } from './study-schedule.ts';
import { areSealedRecords } from '../../security/storage/sealed-records.ts';

type CheckedRows = {
  /** Checks permission and withdrawals, and charges the budget. The argument is null for anything without differential privacy. */
  readonly expectPermitted: (spent: PrivacySpend | null) => Promise<void>;
  /** The planned privacy cost of the study, with no step taken yet. It is null without differential privacy. */
  readonly planned: PrivacySpend | null;
};

export type GateOptions = Discloser & {
  readonly terms: StudyTerms;
  /** `a file` is a sample or a simulation's file, which needs no check. A process with `no rows` may send nothing about the hospital's data. */
  readonly rows: CheckedRows | 'a file' | 'no rows';
  /** A fingerprint of the hospital's rows. A request counts again if they have changed. */
  readonly rowsSha256: string;
  readonly journal: ResponseJournal;
  /** Throws while the hospital's user has to confirm its labels. */
  readonly expectLabelsConfirmed?: () => void;
  /** Resolves once the entries are on disk. */
  readonly log: (disclosures: readonly LoggedDisclosure[]) => Promise<void>;
};

const undeclared = (what: string): Failure => failureFor('contribution-refused', 'disclosureBlocked', { what });

/**
 * What each disclosure depends on besides the hospital's rows. The server can ask for those that depend on `nothing` as often as it likes
 * and always gets the same values, or they accompany an adapter, which is counted. Only the user sends queries.
 */
const dependsOn: Readonly<Record<DisclosureKind, 'a request' | 'the published model' | 'nothing'>> = {
  adapter: 'a request',
  gradient: 'a request',
  'head-gradient': 'a request',
  'linear-sums': 'a request',
  'word-sums': 'a request',
  'validation-sums': 'a request',
  'score-histograms': 'a request',
  'validation-metrics': 'the published model',
  'test-counts': 'the published model',
  'own-test-counts': 'the published model',
  presence: 'nothing',
  'row-count': 'nothing',
  'label-counts': 'nothing',
  'training-loss': 'nothing',
  'feasibility-counts': 'nothing',
  'hidden-states': 'nothing',
  'text-words': 'nothing',
  'question-states': 'nothing',
  'question-words': 'nothing',
};

export class DisclosureGate {
  readonly #options: GateOptions;
  readonly #disclosures: readonly Disclosure[];
  /** The disclosures already logged. The audit log has one entry for each disclosure and round, not one for each step. */
  readonly #logged = new Set<string>();
  readonly #inTurn = createSerialQueue();
  readonly #schedule: StudySchedule;
  #question: Question | null = null;
  #memberRows: ReadonlyMap<string, number> = new Map();
  /** The model that the server published last, which is the one that the hospital evaluates. */
  published = { round: 0, adapterHash: '' };

  constructor(options: GateOptions) {
    this.#options = options;
    this.#schedule = new StudySchedule(options.terms, options.journal);
    const all = disclosuresOf(options.terms, options);
    this.#disclosures = options.rows === 'no rows' ? all.filter(({ needs }) => needs === 'nothing') : all;
  }

  /** Takes the row counts in a step's request, which are encrypted and which secure aggregation has verified. */
  readonly onMemberRows = (rows: ReadonlyMap<string, number>): void => void (this.#memberRows = rows);

  /** Checks, before any connection is made, that the dataset is permitted and that its privacy budget covers the whole study. */
  async expectStudyAllowed(): Promise<void> {
    const { rows } = this.#options;
    if (typeof rows !== 'string') await rows.expectPermitted(rows.planned);
  }

  /**
   * Wraps a transport so that each outgoing frame is checked against the terms and the dataset's permission, and logged, before it is sent.
   * Each request from the server is also checked before the hospital starts to compute the response.
   */
  guard(transport: Transport): Transport {
    const { terms, hasNoise } = this.#options;
    const { mode, isSecure } = decodeTerms(terms);
    const study = { isSplit: mode === 'split', isSecure, hasNoise };
    this.#question = null;
    this.#schedule.beginConnection();
    const requests = new ServerRequests();
    let offeredKey: Uint8Array | null = null;
    return {
      send: async (frame, use) => {
        const outgoing =
          study.isSplit && areSealedRecords(frame)
            ? await readOutgoingPart(frame, offeredKey)
            : readOutgoingFrame(frame, { ...study, question: this.#question });
        if (outgoing === null) throw undeclared('this kind of message');
        const { contents, reply = null } = outgoing;
        offeredKey = outgoing.offeredKey ?? offeredKey;
        const request = reply && requests.take(reply);
        await this.#inTurn(async () => {
          await this.#expectPermitted(contents);
          await this.#admit(contents, request);
          await this.#log(contents);
        });
        await transport.send(frame, use);
      },
      receive: async (signal) => {
        const frame = await transport.receive(signal);
        const question = study.isSplit ? null : questionIn(frame);
        if (question === null) return frame;
        this.#question = question;
        requests.hear(question, frame);
        const asked = contentAskedFor(question, study);
        // For a synchronous training step, check only that the terms declare the response. The permission is checked when the response is
        // sent, and checking it twice would slow training down.
        if (question.kind === 'step') this.#declared(asked);
        else await this.expectAllowed(asked);
        return frame;
      },
      close: () => transport.close(),
    };
  }

  /**
   * Runs the checks without sending anything, so that work is not started if its result could not be sent.
   * @throws Failure contribution-refused if the terms do not declare the disclosure; not-permitted, people-withdrawn,
   * labels-not-confirmed.
   */
  async expectAllowed(content: Content): Promise<void> {
    await this.#inTurn(async () => await this.#expectPermitted([content]));
  }

  /**
   * Logs a report that is sent outside the frames of a round, and calls `send`. The report is dropped if the terms do not declare it. It
   * needs no permission check of its own, because the round's check covers it.
   */
  async report(content: Content, send: () => void): Promise<void> {
    if (this.#find(content) === undefined) return;
    await this.#inTurn(async () => {
      await this.#admit([content], null);
      await this.#log([content]);
    });
    send();
  }

  /** Writes to the audit log how many requests the hospital has responded to in the whole study, for each disclosure. */
  async logResponses(): Promise<void> {
    const entries = this.#disclosures.flatMap((disclosure) => {
      const responses = this.#schedule.counts.get(disclosure.kind);
      return responses === undefined ? [] : [loggedDisclosureSchema.parse({ ...disclosure, round: 0, responses })];
    });
    if (entries.length > 0) await this.#inTurn(() => this.#options.log(entries));
  }

  /** Checks the contents against the study's schedule, and journals them. */
  async #admit(contents: readonly Content[], request: ServerRequest | null): Promise<void> {
    for (const kind of new Set(contents.map((content) => content.kind))) {
      const asked = this.#requestFor(kind, request);
      if (asked === null) continue;
      const { members = [], ...place } = asked;
      const isStep = place.stage === 'count' || place.batch !== undefined;
      const contributors = sha256OfJson([members, isStep && [...this.#memberRows], this.#options.rowsSha256]);
      await this.#schedule.admit({ kind, ...place, contributors }, this.#memberRows);
    }
  }

  /** Returns the request that a disclosure responds to, or null if the server has no influence on it. */
  #requestFor(kind: DisclosureKind, request: ServerRequest | null): ServerRequest | null {
    // Label counts in a secure sum depend on its members.
    if (dependsOn[kind] === 'nothing') return kind === 'label-counts' && request?.stage === 'count' ? request : null;
    if (dependsOn[kind] === 'a request') {
      if (request === null) throw undeclared(`“${kind}” without a request`);
      return request;
    }
    const { round, adapterHash } = this.published;
    return kind === 'validation-metrics'
      ? { round, stage: 'evaluation', index: 0, request: adapterHash }
      : { round: this.#options.terms.recipe.federation.rounds, stage: 'test', index: 0, request: adapterHash };
  }

  #find({ kind, protection }: Content): Disclosure | undefined {
    return this.#disclosures.find((one) => one.kind === kind && one.protection === protection);
  }

  #declared(content: Content): Disclosure {
    const disclosure = this.#find(content);
    if (disclosure !== undefined) return disclosure;
    throw undeclared(`“${content.kind}”${content.protection === 'clear' ? ' without secure aggregation' : ''}`);
  }

  async #expectPermitted(contents: readonly Content[]): Promise<void> {
    const { rows } = this.#options;
    const needs = new Set(contents.map((content) => this.#declared(content).needs));
    if (needs.has('permission') || needs.has('charge')) this.#options.expectLabelsConfirmed?.();
    if (typeof rows === 'string') return;
    const { planned } = rows;
    if (needs.has('permission')) await rows.expectPermitted(null);
    if (needs.has('charge'))
      await rows.expectPermitted(planned && { ...planned, steps: this.#stepsTaken(planned.planned ?? 0) });
  }

  /** Returns how many of the planned DP-SGD steps must be charged once the server's last request has been answered. */
  #stepsTaken(planned: number): number {
    const { mode, rounds } = decodeTerms(this.#options.terms);
    const question = this.#question;
    // In a split study, the server can take all planned steps as soon as it has the hidden states.
    if (mode === 'split') return planned;
    if (question?.kind === 'step') return stepsCharged({ steps: planned }, question.part);
    return (Math.min(question?.round ?? 0, rounds) * planned) / rounds;
  }

  async #log(contents: readonly Content[]): Promise<void> {
    const entries = new Map<string, LoggedDisclosure>();
    for (const { topic, ...content } of contents) {
      const { kind, protection, readers, minContributors, coveredByEpsilon } = this.#declared(content);
      const round = topic === undefined ? (this.#question?.round ?? 0) : 0;
      const key = `${kind} ${topic ?? round}`;
      if (kind !== 'presence' && !this.#logged.has(key))
        entries.set(key, { kind, protection, readers, minContributors, coveredByEpsilon, round, topic });
    }
    if (entries.size > 0) await this.#options.log([...entries.values()]);
    for (const key of entries.keys()) this.#logged.add(key);
  }
}

/**
 * Returns the disclosure check for a process that leaves a study or queries its model. It lets nothing about the hospital's dataset be
 * sent.
 */
export function gateWithoutRows(
  invitation: Pick<InvitationBody, 'terms' | 'hospital' | 'validates'>,
  log: GateOptions['log'],
): DisclosureGate {
  const { terms, hospital, validates } = invitation;
  return new DisclosureGate({
    terms,
    hospital,
    validates,
    hasNoise: false,
    rows: 'no rows',
    rowsSha256: '',
    journal: noJournal,
    log,
  });
}
