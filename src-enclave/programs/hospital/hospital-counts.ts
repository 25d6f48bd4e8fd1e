// Contributes a hospital's part of a study's counts: counts of its rows before training (feasibility), and of its test results afterwards.
// Nothing is counted unless the terms ask for it and the hospital's registered dataset, if it uses one, permits it.

import { Failure } from '../../common/base/failure.ts';
import { openJournal } from '../../common/base/journal.ts';
import { expectNotCalledOff, notByName, takeCountPart, type CountEvent } from '../../federation/counts/count-part.ts';
import { hasRareField } from '../../federation/counts/field-counts.ts';
import { countedIn, rareLabelsOf, testCounts } from '../../federation/counts/test-counts.ts';
import type { ParticipantEvent } from '../../federation/participants/participant.ts';
import {
  countsAlone,
  minOwnRows,
  minTestRows,
  minShownCount,
  type CountTopic,
} from '../../common/schemas/study/count-terms.ts';
import type { CountView } from '../../common/schemas/study/counts.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import { hospitalWarnings } from '../../common/schemas/study/sum-cautions.ts';
import { renderMessage } from '../../common/i18n/sentence.ts';
import { labelledCount } from '../../ml/training/batching/collate.ts';
import type { DisclosureGate } from './disclosure-gate.ts';
import type { Credentials, KeyedLink } from './key-exchange.ts';
import { countContent, type Content } from './message-contents.ts';
import type { Opened } from './open-study-resources.ts';
import { countedRows } from './independent-rows.ts';
import type { SumGuard } from './sum-guard.ts';

type CountEvents = AsyncGenerator<ParticipantEvent<CountEvent>, void, void>;

export class HospitalCounts {
  readonly #opened: Opened;
  readonly #counted: ReturnType<typeof countedRows>;
  readonly #gate: DisclosureGate;
  readonly #sums: SumGuard;
  /** The latest state of each count that the server reported, to this process or an earlier one. */
  readonly #latestCounts = new Map<CountTopic, CountView>();
  readonly #warned = new Set<string>();

  constructor(opened: Opened, gate: DisclosureGate, sums: SumGuard) {
    this.#opened = opened;
    this.#counted = countedRows(opened);
    this.#gate = gate;
    this.#sums = sums;
  }

  hear(event: HospitalEvent): void {
    if (event.kind === 'count') this.#latestCounts.set(event.count.topic, event.count);
    if (event.kind === 'warning') this.#warned.add(event.message);
  }

  /** Returns the warnings about this hospital's part in the study's sums, except those that an earlier process has already given. */
  warnings(): readonly HospitalEvent[] {
    const [{ invitation, job }, { model }] = [this.#opened, this.#counted];
    const rows = { trainRows: model.train.length, testRows: model.test.length };
    return hospitalWarnings(invitation.terms, { ...invitation, ...rows, hasOwnEpsilon: job.privacy !== undefined })
      .map(({ code, says }) => ({ kind: 'warning', code, message: `${renderMessage(says)}.` }) as const)
      .filter(({ message }) => !this.#warned.has(message));
  }

  get #topic(): CountTopic {
    return this.#opened.invitation.validates ? 'validation' : 'results';
  }

  /** True if the test results have yet to be counted. */
  get wantsTest(): boolean {
    const state = this.#latestCounts.get(this.#topic)?.state;
    return this.#opened.invitation.terms.counts?.results !== undefined && state !== 'done' && state !== 'too-few';
  }

  /**
   * Takes part in the feasibility count, and returns when training may begin.
   * @throws Failure study-too-small if the study office has called off the study.
   */
  async *beforeTraining({ transport, credentials }: KeyedLink, signal: AbortSignal): CountEvents {
    const { invitation, model } = this.#opened;
    if (!invitation.terms.counts?.feasibility || this.#latestCounts.get('feasibility')?.training === 'begun') return;
    const part = await this.#partOf(credentials, 'feasibility', model.rowCounts, invitation.terms.initialAdapter);
    expectNotCalledOff(yield* takeCountPart(part, transport, signal));
  }

  /**
   * Returns the protocol that contributes this hospital's test counts.
   * @param tested The test results, or null if there is no test set.
   */
  afterTesting(tested: Parameters<typeof testCounts>[2] | null, modelHash: string) {
    const [{ invitation, job }, { model, leakedRows }] = [this.#opened, this.#counted];
    const { terms, hospital } = invitation;
    const rows = { texts: model.test, lossRows: labelledCount(model.test, model.definition.head), leakedRows };
    const rare = rareLabelsOf(tested?.model);
    // Counts of rare labels and fields are suppressed only if the hospital's counts go into no sum across hospitals. Otherwise they could be
    // derived from the total, so a hospital with a rare label or field sends no figures under its own name.
    const isAlone = countsAlone(terms, this.#topic, hospital);
    const hidden = isAlone ? rare : new Set<number>();
    const counts =
      tested && testCounts(countedIn(terms), rows, tested, { groupsScores: true, hidden, hidesRareFields: isAlone });
    const wantsOwn = job.showsOwn === true && !isAlone;
    const obstacle =
      (model.test.length < minOwnRows && `Per-hospital results need at least ${minOwnRows} test rows.`) ||
      (rare.size > 0 && `One of the labels has fewer than ${minShownCount} rows in the test set.`) ||
      (hasRareField(tested?.model?.metrics.fieldCounts) &&
        `One of the JSON fields occurs in fewer than ${minShownCount} reference responses.`);
    const partOf = async (credentials: Credentials) =>
      await this.#partOf(credentials, this.#topic, counts, modelHash, wantsOwn && !obstacle);
    return async function* ({ transport, credentials }: KeyedLink, signal: AbortSignal): CountEvents {
      if (wantsOwn && obstacle) yield notByName(obstacle);
      yield* takeCountPart(await partOf(credentials), transport, signal);
    };
  }

  async #partOf(
    credentials: Credentials,
    topic: CountTopic,
    counts: Uint32Array | null,
    modelHash: string,
    allowsIndividualResults = false,
  ) {
    const [{ invitation, folder }, { model, leakedRows }] = [this.#opened, this.#counted];
    const isAlone = countsAlone(invitation.terms, topic, invitation.hospital);
    const needed = topic === 'feasibility' ? 0 : minTestRows(invitation.terms, topic, invitation.hospital);
    return {
      invitation: { ...invitation, ...credentials },
      topic,
      counts,
      model: modelHash,
      allowsIndividualResults,
      journal: await openJournal(folder.path, `counts-${topic}`),
      mayBeExact: async (members: readonly string[]) => await this.#sums.mayBeExact(topic, members),
      objection: async () =>
        model.test.length < needed
          ? `The test set has fewer than ${needed} rows${leakedRows ? ' that do not overlap with the training set' : ''}.`
          : await this.#refusal(countContent(topic, isAlone)),
    };
  }

  /** Returns the reason why the counts may not be sent, or null if they may. A privacy budget, for example, forbids exact counts. */
  async #refusal(content: Content): Promise<string | null> {
    try {
      await this.#gate.expectAllowed(content);
      return null;
    } catch (error) {
      if (error instanceof Failure && error.code === 'not-permitted') return error.message;
      throw error;
    }
  }
}
