// Autosaves what the user types into the import wizard or into a letter's form.

/** Sends one save at a time. When it completes, only the newest pending state is sent and intermediate ones are skipped. */
export class FormsKeeper<Forms> {
  readonly #send: (forms: Forms) => Promise<unknown>;
  #waiting: Forms | null = null;
  #sending: Promise<void> | null = null;

  constructor(send: (forms: Forms) => Promise<unknown>) {
    this.#send = send;
  }

  keep(forms: Forms): void {
    this.#waiting = forms;
    this.#sending ??= this.#sendAll();
  }

  /** Resolves when nothing is left to send. */
  async settled(): Promise<void> {
    await this.#sending;
  }

  /** Sends the pending state without waiting for the previous save. Call it when the page is closing. */
  sendNow(): void {
    if (this.#waiting !== null) void this.#send(this.#waiting);
    this.#waiting = null;
  }

  async #sendAll(): Promise<void> {
    while (this.#waiting !== null) {
      const forms = this.#waiting;
      this.#waiting = null;
      await this.#send(forms);
    }
    this.#sending = null;
  }
}
