import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { assetPath } from '../../../src-enclave/common/base/assets.ts';
import { keywordSearch, phrasesOf, strongestOf } from '../../../src-enclave/common/notes/keyword-search.ts';
import { keywordPlaces } from '../../../src-enclave/ml/model/heads/keyword-head.ts';
import { samplePath } from '../../../src-enclave/workflows/runs/run-data.ts';

const statusIn = (description: string, text: string) =>
  strongestOf(keywordSearch(phrasesOf(description))(text))?.status;

const statuses = [
  ['Small left pleural effusion.', 'affirmed'],
  ['No pneumothorax, but a pleural effusion.', 'affirmed'],
  ['No change in the pleural effusion.', 'affirmed'],
  ['A man without allergies, obese, pleural effusion.', 'affirmed'],
  ['Pleural effusion, blood cultures negative.', 'affirmed'],
  ['The pleural effusion is not larger.', 'affirmed'],
  ['No fever\nPleural effusion', 'affirmed'],
  ['No pleural effusion on Monday. Today there is a pleural effusion.', 'affirmed'],
  ['History of pleural effusion.', 'past'],
  ['She had a pleural effusion ten years ago.', 'past'],
  ['Possible small pleural effusion.', 'uncertain'],
  ['A pleural effusion cannot be excluded.', 'uncertain'],
  ['Cannot rule out a pleural effusion.', 'uncertain'],
  ['No evidence of focal airspace consolidation, pulmonary edema, pneumothorax, or large pleural effusion.', 'denied'],
  ['The lungs are clear without consolidation, pleural effusion, or pneumothorax.', 'denied'],
  ['The pleural spaces show no effusion.', 'denied'],
  ['Pneumothorax and pleural effusion were ruled out.', 'denied'],
  ['The pleural effusion has resolved.', 'denied'],
  ['Pleural effusion: none.', 'denied'],
  ['Indication: pleural effusion', 'denied'],
  ['Family history:\n- pleural effusion', 'denied'],
  ['Her mother had a pleural effusion.', 'denied'],
  ['Come back if a pleural effusion develops.', 'denied'],
  ['Pleural thickening. Joint effusion.', undefined],
] as const;

it.each(statuses)('reads %j as %s', (text, status) => {
  expect(statusIn('pleural effusion', text)).toBe(status);
});

const spellings = [
  ['pulmonary embolism', 'Bilateral PULMONARY emboli.', true],
  ['edema', 'Pulmonary oedema.', true],
  ['tumor', 'Two tumours.', true],
  ['rib fracture', 'Fractured ribs.', true],
  ['pneumonia', 'Bronchopneumonia.', true],
  ['Pleuraerguss', 'Beidseitige Pleuraergüsse.', true],
  ['no appetite', 'She has no appetite.', true],
  ['(flu)*', 'She has the flu.', true],
  ['肺炎', '患者有肺炎。', true],
  ['pneumonia', 'Right pneumonectomy.', false],
  ['ileus', 'The terminal ileum.', false],
  ['febrile', 'She was afebrile.', false],
  ['flu', 'Fluids were given.', false],
  ['hepatitis A', 'Hepatitis B.', false],
] as const;

it.each(spellings)('searches for %j in %j', (description, text, isFound) => {
  expect(statusIn(description, text)).toBe(isFound ? 'affirmed' : undefined);
});

it('splits a description into the phrases that have a word', () => {
  expect(phrasesOf('stroke, TIA; ?, or brain infarct,')).toEqual(['stroke', 'TIA', 'brain infarct']);
});

it('gives the offsets of the statement', () => {
  const text = 'A cough. No effusion at 2.5 cm. Home.';
  const [mention] = keywordSearch(['effusion'])(text);
  expect(text.slice(mention?.start, mention?.end)).toBe('No effusion at 2.5 cm.');
});

const program = `
import json, sys
from keyword_search import keyword_features
descriptions, texts = json.load(sys.stdin)
print(json.dumps([keyword_features(descriptions, text) for text in texts]))`;

it.runIf(spawnSync('python3', ['--version']).status === 0)('has a Python port that gives the same result', () => {
  const letters = parse<{ letter: string }>(readFileSync(samplePath('letters')), { columns: true }).slice(0, 100);
  const texts = [
    ...statuses.map(([text]) => text),
    ...spellings.map(([, text]) => text),
    ...letters.map(({ letter }) => letter),
  ];
  const descriptions = [
    'pleural effusion',
    'deep vein thrombosis or pulmonary embolism, DVT, PE, clot',
    spellings.map(([description]) => description).join(', '),
  ];
  const options = { cwd: assetPath('export'), input: JSON.stringify([descriptions, texts]) };
  const found: unknown = JSON.parse(execFileSync('python3', ['-B', '-X', 'utf8', '-c', program], options).toString());
  expect(found).toEqual(texts.map((text) => keywordPlaces(descriptions, text)));
});
