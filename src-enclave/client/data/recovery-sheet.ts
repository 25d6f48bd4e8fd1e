// The recovery sheet: a page to print, with a code that opens the stored data when its passphrase is forgotten or its keystore lost.
// The code is in this file and nowhere else.

import { writeFile } from 'node:fs/promises';
import type { AuditLog } from '../../ledger/audit-log.ts';
import type { Saved } from '../../protocol/contracts/app-records.ts';
import type { ResultLanguage } from '../../protocol/words/result-numbers.ts';
import { recoveryPage } from '../../report/recovery-page.ts';
import type { Vault } from '../../storage/vault.ts';
import { underFreeName } from '../../host/save-place.ts';

type SheetParts = {
  readonly vault: Pick<Vault, 'makeRecoveryCode'>;
  readonly log: Pick<AuditLog, 'append'>;
  readonly nowMs: () => number;
};

/** @throws Failure disk-full, no-permission, option-invalid; then the code before goes on opening. */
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
  // The place first: a code that nobody gets would end the one on paper.
  return await underFreeName(folder, ['recovery-sheet', '.html'], async (path) => {
    await writeFile(path, '', { flag: 'wx', mode: 0o600 });
    await writeFile(path, recoveryPage(await vault.makeRecoveryCode(), language, nowMs()), { mode: 0o600 });
  });
}
