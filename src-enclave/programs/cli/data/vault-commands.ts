// Implements `cloister vault`, which shows how this computer's stored data is protected, changes its passphrase, and backs it up or
// restores it.

import { resolve } from 'node:path';
import { Failure } from '../../../common/base/failure.ts';
import { contentsMessages } from '../../../common/i18n/backup-messages.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { makeBackup, restoreBackup } from '../../../data/registry/backup.ts';
import { changePassphrase } from '../../../data/registry/change-passphrase.ts';
import { systemKeystore } from '../../../security/storage/keystore.ts';
import { vaultStatus } from '../../../security/storage/vault.ts';
import { localTime } from '../../../reports/local-time.ts';
import type { Invocation } from '../invocation.ts';
import { optionalText } from '../read-flags.ts';
import {
  askPassphrase,
  confirmPassphrase,
  newPassphraseSource,
  openStored,
  readPassphrase,
  unlockOf,
} from '../open-hospital.ts';
import { terminalPrompter } from '../prompter.ts';
import { prompts } from '../../../common/i18n/en/prompts.ts';
import { describeMissing, describeUnknownHistory } from './history-messages.ts';

/**
 * Backs up the stored data to a new folder, or restores such a backup after the stored data was lost.
 * @throws Failure option-invalid, or any failure from storage/vault-copy.ts or registry/backup.ts.
 */
export async function runBackupCommand(action: 'backup' | 'restore', folder: string, asked: Invocation): Promise<void> {
  const { given, context, print } = asked;
  const prompter = terminalPrompter(asked);
  const path = optionalText(given, 'backupPassphraseFile');
  const passphrase = path === null ? await askPassphrase(prompter, 'backup') : await readPassphrase(path);
  if (passphrase === null)
    throw new Failure('option-invalid', 'A backup has its own passphrase. Pass it with --backup-passphrase-file FILE.');
  // A mistyped passphrase would be noticed only when the backup is needed.
  if (action === 'backup' && path === null && prompter !== null)
    await confirmPassphrase(prompter, passphrase.passphrase, 'No backup was made.');
  const { dataRoot, nowMs } = context;
  if (action === 'restore') {
    const restored = await restoreBackup(dataRoot, resolve(folder), passphrase, nowMs);
    const made = restored.createdAtMs === undefined ? '' : ` from the backup of ${localTime(restored.createdAtMs)}`;
    print({ folder, ...restored }, [
      `Restored the stored data${made}. Unlock it with the backup’s passphrase.`,
      ...contentsMessages(restored, 'en'),
      restored.hasRecoverySheet ? prompts.backup.sheetKept : prompts.backup.sheetNeeded,
      ...describeUnknownHistory(restored.historyUnknownSinceMs),
      'Withdrawals and privacy spending on another computer after the backup was made are not included. Compare cloister consent list and cloister dataset privacy NAME with your records.',
      ...restored.missing.map(describeMissing),
    ]);
    return;
  }
  const keystore = systemKeystore();
  const { state, protection } = await vaultStatus(dataRoot, keystore);
  if (state === 'absent')
    throw new Failure('dataset-missing', 'No data is stored yet, so there is nothing to back up.');
  const unlock = await unlockOf(protection, keystore, asked, prompter);
  const contents = await makeBackup(
    dataRoot,
    { unlock, to: resolve(folder), passphrase: passphrase.passphrase },
    nowMs,
  );
  // The backup is kept for the sake of the other datasets, but a scheduled job must not take it for a whole one.
  const names = contents.damaged.flatMap(({ name, isKnown }) => (isKnown ? [] : name)).join(', ');
  if (names !== '') throw failureFor('dataset-damaged', 'backupLacksRows', { names });
  print({ folder, ...contents }, [
    `Backed up the stored data to ${folder}, and verified the copy. Only the backup’s passphrase can unlock it.`,
    prompts.backup.includes,
    ...contentsMessages(contents, 'en'),
    prompts.backup.lacks,
  ]);
}

export async function showVaultStatus({ context, print }: Invocation): Promise<void> {
  const status = await vaultStatus(context.dataRoot, systemKeystore());
  const sentence =
    status.state === 'absent'
      ? 'No data is stored yet.'
      : status.protection === 'keystore'
        ? 'The stored data is encrypted with a key held in the system keystore.'
        : 'The stored data is encrypted and protected by a passphrase.';
  const keystore = status.isKeystoreAvailable ? 'This computer has a keystore.' : 'This computer has no keystore.';
  print(status, `${sentence} ${keystore}`);
}

/** @throws Failure vault-locked, passphrase-wrong, option-invalid, run-busy, disk-full, no-permission. */
export async function runPassphraseCommand(asked: Invocation): Promise<void> {
  const { dataRoot, nowMs } = asked.context;
  const chooseNext = newPassphraseSource(asked);
  const vault = await openStored(asked, {});
  try {
    await changePassphrase(dataRoot, vault, { passphrase: await chooseNext(), keystore: systemKeystore() }, nowMs);
  } finally {
    vault.close();
  }
  asked.print({}, [prompts.passphraseChanged, prompts.afterNewKey]);
}
