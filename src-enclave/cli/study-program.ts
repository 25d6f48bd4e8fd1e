// Declares the commands for studies between hospitals.

import { output, studyFlags } from './flags.ts';
import { officeCommands } from './office-flags.ts';
import { inviteFlags, joinFlags, leaveFlags, placeFreeFlags, serveFlags, askFlags } from './study-flags.ts';
import {
  askExamples,
  flowerStepsExamples,
  inviteExamples,
  joinExamples,
  leaveExamples,
  officeExamples,
  placeExamples,
  serveExamples,
  statusExamples,
  studyExamples,
} from './help-texts.ts';
import { actions, type CommandText } from './program-parts.ts';

const aServer = { '<state>': 'state folder of serve' };
const joined = { '<invitation>': 'the file that this hospital joined with' };

export const studyCommands: readonly CommandText[] = [
  {
    name: 'study',
    arguments: { '<folder>': 'a folder that does not exist yet' },
    summary: 'make a study',
    description: 'Makes a study: its terms, and the adapter that it starts from.',
    flags: studyFlags,
    examples: studyExamples,
    run: async (asked, folder = '') => await (await import('./study-commands.ts')).makeStudy(folder, asked),
  },
  {
    name: 'invite',
    summary: 'invite a hospital to a study',
    description: 'Makes the invitation of one hospital, signed by the study office.',
    flags: inviteFlags,
    examples: inviteExamples,
    run: async (asked) => await (await import('./study-commands.ts')).invite(asked),
  },
  {
    name: 'serve',
    arguments: { '[file]': 'what the study office made for the operator; has everything but a place for the state' },
    summary: 'run the server of a study',
    description: 'Runs the server of a study: it proves itself, and combines adapters.',
    flags: serveFlags,
    examples: serveExamples,
    run: async (asked, file) => await (await import('./serve-command.ts')).serve(file ?? null, asked),
  },
  {
    name: 'flower-steps',
    arguments: {
      '<study>': 'the folder flower of a study in steps',
      '<out>': 'for the adapter of each round, and the state',
    },
    summary: 'coordinate masked steps for a Flower app',
    description: 'Coordinates the steps of a study on Flower. Its app starts this, and speaks to it in lines of JSON.',
    flags: [output],
    examples: flowerStepsExamples,
    run: async (asked, study = '', out = '') =>
      await (await import('./flower-steps-command.ts')).flowerSteps(study, out, asked),
  },
  {
    name: 'join',
    arguments: { '<invitation>': 'the file you were sent' },
    summary: 'take part in a study',
    description: 'Shows the terms of a study, checks its server, and trains on the records of this hospital.',
    flags: joinFlags,
    examples: joinExamples,
    run: async (asked, file = '') => await (await import('./join-command.ts')).joinStudy(file, asked),
  },
  {
    name: 'ask',
    arguments: { ...joined, '<question>': 'in quotes' },
    summary: 'ask the model that a server keeps',
    description: 'Asks the model of a study whose server keeps it.',
    flags: askFlags,
    examples: askExamples,
    run: async (asked, file = '', question = '') =>
      await (await import('./ask-command.ts')).askStudy(file, question, asked),
  },
  {
    name: 'leave',
    arguments: joined,
    summary: 'leave a study',
    description: 'Takes this hospital out of a study, and tells the server.',
    flags: leaveFlags,
    examples: leaveExamples,
    run: async (asked, file = '') => await (await import('./leave-command.ts')).leaveStudy(file, asked),
  },
  {
    name: 'place',
    summary: 'list and free the places of a study',
    description: 'The places of a study, in the state folder of its server; the server must be stopped.',
    examples: placeExamples,
    commands: actions(
      [
        ['list', 'say who has which place', [output], aServer],
        ['free', 'free a place, and void its earlier invitations', placeFreeFlags, aServer],
      ],
      async (action, asked, state) => await (await import('./place-commands.ts')).placeCommands[action](state, asked),
    ),
  },
  {
    name: 'office',
    summary: 'follow and steer a study, and get its result',
    description:
      'For the study office: asks the running server of a study, and proves itself with the key in its folder.',
    examples: officeExamples,
    commands: actions(
      officeCommands,
      async (action, asked, folder) =>
        await (await import('./office-command.ts')).runOfficeCommand(action, folder, asked),
    ),
  },
  {
    name: 'status',
    arguments: { '<state>': 'state folder of serve or join' },
    summary: 'say in one sentence where things stand',
    description: 'Says whom a server or a hospital waits for, since when, and what happens at the deadline.',
    flags: [output],
    examples: statusExamples,
    run: async (asked, state = '') => await (await import('./status-command.ts')).showStatus(state, asked),
  },
];
