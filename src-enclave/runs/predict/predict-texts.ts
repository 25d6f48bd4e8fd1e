// New texts to what a trained model makes of them: the one way for a file and for a typed case. Texts and passages are record data:
// they go to the caller and nowhere else.

import { expectDefined } from '../../base/expect.ts';
import { Failure, throwIfCancelled } from '../../base/failure.ts';
import type { Masked } from '../../data/identifiers/mask-text.ts';
import { usualBatch } from '../../protocol/options/usual-numbers.ts';
import { writes } from '../../protocol/tasks/index.ts';
import { planEvaluation } from '../../training/batching/batches.ts';
import { answersTogether } from '../../training/generation/answers.ts';
import { encodeExamples, kindOf } from '../../tasks/index.ts';
import type { Answer, Case, ReadCase } from '../../tasks/task-kind.ts';
import type { Predictor } from './predictor.ts';

type Read = ReadCase & { readonly kind: 'read' };
type Unanswered = { readonly kind: 'empty' } | { readonly kind: 'too-long' };

export type Prediction = Unanswered | (Answer & { readonly read: ReadCase });

function readCase(model: Predictor, given: Case, mask: (text: string) => Masked): Read | Unanswered {
  const { checkpoint } = model;
  if (given.text.trim() === '' || given.pair?.trim() === '') return { kind: 'empty' };
  const { text, edits } = mask(given.text);
  const pair = given.pair === null ? null : mask(given.pair).text;
  const example = { row: 0, first: text, second: pair, label: null, answer: null };
  try {
    const { texts, truncated } = encodeExamples([example], checkpoint.tokenizer(), checkpoint.config, model);
    // From half a question, a model that writes makes an answer up.
    const isInParts = writes(model.task) && texts[0]?.windows !== undefined;
    if ((truncated > 0 && model.whole === true) || isInParts) return { kind: 'too-long' };
    return { kind: 'read', text, pair, edits, encoded: expectDefined(texts[0], 'text'), isTruncated: truncated > 0 };
  } catch (error) {
    if (error instanceof Failure && error.code === 'data-invalid') return { kind: 'too-long' };
    throw error;
  }
}

/** One for each case, in their order. The same cases together give the same bits. @throws Failure cancelled. */
export async function predictTexts(
  model: Predictor,
  cases: readonly Case[],
  signal?: AbortSignal,
): Promise<readonly Prediction[]> {
  const { masking } = model;
  // Its lists of names and terms take long to load.
  const masks = masking === null ? null : await import('../../data/identifiers/default-masked.ts');
  const mask = (text: string): Masked => (masking && masks?.editedAs(masking, text)) ?? { text, edits: [] };
  const all = cases.map((given) => readCase(model, given, mask));
  const read = all.filter((one) => one.kind === 'read');
  const answers = new Map<ReadCase, Answer | undefined>();
  const lengths = read.map(({ encoded }) => encoded.ids.length);
  for (const indices of planEvaluation(lengths, writes(model.task) ? answersTogether : usualBatch(model.task))) {
    throwIfCancelled(signal);
    const batch = indices.map((index) => expectDefined(read[index], 'case'));
    const answered = await kindOf(model.task).predict(model, batch, signal);
    for (const [row, one] of batch.entries()) answers.set(one, answered[row]);
  }
  return all.map((one) => (one.kind === 'read' ? { ...expectDefined(answers.get(one), 'answer'), read: one } : one));
}
