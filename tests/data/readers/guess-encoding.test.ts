import { encode } from 'iconv-lite';
import { expect, it } from 'vitest';
import { guessEncoding } from '../../../src-enclave/data/readers/guess-encoding.ts';

it.each(['windows-1252', 'macintosh', 'ibm850'])('recognises English notes in %s by their units', (encoding) => {
  const note = 'Temperature 38.5 °C. Levothyroxine 50 µg daily. Creatinine 90 µmol/l.\n';
  for (const times of [1, 50]) expect(guessEncoding(encode(note.repeat(times), encoding)).encoding).toBe(encoding);
});

it('does not take Danish eggs for micrograms', () => {
  const note = 'Spiser 2 æg om morgenen. Hævelse på højre læg, og lægen ændrede dosis.\n'.repeat(20);
  expect(guessEncoding(encode(note, 'windows-1252')).encoding).toBe('windows-1252');
});
