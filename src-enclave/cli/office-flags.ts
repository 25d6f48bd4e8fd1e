// Declares the actions of `cloister office` and their flags. They are the requests that a study office can send to its running server.

import { output, type Flag, type FlagGroup } from './flags.ts';

const asks = (...flag: Flag): readonly FlagGroup[] => [['What:', flag], output];
const hospital = asks('--hospital <name>', 'which one');
const minutes = asks('--minutes <n>', 'from now; 0 ends the wait, if enough hospitals are there');
const policy = asks('--policy <file>', 'the newer policy; its version must be higher');
const out = asks('--out <dir>', 'where adapters go', 'results, in the folder of the study');

const aStudy = { '<folder>': 'the folder that cloister study made' };

export const officeCommands = [
  ['show', 'say who takes part, whom the study waits for, and what came of it', [output], aStudy],
  ['follow', 'stay until the study has ended, and keep the adapter of each round', out, aStudy],
  [
    'result',
    'get the adapter of each complete round, with its card; at the end the figures and the report',
    out,
    aStudy,
  ],
  ['without', 'go on without a hospital until it is there again', hospital, aStudy],
  ['wait', 'change how long the open round waits', minutes, aStudy],
  ['pause', 'let nothing new begin', [output], aStudy],
  ['resume', 'go on after a pause; after the feasibility, begin the training', [output], aStudy],
  ['end', 'end the study: the last complete round is its result; after the feasibility, call it off', [output], aStudy],
  ['free', 'free a place, and void its earlier invitations', hospital, aStudy],
  ['policy', 'renew the attestation policy without inviting anybody again', policy, aStudy],
] as const;
export type OfficeAction = (typeof officeCommands)[number][0];
