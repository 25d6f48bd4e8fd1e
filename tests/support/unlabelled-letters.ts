// Made-up letters without an answer, two of each patient. A third of them tell of a delirium.

import { writeFileSync } from 'node:fs';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import type { ImportAnswers } from '../../src-enclave/common/schemas/datasets/import-steps.ts';
import { labellingSplit, type ToLabel } from '../../src-enclave/common/schemas/datasets/labelling.ts';
import { questionAnswers } from './steward.ts';

const reasons = ['pneumonia', 'a broken hip', 'heart failure', 'cellulitis', 'a urinary infection', 'gout', 'anaemia'];
const courses = ['slowly', 'quickly', 'with physiotherapy', 'with rest', 'with antibiotics', 'with fluids'];
const places = ['home', 'to a care home', 'to rehabilitation', 'to relatives', 'to sheltered housing'];
const delirious = ['was confused and restless at night', 'was confused and drowsy', 'became acutely confused'];
const clear = ['stayed alert throughout', 'slept well and was oriented', 'was calm and attentive'];

/** What somebody who reads it would say. */
export const hasDelirium = (letter: string): boolean => letter.includes('confused');

export const patientKey = (patient: number): string => `P-${1000 + patient}`;

export function writeUnlabelledLetters(path: string, count: number): void {
  const random = createRandom(1, 'letters');
  const pick = (choices: readonly string[]): string => choices[random.integer(choices.length)] ?? '';
  const rows = Array.from({ length: count }, (_, row) => {
    const state = pick(row % 3 === 0 ? delirious : clear);
    const letter = `Admitted with ${pick(reasons)} and ${state}. Recovered ${pick(courses)} and went ${pick(places)}, weighing ${(50 + row / 10).toFixed(1)} kg.`;
    return `${patientKey(row >> 1)},"${letter}"`;
  });
  writeFileSync(path, ['patient_id,letter', ...rows].join('\n'));
}

export function labellingAnswers(
  task: 'classification' | 'multi-label' | 'spans' = 'classification',
  toLabel: Partial<ToLabel> = {},
): ImportAnswers {
  return questionAnswers({
    task: { task, dataset: 'letters', title: 'Letters', noun: 'letter', description: '', licence: '' },
    fields: {
      columns: { patient_id: 'person', letter: 'text' },
      toLabel: { question: 'Delirium?', labels: ['yes', 'no'], proposes: true, ...toLabel },
    },
    permission: { when: 'later' },
    split: { split: labellingSplit, duplicates: 'one-side' },
  });
}
