// Forwards engine requests to the parent process. Virtual hospitals use this in a simulation, where the parent has an engine and already
// knows all the rows.

import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { EngineRequest } from '../../ml/engine/remote/messages.ts';
import type { FromEnclave, ToEnclave } from '../../common/schemas/study/hospital-events.ts';

type Answer = Extract<ToEnclave, { kind: 'engine-answered' | 'engine-failed' }>;
type Waiting = { readonly resolve: (answer: unknown) => void; readonly reject: (error: Error) => void };

export class EnginePort {
  readonly #post: (message: FromEnclave) => void;
  readonly #waiting = new Map<number, Waiting>();
  #next = 0;

  constructor(post: (message: FromEnclave) => void) {
    this.#post = post;
  }

  take(message: Answer): void {
    const waiting = this.#waiting.get(message.call);
    this.#waiting.delete(message.call);
    if (message.kind === 'engine-answered') waiting?.resolve(message.answer);
    else waiting?.reject(failureFor('engine-failed', 'engineReported', { reason: message.message }));
  }

  readonly ask = async (request: EngineRequest): Promise<unknown> =>
    await new Promise((resolve, reject) => {
      const call = this.#next++;
      this.#waiting.set(call, { resolve, reject });
      this.#post({ kind: 'engine-asked', call, request });
    });
}
