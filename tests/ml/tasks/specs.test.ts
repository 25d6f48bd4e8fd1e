// What each task's spec and kind decide for the rest of the program.

import { expect, it } from 'vitest';
import { defaultTargets } from '../../../src-enclave/common/options/default-hyperparameters.ts';
import {
  generatesText,
  labelsWholeTexts,
  specOf,
  targetColumnOf,
  taskNames,
} from '../../../src-enclave/common/schemas/tasks/index.ts';
import { kindOf } from '../../../src-enclave/ml/tasks/index.ts';

it.each([
  ['classification', 'label', 2, undefined, {}, 'classifier'],
  ['pair', 'label', 2, undefined, {}, 'classifier'],
  ['context', 'label', 2, undefined, {}, 'classifier'],
  ['multi-label', 'label', 1, undefined, {}, 'classifier'],
  ['spans', 'label', 1, 'encoder', { tagger: 'window' }, 'classifier'],
  ['generation', 'answer', 0, 'decoder', { truncation: 'middle' }, 'generator'],
  ['chat', 'answer', 0, 'decoder', { truncation: 'middle' }, 'generator'],
  ['pretraining', undefined, 0, 'decoder', {}, 'generator'],
  ['fields', 'label', 1, undefined, {}, null],
] as const)('gives %s its target, base model, reading and exports', (task, ...expected) => {
  const { target, needs, reading = {}, exportsAs } = specOf(task);
  expect([targetColumnOf(task), target.minLabels, needs, reading, exportsAs]).toEqual(expected);
});

it('trains all linear layers on a split study’s server for entities and generated text, but not for a form', () => {
  const wide = taskNames.filter((task) => defaultTargets(task, false, undefined, true) === 'all');
  expect(wide).toEqual(['generation', 'chat', 'pretraining', 'spans']);
});

it('counts a form that is filled by decoding as generated text', () => {
  expect(generatesText({ task: 'fields' })).toBe(false);
  expect(generatesText({ task: 'fields', extractor: 'generative' })).toBe(true);
});

it.each(taskNames)('gives %s the methods that its spec calls for', (task) => {
  const { decide, logitOf } = kindOf(task);
  expect(decide !== undefined).toBe(specOf(task).exportsAs === 'classifier');
  expect(logitOf !== undefined).toBe(labelsWholeTexts(task));
});
