// A reference summary gets the wrong tokens that would make it false, and other responses get none.

import { describe, expect, it } from 'vitest';
import { currentTuningPolicy } from '../../../src-enclave/common/options/tuning-policy.ts';
import { tokenizerFromJson } from '../../../src-enclave/ml/model/tokenizer/load.ts';
import { generation } from '../../../src-enclave/ml/tasks/generation/index.ts';
import { openGolden } from '../../support/golden-models.ts';
import { goldenJson } from '../../support/golden.ts';

const config = { ...openGolden('llama_tied').config, maxPositions: 2048 };
const dialogue = [
  'Doctor: How is the pain in the left knee? Patient: It has lasted twelve days, and I take 50 mg of diclofenac.',
  'Doctor: Any fever? Patient: No fever. My mother has gout. I am a teacher.',
].join('\n');

function encode(name: string, answer: string, first = dialogue, tuningPolicy: 5 | 6 = currentTuningPolicy) {
  const json = goldenJson('tokenizers', `${name}.tokenizer.json`);
  const tokenizer = tokenizerFromJson(json, name, 50_000, { template: null, bosToken: '', eosToken: '' });
  const example = { row: 0, first, second: null, label: null, answer };
  const options = { task: 'generation', maxTokens: 1024, whole: true, tuningPolicy } as const;
  const { ids, target } = generation.encode(example, tokenizer, config, options);
  if (target.kind !== 'completion') throw new TypeError('expected a completion');
  return { ids, target, tokenizer };
}

/** Returns each corrupted response, up to its wrong token. */
function corrupted(...given: Parameters<typeof encode>): readonly string[] {
  const { ids, target, tokenizer } = encode(...given);
  return (target.corruptions ?? []).flatMap(([position, ...wrong]) =>
    wrong.map((id) => tokenizer.decode([...ids.slice(target.start, position), id]).trimStart()),
  );
}

describe('a summary', () => {
  it.each([
    ['a number that the input spells out', 'The pain has lasted 12 days.', 'The pain has lasted 13'],
    ['a dose', 'Patient takes 50 mg of diclofenac.', 'Patient takes 2'],
    ['a unit of time', 'The pain has lasted twelve days.', 'The pain has lasted twelve weeks'],
    ['a side', 'Left knee pain, no fever.', 'Right'],
    ['a relative', 'The mother has gout.', 'The father'],
    ['a removed denial', 'The patient has no fever.', 'The patient has fever'],
    ['an added denial', 'The mother has gout.', 'The mother has no'],
    ['a reversed verb', 'Patient denies fever.', 'Patient reports'],
    ['an invented age', 'Patient is a teacher.', 'Patient is a '],
  ])('is corrupted by %s', (_, summary, beginning) => {
    expect(corrupted('smollm2', summary)).toContain(beginning);
  });

  it.each([
    ['a number that the input lacks', 'The pain has lasted 14 days.', dialogue, /\d$/],
    ['an age that the input may state', 'Patient is a teacher.', `${dialogue} I am forty years old.`, /a $/],
    ['a denial that only rewords another', 'Left knee pain is without fever.', dialogue, / not?$/],
    ['the start of an ordinary sentence', 'Left knee pain. She has gout. The mother has gout.', dialogue, /\. \w+$/],
  ])('is not corrupted by %s', (_, summary, input, ending) => {
    const all = corrupted('smollm2', summary, input);
    expect(all.length).toBeGreaterThan(0);
    expect(all.filter((one) => ending.test(one))).toEqual([]);
  });

  it.each(['smollm2', 'tiny_llama3_style', 'tiny_qwen_style', 'tiny_sentencepiece_bpe_style'])(
    'departs from the reference with each wrong token of %s',
    (name) => {
      const summary = 'The pain in the left knee has lasted 12 days. No fever. The mother has gout.';
      const all = corrupted(name, summary);
      const { ids, target } = encode(name, summary);
      expect(target.corruptions?.filter(([position, ...wrong]) => wrong.includes(ids[position] ?? -1))).toEqual([]);
      expect(all.filter((one) => /^The pain in the r\w*$/.test(one))).toHaveLength(1);
      expect(all.filter((one) => /lasted \d\d?$/.test(one)).length).toBeGreaterThanOrEqual(9);
    },
  );
});

it.each([
  ['a label', 'No fever.', dialogue],
  ['JSON', '{"pain": "in the left knee", "mother": "has gout", "fever": "No fever"}', dialogue],
  ['an answer from general knowledge', 'Urate crystals cause no harm without inflammation', dialogue],
  [
    'a response that is longer than its prompt',
    'The mother has gout, and the mother has no fever. '.repeat(3),
    'The mother has gout.',
  ],
])('leaves %s alone', (_, answer, input) => {
  expect(corrupted('smollm2', answer, input)).toEqual([]);
});

it('corrupts nothing in a run or study that release 0.5.0 began', () => {
  expect(corrupted('smollm2', 'The mother has gout.', dialogue, 5)).toEqual([]);
});
