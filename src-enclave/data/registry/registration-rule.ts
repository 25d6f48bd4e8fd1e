// Reads the rule with which a hospital's IT department forbids training and evaluation on plain files, to which neither approvals nor
// withdrawals apply (docs/guides/deploying.md).

import { adminRuleFile, readAdminRule } from '../../common/base/admin-rule.ts';
import { Failure } from '../../common/base/failure.ts';

/** @throws Failure not-permitted if the rule is set to any word other than `optional`. */
export function expectFilesAllowed(): void {
  const rule = readAdminRule(adminRuleFile('registration'), 'CLOISTER_REGISTRATION', 'optional');
  if (rule === '' || rule.trim().toLowerCase() === 'optional') return;
  throw new Failure(
    'not-permitted',
    'Your IT department allows training and evaluation only on registered datasets on this computer. Import the file first, with cloister import or in the app under Data.',
  );
}
