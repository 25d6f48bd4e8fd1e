// Replaces a summary that loops, or that its input does not support, by the best of several drafts. The best agrees most with the others
// (minimum Bayes risk decoding; Eikema and Aziz 2020) and has few marks. The constants were chosen on held-out conversations
// of MTS-Dialog. Seeds are fixed, so an input always gets the same response.

import { meanOf } from '../../../common/base/sums.ts';
import { rougeN } from '../evaluation/text-metrics.ts';
import { complete, newDraft, responseOf, type Draft, type ProgressOptions, type Writer } from './drafts.ts';
import { minPromptTokens, restatingTest } from './summary-decoding.ts';

const sampledDrafts = 5;
const sampling = { temperature: 0.6, topP: 0.9 };
/** What a mark costs a draft, in mean ROUGE-1 with the others. With more, the choice prefers drafts that leave facts out. */
const markPenalty = 0.1;
/** A longer response is not drafted again. It would take long, and hardly any draft would be without a mark. */
const maxDraftTokens = 128;
/** The first tokens decide whether a response is a summary, so that any other response can be streamed from there on. */
const decidingTokens = 32;

/** Returns true while a draft may still be replaced. Once it is false, it stays so. */
export function mayBeReplaced({ decoding, tokenizer }: Writer, { prompt, ids, draws, state }: Draft): boolean {
  if (decoding !== 'drafts' || draws.sampling.temperature > 0 || ids.length > maxDraftTokens) return false;
  if (state === 'writing' && ids.length < decidingTokens) return prompt.length >= minPromptTokens;
  return restatingTest(prompt, tokenizer)(ids.slice(0, decidingTokens));
}

async function marksOf(writer: Writer, draft: Draft): Promise<number> {
  // The check is slow to load.
  const { checkResponse } = await import('../grounding/check-response.ts');
  return (await checkResponse(responseOf(writer, draft), draft.input())).unsupported.length;
}

/** @param first A draft that has stopped. @throws Failure cancelled. */
async function bestAfter(writer: Writer, first: Draft, firstMarks: number, progress: ProgressOptions): Promise<Draft> {
  const limit = Math.min(first.limit, maxDraftTokens);
  const sampled = Array.from({ length: sampledDrafts }, (_, at) =>
    newDraft(writer, first.prompt, limit, { sampling, seed: 1 + at }),
  );
  await complete(writer, sampled, progress);
  const drafts = [first, ...sampled];
  const texts = drafts.map((draft) => responseOf(writer, draft));
  const scored = drafts.map(async (draft, at) => {
    const text = texts[at] ?? '';
    if (draft.state !== 'ended' || text === '') return { draft, score: -Infinity };
    const agreement = meanOf(texts.toSpliced(at, 1).map((other) => rougeN(text, other, 1).f1));
    return { draft, score: agreement - markPenalty * (draft === first ? firstMarks : await marksOf(writer, draft)) };
  });
  const { draft } = (await Promise.all(scored)).reduce((best, next) => (next.score > best.score ? next : best));
  return draft === first ? first : { ...draft, isRedrafted: true };
}

/**
 * Returns each of these drafts, or a better one. One that has reached its token limit stays, because a shorter one would hide the cut.
 * @throws Failure cancelled.
 */
export async function bestDrafts(
  writer: Writer,
  firsts: readonly Draft[],
  { signal, onHeartbeat }: ProgressOptions,
): Promise<readonly Draft[]> {
  const isOpen = (first: Draft): boolean => first.state !== 'limit' && mayBeReplaced(writer, first);
  const marks = await Promise.all(firsts.map(async (first) => (isOpen(first) ? await marksOf(writer, first) : 0)));
  const best: Draft[] = [];
  for (const [at, first] of firsts.entries()) {
    const isFlawed = isOpen(first) && (first.state === 'loop' || marks[at] !== 0);
    best.push(isFlawed ? await bestAfter(writer, first, marks[at] ?? 0, { signal, onHeartbeat }) : first);
  }
  return best;
}
