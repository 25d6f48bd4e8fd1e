// Measures the assertion model, and the list of negations, on labelled sentences (assets/models/assertion/README.md).
// Usage: node tests/bench/assertions.ts [--weights FILE] [--negex FILE] [--errors]
// --negex takes rsAnnotations-1-120-random.txt of the NegEx test kit, and measures only negation, on every third row.

import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { isDenial } from '../../src-enclave/ml/training/assertion/assertion.ts';
import { openAssertionModel } from '../../src-enclave/ml/training/assertion/judge.ts';
import { hasDenialSign, sentenceAround } from '../../src-enclave/ml/training/assertion/sentence.ts';
import { isNegated } from '../../src-enclave/ml/training/fields/candidates.ts';
import { Letter } from '../../src-enclave/ml/training/fields/letter.ts';
import { tokenAt } from '../../src-enclave/ml/training/fields/surroundings.ts';
import { assertedSentences } from '../support/asserted-sentences.ts';

const { values } = parseArgs({
  options: { weights: { type: 'string' }, negex: { type: 'string' }, errors: { type: 'boolean' } },
});

/** The kit writes a condition in capitals within its sentence. Rows in which it cannot be found are left out. */
const testKit = (file: string) =>
  readFileSync(file, 'utf8')
    .split('\n')
    .flatMap((line, row) => {
      const [, condition = '', text = '', status = ''] = line.replaceAll(/ +/g, ' ').split('\t');
      const start = text.indexOf(condition.toUpperCase());
      const mention = { start, end: start + condition.length };
      return row % 3 === 1 && condition && start >= 0 ? { wanted: status.toLowerCase(), text, mention } : [];
    });

const { model, parameters } = openAssertionModel(values.weights);
const sentences = values.negex === undefined ? assertedSentences() : testKit(values.negex);
const right = { model: 0, guarded: 0, list: 0 };
for (const { wanted, text, mention } of sentences) {
  const sentence = sentenceAround(text, mention);
  const { assertion } = await model.judge(sentence, parameters);
  const letter = new Letter(text);
  const listed = isNegated(letter.tokens, tokenAt(letter, mention.start)) ? 'negated' : 'affirmed';
  const isRight = (given: typeof assertion): boolean =>
    values.negex === undefined ? given === wanted : isDenial(given) === (wanted === 'negated');
  right.model += Number(isRight(assertion));
  right.guarded += Number(isRight(isDenial(assertion) && !hasDenialSign(sentence) ? listed : assertion));
  right.list += Number(isRight(listed));
  if (values.errors && !isRight(assertion))
    process.stdout.write(`${wanted}, not ${assertion}: "${text.slice(mention.start, mention.end)}" in ${text}\n`);
}
process.stdout.write(
  `Of ${sentences.length} sentences, the model has ${right.model} right (${right.guarded} if a denial needs a sign), and the list ${right.list}.\n`,
);
await model.close();
