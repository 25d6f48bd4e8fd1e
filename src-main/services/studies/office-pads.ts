// The study office's calls for pad books. The office process does the work, so no pad passes through the main process. A book is never
// offered as a download, because that would leave a second copy.

import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { dataFolders } from '../../../src-enclave/common/base/data-root.ts';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import { createSerialQueue } from '../../../src-enclave/common/base/serial-queue.ts';
import { startOfficeWork } from '../../../src-enclave/workflows/host/office-host.ts';
import { freeName } from '../../../src-enclave/workflows/host/save-place.ts';
import type { OfficeRecord } from '../../../src-enclave/common/schemas/study/office-record.ts';
import {
  movedPadSuffix,
  officeFolders,
  type OfficeWork,
} from '../../../src-enclave/common/schemas/study/office-work.ts';
import type { AppContract, Client, Saved } from '../../contract/index.ts';
import type { Shell } from '../shell.ts';

export type PadCalls = Pick<Client<AppContract>['office'], 'pads' | 'makePad' | 'movePads'>;

type Office = { readonly folder: string; readonly record: OfficeRecord };
type Surroundings = {
  readonly shell: Pick<Shell, 'fork' | 'chooseSaveFolder'>;
  readonly dataRoot: string;
  readonly onOutput: (line: string) => void;
};

function booksOf({ folder, record: { study, files } }: Office): Awaited<ReturnType<PadCalls['pads']>> {
  if (study?.terms.channel !== 'pad') return [];
  const invited = files.flatMap((file) => /^([a-z0-9-]+)\.cloister-study$/.exec(file)?.[1] ?? []);
  return [...new Set([...study.hospitals, ...invited])].map((hospital) => {
    const side = join(folder, officeFolders.pads, hospital);
    return { hospital, state: existsSync(side) ? 'here' : existsSync(side + movedPadSuffix) ? 'moved' : 'none' };
  });
}

export function padCalls({ shell, dataRoot, onOutput }: Surroundings, find: (id: string) => Promise<Office>): PadCalls {
  const inTurn = createSerialQueue();
  const save = async (
    parent: string | null,
    name: string,
    work: (target: string) => OfficeWork,
  ): Promise<Saved | null> =>
    await inTurn(async () => {
      if (parent === null) return null;
      const fileName = freeName(parent, name, '');
      const working = startOfficeWork(work(join(parent, fileName)), shell.fork, onOutput);
      await working.done.finally(() => void working.stop());
      return { folderName: basename(parent), fileName, checkedAccuracy: null };
    });
  return {
    pads: async ({ id }) => booksOf(await find(id)),
    makePad: async ({ id, hospital, megabytes, isOwn }) => {
      const { folder, record } = await find(id);
      if (!booksOf({ folder, record }).some((book) => book.hospital === hospital))
        throw new Failure(
          'option-invalid',
          'This hospital needs no pad book for this study. Choose one from the list.',
        );
      const parent = isOwn ? dataFolders(dataRoot).pads : await shell.chooseSaveFolder();
      const work = { kind: 'make-pad', folder, hospital, halfBytes: 1e6 * megabytes } as const;
      return await save(parent, `${record.folderName}-pad-${hospital}`, (target) => ({ ...work, target }));
    },
    movePads: async ({ id }) => {
      const { folder, record } = await find(id);
      if (record.serving !== null)
        throw new Failure('option-invalid', 'The server on this computer needs these pad books. Stop it first.');
      const hospitals = booksOf({ folder, record }).flatMap(({ hospital, state }) =>
        state === 'here' ? hospital : [],
      );
      if (hospitals.length === 0)
        throw new Failure('option-invalid', 'There is no pad book to move. Create one first.');
      const work = { kind: 'move-pads', folder, hospitals } as const;
      return await save(await shell.chooseSaveFolder(), `${record.folderName}-server-pads`, (target) => ({
        ...work,
        target,
      }));
    },
  };
}
