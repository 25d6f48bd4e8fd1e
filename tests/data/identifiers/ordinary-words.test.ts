import { expect, it } from 'vitest';
import { defaultMasked } from '../../../src-enclave/data/identifiers/default-redaction.ts';
import { ordinaryWordsAsNames } from '../../../src-enclave/data/identifiers/ordinary-words.ts';

const asked = 'Doctor: Does anything run in your family?\n';

it.each([
  'Patient: My mom has asthma.',
  'Patient: Oh, yes. I’m told that it does.',
  "Patient: I'd have to ask.",
  'Patient: Hm. Not that I know.',
  'Patient: Unfortunately, yes.',
  'Guest_family: Oh I think so.',
  'Patient: No. Doctor: So, do you smoke? Patient: Nah.',
])('keeps the first word of a turn in a transcript: %s', (turn) => {
  expect(defaultMasked(asked + turn)).toBe(asked + turn);
});

it.each([
  ['Doctor: Do you know who saw you?\nPatient: Okafor did, I think.', 'Okafor'],
  ['Doctor: And what is your surname?\nPatient: Oh.', 'Oh'],
  ['Doctor: Who do you live with?\nPatient: My Nguyen, a friend.', 'My'],
  ['Doctor: Oh, good morning, Mrs Oh. How are you?\nPatient: Fine.', 'Mrs Oh'],
  ['Patient: Oh, Min-ji\nDoctor: Smith\nThank you for seeing her.', 'Oh'],
  ['Patient: Oh presents with a cough.', 'Oh'],
])('still redacts a name in the same place: %j', (text, name) => {
  expect(defaultMasked(text)).not.toContain(name);
});

it.each([
  'Male, 40 years old, with cough.',
  'Man, 71, with fever.',
  'Patient: Male, 40 years old, with cough.',
  'Referred for dyspnoea. Male (63), smoker.',
  'Primigravida, 24 years old, at term.',
  'Männlich, 40 Jahre alt, mit Husten.',
  'Varón, 40 años, con tos.',
])('keeps a word that describes the patient before an age: %s', (text) => {
  expect(defaultMasked(text)).toBe(text);
});

it.each(['Mr Male, 40 years old', 'John Male, 40 years old', 'Name: Male, 40 years old', 'Baker, 40 years old'])(
  'still redacts a name before an age: %s',
  (text) => {
    expect(defaultMasked(text)).toMatch(/\[NAME\], 40 years old$/);
  },
);

it.each([
  'The patient had a positive culture for Pseudomona Aureaginosa, which was treated.',
  'Cultures grew Stenotrophomonas Maltofilia and Klebsiella Oxitoca.',
  'Tests were performed (complete analytical with P.C.R., serology).',
  'The diagnosis was made by P.C.R. of the fluid.',
  'Laboratory: V.S.G. 40, P.C.R. 12 mg/l.',
])('keeps an organism, and a test that is abbreviated with full stops: %s', (text) => {
  expect(defaultMasked(text)).toBe(text);
});

it.each([
  ['Patient P.C.R., with cough.', 'P.C.R'],
  ['We present P.C.R., a 40-year-old man.', 'P.C.R'],
  ['She was seen by P.C.R. today.', 'P.C.R'],
  ['Dr. P.C.R. Okafor saw her.', 'P.C.R'],
  ['Discussed with P.C.R. Okafor today.', 'Okafor'],
  ['Diagnosis by J.M.R. of the ward.', 'J.M.R'],
  ['It grew Klebsiella Maria Garcia was informed.', 'Maria'],
])('still redacts initials and names in such places: %s', (text, name) => {
  expect(defaultMasked(text)).not.toContain(name);
});

it('aligns such a text with its redaction by an earlier version', () => {
  const text = 'It grew Pseudomona Aureaginosa, as shown by P.C.R. of the fluid.';
  const aligned = ordinaryWordsAsNames(text);
  for (const organism of ['Pseudomona [NAME]', '[NAME]'])
    expect(aligned(`It grew ${organism}, as shown by [NAME]. of the fluid.`)).toBe(aligned(defaultMasked(text)));
});
