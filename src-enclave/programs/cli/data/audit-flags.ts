// Defines the flags of the `cloister audit` commands.

import { jsonFlag, output, passphraseFlag, threadsFlag, type Flag, type FlagGroup } from '../flags.ts';

const logFlag: Flag = ['--state <dir>', 'audit log folder', 'ledger in CLOISTER_HOME'];
const depositedFlag: Flag = ['--head <file>', 'file from cloister audit head, used to detect truncation and rollback'];

export const auditVerifyFlags: readonly FlagGroup[] = [['Audit log:', logFlag, depositedFlag], output];

export const auditShowFlags: readonly FlagGroup[] = [
  [
    'Audit log:',
    logFlag,
    ['--from <n>', 'number of the first entry to show', 'show the latest entries'],
    ['--limit <n>', 'maximum number of entries to show', '20'],
  ],
  output,
];

export const auditHeadFlags: readonly FlagGroup[] = [
  ['Audit log:', logFlag],
  ['Output:', ['--out <file>', 'save the signed head to this file', 'only print it'], jsonFlag],
];

export const auditExportFlags: readonly FlagGroup[] = [
  ['Audit log:', logFlag, depositedFlag],
  [
    'Output:',
    ['--fhir', 'export as FHIR R5 AuditEvent resources', 'the log’s own JSON format'],
    ['--out <file>', 'write to this file, one entry per line', 'standard output'],
    jsonFlag,
  ],
];

export const auditPrivacyFlags: readonly FlagGroup[] = [
  ['Data and compute:', ['--data <file>', 'the run’s data file, if it has moved'], threadsFlag, passphraseFlag],
  output,
];

export const auditRetainFlags: readonly FlagGroup[] = [
  [
    'Audit log:',
    logFlag,
    ['--years <n>', 'number of years to keep; log files with only older entries are removed'],
    ['--yes', 'confirm the removal, which cannot be undone'],
  ],
  output,
];
