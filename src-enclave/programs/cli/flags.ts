// Defines flags as data, from which the help is printed. The flags of commands that train or use a model are derived from the option table.

import { commandOptions, registeredHeading } from '../../common/options/commands.ts';
import { flagOf, type Option, type OptionGroups, type Options } from '../../common/options/option.ts';
import { adapterOptions, computeOptions, trainingOptions } from '../../common/options/table.ts';

/** A flag's syntax, its description, and its default as the help shows it. */
export type Flag = readonly [flags: string, description: string, otherwise?: string];
export type FlagGroup = readonly [heading: string, ...flags: readonly Flag[]];

export const allowWithdrawnFlag: Flag = [
  '--allow-withdrawn',
  'pass a model on although it learned from data that has since been withdrawn; the audit log records this',
];
export const passphraseFlag: Flag = [
  '--passphrase-file <file>',
  'file whose first line is the stored data’s passphrase, if no keystore is used',
];

const officePassphraseFlag = [
  '--office-passphrase-file <file>',
  'file whose first line is the passphrase of the study office’s key',
] as const;

const newOfficeKeyGroup: FlagGroup = [
  'The study office’s key:',
  [...officePassphraseFlag, 'in a real study, the stored data’s passphrase file, or else the keystore'],
  ['--plain-office-key', 'leave the key of a real study unprotected'],
];

export const officeKeyGroup: FlagGroup = ['A protected key:', [...officePassphraseFlag, 'CLOISTER_PASSPHRASE_FILE']];

function flagFor(name: string, { kind, value, help, otherwise, default: usual }: Option): Flag {
  const flag =
    kind !== 'toggle' ? `${flagOf(name)} ${value}` : usual === true ? `--no-${flagOf(name).slice(2)}` : flagOf(name);
  const shown = otherwise ?? (typeof usual === 'string' || typeof usual === 'number' ? String(usual) : null);
  return shown === null ? [flag, help] : [flag, help, shown];
}

export const flagsOf = (options: Options): readonly Flag[] =>
  Object.entries(options).flatMap(([name, option]): Flag[] => [
    flagFor(name, option),
    ...(option.declined === undefined ? [] : [[`--no-${flagOf(name).slice(2)}`, option.declined] as const]),
  ]);

export const jsonFlag: Flag = ['--json', 'print one JSON object per line; the last line is the result or the error'];
export const output: FlagGroup = ['Output:', jsonFlag];

/** Converts option groups to flag groups. The help merges groups that have the same heading. */
export const groupsOf = (groups: OptionGroups): readonly FlagGroup[] => [
  ...Object.entries(groups).map(([heading, options]): FlagGroup => [heading, ...flagsOf(options)]),
  ...(registeredHeading in groups ? [[registeredHeading, passphraseFlag] as const] : []),
  output,
];

const sealedModelGroup: FlagGroup = ['A model that only the study office may take:', passphraseFlag];

export const simulateFlags = groupsOf(commandOptions.simulate);
export const trainFlags = groupsOf(commandOptions.train);
export const fullTermsFlag: Flag = ['--full-terms', 'print the full terms after their short table'];
export const byFileFlag: Flag = [
  '--by-file <names>',
  'hospitals that get an invitation file instead of an offer, such as one that has lost its identity',
];
const furtherStudyGroup: FlagGroup = [
  'A further study of a consortium:',
  [
    '--after <folder>',
    'an earlier study, whose office key and hospitals this one keeps; without --server, it is submitted to the same server',
  ],
  byFileFlag,
  [
    '--other-patients',
    'keep the linear stage and the pooled results although the hospitals differ, because they bring other patients',
  ],
];

export const studyFlags = groupsOf(commandOptions.study).toSpliced(
  -1,
  0,
  furtherStudyGroup,
  ['Terms:', fullTermsFlag],
  newOfficeKeyGroup,
  ['Withdrawal check:', passphraseFlag, allowWithdrawnFlag],
);
export const evaluateFlags = groupsOf(commandOptions.evaluate);
export const generateFlags = groupsOf(commandOptions.generate).toSpliced(-1, 0, sealedModelGroup);
export const answerFlags = groupsOf(commandOptions.answer).toSpliced(-1, 0, sealedModelGroup);
export const predictFlags = groupsOf(commandOptions.predict).toSpliced(-1, 0, ['Withdrawal check:', passphraseFlag]);
export const findFlags = groupsOf(commandOptions.find).toSpliced(-1, 0, ['Withdrawal check:', passphraseFlag]);
export const redactFlags = groupsOf(commandOptions.redact).toSpliced(-1, 0, ['Withdrawal check:', passphraseFlag]);

export const threadsFlag = flagFor('threads', trainingOptions.threads);
export const modelFlag = flagFor('model', { ...adapterOptions.model, otherwise: adapterOptions.model.default });
export const arithmeticFlag = flagFor('arithmetic', computeOptions.arithmetic);

export const padFlag: Flag = [
  '--pad <dir>',
  'this hospital’s pad book, or a folder of books, if the study requires one-time pads',
  'pads beside the invitation, or in CLOISTER_HOME',
];
export const officeKeyFlag: Flag = [
  '--office-key <hex>',
  'require the invitation to be signed with this study office key',
];
/** The flags that give access to a study that this computer has joined. */
export const joinedFlags: readonly Flag[] = [
  ['--state <dir>', 'state folder used by cloister join', 'studies in CLOISTER_HOME'],
  padFlag,
  officeKeyFlag,
];

export const modelAddFlags: readonly FlagGroup[] = [
  ['Options:', ['--name <name>', 'name to register the model under', 'the name of the folder, file or repository']],
  [
    'Model hub:',
    ['--revision <name>', 'branch, tag or commit', 'main'],
    ['--file <name>', 'GGUF file to download, if the repository has several'],
    ['--mirror <url>', 'URL of the hub or a mirror', 'HF_ENDPOINT, or https://huggingface.co'],
    ['--token-file <file>', 'file that contains the access token', 'HF_TOKEN, if set'],
  ],
  output,
];

export const verifyFlags: readonly FlagGroup[] = [
  [
    'Verification inputs:',
    ['--collateral <file...>', 'certificates, revocation lists, and firmware or key endorsements, in any order'],
    ['--report-data <hex>', 'report data that the evidence must contain (64 bytes)'],
    ['--nonce <text>', 'nonce that the evidence must contain, in hex (plain text for a Google token)'],
    ['--audience <text>', 'expected audience of a Google token'],
    ['--at <time>', 'verify as of this time (ISO 8601)', 'now'],
  ],
  [
    'Policy:',
    ['--policy <file>', 'attestation policy file', 'require debugging off and up-to-date firmware'],
    ['--policy-keys <file>', 'file with the keys that may sign the policy and the number of signatures required'],
  ],
  output,
];

export const padIssueFlags: readonly FlagGroup[] = [
  [
    'Options:',
    ['--hospitals <a,b,…>', 'hospitals that get a book', 'all in the terms'],
    ['--size <bytes>', 'amount of data that each side can send, such as 1GB', 'about twice the estimated traffic'],
  ],
  officeKeyGroup,
  output,
];

export const doctorFlags: readonly FlagGroup[] = [
  [
    'Checks:',
    ['--server <url>', 'also check the connection to this server (the address in the invitation)'],
    ['--state <dir>', 'state folder used by cloister join or serve', 'CLOISTER_HOME'],
  ],
  output,
];
