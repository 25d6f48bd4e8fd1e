// Kinds of identifiers that letters have, and of medicine that looks like them: each text as it is when it is masked.

import { describe, expect, it } from 'vitest';

import { defaultMasked } from '../../../src-enclave/data/identifiers/default-redaction.ts';

const kinds: Readonly<Record<string, readonly (readonly [text: string, masked: string])[]>> = {
  'numbers in groups and behind labels': [
    ['NASS: 46 305917 22.\nNASS: 46 30591733 22.', 'NASS: [NATIONAL ID].\nNASS: [NATIONAL ID].'],
    ['Médico: Pablo Ortuño Rey NºCol: 46 46 30917.', 'Médico: [NAME] NºCol: [LICENCE NUMBER].'],
    ['Fall-Nr.3059173301\nAufn.-Nr.3059173', 'Fall-Nr.[RECORD NUMBER]\nAufn.-Nr.[RECORD NUMBER]'],
    ['Paciente con nhc-3059173 ingresa por fiebre.', 'Paciente con nhc-[RECORD NUMBER] ingresa por fiebre.'],
    ['PIZ: 3059173', 'PIZ: [RECORD NUMBER]'],
    ['QZN: 41 305917, E-Nr.: 17663/31', 'QZN: [CODE], E-Nr.: [CODE]'],
    ['Her phone number is (123) 555-0142.', 'Her phone number is [PHONE].'],
  ],
  'surnames that are ordinary words': [
    [
      'Fischer, Hedwig, geb. 04.05.1961\nRichter, Hedwig, geb. 04.05.1961',
      '[NAME], geb. [DATE 1961]\n[NAME], geb. [DATE 1961]',
    ],
    [
      'Wir berichten über unsere Patientin Winter, Hedwig, geb. 04.05.1961.',
      'Wir berichten über unsere Patientin [NAME], geb. [DATE 1961].',
    ],
    ['Apellidos: Ordoñez Lima.', 'Apellidos: [NAME].'],
    ['Last Name: Young  First Name: Will', 'Last Name: [NAME]  First Name: [NAME]'],
    [
      'A 61-year-old man with heart failure, Jack Turner, who was admitted?',
      'A 61-year-old man with heart failure, [NAME], who was admitted?',
    ],
    ['Besprochen mit Prof. Dr. H.-J. Kranich und der Station.', 'Besprochen mit Prof. Dr. [NAME] und der Station.'],
  ],
  addresses: [
    ['Domicilio: calle almendros 14, 2C.', 'Domicilio: [PLACE].'],
    ['Vive en Granada con su hija.', 'Vive en [PLACE] con su hija.'],
    ['Wohnhaft Lübecker Landstraße 17b', 'Wohnhaft [PLACE]'],
    ['Escribir al C/. Gral. Olmedo, 5-7, 2.º dcha 11002 Cádiz, España.', 'Escribir al [PLACE], España.'],
    ['Habite 12 rue des lilas, 75011 Paris.', 'Habite [PLACE].'],
    ['City: Reading\nZip: 19601', 'City: [PLACE]\nZip: [PLACE]'],
  ],
  institutions: [
    ['Ingresa en el Hospital Universitario Virgen del Olmo por fiebre.', 'Ingresa en el [PLACE] por fiebre.'],
    ["She was seen at St. Brigid's and at Larch Street Clinic.", 'She was seen at [PLACE] and at [PLACE].'],
    ['Aus dem St. Josef-Krankenhaus in die Uniklinik Köln verlegt.', 'Aus dem [PLACE] in die [PLACE] verlegt.'],
    ['Elle est suivie à la Clinique du Parc.', 'Elle est suivie à la [PLACE].'],
  ],
  'e-mail addresses with accents': [
    ['Correo electrónico: irene.muñoz@example.org', 'Correo electrónico: [EMAIL]'],
    ['E-Mail: jürgen.müller@example.org', 'E-Mail: [EMAIL]'],
    ['Courriel : hélène.lefèvre@example.org', 'Courriel : [EMAIL]'],
  ],
  'months with their year, and high ages': [
    ['Chemotherapie 04-06/2020.', 'Chemotherapie [DATE 2020].'],
    [
      'Mammakarzinom, ED 11/18.\nRektumkarzinom (ED 8/21).',
      'Mammakarzinom, ED [DATE 18].\nRektumkarzinom (ED [DATE 21]).',
    ],
    ['Z.n. Apoplex 3/98', 'Z.n. Apoplex [DATE 98]'],
    ['Die Mutter starb mit 96 an Herzversagen.', 'Die Mutter starb mit [AGE 90+] an Herzversagen.'],
  ],
  'signs that are not seen': [
    [
      'Mrs Mar\u00adgaret Odd\u00adleigh has a swollen knee, phone 617\u2011555\u20110142.',
      'Mrs [NAME] has a swollen knee, phone [PHONE].',
    ],
    ['Frau Mu\u0308ller-Lu\u0308\u200bdenscheid\r\nam 3.\u202fMai\u00a02024\r\n', 'Frau [NAME]\r\nam [DATE 2024]\r\n'],
    ['Dr. Grif\ufb01ths, \u200eMRN ００４１２, kn\u00adee', 'Dr. [NAME], \u200eMRN [RECORD NUMBER], kn\u00adee'],
  ],
};

describe.each(Object.entries(kinds))('redacts %s', (_kind, cases) => {
  it.each(cases)('%j', (text, masked) => {
    expect(defaultMasked(text)).toBe(masked);
  });
});

it.each([
  'Z.n. M. Crohn.',
  'Diagnosen: M. Basedow, M. Hodgkin, M. Bechterew.',
  'Bekannter M. Parkinson.',
  'AV-Block 2. Grades.',
  'A 61-year-old male with GERD.',
  'She is a 70-year-old female with AFib, on warfarin.',
  'Dolor con EVA de 7.',
  'Lesión de 20 X 15 cm. Solución al 2,27%.',
  'Stenose der A. Carotis, Parese des N. Facialis, E. Coli im Urin.',
  'Se coloca una malla de Marlex® tras un ELISA positivo.',
  'MMST 12/30, Z.n. Axilladissektion (2/14 LK), Ramipril 5/25 mg.',
  'PLT: 250123, CK: 123456 U/l. Drug name: Metformin.',
  "On Hospital Day 2 she was seen in the Pain Clinic and the Parkinson's Clinic, then admitted to Cardiology.",
  'Vorstellung im Brustzentrum und in der Klinik für Urologie.',
  'Vive en la calle desde hace 3 años.',
])('keeps the medical terms in %j', (text) => {
  expect(defaultMasked(text)).toBe(text);
});

it.each([
  'Dr. M. Crohn kam.',
  'M. Parkinson est venu avec sa fille.',
  'Mit Gruß und Dank\nM. Pfeiffer',
  'Herr GERD Meier kam.',
])('still redacts the person’s name in %j', (text) => {
  expect(defaultMasked(text)).not.toMatch(/Crohn|Parkinson|Pfeiffer|GERD/);
});
