// Questions to written answers: the model's chat format around the question, tokens to text as they come. Texts are record
// data: they go to the caller and nowhere else.

import { expectDefined } from '../../base/expect.ts';
import { Failure } from '../../base/failure.ts';
import type { Example } from '../../data/task-data.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { Reading } from '../../protocol/options/reading.ts';
import type { Metrics } from '../../protocol/results/run-events.ts';
import { fittingTexts, mostStepBytes, tokensWithin } from './answer-memory.ts';
import { planEvaluation } from '../batching/batches.ts';
import { encodeAnswer, questionIds, usualAnswerTokens } from '../batching/encode-answer.ts';
import type { AnsweringModel } from '../model-session.ts';
import { greedy, type Sampling } from './sampling.ts';
import { exactMatch, rougeL, rougeN } from '../evaluation/text-metrics.ts';
import { completionStart } from '../../model/objectives/next-token.ts';

type WritingModel = {
  readonly session: AnsweringModel;
  readonly tokenizer: TextTokenizer;
  readonly parameters: Float32Array;
};

/** With the reading that it was trained with. */
export type Writer = WritingModel & Reading;

type Asked = Pick<Example, 'first' | 'answer'>;

/** The most that the messages of a split study carry. */
const mostQuestionTokens = 8192;

function stopIdsOf({ session, tokenizer }: WritingModel): ReadonlySet<number> {
  const { endId } = tokenizer.chat();
  return new Set([...(endId === null ? [] : [endId]), ...session.definition.config.eosTokenIds]);
}

/** @throws Failure data-invalid where the model's positions or the memory do not hold it and some answer. */
function wholeQuestion(
  { session, tokenizer }: WritingModel,
  question: string,
  maxNewTokens: number,
): readonly number[] {
  const { config, virtualTokens } = session.definition;
  const positions = config.maxPositions - virtualTokens;
  const room = Math.min(
    positions - Math.min(maxNewTokens, Math.floor(positions / 4)),
    // Without gradients a text takes about a quarter.
    tokensWithin(config, 4 * mostStepBytes),
    mostQuestionTokens,
  );
  const ids = questionIds(question, tokenizer);
  if (ids.length <= room) return ids;
  throw new Failure(
    'data-invalid',
    `The question has ${ids.length.toLocaleString('en')} tokens; this model reads ${room.toLocaleString('en')} and leaves the rest to its answer. Shorten it, or ask about one part at a time.`,
  );
}

/**
 * One answer as it is written; the pieces make the whole text. The question is read whole.
 * @throws Failure data-invalid for a question that is too long for that; cancelled; model-unsupported when the model's chat template
 * cannot be used.
 */
export async function* streamAnswer(
  writer: WritingModel,
  question: string,
  how: { readonly maxNewTokens: number; readonly sampling: Sampling; readonly seed: number },
  signal?: AbortSignal,
): AsyncGenerator<string, void, void> {
  const prompt = wholeQuestion(writer, question, how.maxNewTokens);
  const written: number[] = [];
  let shown = '';
  const options = { ...how, stopIds: stopIdsOf(writer) };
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

/** Where the wanted answers are known, one of twice their length is wrong however it goes on. */
function answerRoom({ maxTokens, whole, tokenizer }: Writer, asked: readonly Asked[]): number {
  if (whole !== true) return Math.floor(maxTokens / 2);
  return asked.reduce((most, { answer }) => {
    if (answer === null) return Math.max(most, usualAnswerTokens);
    return Math.max(most, 2 * tokenizer.encode(answer, { addSpecialTokens: false }).ids.length);
  }, 32);
}

/** Questions are cut as `encodeExamples` cuts them, which says so. */
async function answersTo(
  writer: Writer,
  asked: readonly Asked[],
  batchSize: number,
  signal?: AbortSignal,
): Promise<readonly { readonly text: string; readonly hasEnded: boolean }[]> {
  const { session, tokenizer, parameters } = writer;
  const { config, virtualTokens } = session.definition;
  const prompts = asked.map((one) => {
    const { text } = encodeAnswer(one, tokenizer, config, writer);
    return text.ids.slice(0, completionStart(text));
  });
  const wanted = answerRoom(writer, asked);
  const lengths = prompts.map(({ length }) => length);
  const longest = lengths.reduce((most, length) => Math.max(most, length), 1);
  const batch = Math.min(batchSize, Math.max(1, prompts.length), fittingTexts(session.definition, longest));
  const answers = prompts.map(() => ({ text: '', hasEnded: false }));
  for (const places of planEvaluation(lengths, batch)) {
    const some = places.map((place) => expectDefined(prompts[place], 'prompt'));
    const left = config.maxPositions - virtualTokens - Math.max(...some.map(({ length }) => length));
    const maxNewTokens = Math.min(wanted, left);
    const options = { maxNewTokens, stopIds: stopIdsOf(writer), sampling: greedy, seed: 0, batch };
    const written = some.map((): number[] => []);
    for await (const next of session.generator.generate(some, parameters, options, signal))
      for (const [row, id] of next.entries()) if (id !== null) written[row]?.push(id);
    for (const [row, ids] of written.entries())
      answers[expectDefined(places[row], 'place')] = {
        text: tokenizer.decode(ids).trim(),
        hasEnded: ids.length < maxNewTokens,
      };
  }
  return answers;
}

/**
 * The likeliest answers, `batchSize` questions at a time. One that was broken off at the limit ends in “…”.
 * @throws Failure cancelled; model-unsupported when the model's chat template cannot be used.
 */
export async function writeAnswers(
  writer: Writer,
  questions: readonly string[],
  batchSize: number,
  signal?: AbortSignal,
): Promise<readonly string[]> {
  const asked = questions.map((first) => ({ first, answer: null }));
  return (await answersTo(writer, asked, batchSize, signal)).map(({ text, hasEnded }) =>
    hasEnded ? text : `${text}…`,
  );
}

/**
 * Answers the questions of examples and compares with their own answers: means of exact match and of the F1 of ROUGE-1, -2
 * and -L. @throws Failure as writeAnswers.
 */
export async function scoreWriting(
  writer: Writer,
  examples: readonly Asked[],
  batchSize: number,
  signal?: AbortSignal,
): Promise<Pick<Metrics, 'answers' | 'exactMatch' | 'rouge1' | 'rouge2' | 'rougeL'>> {
  const pairs = (await answersTo(writer, examples, batchSize, signal)).map(
    ({ text }, index) => [text, examples[index]?.answer ?? ''] as const,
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
