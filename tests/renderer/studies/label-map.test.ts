import { expect, it } from 'vitest';
import { sortLabels } from '../../../src-renderer/features/studies/label-map.ts';

it('asks to map only those labels that match none of the study’s, ignoring case', () => {
  expect(sortLabels(['FALSE', 'true', 'yes'], ['false', 'true'])).toEqual({
    matched: ['FALSE', 'true'],
    foreign: ['yes'],
  });
});
