// Records the verdict of each check while a verifier runs, and attaches the list to the error if a check fails.

import { AttestationError } from './errors.ts';
import type { Check, CheckId } from './proved.ts';

export class Checks {
  readonly #done: Check[] = [];
  #current: CheckId = 'report';

  begin(id: CheckId): void {
    this.#current = id;
  }

  /** Marks checks as passed. A check that is made several times is listed once, in its latest position. */
  proved(...ids: readonly CheckId[]): void {
    for (const id of ids) this.#put({ id, verdict: 'proved' });
  }

  notChecked(...ids: readonly CheckId[]): void {
    for (const id of ids) if (!this.#done.some((check) => check.id === id)) this.#put({ id, verdict: 'not-checked' });
  }

  /**
   * Marks a check as passed if there was an expected value to compare with, and as not checked otherwise. This replaces any earlier
   * verdict.
   */
  compared(id: CheckId, wasGiven: boolean): void {
    this.#put({ id, verdict: wasGiven ? 'proved' : 'not-checked' });
  }

  get list(): readonly Check[] {
    return [...this.#done];
  }

  failed(): readonly Check[] {
    return [...this.#done.filter(({ id }) => id !== this.#current), { id: this.#current, verdict: 'failed' }];
  }

  #put(check: Check): void {
    const index = this.#done.findIndex(({ id }) => id === check.id);
    if (index !== -1) this.#done.splice(index, 1);
    this.#done.push(check);
  }
}

/** Runs a verifier. If it throws an `AttestationError`, the checks made so far are attached to the error. */
export function checking<T>(work: (checks: Checks) => T): T {
  const checks = new Checks();
  try {
    return work(checks);
  } catch (error) {
    if (error instanceof AttestationError) error.checks = checks.failed();
    throw error;
  }
}
