// Defines flags as data, from which the help is printed. The flags of commands that train or use a model are derived from the option table.

import { commandOptions, registeredHeading } from '../protocol/options/commands.ts';
import { flagOf, type Option, type OptionGroups, type Options } from '../protocol/options/option.ts';
import { adapterOptions, computeOptions, trainingOptions } from '../protocol/options/table.ts';

/** A flag's syntax, its description, and its default as the help shows it. */
export type Flag = readonly [flags: string, description: string, otherwise?: string];
export type FlagGroup = readonly [heading: string, ...flags: readonly Flag[]];

export const passphraseFlag: Flag = [
  '--passphrase-file <file>',
  'first line: passphrase of the stored data, where this computer has no keystore',
];

function flagFor(name: string, { kind, value, help, otherwise, default: usual }: Option): Flag {
  const flag =
    kind !== 'toggle' ? `${flagOf(name)} ${value}` : usual === true ? `--no-${flagOf(name).slice(2)}` : flagOf(name);
  const shown = otherwise ?? (typeof usual === 'string' || typeof usual === 'number' ? String(usual) : null);
  return shown === null ? [flag, help] : [flag, help, shown];
}

export const flagsOf = (options: Options): readonly Flag[] => Object.entries(options).map((entry) => flagFor(...entry));

export const jsonFlag: Flag = ['--json', 'one JSON object a line, the last the result or error'];
export const output: FlagGroup = ['Output:', jsonFlag];

/** Converts option groups to flag groups. The help merges groups that have the same heading. */
const groupsOf = (groups: OptionGroups): readonly FlagGroup[] => [
  ...Object.entries(groups).map(([heading, options]): FlagGroup => [heading, ...flagsOf(options)]),
  ...(registeredHeading in groups ? [[registeredHeading, passphraseFlag] as const] : []),
  output,
];

export const simulateFlags = groupsOf(commandOptions.simulate);
export const trainFlags = groupsOf(commandOptions.train);
export const studyFlags = groupsOf(commandOptions.study).toSpliced(-1, 0, [
  'To check for withdrawals:',
  passphraseFlag,
]);
export const evaluateFlags = groupsOf(commandOptions.evaluate);
export const generateFlags = groupsOf(commandOptions.generate);
export const answerFlags = groupsOf(commandOptions.answer);
export const predictFlags = groupsOf(commandOptions.predict);

export const threadsFlag = flagFor('threads', trainingOptions.threads);
export const modelFlag = flagFor('model', adapterOptions.model);
export const arithmeticFlag = flagFor('arithmetic', computeOptions.arithmetic);

export const padFlag: Flag = ['--pad <dir>', 'this side of the pad book, where the study asks for one'];
export const officeKeyFlag: Flag = ['--office-key <hex>', 'key that must have signed the invitation'];
/** The flags that give access to a study that this computer has joined. */
export const joinedFlags: readonly Flag[] = [
  ['--state <dir>', 'the folder that join used', 'studies in CLOISTER_HOME'],
  padFlag,
  officeKeyFlag,
];

export const modelAddFlags: readonly FlagGroup[] = [
  ['Options:', ['--name <name>', 'name in the store', 'that of the folder, file or model']],
  [
    'Models of the hub:',
    ['--revision <name>', 'branch, tag or commit', 'main'],
    ['--file <name>', 'the GGUF file to use, when there are several'],
    ['--mirror <url>', 'address of the hub', 'HF_ENDPOINT, else https://huggingface.co'],
    ['--token-file <file>', 'file with the access token', 'HF_TOKEN, else none'],
  ],
  output,
];

export const verifyFlags: readonly FlagGroup[] = [
  [
    'What goes with the evidence:',
    ['--collateral <file...>', 'certificates, revocation lists, statements on firmware or keys; several, in any order'],
    ['--report-data <hex>', 'what the evidence must answer: 64 bytes'],
    ['--nonce <text>', 'the nonce it must answer: hexadecimal; of a Google token, text'],
    ['--audience <text>', 'whom a Google token must be for'],
    ['--at <time>', 'the time to check at, ISO 8601', 'now'],
  ],
  [
    'What is accepted:',
    ['--policy <file>', 'policy file', 'no debugging, firmware up to date'],
    ['--policy-keys <file>', 'keys whose signatures the policy needs, and how many'],
  ],
  output,
];

export const padCreateFlags: readonly FlagGroup[] = [
  ['Options:', ['--size <bytes>', 'what each side can send, such as 200MB', '100MB']],
  output,
];

export const doctorFlags: readonly FlagGroup[] = [
  [
    'What is checked:',
    ['--server <url>', 'also the way to this server; the address in the invitation'],
    ['--state <dir>', 'the state folder of join or serve', 'CLOISTER_HOME'],
  ],
  output,
];
