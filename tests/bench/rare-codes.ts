// ICD-10 codes that 2.5 to 4.6% of CodiEsp's reports have, each with its name and two synonyms. A language model wrote them before any
// result was seen.

export const rareCodes: Readonly<Record<string, string>> = {
  A15: 'tuberculosis, tuberculous infection, TB',
  B19: 'viral hepatitis, hepatitis C, HCV',
  C64: 'kidney cancer, renal cell carcinoma, renal tumor',
  E66: 'obesity, obese, overweight',
  E78: 'hyperlipidemia, dyslipidemia, hypercholesterolemia',
  F10: 'alcohol abuse, alcoholism, heavy drinker',
  F32: 'depression, depressive disorder, depressed mood',
  G40: 'epilepsy, epileptic seizures, status epilepticus',
  I25: 'ischemic heart disease, coronary artery disease, old myocardial infarction',
  I48: 'atrial fibrillation, atrial flutter, AF',
  I82: 'venous thrombosis, vein thrombosis, DVT',
  J18: 'pneumonia, bronchopneumonia, lung consolidation',
  J90: 'pleural effusion, pleural fluid, hydrothorax',
  K56: 'intestinal obstruction, bowel obstruction, ileus',
  N17: 'acute kidney failure, acute renal failure, acute kidney injury',
  R13: 'dysphagia, difficulty swallowing, odynophagia',
};
