// Declares the commands for studies between hospitals.

import { output, passphraseFlag, studyFlags, type FlagGroup } from '../flags.ts';
import { officeCommands } from './office-flags.ts';
import { inviteFlags, joinFlags, leaveFlags, placeFreeFlags, serveFlags, askFlags } from './study-flags.ts';
import {
  askExamples,
  commonFlags,
  flowerStepsExamples,
  inviteExamples,
  joinExamples,
  leaveExamples,
  officeExamples,
  placeExamples,
  serveExamples,
  statusExamples,
  studyExamples,
} from '../help-texts.ts';
import { imageCommands } from '../server/image-flags.ts';
import { actions, type TopCommand } from '../program-parts.ts';

const aServer = { '<state>': 'state folder of cloister serve' };
const joined = { '<invitation>': 'invitation file that this hospital joined with, or the ID of an offered study' };
const storedData: readonly FlagGroup[] = [['Options:', passphraseFlag], output];

export const studyCommands: readonly TopCommand[] = [
  {
    name: 'study',
    role: 'office',
    arguments: { '<folder>': 'folder to create' },
    summary: 'create a study',
    description: 'Creates a study with its terms and its initial adapter.',
    flags: studyFlags,
    commonFlags: commonFlags.study,
    examples: studyExamples,
    run: async (asked, folder = '') => await (await import('./study-commands.ts')).makeStudy(folder, asked),
  },
  {
    name: 'invite',
    role: 'office',
    summary: 'invite a hospital to a study',
    description: 'Creates an invitation for one hospital, signed by the study office.',
    flags: inviteFlags,
    examples: inviteExamples,
    run: async (asked) => await (await import('./study-commands.ts')).invite(asked),
  },
  {
    name: 'serve',
    role: 'server',
    arguments: { '[file]': 'server file from the study office, with all settings except the state folder' },
    summary: 'run the server of a study and of its consortium’s further studies',
    description:
      'Runs a study’s server, which provides attestation evidence to the hospitals and aggregates their model updates.',
    flags: serveFlags,
    examples: serveExamples,
    run: async (asked, file) => {
      const { serve } = await import('../server/serve-command.ts');
      await serve(file ?? null, asked);
    },
  },
  {
    name: 'join',
    role: 'hospital',
    arguments: {
      '[invitation]': 'invitation file, or the ID of an offered study; without it, the consortium’s offer is fetched',
    },
    summary: 'join a study as a hospital',
    description:
      'Shows a study’s terms for approval, checks the server against the attestation policy, and trains on this hospital’s data.',
    flags: joinFlags,
    commonFlags: commonFlags.join,
    examples: joinExamples,
    run: async (asked, file) => await (await import('./join-command.ts')).joinStudy(file ?? null, asked),
  },
  {
    name: 'offers',
    role: 'hospital',
    summary: 'ask this hospital’s consortia for new studies',
    description:
      'Verifies the server of each consortium that this hospital has joined, and lists the studies that await approval. It sends nothing about the hospital’s data.',
    flags: storedData,
    examples: [['offers', 'list the studies that await approval']],
    run: async (asked) => await (await import('./check-offers.ts')).listOffers(asked),
  },
  {
    name: 'members',
    role: 'hospital',
    summary: 'list and forget known hospitals, and replace this hospital’s identity',
    description:
      'Manages the hospitals that a confirmed members’ code has made known, with which later studies need no comparison.',
    examples: [
      ['members list', 'show the known hospitals'],
      ['members forget birch', 'compare the code again in the next study with Birch'],
      ['members replace-identity', 'revoke the identity in a lost backup'],
    ],
    commands: actions(
      [
        ['list', 'show each consortium’s known hospitals', storedData],
        ['forget', 'forget a hospital in every consortium', storedData, { '<hospital>': 'name of the hospital' }],
        ['replace-identity', 'revoke this hospital’s identity, and make a new one', storedData],
      ],
      async (action, asked, value) =>
        await (await import('./members-commands.ts')).runMembersCommand(action, asked, value),
    ),
  },
  {
    name: 'ask',
    role: 'hospital',
    arguments: { ...joined, '<question>': 'the input text, in quotes' },
    summary: 'query a model that stays on a study’s server',
    description: 'Queries the model of a split study that was created with --model-for server.',
    flags: askFlags,
    examples: askExamples,
    run: async (asked, file = '', question = '') =>
      await (await import('./ask-command.ts')).askStudy(file, question, asked),
  },
  {
    name: 'leave',
    role: 'hospital',
    arguments: joined,
    summary: 'leave a study',
    description: 'Removes this hospital from a study and notifies the server.',
    flags: leaveFlags,
    examples: leaveExamples,
    run: async (asked, file = '') => await (await import('./leave-command.ts')).leaveStudy(file, asked),
  },
  {
    name: 'place',
    role: 'server',
    summary: 'list and free hospitals’ places in a study',
    description:
      'Manages the hospitals’ places in a study. A place is bound to the computer that joins with it. Stop the server first.',
    examples: placeExamples,
    commands: actions(
      [
        ['list', 'show which hospitals have joined', [output], aServer],
        ['free', 'free a hospital’s place and revoke its earlier invitations', placeFreeFlags, aServer],
      ],
      async (action, asked, state) =>
        await (await import('../server/place-commands.ts')).placeCommands[action](state, asked),
    ),
  },
  {
    name: 'office',
    role: 'office',
    summary: 'monitor and manage a running study, and download its results',
    description:
      'Sends the study office’s requests to a running server, authenticated with the key in the study folder.',
    examples: officeExamples,
    commands: actions(
      officeCommands,
      async (action, asked, folder) =>
        await (await import('./office-command.ts')).runOfficeCommand(action, folder, asked),
    ),
  },
  ...imageCommands,
  {
    name: 'flower-steps',
    role: 'server',
    arguments: {
      '<study>': 'the “flower” folder of a study with synchronous training',
      '<out>': 'output folder for each round’s adapter and the state',
    },
    summary: 'coordinate synchronous training with secure aggregation for a Flower app',
    description:
      'Coordinates synchronous training for a study on Flower. The Flower app starts this command and exchanges JSON lines with it.',
    flags: [output],
    examples: flowerStepsExamples,
    run: async (asked, study = '', out = '') =>
      await (await import('./flower-steps-command.ts')).flowerSteps(study, out, asked),
  },
  {
    name: 'status',
    role: 'checks',
    arguments: { '<state>': 'state folder of cloister serve or join' },
    summary: 'show the status of a server or hospital',
    description: 'Shows what a server or hospital is waiting for, since when, and what will happen at the deadline.',
    flags: [output],
    examples: statusExamples,
    run: async (asked, state = '') => await (await import('./status-command.ts')).showStatus(state, asked),
  },
];
