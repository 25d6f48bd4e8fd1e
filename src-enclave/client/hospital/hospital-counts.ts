// What a hospital adds to the counts of its study, and when: its rows before training, its test rows after. Nothing is counted where the
// terms do not say so, or while its registered dataset does not permit it.

import { Failure } from '../../base/failure.ts';
import { openJournal } from '../../base/journal.ts';
import type { Transport } from '../../channel/transport.ts';
import { expectNotCalledOff, takeCountPart, type CountEvent } from '../../federation/counts/count-part.ts';
import { testCounts } from '../../federation/counts/test-counts.ts';
import type { ParticipantEvent } from '../../federation/participant.ts';
import { fewestOwnRows, type CountTopic } from '../../protocol/study/count-terms.ts';
import type { CountView } from '../../protocol/study/counts.ts';
import type { HospitalEvent } from '../../protocol/study/hospital-events.ts';
import { labelledCount } from '../../training/batching/collate.ts';
import type { DisclosureGate } from './disclosure-gate.ts';
import { countContent, type Content } from './message-contents.ts';
import type { Opened } from './while-open.ts';

type Told = AsyncGenerator<ParticipantEvent<CountEvent>, void, void>;

export class HospitalCounts {
  readonly #opened: Opened;
  readonly #gate: DisclosureGate;
  /** What the server said last, in this process or an earlier one. */
  readonly #heard = new Map<CountTopic, CountView>();

  constructor(opened: Opened, gate: DisclosureGate) {
    this.#opened = opened;
    this.#gate = gate;
  }

  hear(event: HospitalEvent): void {
    if (event.kind === 'count') this.#heard.set(event.count.topic, event.count);
  }

  get #topic(): CountTopic {
    return this.#opened.invitation.validates ? 'validation' : 'results';
  }

  /** Whether the test rows are still to be counted. */
  get wantsTest(): boolean {
    const state = this.#heard.get(this.#topic)?.state;
    return this.#opened.invitation.terms.counts?.results !== undefined && state !== 'done' && state !== 'too-few';
  }

  /** Ends when training may begin. @throws Failure study-too-small where the office has called it off. */
  async *beforeTraining(transport: Transport, signal: AbortSignal): Told {
    const { invitation, model } = this.#opened;
    if (!invitation.terms.counts?.feasibility || this.#heard.get('feasibility')?.training === 'begun') return;
    const part = await this.#partOf('feasibility', model.rowCounts, invitation.terms.initialAdapter);
    expectNotCalledOff(yield* takeCountPart(part, transport, signal));
  }

  /** @param tested Null without test rows. */
  afterTesting(tested: Parameters<typeof testCounts>[2] | null, modelHash: string) {
    const { invitation, model } = this.#opened;
    const rows = { texts: model.test, lossRows: labelledCount(model.test, model.definition.head) };
    const counts = tested && testCounts(invitation.terms.recipe, rows, tested);
    const partOf = async () => await this.#partOf(this.#topic, counts, modelHash);
    return async function* (transport: Transport, signal: AbortSignal): Told {
      yield* takeCountPart(await partOf(), transport, signal);
    };
  }

  async #partOf(topic: CountTopic, counts: Uint32Array | null, modelHash: string) {
    const { invitation, folder, job, model } = this.#opened;
    const hasEnoughRows = model.test.length >= fewestOwnRows;
    return {
      invitation,
      topic,
      counts,
      model: modelHash,
      allowsOwn: job.showsOwn === true && hasEnoughRows,
      journal: await openJournal(folder.path, `counts-${topic}`),
      objection: async (isNamed: boolean) =>
        isNamed && !hasEnoughRows
          ? `Figures by its name need ${fewestOwnRows} test rows.`
          : await this.#refusal(countContent(topic, isNamed)),
    };
  }

  /** Exact counts are what a privacy budget forbids. */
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
