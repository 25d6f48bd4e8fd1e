// Runs batch prediction in the enclave, one file at a time. The main process keeps the progress and the output location, so the user can
// leave or reload the page, and the job can resume after a stop or an enclave restart.

import { rm } from 'node:fs/promises';
import { failureFor } from '../../src-enclave/common/i18n/failure-messages.ts';
import type { Client } from '../../src-enclave/common/ipc/contract.ts';
import type { EnclaveContract } from '../../src-enclave/common/ipc/enclave-contract.ts';
import type {
  PredictionProgress,
  PredictionRequest,
  RestRequest,
} from '../../src-enclave/common/schemas/results/predictions.ts';
import type { FailureRecord } from '../../src-enclave/common/schemas/results/run-record.ts';
import type { TriedModel } from '../../src-enclave/common/schemas/results/tried-models.ts';
import type { Saved } from '../contract/index.ts';
import type { PredictionState } from '../contract/predictions.ts';
import type { TicketedPath, Tickets } from './tickets.ts';

type FileOrder = TriedModel & { readonly ticket: string; readonly request: PredictionRequest };
type Order = (FileOrder & { readonly folder: string }) | RestRequest;

type PredictionsOptions = {
  readonly models: Pick<Client<EnclaveContract>['models'], 'predict' | 'predictRest'>;
  readonly tickets: Tickets;
  readonly deliver: (folder: string, saved: Saved, onDeleted: () => void) => Saved;
  readonly describe: (error: unknown) => FailureRecord;
  readonly onChanged: (state: PredictionState) => void;
};

type Outcome = Pick<PredictionState, 'state'> & Partial<Pick<PredictionState, 'question' | 'result'>>;

export class Predictions {
  readonly #options: PredictionsOptions;
  #order: Order | null = null;
  #state: PredictionState | null = null;

  constructor(options: PredictionsOptions) {
    this.#options = options;
  }

  /** The state of the most recent file, or null if there has been none. */
  get state(): PredictionState | null {
    return this.#state;
  }

  /** @throws Failure run-busy; RemoteFailure ticket-unknown. */
  start(order: Order): void {
    if (this.#state?.state === 'working') throw failureFor('run-busy', 'predictionsRunning');
    const { id, from } = order;
    const fileName = 'ticket' in order ? this.#options.tickets.peek(order.ticket).fileName : null;
    const progress = order === this.#order ? (this.#state?.progress ?? null) : null;
    this.#order = order;
    this.#state = { tried: { id, from }, fileName, progress, state: 'working', failure: null, result: null };
    this.#change('dataset' in order ? { dataset: order.dataset } : {});
    void this.#work(order);
  }

  /**
   * Resumes the file that was stopped or failed.
   * @param answers If there are any, they replace the earlier ones.
   * @throws The same errors as `start`.
   */
  proceed(answers: PredictionRequest['answers']): void {
    const order = this.#order;
    if (order === null) return;
    const hasAnswers = 'ticket' in order && Object.keys(answers ?? {}).length > 0;
    this.#order = hasAnswers ? { ...order, request: { ...order.request, answers } } : order;
    this.start(this.#order);
  }

  onProgress(progress: PredictionProgress): void {
    this.#change({ progress });
  }

  async #predict(order: Order): Promise<Outcome> {
    const { tickets, models, deliver } = this.#options;
    if (!('ticket' in order)) {
      await models.predictRest(order);
      return { state: 'done' };
    }
    const { ticket, ...asked } = order;
    const predictFile = async ({ path, isOwned }: TicketedPath): Promise<Outcome> => {
      const answered = await models.predict({ ...asked, path });
      if ('question' in answered) return { state: 'stopped', question: answered.question };
      // An uploaded copy is no longer needed.
      if (isOwned) await rm(path, { recursive: true, force: true }).catch(() => {});
      const saved: Saved = deliver(order.folder, answered.saved, () => this.#endDownload(saved));
      return { state: 'done', result: { ...answered, saved } };
    };
    return await tickets.use(ticket, predictFile, ({ state }) => state === 'done');
  }

  /** Stops offering a file that the browser shell has deleted, unless a later file has replaced it. */
  #endDownload(saved: Saved): void {
    const result = this.#state?.result;
    if (result?.saved === saved) this.#change({ result: { ...result, saved: { ...saved, download: undefined } } });
  }

  async #work(order: Order): Promise<void> {
    try {
      const outcome = await this.#predict(order);
      if (outcome.state === 'done') this.#order = null;
      this.#change(outcome);
    } catch (error) {
      const failure = this.#options.describe(error);
      this.#change(failure.code === 'cancelled' ? { state: 'stopped' } : { state: 'failed', failure });
    }
  }

  #change(change: Partial<PredictionState>): void {
    if (this.#state === null) return;
    this.#state = { ...this.#state, ...change };
    this.#options.onChanged(this.#state);
  }
}
