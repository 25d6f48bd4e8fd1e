// Writes the recovery sheet, a printable page with a code that opens the stored data if the passphrase is forgotten or the keystore is
// lost. The code is kept nowhere but on the sheet.

import { writeFile } from 'node:fs/promises';
import type { AuditLog } from '../../../security/ledger/audit-log.ts';
import type { Saved } from '../../../common/ipc/app-records.ts';
import type { ResultLanguage } from '../../../common/i18n/result-numbers.ts';
import { recoveryPage } from '../../../reports/recovery-page.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import { underFreeName } from '../../../workflows/host/save-place.ts';

type SheetParts = {
  readonly vault: Pick<Vault, 'makeRecoveryCode'>;
  readonly log: Pick<AuditLog, 'append'>;
  readonly nowMs: () => number;
};

/** @throws Failure disk-full, no-permission, option-invalid. If the file cannot be created, the previous code stays valid. */
export async function saveRecoverySheet(
  folder: string,
  language: ResultLanguage,
  { vault, log, nowMs }: SheetParts,
): Promise<Saved> {
  await log.append({
    action: 'key.created',
    role: 'steward',
    outcome: 'done',
    object: { kind: 'setting', id: 'recovery-sheet' },
  });
  // Create the file first. A new code invalidates the printed one, so it must not be made if it cannot be saved.
  return await underFreeName(folder, ['recovery-sheet', '.html'], async (path) => {
    await writeFile(path, '', { flag: 'wx', mode: 0o600 });
    await writeFile(path, recoveryPage(await vault.makeRecoveryCode(), language, nowMs()), { mode: 0o600 });
  });
}
