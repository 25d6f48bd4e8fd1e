// Judges mentions with the shipped assertion model. Loading it takes as long as reading many sentences, so a process shares one copy, and
// closes it when it has been idle. That also erases the last sentence from the engine's memory.

import { assetPath } from '../../../common/base/assets.ts';
import { createSerialQueue } from '../../../common/base/serial-queue.ts';
import { flatParameters } from '../../engine/parameter-layout.ts';
import { floatTensors, readSafetensorsFile } from '../../model/weights/safetensors-file.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import { AssertionModel } from './assertion-model.ts';
import type { Judged } from './assertion.ts';
import type { MarkedSentence } from './sentence.ts';

const idleMs = 10_000;

/** @throws Failure model-missing, model-corrupt. */
export function openAssertionModel(file = assetPath('models', 'assertion', 'weights.safetensors')) {
  const tensors = floatTensors(readSafetensorsFile(file));
  const model = new AssertionModel();
  return { model, parameters: flatParameters(model.definition.layout, tensors) };
}

const inTurn = createSerialQueue();
let shared: ReturnType<typeof openAssertionModel> | undefined;
let idle: NodeJS.Timeout | undefined;

async function closeShared(): Promise<void> {
  const model = shared?.model;
  shared = undefined;
  await model?.close();
}

/** The model tells English from other languages well, but often takes those for German. A German letter has one of these words. */
const germanWord = /(?<!\p{L})(?:und|nicht|kein\p{L}*|mit|bei|ist|hat|hatte|wurde|ihre?|seine|auf|für|im)(?!\p{L})/iu;

export type Judge = (mention: TextRange) => Promise<Judged>;

type SplitText = { readonly text: string; readonly sentenceAround: (mention: TextRange) => MarkedSentence };

/** Returns a function that judges mentions in this text, and reads each sentence only once. */
export function judgeIn({ text, sentenceAround }: SplitText): Judge {
  const known = new Map<string, Float32Array>();
  return (mention) =>
    inTurn(async (): Promise<Judged> => {
      clearTimeout(idle);
      const { model, parameters } = (shared ??= openAssertionModel());
      try {
        const judged = await model.judge(sentenceAround(mention), parameters, known);
        return judged.language === 'german' && !germanWord.test(text) ? { ...judged, language: 'foreign' } : judged;
      } finally {
        idle = setTimeout(() => void inTurn(closeShared), idleMs).unref();
      }
    });
}
