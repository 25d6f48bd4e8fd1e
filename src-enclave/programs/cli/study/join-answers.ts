// Records in the audit log what the user of `cloister join` has answered about the members' code and about the hospital's labels.

import { dataFolders } from '../../../common/base/data-root.ts';
import { openAuditLog } from '../../../security/ledger/audit-log.ts';
import type { Agreement } from '../../../workflows/runs/study-folder.ts';
import type { CliContext } from '../cli-context.ts';
import type { JoinedStudy } from './joined-study.ts';

/** Logs the answers that differ from the stored ones. Call it before anything is sent. */
export async function logAnswers(
  { membersCode, confirmsLabels }: Agreement,
  { stored, terms, checked }: JoinedStudy,
  { dataRoot, nowMs }: CliContext,
): Promise<void> {
  const log = openAuditLog(dataFolders(dataRoot).ledger, nowMs);
  const entry = {
    role: 'researcher',
    outcome: 'done',
    study: terms.id,
    object: { kind: 'study', id: terms.id },
    hashes: { terms: checked.termsHash },
  } as const;
  if (membersCode !== undefined && membersCode !== 'ask' && membersCode !== stored?.membersCode)
    await log.append({ ...entry, action: membersCode === 'trust' ? 'office.trusted' : 'members.confirmed' });
  if (confirmsLabels && !stored?.confirmsLabels) await log.append({ ...entry, action: 'labels.confirmed' });
}
