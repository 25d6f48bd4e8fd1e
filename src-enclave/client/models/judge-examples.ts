// How likely a trained model finds each answer for each of many texts.

import { Failure } from '../../base/failure.ts';
import type { Example } from '../../data/task-data.ts';
import { evaluationBatch } from '../../runs/evaluated-rows.ts';
import { encodeExamples } from '../../training/encode.ts';
import { judgeModel } from '../../training/evaluation.ts';
import type { OpenedModel } from './opened-models.ts';

export type JudgedText = { readonly said: number; readonly sure: number };
type JudgedTexts = { readonly texts: readonly JudgedText[]; readonly truncated: number };

/**
 * @param parameters The trained ones, or those from before any training.
 * @param onRows Told how many more texts are judged.
 * @throws Failure data-empty, cancelled, run-busy when a run needs the memory.
 */
export async function judgeExamples(
  model: OpenedModel,
  examples: readonly Example[],
  parameters: Float32Array,
  signal: AbortSignal,
  onRows: (more: number) => void = () => undefined,
): Promise<JudgedTexts> {
  const { checkpoint, session, labels } = model;
  const { texts, truncated } = encodeExamples(examples, checkpoint.tokenizer(), checkpoint.config, model);
  const onBatch = (): void => onRows(evaluationBatch);
  try {
    const decision = parameters === model.parameters ? model.decision : null;
    const judging = [evaluationBatch, signal, onBatch, decision] as const;
    const { probabilities, said: given } = await judgeModel(session, texts, labels, parameters, ...judging);
    const judged = given.map((said, index) => ({ said, sure: probabilities[index]?.[said] ?? 0 }));
    return { texts: judged, truncated };
  } catch (error) {
    if (!signal.aborted) throw error;
    throw new Failure('cancelled', 'This was stopped: a person said so, or a run needs the memory. Try again.');
  }
}
