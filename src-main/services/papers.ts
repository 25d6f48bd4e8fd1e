// Implements the calls for the report for a journal. The enclave builds and exports every report. The main process saves only a study
// office's texts, because they belong in the office's folder, where the command line finds them and where the enclave cannot write.

import { createSerialQueue } from '../../src-enclave/common/base/serial-queue.ts';
import {
  officePaperFolder,
  readPaperTexts,
  withEdit,
  writePaperTexts,
} from '../../src-enclave/workflows/host/paper-texts.ts';
import type { Client, Handlers } from '../../src-enclave/common/ipc/contract.ts';
import type { EnclaveContract } from '../../src-enclave/common/ipc/enclave-contract.ts';
import type { AppContract, Saved } from '../contract/index.ts';
import type { PaperSubject } from '../contract/paper-calls.ts';

type PaperOptions = {
  readonly enclave: Pick<Client<EnclaveContract>, 'papers'>;
  readonly offices: { folderOf(id: string): Promise<string> };
  /** Asks for a folder, saves the report of `id` into it and hands the result to the user. */
  readonly saving: (id: string, save: (folder: string) => Promise<Saved>) => Promise<Saved | null>;
};

export function paperHandlers({ enclave, offices, saving }: PaperOptions): Handlers<AppContract>['papers'] {
  const inTurn = createSerialQueue();
  const folderOf = async (id: string): Promise<string> => officePaperFolder(await offices.folderOf(id));
  const located = async (subject: PaperSubject) =>
    subject.of === 'office' ? { of: subject.of, path: await folderOf(subject.id) } : subject;
  return {
    get: ({ subject, language }) =>
      inTurn(async () => await enclave.papers.get({ ...(await located(subject)), language })),
    edit: ({ subject, ...edit }) =>
      inTurn(async () => {
        if (subject.of !== 'office') return await enclave.papers.edit({ ...subject, ...edit });
        const folder = await folderOf(subject.id);
        await writePaperTexts(folder, withEdit(await readPaperTexts(folder), edit));
      }),
    export: ({ subject, ...asked }) =>
      saving(subject.id, (folder) =>
        inTurn(async () => await enclave.papers.export({ ...(await located(subject)), ...asked, folder })),
      ),
  };
}
