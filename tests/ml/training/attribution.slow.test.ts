import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { openCheckpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import { ModelDefinition } from '../../../src-enclave/ml/model/model-definition.ts';
import { tokenizerFromJson } from '../../../src-enclave/ml/model/tokenizer/load.ts';
import { contrastOf, tokenAttributions } from '../../../src-enclave/ml/training/attribution/attribution.ts';
import { ModelSession } from '../../../src-enclave/ml/training/model-session.ts';
import { wordsIn } from '../../../src-enclave/ml/training/attribution/text-words.ts';
import { goldenJson } from '../../support/golden.ts';
import { makeExecutor } from '../../support/golden-models.ts';
import { encodeExamples } from '../../../src-enclave/ml/tasks/index.ts';
import { lora, meanHead, someParameters } from './tiny-models.ts';

const builtIn = join(import.meta.dirname, '../../../assets/models/minilm-med');

it('word attributions add up to the change in the prediction’s margin from a blanked text', async () => {
  const checkpoint = openCheckpoint(builtIn);
  const executor = makeExecutor('onnx', checkpoint);
  onTestFinished(async () => {
    await executor.dispose();
    checkpoint.close();
  });
  const definition = new ModelDefinition({ ...checkpoint.config }, lora, meanHead());
  const session = new ModelSession(definition, executor);
  const parameters = someParameters(definition);
  const tokenizer = checkpoint.tokenizer();
  const example = {
    row: 0,
    first: 'No fever since Monday, but dyspnoea at rest.',
    second: null,
    label: 0,
    answer: null,
  };
  const { texts } = encodeExamples([example], tokenizer, checkpoint.config, { task: 'classification', maxTokens: 64 });
  const text = expectDefined(texts[0], 'text');
  const mask = expectDefined(tokenizer.tokenId('[MASK]') ?? undefined, 'mask');
  const special = new Set(tokenizer.specialIds);
  const blank = { ...text, ids: Array.from(text.ids, (id) => (special.has(id) ? id : mask)) };
  const { logits } = await session.predict([text, blank], 2, parameters);
  const classes = logits.length / 2;
  const contrast = contrastOf(logits.subarray(0, classes));
  const lead = (row: number): number =>
    contrast.reduce((sum, weight, answer) => sum + weight * (logits[row * classes + answer] ?? 0), 0);
  const shares = expectDefined(
    (await tokenAttributions(session, tokenizer, text, contrast, parameters)) ?? undefined,
    'shares',
  );
  const total = shares.reduce((sum, share) => sum + share, 0);
  const moved = lead(0) - lead(1);
  expect(Math.abs(moved)).toBeGreaterThan(0.01);
  expect(Math.abs(total - moved)).toBeLessThan(0.05 * Math.max(Math.abs(moved), ...shares.map(Math.abs)));
  // Nothing was blanked there.
  expect(shares[0]).toBe(0);
});

it.each(['minilm', 'smollm2', 'tiny_sentencepiece_bpe_style', 'tiny_llama3_style'])(
  'finds the words of a text as written: %s',
  (name) => {
    const tokenizer = tokenizerFromJson(goldenJson('tokenizers', `${name}.tokenizer.json`), name, 1 << 20);
    const written = 'Heart failure  since 2019, no oedema';
    const { ids } = tokenizer.encode(written, { addSpecialTokens: true });
    const words = wordsIn([written], ids, tokenizer).flat();
    expect(words.map(({ text }) => text)).toEqual(['Heart', 'failure', 'since', '2019,', 'no', 'oedema']);
    expect(words.slice(1).map(({ from }) => from)).toEqual(words.slice(0, -1).map(({ to }) => to));
  },
);

it('finds the words of both texts of a pair, also if one was truncated', () => {
  const checkpoint = openCheckpoint(builtIn);
  onTestFinished(() => checkpoint.close());
  const tokenizer = checkpoint.tokenizer();
  const texts = ['Is it safe?', 'Aspirin with warfarin raises the risk of bleeding'] as const;
  const { ids } = tokenizer.encodePair(...texts, { maxTokens: 12, cut: 'longest-first' });
  const [first = [], second = []] = wordsIn(texts, ids, tokenizer);
  expect(first.map(({ text }) => text)).toEqual(['Is', 'it', 'safe?']);
  expect(second[0]?.text).toBe('Aspirin');
  expect(second.at(-1)?.to).toBe(ids.length - 1);
});
