// Tokenizers in the forms in which models were published over the years give the ids of the form of today.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { loadFolderTokenizer, tokenizerFromJson } from '../../../../src-enclave/ml/model/tokenizer/load.ts';
import { goldenJson } from '../../../support/golden.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const casesSchema = z.object({
  cases: z.array(z.object({ text: z.string(), ids: z.array(z.number()), ids_special: z.array(z.number()).optional() })),
});
const modelSchema = z.looseObject({
  type: z.string(),
  vocab: z.union([z.record(z.string(), z.number()), z.array(z.unknown())]),
  merges: z.array(z.union([z.string(), z.array(z.string())])).optional(),
});
const fileSchema = z.looseObject({ model: modelSchema });

const casesOf = (name: string) => casesSchema.parse(goldenJson('tokenizers', `${name}.cases.json`)).cases;
const fileOf = (name: string) => fileSchema.parse(goldenJson('tokenizers', `${name}.tokenizer.json`));

it.each(['minilm', 'smollm2', 'tiny_unigram', 'tiny_sentencepiece_bpe_style'])(
  'a tokenizer.json without the type of its model, as before 2020 (%s)',
  (name) => {
    const { model, ...rest } = fileOf(name);
    const { type: _, ...untyped } = model;
    const tokenizer = tokenizerFromJson({ ...rest, model: untyped }, 'tokenizer.json', 1 << 20);
    for (const { text, ids } of casesOf(name))
      expect(tokenizer.encode(text, { addSpecialTokens: false }).ids, text).toEqual(ids);
  },
);

describe('a folder without tokenizer.json', () => {
  it('that has vocab.txt is read as BERT reads it', () => {
    const folder = temporaryFolder();
    const { model } = fileOf('minilm');
    const words = Object.entries(z.record(z.string(), z.number()).parse(model.vocab)).toSorted(([, a], [, b]) => a - b);
    writeFileSync(join(folder, 'vocab.txt'), words.map(([word]) => `${word}\n`).join(''));
    const tokenizer = loadFolderTokenizer(folder, 1 << 20);
    for (const { text, ids, ids_special: special = ids } of casesOf('minilm'))
      expect(tokenizer.encode(text, { addSpecialTokens: true }).ids, text).toEqual(special);

    // A cased model says so in its settings.
    writeFileSync(join(folder, 'tokenizer_config.json'), JSON.stringify({ do_lower_case: false }));
    const cased = loadFolderTokenizer(folder, 1 << 20);
    expect(cased.encode('Fever', { addSpecialTokens: false })).not.toEqual(
      tokenizer.encode('Fever', { addSpecialTokens: false }),
    );
  });

  it('that has vocab.json and merges.txt is read as GPT-2 reads it', () => {
    const folder = temporaryFolder();
    const { model } = fileOf('smollm2');
    const merges = (model.merges ?? []).map((merge) => (typeof merge === 'string' ? merge : merge.join(' ')));
    writeFileSync(join(folder, 'vocab.json'), JSON.stringify(model.vocab));
    writeFileSync(join(folder, 'merges.txt'), `#version: 0.2\n${merges.join('\n')}\n`);
    const tokenizer = loadFolderTokenizer(folder, 1 << 20);
    const plain = casesOf('smollm2').filter(({ text }) => !text.includes('<'));
    expect(plain.length).toBeGreaterThan(50);
    for (const { text, ids } of plain)
      expect(tokenizer.encode(text, { addSpecialTokens: false }).ids, text).toEqual(ids);
  });

  it('is refused with a clear error if the vocabulary is missing or damaged', () => {
    const folder = temporaryFolder();
    expect(() => loadFolderTokenizer(folder, 10)).toThrow(/no tokenizer/);
    writeFileSync(join(folder, 'vocab.txt'), 'a\nb\n');
    expect(() => loadFolderTokenizer(folder, 10)).toThrow(/lacks \[SEP\]/);
  });
});

it('reads the vocabulary of the built-in model to the ids of its tokenizer.json', () => {
  const embedded = join(import.meta.dirname, '../../../../assets/models/minilm-med');
  const { model } = fileSchema.parse(JSON.parse(readFileSync(join(embedded, 'tokenizer.json'), 'utf8')));
  const folder = temporaryFolder();
  const words = Object.entries(z.record(z.string(), z.number()).parse(model.vocab)).toSorted(([, a], [, b]) => a - b);
  writeFileSync(join(folder, 'vocab.txt'), words.map(([word]) => word).join('\r\n'));
  const text = 'Pat. klagt über Thoraxschmerz; 37,5 °C, CRP 12 mg/L.';
  const read = (from: string) =>
    loadFolderTokenizer(from, 16_384).encodePair(text, 'b', { maxTokens: 99, cut: 'longest-first' });
  expect(read(folder)).toEqual(read(embedded));
});
