// Issues tickets: opaque handles for paths that the user chose or uploaded, so that the renderer never holds a path. A ticket can be
// redeemed once. An upload is an unredacted copy, so it is deleted when its ticket is released, evicted or left unused for an hour.

import { randomBytes } from 'node:crypto';
import { rm, stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { RemoteFailure } from '../../src-enclave/common/ipc/contract.ts';
import type { ChosenFile } from '../contract/files.ts';

const maxTickets = 32;
const maxIdleMs = 3_600_000;

export type TicketedPath = { readonly path: string; readonly isOwned: boolean; readonly fileName: string };

export class Tickets {
  readonly #paths = new Map<string, TicketedPath>();
  /** The timers that release uploads, which a closed or reloaded page cannot do. */
  readonly #expiries = new Map<string, NodeJS.Timeout>();
  readonly #inUse = new Set<string>();

  /** @throws RemoteFailure ticket-unknown if the path does not exist. */
  async issue(path: string, isOwned: boolean): Promise<ChosenFile> {
    const found = await stat(path).catch(() => null);
    if (found === null) throw new RemoteFailure('ticket-unknown', 'The selected file no longer exists.');
    const ticket = randomBytes(24).toString('base64url');
    const fileName = basename(path);
    this.#paths.set(ticket, { path, isOwned, fileName });
    this.#postponeExpiry(ticket);
    const [oldest] = this.#paths;
    if (this.#paths.size > maxTickets && oldest !== undefined) await this.#forget(...oldest);
    return {
      ticket,
      fileName,
      kind: found.isDirectory() ? 'folder' : 'file',
      sizeBytes: found.isDirectory() ? null : found.size,
    };
  }

  /** Returns the path behind a file handle (`ticket`) and leaves the handle valid. @throws RemoteFailure ticket-unknown. */
  peek(ticket: string): TicketedPath {
    const found = this.#paths.get(ticket);
    if (found === undefined)
      throw new RemoteFailure('ticket-unknown', 'The file selection is no longer valid. Choose the file again.');
    this.#postponeExpiry(ticket);
    return found;
  }

  /** Returns the path behind a file handle (`ticket`) and invalidates the handle. @throws RemoteFailure ticket-unknown. */
  redeem(ticket: string): TicketedPath {
    const found = this.peek(ticket);
    this.#invalidate(ticket);
    return found;
  }

  /**
   * Runs `work` on the path behind a file handle (`ticket`). The handle is invalidated only on success, so that the user can fix a problem
   * and retry.
   * @param isDone Returns false for a result after which the file is still needed.
   * @throws The same errors as `peek`, and whatever `work` throws.
   */
  async use<T>(
    ticket: string,
    work: (file: TicketedPath) => Promise<T>,
    isDone: (value: T) => boolean = () => true,
  ): Promise<T> {
    const file = this.peek(ticket);
    this.#inUse.add(ticket);
    try {
      const value = await work(file);
      if (isDone(value)) this.#invalidate(ticket);
      return value;
    } finally {
      this.#inUse.delete(ticket);
      this.#postponeExpiry(ticket);
    }
  }

  /** Invalidates a handle and deletes its upload. A handle that is unknown, or that `use` is working on, is ignored. */
  async release(ticket: string): Promise<void> {
    const found = this.#paths.get(ticket);
    if (found !== undefined && !this.#inUse.has(ticket)) await this.#forget(ticket, found);
  }

  /** Deletes the uploaded files whose handles were never used. */
  async dispose(): Promise<void> {
    await Promise.all([...this.#paths].map(([ticket, found]) => this.#forget(ticket, found)));
  }

  #postponeExpiry(ticket: string): void {
    clearTimeout(this.#expiries.get(ticket));
    if (this.#paths.get(ticket)?.isOwned)
      this.#expiries.set(ticket, setTimeout(() => void this.release(ticket), maxIdleMs).unref());
  }

  #invalidate(ticket: string): void {
    clearTimeout(this.#expiries.get(ticket));
    this.#expiries.delete(ticket);
    this.#paths.delete(ticket);
  }

  async #forget(ticket: string, { path, isOwned }: TicketedPath): Promise<void> {
    this.#invalidate(ticket);
    if (isOwned) await rm(path, { recursive: true, force: true }).catch(() => {});
  }
}
