// A prediction does not quote a text whose language redaction does not support.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { sayPredicted } from '../../../src-enclave/common/i18n/prediction-messages.ts';
import { joinNotes } from '../../../src-enclave/common/schemas/datasets/patient-notes.ts';
import type { Answer } from '../../../src-enclave/ml/tasks/task-kind.ts';
import { plainPrediction } from '../../../src-enclave/programs/cli/train/answer-command.ts';
import { planPrediction, predictFile } from '../../../src-enclave/workflows/runs/predict/predict-file.ts';
import { predictTexts } from '../../../src-enclave/workflows/runs/predict/predict-texts.ts';
import { openPredictor } from '../../../src-enclave/workflows/runs/predict/predictor.ts';
import { quotablePrediction, unredactableTest } from '../../../src-enclave/workflows/runs/predict/withheld-quotes.ts';
import { letterFile } from '../../support/growing-dataset.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { trainedModel } from '../export/trained-models.ts';

const english = 'The patient was admitted with a cough and a fever, which had started that morning.';
const german = 'Die Patientin wurde mit Brustschmerzen und Atemnot aufgenommen, die am Morgen begonnen hatten.';
const polish = 'Pacjent Bożydar Przybylak został przyjęty na oddział 3 października z powodu kaszlu oraz gorączki.';

async function redactingModel() {
  const base = join(import.meta.dirname, '../../../assets/models/minilm-med');
  const adapter = await trainedModel('bert', { base, pooling: 'mean' });
  const computer = { storeRoot: temporaryFolder(), threads: 1, weights: 'stored', engine: 'onnx' } as const;
  const model = await openPredictor({
    ...computer,
    arithmetic: 'float32',
    adapter,
    model: null,
    maskIdentifiers: true,
  });
  onTestFinished(model.dispose);
  // The label “no” would have no passage anyway.
  return { ...model, labels: ['north', 'south'] };
}

it.each([
  [english, null, false],
  [german, null, false],
  [polish, null, true],
  [english, polish, true],
  [joinNotes([english.repeat(20), polish]), null, true],
])('finds such a language in a text, its pair or any of a patient’s notes (%#)', async (text, pair, isFound) => {
  expect((await unredactableTest([{ text, pair }]))({ text, pair })).toBe(isFound);
});

it('a table has the label but not the passage of such a text, unless identifiers are kept', async () => {
  const model = await redactingModel();
  const request = {
    path: letterFile(Array.from({ length: 10 }, (_, at) => ({ note: at === 9 ? polish : `${english} Day ${at}.` }))),
    reading: { encoding: null, sheet: null },
    columns: { text: 'note', pair: null, id: null, label: null },
    format: 'csv',
    language: 'en',
  } as const;
  const predict = async (masking: typeof model.masking) => {
    const place = { path: join(temporaryFolder(), 'out.csv'), resumes: false, overwrites: false };
    const watching = { signal: new AbortController().signal, onProgress: () => {} };
    const summary = await predictFile(await planPrediction({ ...model, masking }, request), place, watching);
    return { table: readFileSync(place.path, 'utf8'), cautions: sayPredicted(summary, 'en').cautions.join() };
  };
  const { table, cautions } = await predict(model.masking);
  expect(table).toContain('was admitted');
  expect(table).not.toContain('Przybylak');
  expect(table).toMatch(/^10,\w+,[\d.]+,[\d.]+,,"not quoted, because redaction does not support this language"/m);
  expect(cautions).toContain('Texts in a language that redaction does not support: 1.');
  expect((await predict(null)).table).toContain('Przybylak');
});

it('entities, fields and responses keep their offsets, but quote nothing of such a text', async () => {
  const [predicted] = await predictTexts(await redactingModel(), [{ text: polish, pair: null }]);
  if (predicted?.kind !== 'label') throw new TypeError('no label');
  expect(JSON.stringify(predicted)).not.toContain('Przybylak');
  const read = { ...predicted.read, text: polish };
  const place = { start: 0, end: 7 };
  const answers: Answer[] = [
    { kind: 'spans', spans: [{ ...place, label: 'role', probability: 1 }] },
    { kind: 'fields', fields: [{ value: true, confidence: 1, review: null, quote: place }] },
    {
      kind: 'written',
      answer: 'Coughs.',
      checked: { statements: [{ ...place, source: polish }], unsupported: [{ ...place, kind: 'finding' }] },
    },
  ];
  expect(answers.map((said) => plainPrediction(quotablePrediction(said, read), ['ill']))).toMatchObject([
    { spans: [{ ...place, text: '' }], isUnredactable: true },
    { fields: { ill: { value: true, quote: place, passage: '' } } },
    { answer: 'Coughs.', statements: [], unsupported: [place] },
  ]);
});
