// Defines the flags of the `cloister audit` commands.

import { jsonFlag, output, passphraseFlag, threadsFlag, type Flag, type FlagGroup } from './flags.ts';

const logFlag: Flag = ['--state <dir>', 'folder of the log', 'ledger in CLOISTER_HOME'];
const depositedFlag: Flag = ['--head <file>', 'a head that was deposited: finds a cut end and an older copy'];

export const auditVerifyFlags: readonly FlagGroup[] = [['The log:', logFlag, depositedFlag], output];

export const auditShowFlags: readonly FlagGroup[] = [
  [
    'The log:',
    logFlag,
    ['--from <n>', 'first entry', 'so that the last ones are shown'],
    ['--limit <n>', 'how many entries', '20'],
  ],
  output,
];

export const auditHeadFlags: readonly FlagGroup[] = [
  ['The log:', logFlag],
  ['Output:', ['--out <file>', 'the file to deposit', 'printed only'], jsonFlag],
];

export const auditExportFlags: readonly FlagGroup[] = [
  ['The log:', logFlag, depositedFlag],
  [
    'Output:',
    ['--fhir', 'as FHIR R5 AuditEvent', 'the form of the log'],
    ['--out <file>', 'the file, one entry a line', 'standard output'],
    jsonFlag,
  ],
];

export const auditPrivacyFlags: readonly FlagGroup[] = [
  [
    'This computer:',
    ['--data <file>', 'the rows that it learned from, where the file has moved'],
    threadsFlag,
    passphraseFlag,
  ],
  output,
];

export const auditRetainFlags: readonly FlagGroup[] = [
  [
    'The log:',
    logFlag,
    ['--years <n>', 'how many years are kept; whole files that are older go'],
    ['--yes', 'remove them: they cannot be brought back'],
  ],
  output,
];
