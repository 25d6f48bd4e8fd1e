// The error messages for a source that is refused. They identify a file by its base name and a position by its line, and never quote a
// value.

import { realpathSync } from 'node:fs';
import { basename } from 'node:path';
import { Failure, type FailureMessage, hasCode, type Wording } from '../../common/base/failure.ts';
import {
  failureFor,
  failureMessage,
  failureWith,
  notesPhrase,
  quantity,
  type FailureKey,
  type FailureArguments,
} from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { maximumColumns } from './limits.ts';
import type { SourceNote } from './source-types.ts';

export const formatCount = (count: number): string => count.toLocaleString('en-US');

export function formatBytes(bytes: number): string {
  for (const [unit, size] of [
    ['GB', 1000 ** 3],
    ['MB', 1000 ** 2],
    ['kB', 1000],
  ] as const)
    if (bytes >= size) return `${(bytes / size).toFixed(1).replace(/\.0$/, '')} ${unit}`;
  return `${bytes} bytes`;
}

export const invalid = <Key extends FailureKey>(key: Key, ...args: FailureArguments<Key>): Failure =>
  failureWith('data-invalid', sentence(`failures.${key}`, ...args));

export const lineFailure = (name: string, line: number, wrong: Wording): Failure =>
  invalid('atLine', { name, line, problem: wrong });

export function checkColumnCount(name: string, line: number, count: number): void {
  if (count > maximumColumns) throw lineFailure(name, line, sentence('failures.rowTooWide', { limit: maximumColumns }));
}

export const changedWhileRead = (): Failure => invalid('changedWhileRead');

export const outsideFolder = (line: number): Failure => invalid('outsideFolder', { line });

export const lineTooLong = (line: number, bytes: number, limit: number): Failure =>
  invalid('lineTooLong', { line, size: quantity(formatBytes(bytes)), limit: quantity(formatBytes(limit)) });

/** Converts an operating system error about `name` to a Failure. Other errors are returned unchanged. */
export function asSourceFailure(error: unknown, name: string): unknown {
  if (hasCode(error, 'ENOENT', 'ENOTDIR')) return failureFor('data-missing', 'notFound', { name });
  if (hasCode(error, 'EACCES', 'EPERM')) return failureFor('no-permission', 'notReadable', { name });
  if (hasCode(error, 'ELOOP')) return invalid('linkLoop', { name });
  if (hasCode(error, 'ENAMETOOLONG')) return invalid('pathTooLong');
  if (hasCode(error, 'EIO', 'ESTALE', 'ENXIO', 'EBUSY')) return invalid('driveError', { name });
  return error;
}

/** A source that has no rows at all, as opposed to rows that cannot be used. A nightly job gets one on a day without letters. */
export class EmptySource extends Failure {
  readonly #source: string;

  constructor(source: string, message: FailureMessage) {
    super('data-empty', message);
    this.#source = source;
  }

  /** False if another file was empty, such as a list of refusals that was read with this one. */
  concerns(path: string): boolean {
    return [path, realpathSync(path)].some((one) => basename(one) === this.#source);
  }
}

/**
 * Returns the failure for a source without rows.
 * @param notes The notes from reading it. If rows were skipped, they explain why none remain.
 */
export function withoutRows(name: string, notes: readonly SourceNote[]): Failure {
  if (notes.length === 0)
    return new EmptySource(name, failureMessage('noRows', { name, why: sentence('failures.onlyHeader') }));
  return failureFor('data-empty', 'noRows', { name, why: notesPhrase(notes) });
}
