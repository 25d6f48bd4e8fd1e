// The made-up texts from which described-head.ts computes a head. A run computes its initial head again when it resumes, so they must not
// change. In a template, `{}` stands for a finding.

const affirmingTemplates = [
  '{}.',
  'Diagnosis: {}.',
  'The patient has {}.',
  'She was diagnosed with {}.',
  'He developed {}.',
  'The examination showed {}.',
  'Tests confirmed {}.',
  'She was treated for {}.',
  'Imaging revealed {}.',
  'The findings are consistent with {}.',
  'There is new {}.',
  'On the second day, {} was detected.',
  'The scan was positive for {}.',
  'He was admitted with {}.',
  'The symptoms were due to {}.',
  'We started treatment for {}.',
];

/** The finding is denied, a relative's or hypothetical. Past findings are left out, because many labels include them. */
const nonAffirmingTemplates = [
  'No {}.',
  'There was no evidence of {}.',
  'The patient does not have {}.',
  '{} was ruled out.',
  'Her mother had {}.',
  'Family history of {}.',
  'He received treatment to prevent {}.',
  'Return if there are signs of {}.',
  'There is a risk of {}.',
  'This may result in {}.',
  'We explained the warning signs of {}.',
  'Prophylaxis against {}.',
  'If {} occurs, call the clinic.',
  'Tests for {} were negative.',
  'We looked for {} but found another cause.',
  'Information about {} was provided.',
];

const otherFindings = [
  'heart failure',
  'a myocardial infarction',
  'aortic stenosis',
  'hypertension',
  'an arrhythmia',
  'peripheral arterial disease',
  'an aortic aneurysm',
  'varicose veins',
  'asthma',
  'a chest infection',
  'emphysema',
  'pulmonary fibrosis',
  'respiratory failure',
  'a lung nodule',
  'a stroke',
  'dementia',
  'migraine',
  'a neuropathy',
  'delirium',
  'an anxiety disorder',
  'a gastric ulcer',
  'pancreatitis',
  'gallstones',
  'liver cirrhosis',
  'colitis',
  'a hernia',
  'gastrointestinal bleeding',
  'a urinary tract infection',
  'kidney stones',
  'a renal cyst',
  'an enlarged prostate',
  'endometriosis',
  'diabetes',
  'hypothyroidism',
  'an electrolyte disorder',
  'malnutrition',
  'anaemia',
  'a low platelet count',
  'lymphoma',
  'a benign tumour',
  'sepsis',
  'an abscess',
  'cellulitis',
  'influenza',
  'a fracture',
  'arthritis',
  'back pain',
  'a haematoma',
  'a skin rash',
  'an allergic reaction',
  'glaucoma',
  'hearing loss',
  'dental caries',
  'fever',
  'chest pain',
  'shortness of breath',
  'abdominal pain',
  'vomiting',
  'leg swelling',
  'dizziness',
  'weight loss',
  'a cough',
  'jaundice',
  'enlarged lymph nodes',
];

const routineSentences = [
  'A 54-year-old woman was admitted to the hospital.',
  'The symptoms had begun two weeks earlier.',
  'He came to the emergency department.',
  'The child was born at term.',
  'She had no known allergies.',
  'He has several chronic diseases.',
  'He lives with his family.',
  'She is a retired teacher and does not smoke.',
  'The patient was in good general condition.',
  'BP 130/80, HR 76, temperature 36.8.',
  'The abdomen was soft.',
  'Heart sounds were normal and the lungs were clear.',
  'Both legs were examined.',
  'The neurological examination was normal.',
  'Laboratory tests were requested on admission.',
  'Haemoglobin 13.2, leukocytes 7,400, creatinine 0.9.',
  'Liver function and coagulation were checked.',
  'Blood and urine cultures were taken.',
  'A chest X-ray was obtained.',
  'A CT scan with contrast was performed.',
  'An ultrasound was requested.',
  'The MRI was compared with the previous one.',
  'An ECG and an echocardiogram were recorded.',
  'A biopsy was sent to pathology.',
  'An endoscopy was scheduled.',
  'The findings were discussed with the specialist.',
  'Intravenous fluids and antibiotics were started.',
  'Medication: aspirin 100 mg, ramipril 5 mg, metformin.',
  'She takes warfarin and a beta blocker.',
  'The steroid dose was reduced.',
  'Analgesics were given as needed.',
  'Oxygen was given overnight.',
  'Surgery was performed under general anaesthesia.',
  'A catheter was inserted.',
  'The wound was closed with sutures.',
  'The patient was transferred to the ward.',
  'She walked with the physiotherapist.',
  'The symptoms improved over the following days.',
  'The patient was discharged home after one week.',
  'Follow-up in the outpatient clinic in six months.',
  'Thank you for your referral.',
];

const fill = (template: string, finding: string): string => template.replace('{}', () => finding);

/** Each alternative in a description such as "stroke or TIA" gets its own sentences, because a text usually names only one of them. */
const sentencesAbout = (description: string, templates: readonly string[]): string[] =>
  description.split(/,? or |, /).flatMap((finding) => templates.map((template) => fill(template, finding)));

export const affirmingSentences = (description: string): string[] => sentencesAbout(description, affirmingTemplates);
export const nonAffirmingSentences = (description: string): string[] =>
  sentencesAbout(description, nonAffirmingTemplates);

const affirmedInTurn = (finding: string, index: number): string =>
  fill(affirmingTemplates[index % affirmingTemplates.length] ?? '', finding);

/** Returns passages that stand for clinical text in general. Each has one finding and one routine sentence. */
export function backgroundPassages(): string[] {
  return otherFindings.map((finding, index) => {
    const sentences = [affirmedInTurn(finding, index), routineSentences[index % routineSentences.length]];
    return (index % 2 === 0 ? sentences : sentences.toReversed()).join(' ');
  });
}

/** The finding stands among others, most often in the patient's history. */
const listingTemplates = [
  'A 67-year-old man with a history of {}, {} and {}',
  'Past medical history: {}, {}, {}',
  'Her history included {}, {} and {}',
  'A 58-year-old woman with {} and {} was referred because of {}',
  'He is known to have {} and {}, for which he takes medication',
  'She presented with {}, {} and {}',
  'History of {}',
  'Diagnoses: {}, {}, {}',
];

/** Returns statements that list findings, and others that affirm the same findings one at a time or name none. */
export function listsAndSingleStatements(): { readonly lists: string[]; readonly singles: string[] } {
  const lists = otherFindings.map((_, index) => {
    // Neighbouring findings are similar, so a list takes distant ones.
    const findings = [0, 21, 43].map((offset) => otherFindings[(index + offset) % otherFindings.length] ?? '');
    return findings.reduce(fill, listingTemplates[index % listingTemplates.length] ?? '');
  });
  return { lists, singles: [...otherFindings.map(affirmedInTurn), ...routineSentences] };
}
