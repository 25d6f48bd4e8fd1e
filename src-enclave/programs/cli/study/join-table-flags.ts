// Reads --label-table and --join for the commands that store a folder of documents.

import { type FolderJoin, folderJoin } from '../../../data/rows/chosen-join.ts';
import type { GivenFlags } from '../invocation.ts';
import { optionalText } from '../read-flags.ts';

/** @throws Failure option-invalid if a flag is given although `source` is a file. */
export const joinFlags = (source: string, given: GivenFlags): FolderJoin =>
  folderJoin(source, { labelTable: optionalText(given, 'labelTable'), join: optionalText(given, 'join') });
