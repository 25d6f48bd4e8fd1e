// The study office's calls for pad books. The office process does the work, so no pad passes through the main process. A book is never
// offered as a download, because that would leave a second copy.

import { readdir } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { dataFolders } from '../../../src-enclave/common/base/data-root.ts';
import { failureFor } from '../../../src-enclave/common/i18n/failure-messages.ts';
import { createSerialQueue } from '../../../src-enclave/common/base/serial-queue.ts';
import { runOfficeWork } from '../../../src-enclave/workflows/host/office-host.ts';
import type { OfficeRecord } from '../../../src-enclave/common/schemas/study/office-record.ts';
import {
  movedPadSuffix,
  officeFolders,
  sealedSideName,
  type OfficeWork,
} from '../../../src-enclave/common/schemas/study/office-work.ts';
import type { AppContract, Client, Saved } from '../../contract/index.ts';
import type { Shell } from '../shell.ts';

export type PadCalls = Pick<Client<AppContract>['office'], 'pads' | 'makePads' | 'movePads'>;

type Office = { readonly folder: string; readonly record: OfficeRecord };
type Surroundings = {
  readonly shell: Pick<Shell, 'fork' | 'chooseSaveFolder'>;
  readonly dataRoot: string;
  readonly onOutput: (line: string) => void;
};

async function booksOf({ folder, record: { study, files } }: Office): ReturnType<PadCalls['pads']> {
  if (study?.terms.channel !== 'pad') return [];
  const invited = files.flatMap((file) => /^([a-z0-9-]+)\.cloister-study$/.exec(file)?.[1] ?? []);
  const names = await readdir(join(folder, officeFolders.pads)).catch(() => []);
  const kept = new Set(names.map((name) => sealedSideName.exec(name)?.[1] ?? name));
  return [...new Set([...study.hospitals, ...invited])].map((hospital) => ({
    hospital,
    state: kept.has(hospital) ? 'here' : kept.has(hospital + movedPadSuffix) ? 'moved' : 'none',
  }));
}

export function padCalls({ shell, dataRoot, onOutput }: Surroundings, find: (id: string) => Promise<Office>): PadCalls {
  const inTurn = createSerialQueue();
  const save = async (work: OfficeWork): Promise<Saved> =>
    await inTurn(async () => {
      const done = await runOfficeWork(work, shell.fork, onOutput);
      if (done.kind !== 'saved') throw new TypeError('the office process saved no pad book');
      const fileName = done.folders.map((folder) => basename(folder)).join(', ');
      return { folderName: basename(dirname(done.folders.at(-1) ?? '')), fileName, checkedAccuracy: null };
    });
  return {
    pads: async ({ id }) => await booksOf(await find(id)),
    makePads: async ({ id, hospitals, megabytes, isOwn }) => {
      const { folder, record } = await find(id);
      const invited = new Set((await booksOf({ folder, record })).map(({ hospital }) => hospital));
      if (!hospitals.every((hospital) => invited.has(hospital))) throw failureFor('option-invalid', 'padNotNeeded');
      const ownShelf = isOwn ? dataFolders(dataRoot).pads : undefined;
      const servesHere = record.serving !== null;
      const target = (servesHere ? ownShelf : undefined) ?? (await shell.chooseSaveFolder('pads'));
      if (target === null) return null;
      return await save({
        kind: 'make-pads',
        folder,
        hospitals,
        halfBytes: 1e6 * megabytes,
        target,
        ownShelf,
        servesHere,
      });
    },
    movePads: async ({ id }) => {
      const { folder, record } = await find(id);
      if (record.serving !== null) throw failureFor('option-invalid', 'padsNeededByServer');
      if (!(await booksOf({ folder, record })).some(({ state }) => state === 'here'))
        throw failureFor('option-invalid', 'padsNotCreated');
      const target = await shell.chooseSaveFolder('pads');
      return target === null ? null : await save({ kind: 'move-pads', folder, target });
    },
  };
}
