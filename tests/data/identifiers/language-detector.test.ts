import { expect, it } from 'vitest';
import { otherLanguageOf } from '../../../src-enclave/data/identifiers/language-detector.ts';
import { LanguageSample } from '../../../src-enclave/data/identifiers/language-sample.ts';

const texts = {
  en: 'The patient was admitted with chest pain and fever. The radiograph shows a pneumonia of the right lower lobe, which we treated with antibiotics for seven days.',
  es: 'El paciente ingresó por dolor torácico y fiebre. La radiografía muestra una neumonía del lóbulo inferior derecho, que tratamos con antibióticos durante siete días.',
  de: 'Der Patient wurde mit Brustschmerzen und Fieber aufgenommen. Das Röntgenbild zeigt eine Pneumonie des rechten Unterlappens, die wir sieben Tage antibiotisch behandelten.',
  pl: 'Pacjent został przyjęty na oddział z powodu kaszlu oraz gorączki i ma zapalenie płuc.',
  zh: '既往有糖尿病病史十年，口服二甲双胍。患儿发热三天，伴咳嗽、流涕，无皮疹。',
};
const shorthand = 'Chest pain episode 1. Troponin 0.004 ng/mL. Platelets 150,000. NYHA class I. Stay 1 days.';

it.each([
  shorthand,
  'Pt c/o SOB, CP x3d. Hx HTN, DM2. Meds: metformin 500 mg BID, lisinopril 10 mg. BP 150/90 HR 88. Plan: ECG, trop, CXR.',
  'Ramipril 5 mg daily. Atorvastatin 40 mg nocte. Bisoprolol 2.5 mg mane. Aspirin 75 mg. Omeprazole 20 mg.',
  'CT abdomen: hepatic steatosis. Cholelithiasis. Renal cysts bilaterally. No ascites. Diverticulosis coli.',
  'Meds: amlodipine 5 mg OD.',
  'Melanoma in situ',
  'No pneumonia.',
  '150/90',
])('does not take a short English note for another language: %s', (text) => {
  expect(otherLanguageOf(text, ['en'])).toBeNull();
});

it.each(Object.entries(texts))('recognises %s, unless it is expected', (language, text) => {
  expect(otherLanguageOf(text, ['fr'])).toBe(language);
  expect(otherLanguageOf(text, ['fr', language])).toBeNull();
});

it.each([
  ['ten letters', [[texts.de, 10]], ['de']],
  [
    'two languages',
    [
      [texts.en, 30],
      [texts.es, 70],
    ],
    ['es', 'en'],
  ],
  [
    'a rare language',
    [
      [texts.en, 93],
      [texts.es, 7],
    ],
    ['en'],
  ],
  [
    'a few letters among few',
    [
      [texts.en, 8],
      [texts.es, 4],
    ],
    ['en'],
  ],
  ['too few letters', [[texts.en, 4]], []],
  [
    'mostly lists of values',
    [
      ['Na 140, K 4.1, Hb 12.3, CRP 5. '.repeat(6), 80],
      [texts.de, 20],
    ],
    [],
  ],
] as const)('lists the main languages of %s', async (_name, parts, expected) => {
  const sample = new LanguageSample();
  for (const [text, count] of parts) for (let row = 0; row < count; row++) sample.add(text);
  expect(await sample.mainLanguages()).toEqual(expected);
});
