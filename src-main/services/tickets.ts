// Issues tickets: opaque handles for paths that the user chose or uploaded, so that the renderer never holds a path. A ticket can be
// redeemed once. Only a limited number are kept, and an evicted ticket's uploaded files are deleted.

import { randomBytes } from 'node:crypto';
import { rm, stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { RemoteFailure } from '../../src-enclave/common/ipc/contract.ts';
import type { ChosenFile } from '../contract/files.ts';

const maxTickets = 32;

export type TicketedPath = { readonly path: string; readonly isOwned: boolean; readonly fileName: string };

export class Tickets {
  readonly #paths = new Map<string, TicketedPath>();

  /** @throws RemoteFailure ticket-unknown if the path does not exist. */
  async issue(path: string, isOwned: boolean): Promise<ChosenFile> {
    const found = await stat(path).catch(() => null);
    if (found === null) throw new RemoteFailure('ticket-unknown', 'The selected file no longer exists.');
    const ticket = randomBytes(24).toString('base64url');
    const fileName = basename(path);
    this.#paths.set(ticket, { path, isOwned, fileName });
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
    return found;
  }

  /** Returns the path behind a file handle (`ticket`) and invalidates the handle. @throws RemoteFailure ticket-unknown. */
  redeem(ticket: string): TicketedPath {
    const found = this.peek(ticket);
    this.#paths.delete(ticket);
    return found;
  }

  /**
   * Runs `work` on the path behind a file handle (`ticket`). The handle is invalidated only on success, so that the user can fix a problem
   * and retry. @throws The same errors as `peek`, and whatever `work` throws.
   */
  async use<T>(ticket: string, work: (file: TicketedPath) => Promise<T>): Promise<T> {
    const value = await work(this.peek(ticket));
    this.redeem(ticket);
    return value;
  }

  /** Deletes the uploaded files whose handles were never used. */
  async dispose(): Promise<void> {
    await Promise.all([...this.#paths].map(([ticket, found]) => this.#forget(ticket, found)));
  }

  async #forget(ticket: string, { path, isOwned }: TicketedPath): Promise<void> {
    this.#paths.delete(ticket);
    if (isOwned) await rm(path, { recursive: true, force: true }).catch(() => {});
  }
}
