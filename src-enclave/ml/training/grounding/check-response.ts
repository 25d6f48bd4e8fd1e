// Compares each statement of a generated response with its input, and marks what the input does not support
// (docs/generation.md#check-the-responses). Import this module only when it is needed, because name detection is slow to load.

import type { CheckedResponse, Unsupported } from '../../../common/schemas/results/generation-metrics.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import { isDenial } from '../assertion/assertion.ts';
import { judgeIn } from '../assertion/judge.ts';
import { hasDenialSign } from '../assertion/sentence.ts';
import { layoutOf } from '../fields/layout.ts';
import { addedDetails, withoutOverlaps } from './added-details.ts';
import { findDetails } from './details/find-details.ts';
import { matchWords, sourceOf, type MatchedWord, type Mention } from './mentions.ts';
import { isWithin, passagesOf, type Passage } from './passages.ts';
import { checkQualifiers } from './qualifiers.ts';
import { misplacedIn } from './subjects.ts';
import { isBodyPart } from './vocabulary.ts';

/** What a text says of a finding. A member is null if the text leaves it open. */
type Claim = { readonly isDenied: boolean | null; readonly isRelatives: boolean | null };
type ClaimReader = (mention: Mention) => Promise<Claim>;

const open: Claim = { isDenied: null, isRelatives: null };
/** A word that the input mentions more often than this is not compared, because one of its mentions nearly always agrees. */
const maxMentions = 8;

const familyHistory = /\b(?:family|fhx?|familienanamnese)\b/i;

const marked = (kind: Unsupported['kind'], { start, end }: TextRange): Unsupported => ({ kind, start, end });

const isAsked = ({ word, passage: { question } }: Mention): boolean => question !== null && word.end <= question.end;

function claimsIn(text: string): ClaimReader {
  const layout = layoutOf(text, true);
  const judge = judgeIn(layout);
  return async (mention) => {
    const [{ word }, { question, words }] = [mention, mention.passage];
    if (isAsked(mention)) return { ...open, isDenied: question?.isDenied ?? null };
    const { assertion, language } = await judge(word);
    if (language === 'foreign' || assertion === 'uncertain' || assertion === 'hypothetical') return open;
    if (/^non(?:smok|drink)/.test(word.text)) return { ...open, isDenied: true };
    const [isDenied, sentence] = [isDenial(assertion), layout.sentenceAround(word)];
    const namesRelative =
      familyHistory.test(sentence.before) || words.some((one) => one.qualifier?.kind === 'relative');
    return {
      // The model takes "the heart is normal" for a denial, which it is not of the heart.
      isDenied: isDenied && language === 'english' && !hasDenialSign(sentence) ? null : isDenied,
      // It also takes a companion's "he" for a relative.
      isRelatives:
        assertion === 'other' || assertion === 'other-negated' ? namesRelative || null : namesRelative ? null : false,
    };
  };
}

/** Marks a finding that the input lacks, that it denies instead of affirming or the reverse, or that it states only of a relative. */
async function checkFinding(
  { word, mentions }: MatchedWord,
  passage: Passage,
  read: { readonly stated: ClaimReader; readonly given: ClaimReader },
): Promise<readonly Unsupported[]> {
  if (mentions.length === 0) return [marked('finding', word)];
  // "No chest pain" does not deny the chest.
  if (isBodyPart(word.text) || mentions.length > maxMentions) return [];
  const stated = await read.stated({ word, passage });
  // A question without a plain answer says nothing against what the reply states.
  const telling = mentions.filter((one) => !isAsked(one) || one.passage.question?.isDenied !== null);
  if (telling.length === 0) return [];
  const given = await Promise.all(telling.map(read.given));
  const isOpposite = ({ isDenied }: Claim): boolean => stated.isDenied !== null && isDenied === !stated.isDenied;
  const isOfRelative = ({ isRelatives }: Claim): boolean => stated.isRelatives === false && isRelatives === true;
  // A mention that leaves the finding open does not outweigh one that contradicts it.
  const others = given.filter((claim) => !isOpposite(claim) && !isOfRelative(claim));
  if (
    others.length === given.length ||
    others.some(({ isDenied }) => isDenied === stated.isDenied || stated.isDenied === null)
  )
    return [];
  return [marked(given.some(isOpposite) ? 'denial' : 'relative', word)];
}

const acuteDisease = /\b(acute|active)(?: [\p{L},]+){0,5}? (?:abnormalit|disease|finding|process)/giu;

/** Marks "acute cardiopulmonary disease", which names no finding to compare, unless it is denied or the input has something acute. */
function checkAcuity(statement: Passage, input: readonly Passage[]): readonly Unsupported[] {
  const isAffirmed = ({ text }: Passage): boolean => !hasDenialSign({ before: '', mention: text, after: '' });
  if (!isAffirmed(statement) || input.some((one) => /\b(?:acute|active)\b/i.test(one.text) && isAffirmed(one)))
    return [];
  return Array.from(statement.text.matchAll(acuteDisease), ({ 1: word = '', index }) =>
    marked('finding', { start: statement.start + index, end: statement.start + index + word.length }),
  );
}

/** Blanks the reasoning before a response, which is not a statement about the patient. The offsets stay the same. */
const withoutReasoning = (response: string): string =>
  response.replace(/^[^]*<\/think>/, (reasoning) => ' '.repeat(reasoning.length));

/**
 * Returns the response's statements with their sources, and the unsupported words in order.
 * @throws Failure model-missing, model-corrupt, if a built-in model is damaged.
 */
export async function checkResponse(whole: string, input: string): Promise<CheckedResponse> {
  const response = withoutReasoning(whole);
  const [statements, passages] = [passagesOf(response), passagesOf(input)];
  const matched = await matchWords(statements, passages);
  const read = { stated: claimsIn(response), given: claimsIn(input) };
  const details = findDetails(response).filter(({ claims }) => claims.length > 0);
  const misplaced = details.length > 0 ? await misplacedIn({ passages, details: findDetails(input) }) : () => [];
  // A detail's words, such as "PO", have been compared by their meaning.
  const isFree = (part: TextRange): boolean => !details.some((detail) => isWithin(part, detail));
  // This also covers the parts of a response that are no statement, such as its headings.
  const marks = addedDetails(response, input).filter((mark) => mark.kind !== 'name' || isFree(mark));
  for (const [at, statement] of statements.entries()) {
    const [words = [], own] = [matched[at], details.filter((detail) => isWithin(detail, statement))];
    marks.push(
      ...misplaced({ passages: [statement], details: own }, words).map((detail) => marked(detail.kind, detail)),
      ...checkAcuity(statement, passages),
    );
    for (const word of words.filter((one) => one.isClinical && isFree(one.word)))
      marks.push(...checkQualifiers(word, statement, passages), ...(await checkFinding(word, statement, read)));
  }
  return {
    statements: statements.map(({ start, end }, at) => ({
      start,
      end,
      source: sourceOf(matched[at] ?? [])?.text ?? null,
    })),
    unsupported: withoutOverlaps(marks),
  };
}
