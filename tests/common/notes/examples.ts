// Made-up notes with the statements that they must give, and a generator of untidy ones.

import fc from 'fast-check';

export const examples: Readonly<Record<string, readonly [note: string, ...statements: string[]]>> = {
  'lines without full stops': ['no rash\nno cough\nAF since Monday', 'no rash', 'no cough', 'AF since Monday'],
  'a heading over punctuation': ['Embolism:\n?. Risks:', 'Embolism', 'Risks'],
  'a title over an item with its own heading': ['Embolism\n- PMH: gout', 'Embolism', 'PMH: gout'],
  'a label before an empty cell': ['Embolism: |', 'Embolism'],
  'long lines in lower case': [
    'no fever overnight and eating well today\nulcer on the left heel',
    'no fever overnight and eating well today',
    'ulcer on the left heel',
  ],
  'sentences in lower case': ['no pain. ulcer on heel.', 'no pain', 'ulcer on heel'],
  'a wrapped denial': ['The scan showed no\r\nMRSA abscess.', 'The scan showed no MRSA abscess'],
  'a template without an answer': ['Fall: Yes / No\nStroke on day 2', 'Fall: Yes / No', 'Stroke on day 2'],
  'a wrapped verdict': ['A stroke\nwas excluded.', 'A stroke was excluded'],
  'a wrapped sentence in Dutch': [
    'Op de scan van gisteren zagen wij geen\naanwijzingen voor een bloeding.',
    'Op de scan van gisteren zagen wij geen aanwijzingen voor een bloeding',
  ],
  'a full line before a German noun': [
    'Die Aufnahme erfolgte wegen Fieber und\nHusten. Es fand sich keine frische\nPneumonie.',
    'Die Aufnahme erfolgte wegen Fieber und Husten',
    'Es fand sich keine frische Pneumonie',
  ],
  'a wrapped list item': [
    '- nothing on the film that would suggest\n  TB\n- gout',
    'nothing on the film that would suggest TB',
    'gout',
  ],
  'a hyphenated word': ['She has pneu-\nmonia.', 'She has pneumonia'],
  'a page break': [
    'We saw no sign of\n\nSeite 1 von 2\nOak Hospital\n\nsepsis.',
    'We saw no sign of sepsis',
    'Seite 1 von 2',
    'Oak Hospital',
  ],
  abbreviations: [
    'No evid. of rt. TIA. Swab neg. for MRSA. V. a. Delir.',
    'No evid. of rt. TIA',
    'Swab neg. for MRSA',
    'V. a. Delir',
  ],
  'missing spaces': ['1.No AF.2.Potassium 4.2 at 10:30.Home', 'No AF', 'Potassium 4.2 at 10:30', 'Home'],
  Chinese: ['家族史：糖尿病。无发热。', '家族史: 糖尿病', '家族史: 无发热'],
  'a verdict in the next sentence': [
    'We suspected gout. This was ruled out. Home.',
    'We suspected gout. This was ruled out',
    'Home',
  ],
  'a section up to the next heading': [
    'FAMILY HISTORY:\nGout.\nStroke.\nImpression: sepsis',
    'FAMILY HISTORY: Gout',
    'FAMILY HISTORY: Stroke',
    'Impression: sepsis',
  ],
  'a section up to the end of its list': [
    'Excluded:\n- gout\n- TB\nShe has AF.',
    'Excluded: gout',
    'Excluded: TB',
    'She has AF',
  ],
  'a section up to the end of its paragraph': ['Risks:\nStroke\n\nShe has AF.', 'Risks: Stroke', 'She has AF'],
  'a section over a page break': ['Risks:\nStroke\n\n- 2 -\n\nSepsis', 'Risks: Stroke', 'Risks: Sepsis', '2 -'],
  'a section in one of several notes': ['Risks:\n\n\u001E\n\nStroke', 'Risks', 'Stroke'],
  'an empty section': ['Family history:\nNone\nSepsis', 'Family history: no', 'Sepsis'],
  'a known heading without a colon': ['Antecedentes familiares\n\nIctus', 'Antecedentes familiares: Ictus'],
  'a heading in capitals in any language': ['ANTÉCÉDENTS\nDiabète', 'ANTÉCÉDENTS: Diabète'],
  'a denial in capitals': ['NO ALLERGIES\nSepsis', 'NO ALLERGIES', 'Sepsis'],
  Markdown: ['## Risks\n* **Stroke**\n\n**Plan:** home', 'Risks: Stroke', 'Plan: home'],
  'a label for one line': ['PMH: gout. Stroke.\nSepsis', 'PMH: gout', 'PMH: Stroke', 'Sepsis'],
  'a label that is dismissed': ['Effusion: none seen. Heart normal.', 'Effusion: none seen', 'Heart normal'],
  'lost line breaks': ['Allergies: none Final diagnosis: sepsis', 'Allergies: no', 'Final diagnosis: sepsis'],
  answers: ['Fall: N\nSturz - ja\nÚlcera\tsí\nAF.......no', 'Fall: no', 'Sturz: yes', 'Úlcera: yes', 'AF: no'],
  'answers on one line': ['Fall: no Ulcer: yes, AF: no', 'Fall: no', 'Ulcer: yes', 'AF: no'],
  'a denial that is no answer': ['Chest: no crackles', 'Chest: no crackles'],
  questions: ['Any falls? No. Delirium?\nYes', 'Any falls: no', 'Delirium: yes'],
  'a check list': ['Events\n[X] Fall\n☐ Ulcer', 'Events: Fall: yes', 'Events: Ulcer: no'],
  'boxes after their items': ['Fall [ ]  Ulcer [x]', 'Fall: no', 'Ulcer: yes'],
  'boxes for yes and no': [
    'Fall [ ] Yes [x] No  Ulcer ☒ Yes ☐ No\nAF: yes [ ] no [x]\nGout?\n[x] Yes\n[ ] No',
    'Fall: no',
    'Ulcer: yes',
    'AF: no',
    'Gout: yes',
  ],
  'boxes that give no answer': ['Fall [ ] Yes [ ] No', 'Fall: unknown'],
  signs: ['(+) rash, (-) AF\nSwab (-) for MRSA', 'rash: yes', 'AF: no', 'Swab negative for MRSA'],
  'a table': ['| Fall | N |\n|---|---|\n| Ulcer | Y | heel |', 'Fall: no', 'Ulcer: yes', 'heel'],
  'no words': [' \n----\n'],
};

const notes = Object.values(examples).map(([note]) => note);
const pieces = notes.flatMap((note) => [...note.split(/(\s)/), ...note.split('\n')]);

/** Recombines the words and lines of the examples. */
export const untidyNote = fc
  .array(
    fc.tuple(
      fc.constantFrom(...pieces, '😷', 'Ⅳ', ':', '?', '(', '['),
      fc.constantFrom(' ', ' ', '', '\n', '\n\n', '. ', '\n  '),
    ),
    { maxLength: 30, size: 'max' },
  )
  .map((parts) => parts.flat().join(''));
