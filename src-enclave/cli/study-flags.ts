// What can be asked of the commands for studies between hospitals.

import { taskList } from '../protocol/tasks/index.ts';
import {
  adapterGroup,
  aggregateFlag,
  dataGroup,
  joinedFlags,
  lineFlag,
  officeKeyFlag,
  output,
  padFlag,
  registeredGroup,
  shieldingFlags,
  privacyFlags,
  statesFlags,
  threadsFlag,
  trainingGroup,
  type Flag,
  type FlagGroup,
} from './flags.ts';

const studyFlag: Flag = ['--study <dir>', 'the folder of the study, or its study.json'];
const policyFlag: Flag = ['--policy <file>', 'attestation policy that hospitals go by'];

export const studyFlags: readonly FlagGroup[] = [
  [
    'The study:',
    ['--title <text>', 'its title'],
    ['--office <text>', 'who runs it and signs its invitations'],
    ['--purpose <text>', 'what the adapter is for'],
    ['--hospitals <a,b,…>', 'names of the hospitals that can take part'],
    [
      '--together <how>',
      'steps (one optimiser for the gradients of all) or rounds (each trains, adapters are averaged)',
      'steps; rounds with --rounds, --epochs, --deadline, --aggregate or one-time pads, or on a slow line',
    ],
    lineFlag,
    aggregateFlag,
    [
      '--secure-aggregation',
      'the server learns the sum of what hospitals have, and no part of it; as --aggregate secure',
    ],
    ['--minimum <n>', 'contributions that a round needs at its deadline', '2; 3 with --secure-aggregation'],
    ['--rounds <n>', 'rounds', '3'],
    [
      '--deadline <seconds>',
      'how long a round, or a step, waits for who is missing; none: for ever',
      'a day for a round, 10 minutes for a step, 3 days for the first',
    ],
    ['--closed', 'the office cannot add hospitals later'],
    ['--channel <mode>', 'keystream, or pad for one-time pads', 'keystream'],
    ['--licence <text>', 'licence of the model', 'Apache-2.0 of the built-in one'],
    ['--simulated', 'the server proves nothing: for trying out'],
    ['--flower <fab>', 'run it on a Flower SuperLink, by this app bundle (docs/flower.md)'],
    ['--cut <layers>', 'split the model: so many layers stay at hospitals', 'not split'],
    ...statesFlags,
    ['--keep-model', 'the server keeps the model and answers; no adapter leaves it'],
  ],
  [
    'What is learned:',
    ['--task <task>', taskList, 'pair'],
    ['--labels <a,b,…>', 'the labels in order', 'those of the sample data'],
  ],
  [
    'Its server, for one file for each party in the folder send (or later: cloister invite):',
    ['--server <url>', 'where it will be, such as wss://study.example.org:7443'],
    ['--policy <file>', 'attestation policy that hospitals go by', 'simulated: any'],
    ['--days <n>', 'how long invitations can be used for the first time', '14'],
  ],
  adapterGroup,
  trainingGroup('1; adapter head 5', 'passes over its own data by each hospital in a round'),
  ['People in the data, whom each hospital hides:', ...privacyFlags],
  output,
];

export const inviteFlags: readonly FlagGroup[] = [
  [
    'The invitation:',
    studyFlag,
    policyFlag,
    ['--server <url>', 'where the server is, such as wss://study.example.org:7443'],
    ['--authority <pem>', 'who signed the certificate of a SuperLink', 'known ones'],
    ['--hospital <name>', 'whom it is for'],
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
    ['--listen <host:port>', 'where hospitals connect'],
    ['--state <dir>', 'what must survive a restart; made if it is not there'],
    ['--evidence <provider>', 'tsm (SEV-SNP, TDX), nsm (AWS Nitro) or simulated'],
    ['--collateral <file...>', 'what the maker says of this machine, sent with its evidence'],
    ['--nsm-helper <file>', 'the program that speaks to /dev/nsm'],
    ['--pads <dir>', 'folder with one side of a pad book for each hospital, by its name'],
    ['--tls-cert <file>', 'TLS certificate', 'no TLS: a proxy in front may have it'],
    ['--tls-key <file>', 'its key'],
    ['--metrics <host:port>', 'Prometheus metrics at /metrics', 'none'],
  ],
  output,
];

const serverFlag: Flag = ['--server <url>', 'where the server is now, if it has moved', 'as the invitation says'];

const [dataHeading, ...dataFlags] = dataGroup;

export const joinFlags: readonly FlagGroup[] = [
  ['The agreement:', ['--approve <hash>', 'agree to the terms with this hash', 'asked'], officeKeyFlag],
  [
    dataHeading,
    ...dataFlags.filter(([flag]) => !/^--(task|labels|sample) /.test(flag)),
    ['--map <a=b,…>', 'labels that your rows have otherwise than the study, such as ja=true,nein=false'],
  ],
  [...registeredGroup, ['--without-withdrawn', 'go on after a withdrawal that stopped it, without those rows']],
  [
    'This computer:',
    ['--state <dir>', 'what must survive a restart', 'studies in CLOISTER_HOME'],
    padFlag,
    serverFlag,
    ['--reattest <minutes>', 'how often the server must prove itself again', '30'],
    threadsFlag,
    ...shieldingFlags,
  ],
  [
    'Once the study is over:',
    ['--alone', 'only find out what joining brought: trains on these rows alone, and compares on the same test rows'],
  ],
  ['People in the data (the terms may ask for it; here you can ask for more):', ...privacyFlags],
  output,
];

export const leaveFlags: readonly FlagGroup[] = [['This computer:', ...joinedFlags, serverFlag], output];

export const placeFreeFlags: readonly FlagGroup[] = [
  ['The place:', ['--hospital <name>', 'whose place is freed']],
  output,
];
