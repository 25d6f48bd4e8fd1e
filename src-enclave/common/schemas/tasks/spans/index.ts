// The named entity recognition task: the model finds labelled spans in a text. A row's stored outcome is the JSON array of its spans, with
// offsets in UTF-16 code units.

import type { TaskSpec } from '../spec.ts';
import { markedUp, movedSpans, type Span } from './offsets.ts';
import { checkedSpans, writtenSpans } from './span-cell.ts';

const spansIn = (outcome: string): readonly Span[] => writtenSpans(outcome) ?? [];
const outcomeOf = (all: readonly Span[]): string =>
  JSON.stringify(all.map(({ start, end, label }) => ({ start, end, label })));

export const spans: TaskSpec = {
  input: 'text',
  target: {
    kind: 'spans',
    minLabels: 1,
    takesSeveralColumns: false,
    read: (cell) => {
      const written = writtenSpans(cell);
      return written === null ? '' : outcomeOf(written);
    },
    labelsIn: (outcome) => [...new Set(spansIn(outcome).map(({ label }) => label))],
    renamed: (outcome, rename) =>
      outcome && outcomeOf(spansIn(outcome).map((span) => ({ ...span, label: rename(span.label) }))),
    numbered: (outcome, numberOf) => ({
      label: null,
      answer: null,
      annotations: spansIn(outcome).map((span) => ({ ...span, label: numberOf(span.label) })),
    }),
    offsets: {
      checked: (cell, text) => {
        const checked = checkedSpans(cell, text);
        return 'wrong' in checked
          ? checked
          : { outcome: outcomeOf(checked.spans), remarks: checked.remarks, cuts: checked.cuts };
      },
      shown: (outcome, text) => markedUp(text, spansIn(outcome)),
      moved: (outcome, edits) => outcome && outcomeOf(movedSpans(spansIn(outcome), edits)),
    },
  },
  columns: ['text', 'label'],
  window: 128,
  reading: { tagger: 'window' },
  needs: 'encoder',
  exportsAs: 'classifier',
  // Every word provides a training signal, so a few texts are enough for a batch.
  defaults: {
    batch: 8,
    epochs: 6,
    learningRate: 3e-3,
    enoughSteps: 400,
    maxEpochs: 16,
    slowLearnerFactor: 2,
    targets: 'all',
    canPlateau: true,
    // Training a prefix can fail at a rate of 0.25, so the default is well below that.
    prefixRate: 0.03,
    prefixTokens: 32,
    secureSteps: { maxRows: 64, ampleSteps: 500 },
  },
  lacks: ['labelling', 'head-first', 'folds', 'restarts', 'label-counts', 'published-classifier', 'mistakes'],
  summary: 'entity recognition: labelled spans of a text (drug names)',
  words: {
    en: {
      name: 'entity recognition',
      choice: 'Entity recognition',
      example: 'Marks words in a text. Example: the drugs and doses in a note.',
      learned: (labels) => `The model learned to mark entities of type ${labels} in a text.`,
      use: 'Research on entity recognition in texts similar to the training data.',
    },
    de: {
      name: 'Entitätserkennung',
      choice: 'Entitätserkennung',
      example: 'Markiert Wörter in einem Text. Beispiel: Medikamente und Dosen in einer Notiz.',
      learned: (labels) => `Das Modell hat gelernt, Entitäten vom Typ ${labels} in einem Text zu markieren.`,
      use: 'Forschung zur Entitätserkennung in Texten, die den Trainingsdaten ähneln.',
    },
  },
};
