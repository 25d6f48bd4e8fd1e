// Made-up notes whose first word gives the ward away.

import { createRandom } from '../../src-enclave/common/base/random.ts';

const words = 'the and with was of has pain fever cough rash chest head back knee skin heart mild severe'.split(' ');

/** Returns CSV with the columns patient, note and ward, and one note for each of so many people. `more` lines are appended. */
export function wardNotes(hospital: string, people: number, more: readonly string[] = []): string {
  const random = createRandom(1, hospital);
  const rows = Array.from({ length: people }, (_, person) => {
    const [sign, ward] = person % 2 === 0 ? ['left', 'north'] : ['right', 'south'];
    const note = [sign, ...Array.from({ length: 8 }, () => words[random.integer(words.length)])].join(' ');
    return `${hospital}-${person},${note},${ward}`;
  });
  return ['patient,note,ward', ...rows, ...more, ''].join('\n');
}
