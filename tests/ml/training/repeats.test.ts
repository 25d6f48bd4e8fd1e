import { expect, it } from 'vitest';
import { endsInRepeats, settledPart, withoutRepeats } from '../../../src-enclave/ml/training/generation/repeats.ts';

it.each([
  ['She is a nonsmoker. She is a nonsmoker.', 'She is a nonsmoker.'],
  ['He has chest pain. He is 56. He has chest pain. No fever.', 'He has chest pain. He is 56. No fever.'],
  ['Cough. Fever. Cough. Fever. Cough.', 'Cough. Fever.'],
  ['1. Low back pain.\n2. Gout.\n3. Low back pain.', '1. Low back pain.\n2. Gout.'],
])('removes the repeats of %j', (response, wanted) => {
  expect(withoutRepeats(response, '')).toBe(wanted);
});

it.each([
  'Aspirin 75 mg. Take one tablet daily. Ramipril 5 mg. Take one tablet daily.',
  'Her mother is alive. She has had diabetes. Her sister is alive. She has had diabetes.',
  'Lungs: No acute findings.\nHeart: No acute findings.',
  '{"first": "He has gout.", "second": "He has gout."}',
  'He has had gout. That matters.</think>He has had gout.',
])('keeps the repeats of %j, which say something new', (response) => {
  expect(withoutRepeats(response, '')).toBe(response);
});

it('keeps a statement as often as the input has it', () => {
  const input = 'Day one. The wound is dry. Day two. The wound is dry.';
  expect(withoutRepeats(`${input} The wound is dry.`, input)).toBe(input);
});

it('sees a loop after three repeats in a row', () => {
  expect(endsInRepeats('Cough. Fever. Cough. Fever.', '')).toBe(false);
  expect(endsInRepeats('Cough. Fever. Cough. Fever. Cough.', '')).toBe(true);
});

it('never takes back what it has settled', () => {
  const response = 'He has chest pain. He has chest pain at rest. He has chest pain. No fever.\n1. Gout.\n2. Gout.';
  const words = response.split(/(?=\s)/);
  const final = withoutRepeats(response, '');
  const shown = words.map((_, at) => withoutRepeats(settledPart(words.slice(0, at + 1).join('')), ''));
  expect(shown.filter((part) => !final.startsWith(part))).toEqual([]);
  expect(shown.at(-1)).toBe(final);
});
