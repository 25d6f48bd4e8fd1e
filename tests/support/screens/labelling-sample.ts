// A made-up labelling session.

import type { LabellingView } from '../../../src-main/contract/index.ts';

const passage = 'On the second night she was restless, did not know where she was and pulled out her line.';
const letter = [
  'Dear colleague,',
  'We report on [name], who was with us from [date 2024] to [date 2024] with a pneumonia of the right lower lobe.',
  `${passage} By day she was drowsy and could not keep her attention. This cleared over four days with fluids, antibiotics and her own glasses and hearing aids.`,
  'She goes home with her daughter. Please repeat the chest film in six weeks.',
].join('\n\n');
const start = letter.indexOf(passage);

export const labellingView: LabellingView = {
  toLabel: { question: 'Did the patient have a delirium?', labels: ['yes', 'no'], proposes: true },
  progress: {
    given: 212,
    skipped: 3,
    rows: 300,
    byLabel: [58, 154],
    isEnough: true,
    gain: {
      verdict: 'level',
      measuredAt: 200,
      aside: 50,
      cases: 14,
      curve: [
        { labels: 18, auroc: 0.72, low: 0.54, high: 0.85 },
        { labels: 37, auroc: 0.84, low: 0.67, high: 0.93 },
        { labels: 75, auroc: 0.9, low: 0.75, high: 0.96 },
        { labels: 150, auroc: 0.91, low: 0.76, high: 0.97 },
      ],
      doubling: { difference: 0.01, low: -0.02, high: 0.04 },
    },
    nextMeasuredAt: 300,
    ranking: { read: 63, candidates: 63, isDone: true },
    hasModelFailed: false,
  },
  by: 'M. Okafor',
  canUndo: true,
  description: 'confusion, delirium, sundowning',
  matches: [
    { row: 203, passage: 'He became acutely confused after the operation and needed a sitter.', status: 'affirmed' },
    { row: 141, passage: 'Her son found her disoriented, and we suspected a delirium.', status: 'uncertain' },
    { row: 9, passage: 'A short episode of agitation settled without medication.', status: 'similar' },
    { row: 88, passage: 'There was no confusion at any time.', status: 'denied' },
  ],
  search: {
    searched: 225,
    found: 41,
    denied: 23,
    phrases: [
      { phrase: 'confusion', found: 30, denied: 22 },
      { phrase: 'delirium', found: 19, denied: 4 },
      { phrase: 'sundowning', found: 0, denied: 0 },
    ],
  },
  shown: {
    row: 17,
    first: letter,
    second: null,
    labels: [],
    highlight: { text: 'first', start, end: start + passage.length },
  },
};
