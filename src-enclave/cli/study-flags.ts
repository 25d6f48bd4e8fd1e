// Defines the flags of the commands for studies between hospitals.

import {
  joinedFlags,
  officeKeyFlag,
  output,
  padFlag,
  threadsFlag,
  type Flag,
  type FlagGroup,
  flagsOf,
  passphraseFlag,
} from './flags.ts';
import { tpmFlag } from './image-flags.ts';
import { dataHeading, registeredHeading } from '../protocol/options/commands.ts';
import {
  computeOptions,
  dataOptions,
  privacyOptions,
  registeredOptions,
  shieldingOptions,
  writingOptions,
} from '../protocol/options/table.ts';

const studyFlag: Flag = ['--study <dir>', 'the folder of the study, or its study.json'];
const policyFlag: Flag = ['--policy <file>', 'attestation policy that hospitals go by'];

const collateralFlag: Flag = ['--collateral <file...>', 'what the maker says of this machine, sent with its evidence'];

export const inviteFlags: readonly FlagGroup[] = [
  [
    'The invitation:',
    studyFlag,
    policyFlag,
    ['--server <url>', 'where the server is, such as wss://study.example.org:7443'],
    ['--authority <pem>', 'who signed the certificate of a SuperLink', 'known ones'],
    ['--hospital <name>', 'whom it is for'],
    ['--validates', 'it trains nothing, and tests the result on all its rows; also once the study has ended'],
    ['--days <n>', 'how long it can be used for the first time', '14'],
    ['--out <file>', 'the file', 'STUDY-HOSPITAL.cloister-study'],
  ],
  output,
];

export const serveFlags: readonly FlagGroup[] = [
  [
    'The server:',
    studyFlag,
    policyFlag,
    ['--listen <host:port>', 'where hospitals connect; or the path of a Unix socket'],
    ['--state <dir>', 'what must survive a restart; made if it is not there'],
    ['--evidence <provider>', 'tsm (SEV-SNP, TDX), tpm, nsm (AWS Nitro) or simulated'],
    collateralFlag,
    tpmFlag,
    ['--nsm-helper <file>', 'the program that speaks to /dev/nsm'],
    ['--pads <dir>', 'folder with one side of a pad book for each hospital, by its name'],
    ['--tls-cert <file>', 'TLS certificate', 'no TLS: a proxy in front may have it'],
    ['--tls-key <file>', 'its key'],
    ['--metrics <host:port>', 'Prometheus metrics at /metrics', 'none'],
  ],
  output,
];

const serverFlag: Flag = ['--server <url>', 'where the server is now, if it has moved', 'as the invitation says'];

const { task: _task, labels: _labels, sample: _sample, ...ownRows } = dataOptions;

export const joinFlags: readonly FlagGroup[] = [
  [
    'The agreement:',
    ['--approve <hash>', 'agree to the terms with this hash', 'asked'],
    ['--approve-software <hash>', 'agree to other software on the server than before', 'asked'],
    officeKeyFlag,
    ['--show-own', 'the office may have this hospital’s own figures, where the terms say by-hospital'],
  ],
  [
    dataHeading,
    ...flagsOf(ownRows),
    ['--map <a=b,…>', 'labels that your rows have otherwise than the study, such as ja=true,nein=false'],
  ],
  [
    registeredHeading,
    ...flagsOf({ ...registeredOptions, study: { ...registeredOptions.study, otherwise: 'the one with its title' } }),
    ['--sign <name>', 'a data steward extends the dataset’s consent in that study to the terms of this invitation'],
    ['--second-sign <name>', 'the second steward, where the consent needs two'],
    passphraseFlag,
    ['--without-withdrawn', 'go on after a withdrawal that stopped it, without those rows'],
  ],
  [
    'This computer:',
    ['--state <dir>', 'what must survive a restart', 'studies in CLOISTER_HOME'],
    padFlag,
    serverFlag,
    ['--reattest <minutes>', 'how often the server must prove itself again', '30'],
    threadsFlag,
    ...flagsOf({
      weights: computeOptions.weights,
      engine: computeOptions.engine,
      arithmetic: computeOptions.arithmetic,
      ...shieldingOptions,
    }),
  ],
  [
    'Where the terms ask hospitals for evidence:',
    ['--evidence <provider>', 'tpm, or tsm (SEV-SNP, TDX)'],
    collateralFlag,
    tpmFlag,
  ],
  [
    'Once the study is over:',
    ['--alone', 'only find out what joining brought: trains on these rows alone, and compares on the same test rows'],
  ],
  ['People in the data (the terms may ask for it; here you can ask for more):', ...flagsOf(privacyOptions)],
  output,
];

export const leaveFlags: readonly FlagGroup[] = [['This computer:', ...joinedFlags, serverFlag], output];

export const placeFreeFlags: readonly FlagGroup[] = [
  ['The place:', ['--hospital <name>', 'whose place is freed']],
  output,
];

export const askFlags: readonly FlagGroup[] = [
  ['The question:', ['--pair <text>', 'the second text, where the study compares two']],
  ['How:', ...flagsOf(writingOptions)],
  ['This computer:', ...joinedFlags, threadsFlag],
  output,
];
