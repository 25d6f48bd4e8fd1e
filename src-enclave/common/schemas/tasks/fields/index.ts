// The structured extraction task: the model fills a form of typed fields from a letter. The task's labels are the names of the fields, and
// a row's stored outcome is the JSON array of its stated fields as [name, value, isQuoted].

import type { TaskSpec } from '../spec.ts';
import type { FieldValue } from './form.ts';
import { jsonOrNull } from '../../../base/json.ts';
import { generation } from '../generation.ts';

/** The name under which the values of a row's fields are read together. No real column has this name. */
export const formColumn = '\0form';

type Stated = readonly (readonly [name: string, value: FieldValue, isQuoted?: boolean])[];

export const outcomeOf = (values: Stated): string => JSON.stringify(values.filter(([, value]) => value !== null));

/** The outcome of a row whose form nobody has filled in. Unlike a form that states nothing, it is neither learned nor tested. */
export const unfilled = '';

const isEntry = (entry: unknown): entry is Stated[number] => Array.isArray(entry) && typeof entry[0] === 'string';

/** True for an outcome that holds a form's values. They are redacted only as they are stored, so they are not shown. */
export const holdsValues = (outcome: string): boolean => outcome.startsWith('[["');

/** Any text that `outcomeOf` did not write, such as a cell that is tested for labels, states nothing. */
export function statedIn(outcome: string): Stated {
  const parsed = holdsValues(outcome) ? jsonOrNull(outcome) : null;
  return Array.isArray(parsed) ? parsed.filter(isEntry) : [];
}

export const fields: TaskSpec = {
  input: 'text',
  target: {
    kind: 'fields',
    minLabels: 1,
    takesSeveralColumns: true,
    read: (cell) => cell,
    labelsIn: (outcome) => statedIn(outcome).map(([name]) => name),
    // The form fixes the names of the fields.
    renamed: (outcome) => outcome,
    numbered: (outcome, numberOf) => ({
      label: null,
      answer: null,
      annotations: statedIn(outcome).map(([name, value]) => ({ label: numberOf(name), value })),
    }),
  },
  columns: ['text', 'label'],
  usualColumns: { label: formColumn },
  window: 128,
  exportsAs: null,
  // These values are for a generative model. The linear extractor takes no training steps.
  defaults: { ...generation.defaults, targetsIfCheap: undefined },
  lacks: [
    'trial',
    'labelling',
    'split',
    'head-first',
    'folds',
    'restarts',
    'label-counts',
    'published-classifier',
    'mistakes',
    'fine-tuning',
  ],
  summary: 'structured extraction: typed fields of a form (age, weight, date of surgery)',
  words: {
    en: {
      name: 'structured extraction',
      choice: 'Structured extraction',
      example: 'Fills a form from a text. Example: age, ejection fraction and date of surgery.',
      learned: (labels) => `The model learned to fill a form from a text. Each value belongs to the field ${labels}.`,
      use: 'Research on filling forms from texts similar to the training data.',
    },
    de: {
      name: 'strukturierte Extraktion',
      choice: 'Strukturierte Extraktion',
      example: 'Füllt ein Formular aus einem Text. Beispiel: Alter, Ejektionsfraktion und Operationsdatum.',
      learned: (labels) =>
        `Das Modell hat gelernt, ein Formular aus einem Text zu füllen. Jeder Wert gehört zum Feld ${labels}.`,
      use: 'Forschung zum Ausfüllen von Formularen aus Texten, die den Trainingsdaten ähneln.',
    },
  },
};
