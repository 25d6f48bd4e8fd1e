// The registered datasets that studies of the app learn from. A study's process asks for its rows and, before each round,
// whether it may go on; both come here through main, which sees sealed bytes and a yes or no. Which rounds were combined is read
// from the study's own journal.

import type { StudyDataset } from '../../protocol/study/study-record.ts';
import type { Learning } from '../../protocol/dp/dp-plan.ts';
import type { OpenDataset, OpenDatasets, UseEnd } from '../../registry/dataset-access.ts';
import type { TimedEvent } from '../../protocol/study/hospital-events.ts';

/** What a study learns from, and the terms that it was agreed to under. */
type StudyUse = StudyDataset & {
  /** What the records call this hospital's part in it. */
  readonly run: string;
  readonly termsHash: string;
};

type StudyDataOptions = {
  readonly open: OpenDatasets;
  /** @throws Failure study-invalid, not-approved. */
  readonly useOf: (id: string) => Promise<StudyUse>;
  readonly eventsOf: (id: string) => Promise<readonly TimedEvent[]>;
};

type Held = { readonly dataset: OpenDataset; lastRound: number };

export class StudyData {
  readonly #options: StudyDataOptions;
  /** By study, while its process lives. */
  readonly #held = new Map<string, Held>();

  constructor(options: StudyDataOptions) {
    this.#options = options;
  }

  /**
   * Begins a use. @param isCompared Only to measure what joining brought: no model that learns from the rows is kept.
   * @throws Failure vault-locked, not-permitted, dataset-missing, dataset-damaged.
   */
  async open(id: string, publicKey: string, isCompared: boolean): Promise<string> {
    await this.close(id, 'failed');
    const { run, ...use } = await this.#options.useOf(id);
    const dataset = await this.#options.open({ ...use, kind: isCompared ? 'evaluate' : 'join' });
    const isResumed = !isCompared && (await this.#options.eventsOf(id)).length > 0;
    await dataset.begin({ run: isCompared ? `${run}-alone` : run, folder: null, isResumed });
    this.#held.set(id, { dataset, lastRound: 0 });
    return await dataset.grantTo(publicKey);
  }

  /** After a withdrawal that had stopped it. @throws Failure vault-locked, not-permitted, dataset-missing. */
  async goOnWithout(id: string): Promise<void> {
    const { run, ...use } = await this.#options.useOf(id);
    await (await this.#options.open({ ...use, kind: 'join' })).goOnWithout(run);
  }

  /** @throws Failure not-permitted with the reason in words; vault-locked. */
  async expectPermitted(id: string, learning: Learning | null): Promise<{ readonly hasLostPeople: boolean }> {
    const held = this.#held.get(id);
    // This process was started anew: the study's has to ask for its rows again.
    if (held === undefined) return { hasLostPeople: true };
    await this.#keepRounds(id, held);
    held.dataset.expectPermitted();
    const hasLostPeople = held.dataset.hasLostPeople();
    if (!hasLostPeople) await held.dataset.spend(learning);
    return { hasLostPeople };
  }

  /** Writes down the rounds of all studies up to now: before a certificate names them. */
  async keepRounds(): Promise<void> {
    for (const [id, held] of this.#held) await this.#keepRounds(id, held);
  }

  /** Safe where nothing is open. */
  async close(id: string, how: UseEnd): Promise<void> {
    const held = this.#held.get(id);
    if (held === undefined) return;
    this.#held.delete(id);
    await this.#keepRounds(id, held);
    await held.dataset.end(how);
  }

  async #keepRounds(id: string, held: Held): Promise<void> {
    for (const { event } of await this.#options.eventsOf(id)) {
      if (event.kind === 'announced' && event.round > held.lastRound) held.dataset.roundBegun(event.round);
      if (event.kind !== 'published' || event.round <= held.lastRound) continue;
      held.dataset.roundTrained(event.round, event.adapterHash);
      held.lastRound = event.round;
    }
  }
}
