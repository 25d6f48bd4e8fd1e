// The values of a row's own identifier columns are redacted from its text, and clinical words with the same spelling are not.

import { expect, it } from 'vitest';
import { editedAs } from '../../../src-enclave/data/identifiers/default-redaction.ts';
import { IdentifierCells } from '../../../src-enclave/data/readers/own-identifiers.ts';

type Cells = Readonly<Record<string, string>>;

const redacted = (cells: Cells, text: string): string =>
  editedAs({ style: 'words' }, text, new IdentifierCells().of({ fields: new Map(Object.entries(cells)) })).text;

const umber = { patient_name: 'Neil Umber' };

it.each<[Cells, string, string]>([
  [umber, 'Neil Umber, MRN 4821003, has a cough.', '[NAME], MRN [RECORD NUMBER], has a cough.'],
  [umber, 'UMBER, NEIL: cough. neil umber is well.', '[NAME]: cough. [NAME] is well.'],
  [
    umber,
    'Umber was tired. We told neil about N. Umber’s scan.',
    '[NAME] was tired. We told [NAME] about [NAME]’s scan.',
  ],
  [{ surname: 'Baker' }, 'We will see Baker about a Baker cyst.', 'We will see [NAME] about a Baker cyst.'],
  [{ Nachname: 'Fischer' }, 'Bei Fischer besteht ein Husten.', 'Bei [NAME] besteht ein Husten.'],
  [{ Vorname: 'Wolf', Name: 'Herz' }, 'HERZ, Wolf: Das Herz ist klein.', '[NAME], [NAME]: Das Herz ist klein.'],
  [{ name: 'John Law' }, 'john law is well', '[NAME] is well'],
  [umber, 'Hello <b>neil</b>', 'Hello <b>[NAME]</b>'],
  [{ PatientName: 'UMBER^NEIL' }, 'neil J. umber is well', '[NAME] is well'],
  [{ who: 'Neil Umber' }, 'neil umber is well', '[NAME] is well'],
  [{ Name: 'Roessler', Vorname: 'JORG' }, 'heute kam jörg rößler mit Husten', 'heute kam [NAME] mit Husten'],
  [{ surname: "O'Dwyer-Núñez" }, 'seen odwyer nunez today', 'seen [NAME] today'],
  [{ 姓名: '欧阳雪' }, '今日欧阳雪咳嗽', '今日[NAME]咳嗽'],
  [{ name: 'Ann White' }, 'White reports white sputum.', '[NAME] reports white sputum.'],
  [{ name: 'Ann White' }, 'ann white, white cells normal', '[NAME], white cells normal'],
  [
    { surname: 'Parkinson' },
    "Parkinson was admitted with Parkinson's disease.",
    "[NAME] was admitted with Parkinson's disease.",
  ],
  [{ mrn: '0048213' }, 'filed under 48213, not 48214', 'filed under [RECORD NUMBER], not 48214'],
  [{ patient_id: 'P-017' }, 'p017 is well', '[RECORD NUMBER] is well'],
  [{ address: '4 the maltings, Zorbleby' }, 'at 4 the maltings near zorbleby', 'at [PLACE] near [PLACE]'],
])('redacts %j from "%s"', (cells, text, expected) => {
  expect(redacted(cells, text)).toBe(expected);
});

it.each<[Cells, string]>([
  [{ patient_name: 'Ann White' }, 'White cell count is 9. White matter lesions. A White woman with white sputum.'],
  [{ patient_name: 'Ann White' }, 'Known Wolff-Parkinson-White syndrome. WHITE BLOOD CELLS 9.'],
  [{ patient_name: 'Joe Parkinson' }, "He has Parkinson's. Parkinson disease is stable. No parkinsonism."],
  [{ patient_name: 'Will Long' }, 'Long history of cough. Will review. It will not take long. Has Long QT syndrome.'],
  [{ patient_name: 'Tia Na' }, 'No TIA. Na 140.'],
  [{ patient_name: 'Carl Stone' }, 'Hepatitis C. Stone disease is known. Stones were seen in the gallbladder.'],
  [{ Nachname: 'Fuß' }, 'Der linke Fuß ist nicht geschwollen.'],
  [{ patient_name: 'Unknown' }, 'The cause is unknown. Unknown primary.'],
  [{ patient_id: '12' }, 'Takes 12 mg for 12 days. The 12-lead ECG is normal.'],
  [{ patient_id: '0012', mrn: 'B12' }, 'Takes 12 mg of vitamin B12.'],
  [{ mrn: '12080', patient_id: '10000' }, 'BP 120/80. Heparin 10000 units.'],
  [
    { name: 'Ramipril', drug_name: 'Zorblatin', provider: 'Cardiology' },
    'Started ramipril and zorblatin in Cardiology.',
  ],
  [{ diagnosis: 'Mallory Weiss', organism: 'Candida Albicans' }, 'A mallory weiss tear, and candida albicans.'],
  [{ patient: 'Chest pain', name: 'Heart Failure' }, 'Chest pain and heart failure.'],
  [{ name: 'Renal Failure', provider: 'General Surgery' }, 'Has renal failure after general surgery.'],
  [{ name: 'Colon Cancer', patient: 'Wilson Disease' }, 'Has colon cancer and Wilson disease.'],
  [{ mobile: 'with frame', city: 'Bath' }, 'Mobile with frame, needs help in the bath.'],
])('keeps the clinical words that equal %j in "%s"', (cells, text) => {
  expect(redacted(cells, text)).toBe(text);
});
