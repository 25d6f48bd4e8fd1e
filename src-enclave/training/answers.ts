// Questions to written answers: the model's chat format around the question, tokens to text as they come. Texts are record
// data: they go to the caller and nowhere else.

import type { Example } from '../data/task-data.ts';
import type { TextTokenizer } from '../model/tokenizer/text-tokenizer.ts';
import type { Metrics } from '../protocol/run-events.ts';
import { encodeQuestion } from './encode-answer.ts';
import type { AnsweringModel } from './model-session.ts';
import { greedy, type Sampling } from './sampling.ts';
import { exactMatch, rougeL, rougeN } from './text-metrics.ts';

export type Writer = {
  readonly session: AnsweringModel;
  readonly tokenizer: TextTokenizer;
  readonly parameters: Float32Array;
  /** As in training: half of them are the answer's. */
  readonly maxTokens: number;
};

function readQuestion({ tokenizer, maxTokens }: Writer, question: string): readonly number[] {
  return encodeQuestion(question, tokenizer, maxTokens - Math.floor(maxTokens / 2)).ids;
}

function generationOptions({ session, tokenizer, maxTokens }: Writer, sampling: Sampling, seed: number) {
  const { endId } = tokenizer.chat();
  return {
    maxNewTokens: Math.floor(maxTokens / 2),
    stopIds: new Set([...(endId === null ? [] : [endId]), ...session.definition.config.eosTokenIds]),
    sampling,
    seed,
  };
}

/**
 * One answer as it is written; the pieces make the whole text.
 * @throws Failure cancelled; model-unsupported when the model's chat template cannot be used.
 */
export async function* streamAnswer(
  writer: Writer,
  question: string,
  { sampling, seed }: { readonly sampling: Sampling; readonly seed: number },
  signal?: AbortSignal,
): AsyncGenerator<string, void, void> {
  const prompt = readQuestion(writer, question);
  const written: number[] = [];
  let shown = '';
  const options = generationOptions(writer, sampling, seed);
  for await (const [next] of writer.session.generator.generate([prompt], writer.parameters, options, signal)) {
    if (next === undefined || next === null) return;
    written.push(next);
    const text = writer.tokenizer.decode(written).trimStart();
    // A character may take several tokens: until the last of them it reads as a replacement character.
    if (text.endsWith('\uFFFD') || !text.startsWith(shown)) continue;
    if (text.length > shown.length) yield text.slice(shown.length);
    shown = text;
  }
}

/** The likeliest answers, `batchSize` questions at a time. @throws Failure as streamAnswer. */
export async function writeAnswers(
  writer: Writer,
  questions: readonly string[],
  batchSize: number,
  signal?: AbortSignal,
): Promise<readonly string[]> {
  const prompts = questions.map((question) => readQuestion(writer, question));
  const options = {
    ...generationOptions(writer, greedy, 0),
    batch: Math.min(batchSize, prompts.length),
    promptTokens: Math.max(1, ...prompts.map(({ length }) => length)),
  };
  const answers: string[] = [];
  for (let start = 0; start < prompts.length; start += batchSize) {
    const some = prompts.slice(start, start + batchSize);
    const written = some.map((): number[] => []);
    for await (const next of writer.session.generator.generate(some, writer.parameters, options, signal))
      for (const [row, id] of next.entries()) if (id !== null) written[row]?.push(id);
    answers.push(...written.map((ids) => writer.tokenizer.decode(ids).trim()));
  }
  return answers;
}

/**
 * Answers the questions of examples and compares with their own answers: means of exact match and of the F1 of ROUGE-1, -2
 * and -L. @throws Failure as streamAnswer.
 */
export async function scoreWriting(
  writer: Writer,
  examples: readonly Pick<Example, 'first' | 'answer'>[],
  batchSize: number,
  signal?: AbortSignal,
): Promise<Pick<Metrics, 'answers' | 'exactMatch' | 'rouge1' | 'rouge2' | 'rougeL'>> {
  const questions = examples.map(({ first }) => first);
  const pairs = (await writeAnswers(writer, questions, batchSize, signal)).map(
    (written, index) => [written, examples[index]?.answer ?? ''] as const,
  );
  const mean = (score: (written: string, wanted: string) => number): number =>
    pairs.reduce((sum, [written, wanted]) => sum + score(written, wanted), 0) / pairs.length;
  return {
    answers: pairs.length,
    exactMatch: mean((written, wanted) => exactMatch(written, [wanted])),
    rouge1: mean((written, wanted) => rougeN(written, wanted, 1).f1),
    rouge2: mean((written, wanted) => rougeN(written, wanted, 2).f1),
    rougeL: mean((written, wanted) => rougeL(written, wanted).f1),
  };
}
