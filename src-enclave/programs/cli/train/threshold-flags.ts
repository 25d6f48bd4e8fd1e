// Defines the flags and help examples of `cloister threshold`.

import type { Examples } from '../command-help.ts';
import { output, type FlagGroup } from '../flags.ts';

export const thresholdFlags: readonly FlagGroup[] = [
  [
    'Threshold:',
    ['--adapter <folder>', 'run folder or adapter folder'],
    ['--find <n>', 'set the threshold for a sensitivity of n% (50 to 100)'],
    ['--reset', 'restore the threshold chosen during training'],
  ],
  output,
];

export const thresholdExamples: Examples = [
  [
    'threshold --adapter runs/delirium',
    'show the current threshold, and how other thresholds perform on held-out rows',
  ],
  [
    'threshold --adapter runs/delirium --sensitivity 95',
    'aim for 95% sensitivity, at the cost of more false positives; saved with the model',
  ],
];
