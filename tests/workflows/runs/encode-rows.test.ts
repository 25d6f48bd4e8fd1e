// Rows of a file as tokens, whether their texts are held or read again.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { loadDataset, type DatasetOptions, type TaskDataset } from '../../../src-enclave/data/rows/task-data.ts';
import { parseModelConfig } from '../../../src-enclave/ml/model/parse-config.ts';
import { tokenizerFromJson } from '../../../src-enclave/ml/model/tokenizer/load.ts';
import { encodeRows } from '../../../src-enclave/workflows/runs/encode-rows.ts';
import { goldenJson } from '../../support/golden.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const { vocab_size: vocabSize } = z
  .object({ vocab_size: z.int() })
  .parse(goldenJson('tokenizers', 'minilm.cases.json'));
const tokenizer = tokenizerFromJson(goldenJson('tokenizers', 'minilm.tokenizer.json'), 'tokenizer.json', vocabSize);
const config = parseModelConfig(goldenJson('models', 'bert', 'config.json'), 'config.json');

const rows = Array.from({ length: 300 }, (_, row) => {
  const text = row % 50 === 7 ? '' : `Seen by Dr Weber for the ${row}th time with ${'pain '.repeat(row % 30)}`;
  return `"${text}","and ${row} more",${row % 3 === 0 ? 'lung' : 'knee'}`;
});

async function load(more: Partial<DatasetOptions> = {}): Promise<TaskDataset> {
  const path = join(temporaryFolder(), 'letters.csv');
  writeFileSync(path, ['text,more,ward', ...rows].join('\n'));
  const columns = { task: 'pair', text: 'text', pair: 'more', label: 'ward', split: '80/10/10', seed: 3 } as const;
  return await loadDataset({ path, ...columns, ...more });
}

const plain = async (dataset: TaskDataset): Promise<unknown> => {
  const encoded = await encodeRows(dataset, tokenizer, config, { maxTokens: 16 });
  return Object.values(encoded).map(({ texts, truncated }) => ({
    truncated,
    texts: texts.map(({ ids, typeIds, target }) => [[...ids], [...typeIds], target]),
  }));
};

describe('encodeRows', () => {
  it.each([null, 'words'] as const)(
    'gives the same tokens when texts are read again from the file; redaction: %s',
    async (masks) => {
      const held = await load({ masks });
      const few = await load({ masks, maxCharacters: 2000 });
      expect(held.readAgain).toBeUndefined();
      expect(few.examples.train.every(({ first, second }) => first === '' && second === '')).toBe(true);
      expect({ ...few, examples: null, readAgain: null }).toEqual({ ...held, examples: null, readAgain: null });
      expect(await plain(few)).toEqual(await plain(held));
    },
  );

  it('reports its progress, and can be cancelled between two chunks', async () => {
    const dataset = await load({ maxCharacters: 0 });
    const controller = new AbortController();
    const said: string[] = [];
    const onReading = (...[what]: readonly [string, ...unknown[]]): void => {
      said.push(what);
      controller.abort();
    };
    const encoding = encodeRows(
      dataset,
      tokenizer,
      config,
      { maxTokens: 16 },
      { signal: controller.signal, onReading },
    );
    await expect(encoding).rejects.toMatchObject({ code: 'cancelled' });
    expect(said[0]).toBe('encoding');
  });
});
