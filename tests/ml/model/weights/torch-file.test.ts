// Checkpoints as torch.save writes them (tests/bench/golden_families.py made them).

import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { Failure } from '../../../../src-enclave/common/base/failure.ts';
import { createRandom } from '../../../../src-enclave/common/base/random.ts';
import { openCheckpoint } from '../../../../src-enclave/ml/model/checkpoint.ts';
import { openModelCatalogue } from '../../../../src-enclave/ml/model/store/model-catalogue.ts';
import { openSafetensors } from '../../../../src-enclave/ml/model/weights/safetensors.ts';
import type { WeightStore } from '../../../../src-enclave/ml/model/weights/weight-store.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const fixture = (...parts: readonly string[]): string =>
  join(import.meta.dirname, '../../../fixtures/golden', ...parts);

function contentOf(store: WeightStore) {
  try {
    const tensors = [...store.tensors.values()];
    return Object.fromEntries(tensors.map(({ name, shape }) => [name, { shape, values: store.read(name) }]));
  } finally {
    store.close();
  }
}

describe.each(['zip.bin', 'legacy.bin', 'protocol4.bin'])('%s', (name) => {
  it('gives every float tensor, also those that are transposed, shared or part of another', () => {
    const expected = contentOf(openSafetensors(fixture('torch', 'expected.safetensors')));
    expect(contentOf(openSafetensors(fixture('torch', name)))).toEqual(expected);
  });

  it('is refused when truncated, and never throws an unexpected error for a corrupted byte', () => {
    const [whole, path] = [readFileSync(fixture('torch', name)), join(temporaryFolder(), name)];
    const outcomeOf = (bytes: Buffer): unknown => {
      writeFileSync(path, bytes);
      try {
        return contentOf(openSafetensors(path)) && 'read';
      } catch (error) {
        return error instanceof Failure ? 'refused' : error;
      }
    };
    for (const length of [0, 3, 40, 700, whole.length - 5])
      expect(outcomeOf(whole.subarray(0, length))).toBe('refused');
    const random = createRandom(3, name);
    const below = (count: number): number => Math.floor(random.uniform() * count);
    const outcomes = Array.from({ length: 60 }, () =>
      outcomeOf(Buffer.from(whole.with(below(whole.length), below(256)))),
    );
    expect(new Set(outcomes)).toEqual(new Set(['read', 'refused']));
  });
});

it('a pickle that names a class is refused with that name', () => {
  expect(() => openSafetensors(fixture('torch', 'module.bin'))).toThrow(
    expect.objectContaining({
      code: 'model-pickled',
      message: expect.stringContaining('torch.nn.modules.linear.Linear'),
    }),
  );
});

it.each(['whole', 'in shards'])('a BERT with pytorch_model.bin and vocab.txt alone is added, %s', async (form) => {
  const folder = temporaryFolder();
  const file = form === 'whole' ? 'pytorch_model.bin' : 'pytorch_model-00001-of-00001.bin';
  copyFileSync(fixture('torch', 'bert.bin'), join(folder, file));
  if (form !== 'whole')
    writeFileSync(join(folder, 'pytorch_model.bin.index.json'), JSON.stringify({ weight_map: { any: file } }));
  copyFileSync(fixture('models', 'bert', 'config.json'), join(folder, 'config.json'));
  writeFileSync(join(folder, 'vocab.txt'), '[PAD]\n[UNK]\n[CLS]\n[SEP]\n[MASK]\nfever\n');
  const added = await openModelCatalogue({ root: temporaryFolder(), embedded: {}, now: () => new Date() }).add(folder);
  const checkpoint = openCheckpoint(added.path);
  expect(added.sha256).toBe(checkpoint.sha256());
  expect(contentOf(checkpoint.weights)).toEqual(contentOf(openCheckpoint(fixture('models', 'bert')).weights));
});
