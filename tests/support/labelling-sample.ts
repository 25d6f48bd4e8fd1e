// A sitting of labelling, made up.

import type { LabellingView } from '../../src-main/contract/index.ts';

export const labellingView: LabellingView = {
  toLabel: { question: 'Did the patient have a delirium?', labels: ['yes', 'no'], proposes: true },
  progress: {
    given: 212,
    skipped: 3,
    rows: 300,
    byLabel: [58, 154],
    isEnough: true,
    gain: { verdict: 'level', auroc: 0.91, before: 0.91, aside: 53 },
    hasModelFailed: false,
  },
  by: 'M. Okafor',
  canUndo: true,
  shown: {
    row: 17,
    first: [
      'Dear colleague,',
      'We report on [name], who was with us from [date 2024] to [date 2024] with a pneumonia of the right lower lobe.',
      'On the second night she was restless, did not know where she was and pulled out her line. By day she was drowsy and could not keep her attention. This cleared over four days with fluids, antibiotics and her own glasses and hearing aids.',
      'She goes home with her daughter. Please repeat the chest film in six weeks.',
    ].join('\n\n'),
    second: null,
    labels: [],
  },
};
