// Reads the rule with which a hospital's IT department forbids training and evaluation on plain files, to which no approvals
// apply (docs/deploy.md).

import { adminRuleFile, readAdminRule } from '../../common/base/admin-rule.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';

/** @throws Failure not-permitted if the rule is set to any word other than `optional`. */
export function expectFilesAllowed(): void {
  const rule = readAdminRule(adminRuleFile('registration'), 'CLOISTER_REGISTRATION', 'optional');
  if (rule === '' || rule.trim().toLowerCase() === 'optional') return;
  throw failureFor('not-permitted', 'onlyRegistered');
}
