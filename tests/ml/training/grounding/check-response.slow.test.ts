// The check of a response against its input, with the built-in models. All texts are made up.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { markedStatements, partsOf } from '../../../../src-enclave/common/schemas/results/generation-metrics.ts';
import { conversationText } from '../../../../src-enclave/data/rows/conversation.ts';
import { checkResponse } from '../../../../src-enclave/ml/training/grounding/check-response.ts';
import { checkIfRestated } from '../../../../src-enclave/workflows/runs/predict/check-if-restated.ts';
import { profileOf } from '../../../../src-enclave/workflows/runs/predict/text-profile.ts';

const consultation = 'Doctor: Any fever?\nPatient: No.\nDoctor: And a cough?\nPatient: Yes, for a week.';

it.each([
  ['Small left pleural effusion. Heart size normal.', 'Small right pleural effusion.', ['side right']],
  ['No pneumothorax. Mild cardiomegaly.', 'Pneumothorax.', ['denial Pneumothorax']],
  ['Lungs hyperinflated. No consolidation.', 'Mild pulmonary oedema.', ['finding oedema']],
  ['She takes ramipril.', 'Medication: warfarin.', ['finding warfarin']],
  ['Her father had bowel cancer.', 'She has bowel cancer.', ['relative cancer']],
  ['Her father had gout. Her mother is well.', 'Mother had gout.', ['relative Mother']],
  ['FAMILY HISTORY:\n- Stroke\n- Gout\n\nCough for a week.', 'History of stroke.', ['relative stroke']],
  ['Left effusion and right pneumothorax.', 'Right effusion.', ['side Right']],
  ['There is a left pleural effusion.', 'Bilateral pleural effusions.', ['side Bilateral']],
  ['Moderate pleural effusion is present.', 'No pleural effusion.', ['denial effusion']],
  ['Known hyperthyroidism.', 'Hypothyroidism.', ['finding Hypothyroidism']],
  [
    'Kein Pneumothorax. Pleuraerguss links.',
    'Pneumothorax. Pleuraerguss rechts.',
    ['denial Pneumothorax', 'side rechts'],
  ],
  ['No nodules, pleural effusion or pneumothorax.', 'Small pneumothorax.', ['denial pneumothorax']],
  ['Both lungs are clear of effusion.', 'Small effusion.', ['denial effusion']],
  ['Normal heart. No acute fracture.', 'Acute cardiopulmonary disease.', ['finding Acute']],
  ['Acute rib fracture.', 'Acute abnormality.', []],
  ['Tortuous thoracic aorta.', 'No acute radiographic or intrathoracic abnormality.', []],
  ['Elevation of the diaphragm. A 9 mm nodule.', '1.Elevated diaphragm. 2. No acute disease. 3. 9 mm nodule.', []],
  [consultation, 'Fever and cough for a week.', ['denial Fever']],
  [consultation, 'Cough for a week. No fever.', []],
  ['Left effusion and right pneumothorax.', 'Right pneumothorax and left effusion.', []],
  ['My dad had stomach cancer.', 'His father had gastric carcinoma.', []],
  ['I had my gallbladder removed, and my ankles are swollen.', 'Cholecystectomy. Ankle oedema.', []],
  ['Rash after amoxicillin.', '{"drug": "amoxicillin", "adverse_reaction": "rash"}', []],
  ['Rash after amoxicillin.', '<think>Could it be measles?</think>Rash after amoxicillin.', []],
  ['', '', []],
])('%j → %j has the marks %j', async (input, response, wanted) => {
  const { unsupported } = await checkResponse(response, input);
  expect(unsupported.map(({ kind, start, end }) => `${kind} ${response.slice(start, end)}`)).toEqual(wanted);
});

/** Each line has an input and a response, whose expected marks are in guillemets. */
const changedDetails = readFileSync(new URL('changed-details.tsv', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => line.replaceAll(String.raw`\n`, '\n').split('\t'));

it.each(changedDetails)('%j → %j', async (input = '', wanted = '') => {
  const written = wanted.replaceAll(/[«»]/g, '');
  const parts = partsOf({ written, ...(await checkResponse(written, input)) });
  expect(parts.map(({ text, kind }) => (kind ? `«${text}»` : text)).join('')).toBe(wanted);
});

it('gives each statement its source, in which a question keeps its reply', async () => {
  const response = 'He has a cough. No fever. He has asthma.';
  const statements = markedStatements(await checkResponse(response, consultation));
  expect(statements.map(({ start, end, source, marks }) => [response.slice(start, end), source, marks.length])).toEqual(
    [
      ['He has a cough.', 'Doctor: And a cough?\nPatient: Yes, for a week.', 0],
      ['No fever.', 'Doctor: Any fever?\nPatient: No.', 0],
      ['He has asthma.', null, 1],
    ],
  );
});

it('checks a response only if the training responses restate their input, or else if its input could support it', async () => {
  const profileWith = (response: readonly number[]) => {
    const text = { ids: [1, 2, 3, ...response], typeIds: [], target: { kind: 'completion', start: 3 } } as const;
    return profileOf(
      Array.from({ length: 50 }, () => text),
      false,
      { decode: String },
    );
  };
  const [summaries, answers] = [profileWith([2, 3, 9]), profileWith([3, 7, 8, 9])];
  const isChecked = async (profile: typeof summaries, asked: string, response = 'Asthma.') =>
    (await checkIfRestated({ task: 'chat', profile }, response, asked)) !== undefined;
  const question = 'What causes a wheeze?';
  expect([await isChecked(summaries, question), await isChecked(answers, 'She wheezes.')]).toEqual([true, false]);
  expect(await isChecked(null, 'She wheezes.')).toBe(true);
  expect(await isChecked(null, conversationText([{ role: 'user', content: question }]))).toBe(false);
  expect(await isChecked(null, 'Explain gout.', 'Gout is an arthritis that is caused by urate crystals.')).toBe(false);
  expect(await checkIfRestated({ task: 'pretraining', profile: summaries }, 'Asthma.', 'She wheezes.')).toBeUndefined();
});
