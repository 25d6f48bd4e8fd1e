// The error messages for a source that is refused. They identify a file by its base name and a position by its line, and never quote a
// value.

import { Failure, hasCode } from '../../common/base/failure.ts';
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

export const invalid = (message: string): Failure => new Failure('data-invalid', message);

export const lineFailure = (name: string, line: number, wrong: string): Failure =>
  invalid(`${name}, line ${formatCount(line)}: ${wrong}`);

export function checkColumnCount(name: string, line: number, count: number): void {
  if (count > maximumColumns)
    throw lineFailure(
      name,
      line,
      `the row has more than ${formatCount(maximumColumns)} columns. Keep only the columns that you need.`,
    );
}

export const changedWhileRead = (): Failure =>
  invalid('The file changed while it was being read. Try again when the export has finished.');

export const outsideFolder = (line: number): Failure =>
  invalid(
    `Row ${formatCount(line)} refers to a file outside the folder you chose, so reading was stopped. Export ` +
      'the data again with the attachments inside the folder.',
  );

export const lineTooLong = (line: number, bytes: number, limit: number): Failure =>
  invalid(
    `Line ${formatCount(line)} is too long (${formatBytes(bytes)}; the limit is ${formatBytes(limit)}), so reading was stopped.`,
  );

/** Converts an operating system error about `name` to a Failure. Other errors are returned unchanged. */
export function asSourceFailure(error: unknown, name: string): unknown {
  if (hasCode(error, 'ENOENT', 'ENOTDIR'))
    return new Failure('data-missing', `${name} was not found. Check the path, or choose the file again.`);
  if (hasCode(error, 'EACCES', 'EPERM'))
    return new Failure(
      'no-permission',
      `You do not have permission to read ${name}. Ask the file's owner for access, or for a copy in one of your folders.`,
    );
  if (hasCode(error, 'ELOOP'))
    return invalid(`${name} is a link that points to itself. Choose the actual file or folder.`);
  if (hasCode(error, 'ENAMETOOLONG'))
    return invalid('The path is too long for this system. Move the file to a folder with a shorter path.');
  if (hasCode(error, 'EIO', 'ESTALE', 'ENXIO', 'EBUSY'))
    return invalid(
      `${name} cannot be read, because the disk or network drive reported an error. Copy the file to this computer first.`,
    );
  return error;
}

/**
 * Returns the failure for a source without rows.
 * @param notes The notes from reading it. If rows were skipped, they explain why none remain.
 */
export function withoutRows(name: string, notes: readonly SourceNote[]): Failure {
  const why = notes.map(({ message }) => message).join(' ');
  return new Failure(
    'data-empty',
    `${name} has no rows. ${why === '' ? 'Choose a file with data below the header, or export the data again.' : why}`,
  );
}
