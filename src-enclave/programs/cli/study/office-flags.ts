// Declares the actions of `cloister office` and their flags. They are the requests that a study office can send to its running server.

import {
  allowWithdrawnFlag,
  byFileFlag,
  officeKeyGroup,
  output,
  passphraseFlag,
  type Flag,
  type FlagGroup,
} from '../flags.ts';
import { invitedDays } from '../../../common/schemas/study/invited-days.ts';

const usual: readonly FlagGroup[] = [officeKeyGroup, output];
const asks = (...flag: Flag): readonly FlagGroup[] => [['Options:', flag], ...usual];
const hospital = asks('--hospital <name>', 'name of the hospital');
const minutes = asks('--minutes <n>', 'minutes from now; 0 stops waiting if enough hospitals are present');
const policy = asks('--policy <file>', 'new policy file, with a higher version than the current one');
const out = asks('--out <dir>', 'folder to save adapters in', 'results in the study folder');
export const newPassphraseFlag: Flag = [
  '--new-passphrase-file <file>',
  'file whose first line is the new passphrase',
  'asked for',
];
const passphrase: readonly FlagGroup[] = [
  ['Options:', newPassphraseFlag, ['--remove', 'leave the key unprotected']],
  ...usual,
];

const offer: readonly FlagGroup[] = [
  ['Options:', ['--days <n>', 'days until an unused offer expires', String(invitedDays)], byFileFlag],
  ...usual,
];

const further: readonly FlagGroup[] = [
  ['Options:', ['--out <dir>', 'folder to create', 'the study folder’s name with -continued']],
  ['Withdrawal check:', passphraseFlag, allowWithdrawnFlag],
  ...offer,
];

const aStudy = { '<folder>': 'study folder created by cloister study' };

export const officeCommands = [
  ['show', 'show the study’s hospitals, progress and results', usual, aStudy],
  ['follow', 'follow the study until it ends, saving each round’s adapter', out, aStudy],
  ['result', 'download each completed round’s adapter and model card, and the final metrics and report', out, aStudy],
  ['without', 'continue without a hospital until it returns', hospital, aStudy],
  ['wait', 'change the current round’s deadline', minutes, aStudy],
  ['pause', 'pause the study after the work in progress', usual, aStudy],
  ['resume', 'resume a paused study, or start training after the feasibility check', usual, aStudy],
  ['end', 'end the study at the last completed round, or cancel it after the feasibility check', usual, aStudy],
  ['continue', 'after a departure, start a further study of the others from the last model', further, aStudy],
  ['free', 'free a hospital’s place and revoke its earlier invitations', hospital, aStudy],
  ['policy', 'renew the attestation policy without sending new invitations', policy, aStudy],
  ['offer', 'submit a further study to the consortium’s server again, with new offers', offer, aStudy],
  ['passphrase', 'set, change or remove the passphrase of the study office’s key', passphrase, aStudy],
] as const;
export type OfficeAction = (typeof officeCommands)[number][0];
