// Makes a change that a restore must not undo. The audit log serves as a write-ahead log: the change is attached to its entry, encrypted
// with a key of the stored data, and counts from the moment at which that entry is on disk.

import { Failure } from '../../../common/base/failure.ts';
import { keyIdOf, keyWithId, plainContent, sealedContent, unsealInPlace } from '../../../common/base/sealed-bytes.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { type AuditEvent, auditName } from '../../../common/schemas/datasets/audit-event.ts';
import { readAttachment } from '../../../security/ledger/attachments.ts';
import type { AuditChain } from '../../../security/ledger/audit-chain.ts';
import { newerChain, type AuditEntry } from '../../../security/ledger/read-chain.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import type { Signer } from '../certificates.ts';
import { applyChange, changeSchema, type Change } from './changes.ts';
import { lastingEntryOf, storeEntry, type LastingEntry } from './stored-history.ts';
import { productVersion } from '../../../common/base/assets.ts';

export type ChangeLog = Signer & Pick<AuditChain, 'append' | 'attach'>;
type Stores = { readonly vault: Vault; readonly log: ChangeLog };

const keyOf = (vault: Vault) => vault.folderKey('audit attachments');

/** Logs a change and applies it. @throws Failure disk-full, no-permission. The message says so if the change was already logged. */
export async function recordChange(stores: Stores, event: AuditEvent, change: Change): Promise<AuditEntry> {
  const { vault, log } = stores;
  const entry = await appendWith(stores, event, change);
  try {
    vault.database.transaction(() => {
      applyChange(vault, change, entry, log);
      markApplied(vault, entry);
    });
  } catch (error) {
    if (error instanceof Failure && error.code === 'disk-full') throw failureFor('disk-full', 'changePending');
    throw error;
  }
  return entry;
}

/** Logs a change that the stored data already has. @throws Failure disk-full, no-permission. */
export async function recordState(stores: Stores, event: AuditEvent, change: Change): Promise<void> {
  markApplied(stores.vault, await appendWith(stores, event, change));
}

function markApplied(vault: Vault, entry: AuditEntry): void {
  const lasting = lastingEntryOf(entry);
  if (lasting !== null) storeEntry(vault, lasting);
}

async function appendWith({ vault, log }: Stores, event: AuditEvent, change: Change): Promise<AuditEntry> {
  // A change that cannot be read back would block the log, so it is validated first.
  const plain = plainContent([Buffer.from(JSON.stringify(changeSchema.parse(change)))]);
  const attachment = await log.attach(Buffer.concat([...sealedContent(keyOf(vault), event.action, plain)]));
  // The entry names the release whose format the attachment has.
  const ids = { ...event.ids, release: auditName(productVersion()) };
  return await log.append({ ...event, ids, hashes: { ...event.hashes, attachment } });
}

/**
 * Returns null if the entry has no attachment, or if that is lost, belongs to other stored data, or has a key that replaced this data's.
 * @throws Failure state-newer, no-permission.
 */
export async function attachedChange(vault: Vault, folder: string, { event }: LastingEntry): Promise<Change | null> {
  const hash = event.hashes?.['attachment'];
  const bytes = hash === undefined ? null : await readAttachment(folder, hash);
  const key = bytes && keyWithId(keyOf(vault), keyIdOf(bytes));
  if (bytes === null || !key) return null;
  const length = unsealInPlace(key, event.action, bytes);
  if (length === null) return null;
  const { data } = changeSchema.safeParse(JSON.parse(bytes.toString('utf8', 0, length)));
  if (data === undefined) throw newerChain();
  return data;
}
