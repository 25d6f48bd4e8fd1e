// Fills a form with the linear extractor, and has the assertion model check each value. A value is marked if its sentence asserts it in a
// way that is unusual for its field. Evaluation, studies, prediction and the app's suggestions all fill forms here.

import { expectDefined } from '../../../common/base/expect.ts';
import { throwIfCancelled } from '../../../common/base/failure.ts';
import type { JobControls } from '../../../common/base/parallel/in-parallel.ts';
import { sumBy } from '../../../common/base/sums.ts';
import type { WordHead } from '../../model/heads/word-head.ts';
import { isSameValue, reviewBelow } from '../../../common/schemas/tasks/fields/form.ts';
import type { Doubt, Field, FieldValue, Form } from '../../../common/schemas/tasks/fields/form.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import { assertions, type Assertion, type Judged } from '../assertion/assertion.ts';
import { judgeIn } from '../assertion/judge.ts';
import { candidatesOf } from './candidates.ts';
import { assertionsOfNames, isNo, isYesOrNo, mentionOf } from './context.ts';
import { linearExtractor, type Filled } from './extractor.ts';
import { layoutOf } from './layout.ts';
import { Letter } from './letter.ts';
import { tallyPlaces } from './rare-values.ts';
import { overlaps, sentenceAt } from './surroundings.ts';

const reasons: Readonly<Record<Assertion, Doubt>> = {
  affirmed: 'context',
  negated: 'negation',
  uncertain: 'uncertain',
  hypothetical: 'time',
  past: 'time',
  other: 'person',
  'other-negated': 'person',
};

/**
 * A value passes if its usual assertions have this probability. For a yes or a no, the assertion is the value itself. The model was trained
 * on little German and few free phrases, so it must be surer to mark those.
 */
const minUsual = { yesOrNo: 0.8, other: 0.5, littleTrained: 0.2 };

/** `isMisplaced` is true if the mention clearly does not belong in the field, so that another may replace it. */
type Objection = { readonly review: Doubt; readonly assertion: Assertion; readonly isMisplaced: boolean };

/** @param bits The usual assertions of this value (./usual-assertions.ts). They are 0 if too few people had it. */
function objectionTo(
  field: Field,
  value: FieldValue,
  { probabilities, language }: Judged,
  bits: number,
): Objection | null {
  if (language === 'foreign') return null;
  const usual = bits || 1 << assertions.indexOf(isNo(value) ? 'negated' : 'affirmed');
  const unusual = probabilities.map((probability, at) => ((usual >> at) & 1 ? 0 : probability));
  const needed =
    minUsual[language === 'german' || field.type === 'text' ? 'littleTrained' : isYesOrNo(value) ? 'yesOrNo' : 'other'];
  if (1 - sumBy(unusual, (one) => one) >= needed) return null;
  const highest = Math.max(...unusual);
  const assertion = expectDefined(assertions[unusual.indexOf(highest)], 'assertion');
  const review = assertion === 'affirmed' && isNo(value) ? 'negation' : reasons[assertion];
  const isClear = language === 'english' && bits > 0 && highest >= reviewBelow;
  return { review, assertion, isMisplaced: isClear && (review === 'person' || review === 'time') };
}

/** Returns a function that fills the form from a letter. An extractor that was fitted without assertions uses none. */
export function formFiller(
  form: Form,
  head: WordHead | null,
): (text: string, truth?: readonly FieldValue[]) => Promise<readonly Filled[]> {
  const extract = linearExtractor(form, head);
  const { usualAssertions: usual, readsStatements } = head ?? {};
  return async (text, truth) => {
    if (usual === undefined) return extract(new Letter(text), truth);
    const layout = layoutOf(text, readsStatements);
    const judge = judgeIn(layout);
    const letter = new Letter(text, { readsStatements, assertions: await assertionsOfNames(form, layout, judge) });
    const offered = form.fields.map((field) => candidatesOf(field, letter));

    const checked = async (first: Filled, at: number): Promise<Filled> => {
      const [field, candidates] = [expectDefined(form.fields[at], 'field'), expectDefined(offered[at], 'candidates')];
      const check = async ({ value, quote }: Filled): Promise<Objection | null> => {
        const mention = quote && mentionOf(field, letter, value, quote);
        if (value === null || mention === null) return null;
        const place =
          tallyPlaces(
            form,
            form.fields.map((_, own) => (own === at ? value : null)),
          )[at] ?? -1;
        return objectionTo(field, value, await judge(mention), usual[place] ?? 0);
      };
      if (first.review === 'range' || first.review === 'bound') return first;
      const [objection, { quote, loss }] = [await check(first), first];
      if (objection === null || quote === null) return first;
      const { review, assertion, isMisplaced } = objection;

      // The extractor chooses again without that mention. Any word of its sentence could stand in for a yes or a no.
      const isRejected = (other: TextRange): boolean =>
        isYesOrNo(first.value) ? sentenceAt(letter, other) === sentenceAt(letter, quote) : overlaps(other, quote);
      const all = candidates.all.filter((one) => one.quote === null || !isRejected(one.quote));
      const second = expectDefined(extract(letter, undefined, offered.with(at, { ...candidates, all }))[at], 'value');
      if ((await check(second)) !== null) return { ...first, review };
      const isQuoted = second.value !== null && second.quote !== null;
      if (isQuoted && review !== 'negation' && second.review === null && isSameValue(field, first.value, second.value))
        return { ...second, loss };
      // An earlier value is still the best suggestion unless its own sentence has a newer one.
      const isBeside = isQuoted && sentenceAt(letter, second.quote) === sentenceAt(letter, quote);
      const isBetter = assertion === 'past' ? isBeside : !isQuoted || second.confidence >= reviewBelow;
      if (!isMisplaced || !isBetter || field.type === 'text') return { ...first, review };
      return { ...second, quote: isQuoted ? second.quote : quote, review, loss };
    };
    return await Promise.all(extract(letter, truth, offered).map(checked));
  };
}

/** While the encoder's thread reads one letter, this thread finds the candidates of the next. */
const lettersAtOnce = 3;

/** Fills the form from each letter. A letter's true `values` give the losses. @throws Failure cancelled. */
export async function fillLinearForms(
  form: Form,
  head: WordHead | null,
  letters: readonly { readonly text: string; readonly values?: readonly FieldValue[] }[],
  { signal, onHeartbeat }: JobControls = {},
): Promise<readonly (readonly Filled[])[]> {
  const [fill, waiting] = [formFiller(form, head), letters.entries()];
  const forms: (readonly Filled[])[] = [];
  const work = async (): Promise<void> => {
    for (const [row, { text, values }] of waiting) {
      throwIfCancelled(signal);
      forms[row] = await fill(text, values);
      onHeartbeat?.();
    }
  };
  await Promise.all(Array.from({ length: lettersAtOnce }, work));
  return forms;
}
