// Flags of `cloister generate` and `cloister ask`.

import { type FlagGroup, joinedFlags, output, threadsFlag, trainedFlags, weightsFlag } from './flags.ts';

const howGroup: FlagGroup = [
  'How:',
  ['--max-new-tokens <n>', 'longest answer; the question is read whole', '256'],
  ['--temperature <t>', '0 writes the likeliest answer, more varies it', '0'],
  ['--top-p <p>', 'draws from the likeliest tokens that make up this share', '1'],
  ['--seed <n>', 'the same seed draws the same answer', '1'],
];

export const generateFlags: readonly FlagGroup[] = [
  ['Who answers:', ...trainedFlags, weightsFlag, threadsFlag],
  howGroup,
  output,
];

export const askFlags: readonly FlagGroup[] = [
  ['The question:', ['--pair <text>', 'the second text, where the study compares two']],
  howGroup,
  ['This computer:', ...joinedFlags, threadsFlag],
  output,
];
