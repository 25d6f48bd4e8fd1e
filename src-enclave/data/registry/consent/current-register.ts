// Holds the stored register and what was derived from it, until any process changes the register or a consent ends.

import type { Vault } from '../../../security/storage/vault.ts';
import { storedItems, storedRevision } from './register-store.ts';
import { Register } from './register.ts';
import { RowGate } from './row-gate.ts';

type Loaded = {
  readonly revision: number;
  readonly validUntilMs: number;
  readonly register: Register;
  readonly gates: Map<string, RowGate>;
};

export class CurrentRegister {
  readonly #vault: Pick<Vault, 'database'>;
  readonly #nowMs: () => number;
  #loaded: Loaded | null = null;

  constructor(vault: Pick<Vault, 'database'>, nowMs: () => number) {
    this.#vault = vault;
    this.#nowMs = nowMs;
  }

  get register(): Register {
    return this.#current().register;
  }

  /** Returns a value that changes whenever other rows of the dataset may have become usable or unusable. */
  revisionOf(dataset: string): string {
    return `${this.gateOf(dataset).fingerprint} ${this.#current().validUntilMs}`;
  }

  /** Returns the same object until the register changes. Each call asks the database, so do not make one for each row. */
  gateOf(dataset: string): RowGate {
    const { register, gates } = this.#current();
    const gate = gates.get(dataset) ?? new RowGate(register, dataset, this.#nowMs());
    gates.set(dataset, gate);
    return gate;
  }

  #current(): Loaded {
    const revision = storedRevision(this.#vault);
    if (this.#loaded?.revision === revision && this.#nowMs() < this.#loaded.validUntilMs) return this.#loaded;
    const register = new Register(storedItems(this.#vault));
    this.#loaded = { revision, register, validUntilMs: register.nextExpiry(this.#nowMs()), gates: new Map() };
    return this.#loaded;
  }
}
