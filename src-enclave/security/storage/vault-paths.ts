// Names the files in the folder of the vault or of a backup.

import { join } from 'node:path';
import { dataFolders } from '../../common/base/data-root.ts';

export const vaultFolder = (dataRoot: string): string => dataFolders(dataRoot).vault;

export function pathsIn(folder: string) {
  return {
    folder,
    key: join(folder, 'vault.json'),
    database: join(folder, 'registry.db'),
    /** The database under a new key, while the key is being replaced. */
    nextDatabase: join(folder, 'registry.next'),
    content: join(folder, 'content'),
    drafts: join(folder, 'drafts'),
  };
}
