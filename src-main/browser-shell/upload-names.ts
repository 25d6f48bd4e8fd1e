// Validates the file names of an upload: they must be safe on every supported file system and stay inside the upload's folder. Only names
// are checked here; the contents are checked when the model is added.

import { failureFor } from '../../src-enclave/common/i18n/failure-messages.ts';
import type { UploadBegin } from '../contract/uploads.ts';

const maxDepth = 8;
const maxNameBytes = 200;

/**
 * Matches letters and digits of any script, plus the punctuation found in model names. A leading dot or space is not allowed, nor is a
 * percent sign.
 */
const plainName = /^[\p{L}\p{M}\p{N}_(+@#[][\p{L}\p{M}\p{N} ._()+@#[\],=~&!'-]*$/u;
/** Matches Windows' reserved device names, which are reserved whatever their extension. */
const deviceName = /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i;

function isPlainName(name: string): boolean {
  return (
    plainName.test(name) && !/[. ]$/.test(name) && !deviceName.test(name) && Buffer.byteLength(name) <= maxNameBytes
  );
}

/**
 * Validates the file names of an upload and returns each as a list of path segments.
 * @throws Failure option-invalid. The message does not echo the name.
 */
export function uploadSegments({ kind, files }: UploadBegin): readonly (readonly string[])[] {
  const all = files.map(({ name }) => name.normalize('NFC').split('/'));
  if (!all.every((segments) => segments.length <= maxDepth && segments.every(isPlainName)))
    throw failureFor('option-invalid', 'uploadNameRefused');
  const [root] = all[0] ?? [];
  const isWellFormed =
    kind !== 'folder'
      ? all.length === 1 && all[0]?.length === 1
      : all.every((segments) => segments.length > 1 && segments[0] === root);
  if (!isWellFormed) throw failureFor('option-invalid', 'uploadSingleItem');
  expectDistinct(all);
  return all;
}

/** Throws if two names are equal, ignoring case, or if one file's name is also the folder of another file. */
function expectDistinct(all: readonly (readonly string[])[]): void {
  const names = all.map((segments) => segments.join('/').toLowerCase());
  const folders = new Set(
    all.flatMap((segments) =>
      segments.slice(1).map((_, index) =>
        segments
          .slice(0, index + 1)
          .join('/')
          .toLowerCase(),
      ),
    ),
  );
  if (new Set(names).size < names.length || names.some((name) => folders.has(name)))
    throw failureFor('option-invalid', 'uploadNameTwice');
}
