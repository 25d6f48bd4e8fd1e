// Assigns each item of a reporting checklist to its part of the report, and says which generated content covers it.

import type { PaperField } from '../../common/schemas/results/paper.ts';

/** The parts of a report: the authors' fields, and the generated parts of the results. */
export type Part = PaperField | 'flow' | 'performance' | 'hospitals';

/** Generated content that a report may have (checklist.ts). `text` is any text in the item's part, and `table` a table there. */
export type Content =
  | 'text'
  | 'table'
  | 'years'
  | 'dataset'
  | 'annotators'
  | 'languageModel'
  | 'training'
  | 'heldOut'
  | 'balancing'
  | 'output'
  | 'generation'
  | 'results'
  | 'subgroups'
  | 'validation'
  | 'compute'
  | 'approval';

/** Only the authors can cover an item that has neither `fully` nor `partly`. */
export type Item = {
  readonly part: Part;
  readonly fully?: Content;
  readonly partly?: Content;
  readonly sameAs?: string;
};

/** TRIPOD+AI (Collins et al., BMJ 2024;385:e078378, table 2). */
export const aiItems = {
  '1': { part: 'title' },
  '2': { part: 'abstract' },
  '3a': { part: 'background' },
  '3b': { part: 'background' },
  '3c': { part: 'background' },
  '4': { part: 'objectives', fully: 'text' },
  '5a': { part: 'data', partly: 'text' },
  '5b': { part: 'data', partly: 'years' },
  '6a': { part: 'data' },
  '6b': { part: 'data' },
  '6c': { part: 'data' },
  '7': { part: 'data', partly: 'dataset' },
  '8a': { part: 'outcome', partly: 'text' },
  '8b': { part: 'annotation', partly: 'annotators' },
  '8c': { part: 'annotation' },
  '9a': { part: 'model' },
  '9b': { part: 'model', partly: 'languageModel' },
  '9c': { part: 'data' },
  '10': { part: 'sampleSize', partly: 'text' },
  '11': { part: 'data' },
  '12a': { part: 'model', partly: 'heldOut' },
  '12b': { part: 'model', partly: 'text' },
  '12c': { part: 'model', partly: 'training' },
  '12d': { part: 'analysis' },
  '12e': { part: 'analysis', partly: 'results' },
  '12f': { part: 'analysis', fully: 'validation' },
  '12g': { part: 'analysis' },
  '13': { part: 'model', partly: 'balancing' },
  '14': { part: 'fairness' },
  '15': { part: 'model', partly: 'output' },
  '16': { part: 'data' },
  '17': { part: 'ethics', partly: 'approval' },
  '18a': { part: 'funding' },
  '18b': { part: 'funding' },
  '18c': { part: 'registration' },
  '18d': { part: 'registration' },
  '18e': { part: 'availability', partly: 'text' },
  '18f': { part: 'availability' },
  '19': { part: 'involvement' },
  '20a': { part: 'flow', partly: 'text' },
  '20b': { part: 'participants' },
  '20c': { part: 'participants' },
  '21': { part: 'flow', partly: 'results' },
  '22': { part: 'model' },
  '23a': { part: 'performance', fully: 'subgroups', partly: 'results' },
  '23b': { part: 'hospitals', fully: 'table' },
  '24': { part: 'analysis' },
  '25': { part: 'interpretation' },
  '26': { part: 'limitations' },
  '27a': { part: 'interpretation' },
  '27b': { part: 'interpretation' },
  '27c': { part: 'interpretation' },
} as const satisfies Record<string, Item>;

/** Returns an item that TRIPOD-LLM shares with TRIPOD+AI, including its text. */
const sameAs = (id: keyof typeof aiItems) => ({ ...aiItems[id], sameAs: id });

/** TRIPOD-LLM (Gallifant et al., Nat Med 2025;31:60–69, table 2). */
export const llmItems = {
  '1': { part: 'title' },
  '2': sameAs('2'),
  '3a': { part: 'background' },
  '3b': { part: 'background' },
  '4': sameAs('4'),
  '5a': { part: 'data', partly: 'text' },
  '5b': { part: 'data' },
  '5c': { part: 'data', partly: 'years' },
  '5d': sameAs('7'),
  '5e': { part: 'data' },
  '6a': { part: 'model', partly: 'text' },
  '6b': { part: 'model', partly: 'training' },
  '6c': { part: 'model', partly: 'generation' },
  '6d': { part: 'model' },
  '6e': { part: 'model' },
  '7a': { part: 'analysis', partly: 'generation' },
  '7b': { part: 'analysis' },
  '7c': { part: 'outcome', partly: 'text' },
  '7d': { part: 'annotation' },
  '7e': { part: 'analysis' },
  '8a': { part: 'annotation' },
  '8b': { part: 'annotation', partly: 'annotators' },
  '8c': { part: 'annotation' },
  '9a': { part: 'model' },
  '9b': { part: 'model' },
  '10': { part: 'data' },
  '11': { part: 'model' },
  '12': { part: 'analysis', fully: 'compute' },
  '13': sameAs('17'),
  '14a': sameAs('18a'),
  '14b': sameAs('18b'),
  '14c': sameAs('18c'),
  '14d': sameAs('18d'),
  '14e': sameAs('18e'),
  '14f': sameAs('18f'),
  '15': sameAs('19'),
  '16a': { part: 'flow', partly: 'text' },
  '16b': { part: 'participants' },
  '16c': sameAs('20c'),
  '16d': { part: 'flow', partly: 'results' },
  '17': { part: 'performance', fully: 'results' },
  '18': sameAs('24'),
  '19a': { part: 'interpretation' },
  '19b': sameAs('26'),
  '19c': { part: 'limitations' },
  '19d': { part: 'interpretation' },
  '19e': sameAs('27a'),
  '19f': sameAs('27b'),
  '19g': sameAs('27c'),
} as const satisfies Record<string, Item>;

/** `development` lists the items that apply only to model development, and `evaluation` those only for external validation. */
export const checklists = {
  ai: {
    name: 'TRIPOD+AI',
    citation: 'Collins et al. 2024',
    items: aiItems,
    development: ['9a', '12a', '12b', '12c', '15', '22', '27a', '27b'],
    evaluation: ['12f', '12g', '20c', '24'],
  },
  llm: {
    name: 'TRIPOD-LLM',
    citation: 'Gallifant et al. 2025',
    items: llmItems,
    development: ['6b', '11'],
    evaluation: [],
  },
};
