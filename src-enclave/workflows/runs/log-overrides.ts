// Records in the audit log that the user has turned off a protection. The entry names only the options.

import type { AuditLog } from '../../security/ledger/audit-log.ts';

const overridingOptions = ['notConsent', 'withoutPerson', 'keepIdentifiers', 'allowUnusable', 'confirmReading'];

/** @param log The audit log, or its folder. @throws Failure disk-full, no-permission. */
export async function logOverrides(log: AuditLog | string, options: Readonly<Record<string, unknown>>): Promise<void> {
  const names = overridingOptions.filter((name) => Boolean(options[name]));
  if (options['idKind'] === 'own') names.push('ownIdKind');
  if (names.length === 0) return;
  const opened =
    typeof log === 'string' ? (await import('../../security/ledger/audit-log.ts')).openAuditLog(log, Date.now) : log;
  await opened.append({
    action: 'checks.overridden',
    role: 'researcher',
    outcome: 'done',
    counts: Object.fromEntries(names.map((name) => [name, 1])),
  });
}
