// Defines the flags of the commands for datasets and records.

import { output, passphraseFlag, type Flag, type FlagGroup } from './flags.ts';

const storedGroup: FlagGroup = ['Stored data:', passphraseFlag];
const outFlag: Flag = ['--out <file>', 'write there instead of to the terminal'];

export const storedFlags: readonly FlagGroup[] = [storedGroup, output];

export const privacyAccountFlags: readonly FlagGroup[] = [
  [
    'The budget:',
    ['--budget <epsilon>', 'the most that all runs together may tell of a person; 0.01 to 1000'],
    ['--delta <x>', 'how rarely that may fail', '0.00001'],
  ],
  storedGroup,
  output,
];

export const importFlags: readonly FlagGroup[] = [
  [
    'Answers:',
    ['--answers <file>', 'answers to all steps as JSON; - reads standard input'],
    ['--print-answers', 'print what Cloister would answer, and stop'],
    ['--labels <a,b>', 'no column has the answer: these labels are given in the app'],
    ['--model-labelled', 'a model gave the answers: the card and every run say so'],
    ['--resume <id>', 'go on with an import that was left'],
    ['--list', 'list the imports that were left'],
    ['--cancel <id>', 'remove an import that was left'],
  ],
  storedGroup,
  output,
];

export const backupFlags: readonly FlagGroup[] = [
  ['The backup:', ['--backup-passphrase-file <file>', 'first line: passphrase of the backup']],
  storedGroup,
  output,
];

export const recordAddFlags: readonly FlagGroup[] = [
  ['The record:', ['--from <file>', 'the record as JSON; - reads standard input']],
  storedGroup,
  output,
];

export const recordExportFlags: readonly FlagGroup[] = [
  [
    'The export:',
    ['--fhir', 'as FHIR R5 resources'],
    ['--iso27560', 'a consent as an ISO/IEC TS 27560 consent record'],
    outFlag,
  ],
  storedGroup,
  output,
];

export const consentCheckFlags: readonly FlagGroup[] = [
  ['The question:', ['--dataset <name>', 'the dataset'], ['--study <id>', 'the study that it would be used in']],
  storedGroup,
  output,
];

export const withdrawFlags: readonly FlagGroup[] = [
  [
    'Who or what:',
    ['--keys <file>', 'keys of people, one a line; - reads standard input'],
    ['--dataset <name>', 'with --keys: out of this dataset only; alone: the whole dataset'],
    ['--hospital', 'all datasets of this hospital'],
    ['--name <hospital>', 'name of the hospital on the certificate'],
    ['--require-match', 'a key that matches nobody is an error: exit code 2, and nothing is withdrawn'],
    ['--yes', 'do not ask once more'],
    outFlag,
  ],
  storedGroup,
  output,
];

export const retrainFlags: readonly FlagGroup[] = [
  ['Which runs:', ['--run <id>', 'only this one of those that the certificate names']],
  storedGroup,
  output,
];

export const certificateFlags: readonly FlagGroup[] = [['The certificate:', outFlag], storedGroup, output];

export const certificateVerifyFlags: readonly FlagGroup[] = [
  ['Check:', ['--key <hex>', "the hospital's device key, known from elsewhere"]],
  output,
];
