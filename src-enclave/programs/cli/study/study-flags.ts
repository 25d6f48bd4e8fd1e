// Defines the flags of the commands for studies between hospitals.

import {
  fullTermsFlag,
  joinedFlags,
  officeKeyFlag,
  output,
  padFlag,
  threadsFlag,
  type Flag,
  type FlagGroup,
  flagsOf,
  officeKeyGroup,
  passphraseFlag,
} from '../flags.ts';
import { consentSourceGroup, modelLabelledFlag } from '../data/data-flags.ts';
import { permissionFlags } from '../data/permission-flags.ts';
import { tpmFlag } from '../server/image-flags.ts';
import { dataHeading, registeredHeading } from '../../../common/options/commands.ts';
import {
  computeOptions,
  dataOptions,
  privacyOptions,
  registeredOptions,
  shieldingOptions,
  writingOptions,
} from '../../../common/options/table.ts';

const studyFlag: Flag = ['--study <dir>', 'study folder, or its study.json'];
const policyFlag: Flag = ['--policy <file>', 'attestation policy against which hospitals verify the server'];

const collateralFlag: Flag = [
  '--collateral <file...>',
  'the manufacturer’s certificates and endorsements, sent with this machine’s evidence',
];

export const inviteFlags: readonly FlagGroup[] = [
  [
    'Invitation:',
    studyFlag,
    policyFlag,
    ['--server <url>', 'server address, such as wss://study.example.org'],
    ['--authority <pem>', 'CA certificate for the Flower SuperLink’s TLS certificate', 'the standard trusted CAs'],
    ['--hospital <name>', 'name of the hospital to invite'],
    [
      '--validates',
      'invite the hospital only to evaluate the final model on all its rows; also works after the study has ended',
    ],
    ['--days <n>', 'number of days until an unused invitation expires', '14'],
    ['--out <file>', 'file to write', 'STUDY-HOSPITAL.cloister-study'],
  ],
  officeKeyGroup,
  output,
];

export const serveFlags: readonly FlagGroup[] = [
  [
    'Server:',
    studyFlag,
    policyFlag,
    [
      '--listen <host:port>',
      'address to listen on, or the path of a Unix socket',
      'with a server file, the port of its URL, on all interfaces unless that URL is a loopback address',
    ],
    ['--state <dir>', 'folder for state that persists across restarts; created if missing'],
    ['--evidence <provider>', 'source of attestation evidence: tsm (SEV-SNP, TDX), tpm, nsm (AWS Nitro) or simulated'],
    collateralFlag,
    tpmFlag,
    ['--nsm-helper <file>', 'helper program that accesses /dev/nsm'],
    ['--pads <dir>', 'folder with the server’s sides of the pad books', 'pads beside the server file'],
    ['--tls-cert <file>', 'TLS certificate', 'no TLS, as behind a reverse proxy'],
    ['--tls-key <file>', 'TLS private key'],
    ['--metrics <host:port>', 'serve Prometheus metrics on this address at /metrics', 'none'],
  ],
  output,
];

const serverFlag: Flag = [
  '--server <url>',
  'new server address, if the server has moved',
  'the address in the invitation',
];

const { task: _task, labels: _labels, sample: _sample, ...ownRows } = dataOptions;

const [, ...consentFlags] = consentSourceGroup;
const nameOf = ([syntax]: Flag): string | undefined => syntax.split(' ')[0];
/** The flags about the patients' consent that only an imported file takes. */
const importedConsentFlags = consentFlags.filter((flag) => !flagsOf(ownRows).map(nameOf).includes(nameOf(flag)));

export const joinFlags: readonly FlagGroup[] = [
  [
    'Approval:',
    ['--approve <hash>', 'approve the terms that have this hash', 'ask interactively'],
    fullTermsFlag,
    ['--resume', 'continue with the approval, data and settings that the app or an earlier join has stored'],
    ['--approve-software <hash>', 'approve a change of the server’s software', 'ask interactively'],
    [
      '--members-code <code|ask>',
      'accept only the hospitals’ keys that have this code; ask shows the code and stops',
      'ask, in a real study',
    ],
    [
      '--trust-office',
      'contribute without comparing the members’ code, although the study office could then read the contribution',
    ],
    ['--confirm-labels', 'state that this hospital’s labels are right, and continue although they seem to be swapped'],
    officeKeyFlag,
    [
      '--show-own',
      'share this hospital’s own results with the study office, if the terms include per-hospital results',
    ],
  ],
  [
    'Cost (also shown with the terms):',
    ['--estimate', 'only estimate the time, traffic and memory on this computer; reads no data and sends nothing'],
    ['--expected-rows <n>', 'your training rows, for the estimate', 'as in the terms'],
    ['--expected-tokens <n>', 'your mean tokens per row, for the estimate', 'as in the terms'],
  ],
  [
    dataHeading,
    ...flagsOf(ownRows),
    ['--map <a=b,…>', 'map your labels to the study’s labels, such as ja=true,nein=false'],
  ],
  ['Import (a real study stores --data as a registered dataset):', ...importedConsentFlags, modelLabelledFlag],
  [
    registeredHeading,
    ...flagsOf({
      dataset: { ...registeredOptions.dataset, otherwise: 'with --data, named after the study' },
      study: { ...registeredOptions.study, otherwise: 'the invitation’s project' },
    }),
    ...permissionFlags,
    passphraseFlag,
    ['--without-withdrawn', 'resume after a withdrawal, without the withdrawn rows'],
  ],
  [
    'This computer:',
    ['--state <dir>', 'folder for state that persists across restarts', 'studies in CLOISTER_HOME'],
    padFlag,
    serverFlag,
    [
      '--hours <from-until>',
      'train only in these local hours, such as 19:00-07:00 or 19:00-07:00,weekends; always removes the limit',
      'the stored hours',
    ],
    ['--reattest <minutes>', 'interval for repeating the server’s attestation; above 0, at most 1440', '30'],
    threadsFlag,
    ...flagsOf({
      weights: computeOptions.weights,
      engine: computeOptions.engine,
      arithmetic: computeOptions.arithmetic,
      ...shieldingOptions,
    }),
  ],
  [
    'Hospital attestation (if the terms require it):',
    ['--evidence <provider>', 'source of attestation evidence: tpm or tsm (SEV-SNP, TDX)'],
    collateralFlag,
    tpmFlag,
  ],
  [
    'After the study:',
    ['--alone', 'train a local-only model and compare it with the study’s model on the same test set'],
  ],
  ['Differential privacy (you can request more than the terms require):', ...flagsOf(privacyOptions)],
  output,
];

export const leaveFlags: readonly FlagGroup[] = [
  ['This computer:', ...joinedFlags, serverFlag, passphraseFlag],
  output,
];

export const placeFreeFlags: readonly FlagGroup[] = [
  ['Options:', ['--hospital <name>', 'hospital whose place to free']],
  output,
];

export const askFlags: readonly FlagGroup[] = [
  ['Input:', ['--pair <text>', 'second text, for a study on text pairs']],
  ['Generation:', ...flagsOf(writingOptions)],
  ['This computer:', ...joinedFlags, threadsFlag],
  output,
];
