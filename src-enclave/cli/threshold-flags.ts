// Defines the flags and help examples of `cloister threshold`.

import { output, type FlagGroup } from './flags.ts';

export const thresholdFlags: readonly FlagGroup[] = [
  [
    'The threshold:',
    ['--adapter <folder>', 'folder of a run or of an adapter'],
    ['--find <n>', 'move it to find n of 100 cases, 50 to 100'],
    ['--reset', 'back to the one that training chose'],
  ],
  output,
];

export const thresholdExamples = `
Examples:
  $ cloister threshold --adapter runs/delirium
      where it is, and what others give on the held-out rows
  $ cloister threshold --adapter runs/delirium --find 95
      miss fewer cases, for more false alarms; saved with the model
`;
