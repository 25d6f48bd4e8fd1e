import { expect, it } from 'vitest';
import { otherLanguageTest } from '../../../src-enclave/workflows/runs/predict/model-languages.ts';

const english = 'The patient was admitted with chest pain and shortness of breath, which had started that morning.';
const german = 'Die Patientin wurde mit Brustschmerzen und Atemnot aufgenommen, die am Morgen begonnen hatten.';

it.each([
  [['en'], english, false],
  [['de'], english, true],
  [['en'], german, true],
  [['en'], `${german} ${german} Studie: "Aspirin and the heart".`, true],
  [['en'], '患者因胸痛和呼吸困难入院，症状于当天早晨开始，既往有高血压病史，否认糖尿病史。and', true],
])('a model for %j marks "%s": %s', async (languages, text, isMarked) => {
  expect((await otherLanguageTest(languages, [text]))(text)).toBe(isMarked);
  expect((await otherLanguageTest(languages))(text)).toBe(isMarked);
});
