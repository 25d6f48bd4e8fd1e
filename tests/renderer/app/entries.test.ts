// Lists of the window's state, as notifications change them.

import { expect, test } from 'vitest';
import { withEntry, withoutEntry } from '../../../src-renderer/app/app-state.ts';

const known = [
  { id: 'a', state: 'waiting' },
  { id: 'b', state: 'waiting' },
];

test('a changed entry keeps its place, and a new one comes last', () => {
  expect(withEntry(known, { id: 'a', state: 'done' })).toEqual([{ id: 'a', state: 'done' }, known[1]]);
  expect(withEntry(known, { id: 'c', state: 'new' })).toEqual([...known, { id: 'c', state: 'new' }]);
  expect(withEntry(null, { id: 'c', state: 'new' })).toEqual([{ id: 'c', state: 'new' }]);
});

test('removes an entry by ID, and leaves a list that is not loaded as null', () => {
  expect(withoutEntry(known, 'a')).toEqual([known[1]]);
  expect(withoutEntry(known, 'c')).toEqual(known);
  expect(withoutEntry(null, 'a')).toBeNull();
});
