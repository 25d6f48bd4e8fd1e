// Judges mentions with the shipped assertion model. Loading it takes as long as reading many sentences, so a process shares one copy.

import { assetPath } from '../../../common/base/assets.ts';
import { sharedWhileBusy } from '../../../common/base/shared-while-busy.ts';
import { flatParameters } from '../../engine/parameter-layout.ts';
import { floatTensors, readSafetensorsFile } from '../../model/weights/safetensors-file.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import { AssertionModel } from './assertion-model.ts';
import { assertions, isDenial, type Judged } from './assertion.ts';
import { isInDeniedList } from './denied-list.ts';
import type { MarkedSentence } from './sentence.ts';

/** @throws Failure model-missing, model-corrupt. */
export function openAssertionModel(file = assetPath('models', 'assertion', 'weights.safetensors')) {
  const tensors = floatTensors(readSafetensorsFile(file));
  const model = new AssertionModel();
  return { model, parameters: flatParameters(model.definition.layout, tensors) };
}

const withModel = sharedWhileBusy(openAssertionModel, async ({ model }) => await model.close());

/** The model tells English from other languages well, but often takes those for German. A German letter has one of these words. */
const germanWord = /(?<!\p{L})(?:und|nicht|kein\p{L}*|mit|bei|ist|hat|hatte|wurde|ihre?|seine|auf|für|im)(?!\p{L})/iu;

export type Judge = (mention: TextRange) => Promise<Judged>;

type SplitText = { readonly text: string; readonly sentenceAround: (mention: TextRange) => MarkedSentence };

function asDenied({ assertion: given, language }: Judged): Judged {
  const assertion = given === 'other' ? 'other-negated' : 'negated';
  return { assertion, language, probabilities: assertions.map((one) => Number(one === assertion)) };
}

/** Returns a function that judges mentions in this text, and reads each sentence only once. */
export function judgeIn({ text, sentenceAround }: SplitText): Judge {
  const known = new Map<string, Float32Array>();
  return (mention) =>
    withModel(async ({ model, parameters }): Promise<Judged> => {
      const sentence = sentenceAround(mention);
      const judged = await model.judge(sentence, parameters, known);
      if (!isDenial(judged.assertion) && isInDeniedList(sentence)) return asDenied(judged);
      return judged.language === 'german' && !germanWord.test(text) ? { ...judged, language: 'foreign' } : judged;
    });
}
