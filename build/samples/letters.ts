// Discharge letters of four hospitals. The finding is a venous thromboembolism (deep vein thrombosis or pulmonary embolism) that was
// diagnosed in this stay. Most letters without one speak of clots too: excluded, prevented, long ago, in the family, or of another kind.

import type { Random } from '../../src-enclave/base/random.ts';
import { Draft, oneOf, readPhrases, type Phrases } from './phrases.ts';
import type { Part, Row } from './rows.ts';

/** Letters, and the cases among them. */
const hospitals: Readonly<Record<string, Readonly<Record<Part, readonly [number, number]>>>> = {
  Ash: { train: [120, 15], val: [19, 2], test: [50, 6] },
  Birch: { train: [110, 19], val: [18, 3], test: [48, 8] },
  Cedar: { train: [95, 11], val: [15, 2], test: [42, 5] },
  Elm: { train: [75, 6], val: [12, 1], test: [36, 3] },
};

function letter(phrases: Phrases, isCase: boolean, random: Random): string {
  const draft = new Draft(phrases, random).take(oneOf(['woman', 'man'], random));
  draft.take('admission').take('illness');
  const event = isCase ? 'clot' : oneOf(['excluded', 'excluded', 'alike', 'alike', 'none'], random);
  if (event !== 'none') draft.take(event);
  if (isCase && random.uniform() < 0.6) draft.take('sequel');
  // Who takes an anticoagulant already is not started on one.
  const mayTakeOne = event === 'none' || event === 'excluded';
  const background = oneOf(['earlier', mayTakeOne ? 'anticoagulated' : 'none', 'none', 'none', 'none'], random);
  if (background !== 'none') draft.take(background);
  return draft.write('<letter>');
}

export function letters(random: Random): Row[] {
  const rows = Object.entries(hospitals).flatMap(([hospital, parts]) => {
    const phrases = readPhrases('ward', hospital.toLowerCase());
    return (['train', 'val', 'test'] as const).flatMap((part) => {
      const [length, cases] = parts[part];
      return Array.from({ length }, (_, at) => ({
        part,
        cells: { hospital, letter: letter(phrases, at < cases, random), thrombosis: at < cases ? 'yes' : 'no' },
      }));
    });
  });
  return random.shuffle(rows).map(({ part, cells }, at) => ({ part, cells: { id: `L${1001 + at}`, ...cells } }));
}
