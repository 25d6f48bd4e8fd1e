// Chooses the few mentions in a letter that the assertion model (../assertion) reads for the linear extractor: those that name a category
// or a yes/no field, and the one on which each value rests.

import { choicesOf, type Field, type FieldValue, type Form } from '../../../common/schemas/tasks/fields/form.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import { isDenial, type Assertion, type WordAssertions } from '../assertion/assertion.ts';
import type { Judge } from '../assertion/judge.ts';
import { hasDenialSign } from '../assertion/sentence.ts';
import type { Layout } from './layout.ts';
import { Letter, nameOf, type Token } from './letter.ts';
import { sentenceAt } from './surroundings.ts';

/** This limits the time for a letter that repeats a word of a field's title. */
const maxNamesRead = 8;

/** Returns the tokens that name a field. In "Does the patient have diabetes?", a word of the column's name or a longer word ranks higher. */
function namesAmong(field: Field, tokens: readonly Token[]): readonly { token: Token; rank: number }[] {
  const column = nameOf({ name: field.name, type: 'text' });
  return tokens
    .filter(nameOf(field).names)
    .map((token) => ({ token, rank: token.word.length + 100 * Number(column.names(token)) }));
}

/** Returns the `assertions` of a `Letter`. Only English sentences have any, so other languages keep the list of negations. */
export async function assertionsOfNames({ fields }: Form, layout: Layout, judge: Judge): Promise<WordAssertions> {
  const withChoices = fields.filter((field) => choicesOf(field) !== null);
  const tokens = withChoices.length > 0 ? new Letter(layout.text).tokens : [];
  const found: Record<number, Assertion> = {};
  for (const field of withChoices)
    for (const { token } of namesAmong(field, tokens)
      .toSorted((a, b) => b.rank - a.rank)
      .slice(0, maxNamesRead)) {
      const { assertion, language } = await judge(token);
      if (language === 'english' && (!isDenial(assertion) || hasDenialSign(layout.sentenceAround(token))))
        found[token.start] = assertion;
    }
  return found;
}

const pronoun = /^(?:s?he|his|him|her|er|sie|(?:sein|ihr)(?:e[mnrs]?)?)$/i;

export const isNo = (value: FieldValue): boolean => /^(?:false|no|nein|absent|negative?)$/i.test(String(value));
export const isYesOrNo = (value: FieldValue): boolean =>
  isNo(value) || /^(?:true|yes|ja|present|positive?)$/i.test(String(value));

/**
 * Returns the words to judge for a value. A yes or a no may quote a word such as "denies", but is about the finding in that sentence.
 * Null for a pronoun, which shows a person's sex whatever its sentence asserts.
 */
export function mentionOf(field: Field, letter: Letter, value: FieldValue, quote: TextRange): TextRange | null {
  const quoted = letter.text.slice(quote.start, quote.end);
  if (!isYesOrNo(value) || /^\d/.test(quoted)) return pronoun.test(quoted) ? null : quote;
  const own = sentenceAt(letter, quote);
  const distance = ({ start }: Token): number => Math.abs(start - quote.start);
  const names = namesAmong(
    field,
    letter.tokens.filter(({ sentence }) => sentence === own),
  );
  return names.toSorted((a, b) => b.rank - a.rank || distance(a.token) - distance(b.token))[0]?.token ?? quote;
}
