// Handles the app's calls on this hospital's consortia, with the code of `cloister offers` and `cloister members`. A separate process
// contacts the servers.

import { dataFolders } from '../../../common/base/data-root.ts';
import type { Handlers } from '../../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../../common/ipc/enclave-contract.ts';
import type { ConsortiumId } from '../../../common/schemas/study/known-members.ts';
import { simulatedBook, simulatedBooks, storedBook, type BookStore } from '../../../data/registry/member-book.ts';
import { openAuditLog } from '../../../security/ledger/audit-log.ts';
import {
  consortiaIn,
  consortiumIn,
  fetchKeeper,
  forgetMember,
  replaceIdentity,
} from '../../../workflows/runs/consortium/membership.ts';
import { takeOffers } from '../../../workflows/runs/consortium/take-offers.ts';
import type { DataVault } from '../data/data-vault.ts';

export function consortiumHandlers(
  dataRoot: string,
  vault: DataVault,
  nowMs: () => number,
): Handlers<EnclaveContract>['consortia'] {
  const log = openAuditLog(dataFolders(dataRoot).ledger, nowMs);

  /** @throws Failure vault-locked, study-invalid. */
  const bookOf = async (id: ConsortiumId): Promise<BookStore> => {
    const book = id.isSimulated ? simulatedBook(dataRoot, id.hospital) : storedBook(vault.expectOpen().vault);
    consortiumIn(await book.read(), id);
    return book;
  };

  return {
    async list() {
      // Asking for the state opens a vault that the keystore protects.
      await vault.state();
      const books = [...(vault.data ? [storedBook(vault.data.vault)] : []), ...(await simulatedBooks(dataRoot))];
      return (await Promise.all(books.map(consortiaIn))).flat();
    },

    async askMember({ consortium, question }) {
      return await fetchKeeper(await bookOf(consortium), consortium)(question);
    },

    async takeOffers({ consortium, fetched }) {
      return await takeOffers(await bookOf(consortium), consortium, fetched, { dataRoot, nowMs });
    },

    async forgetMember({ consortium, member }) {
      await forgetMember(await bookOf(consortium), consortium, member, log);
    },

    async replaceIdentity({ consortium }) {
      await replaceIdentity(await bookOf(consortium), log);
    },
  };
}
