// Autosaves the import wizard's forms.

import type { ImportForms } from '../../../src-main/contract/index.ts';

/** Sends one save at a time. When it completes, only the newest pending state is sent and intermediate ones are skipped. */
export class FormsKeeper {
  readonly #send: (forms: ImportForms) => Promise<unknown>;
  #waiting: ImportForms | null = null;
  #isSending = false;

  constructor(send: (forms: ImportForms) => Promise<unknown>) {
    this.#send = send;
  }

  keep(forms: ImportForms): void {
    this.#waiting = forms;
    if (!this.#isSending) void this.#sendAll();
  }

  /** Sends the pending state without waiting for the previous save. Call it when the page is closing. */
  sendNow(): void {
    if (this.#waiting !== null) void this.#send(this.#waiting);
    this.#waiting = null;
  }

  async #sendAll(): Promise<void> {
    this.#isSending = true;
    while (this.#waiting !== null) {
      const forms = this.#waiting;
      this.#waiting = null;
      await this.#send(forms);
    }
    this.#isSending = false;
  }
}
