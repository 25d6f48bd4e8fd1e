import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { resolveRunOptions, trainSchema } from '../../../src-enclave/common/options/run-options.ts';
import { openAdapter } from '../../../src-enclave/workflows/runs/open-adapter.ts';
import { train } from '../../../src-enclave/workflows/runs/train.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

it('an adapter that does not say which model it belongs to is never tried on another one', async () => {
  const adapter = temporaryFolder();
  writeFileSync(join(adapter, 'adapter_config.json'), JSON.stringify({ base_model_name_or_path: null }));
  const asked = { adapter, model: null, weights: 'stored', storeRoot: adapter } as const;
  await expect(openAdapter(asked)).rejects.toMatchObject({
    code: 'adapter-invalid',
    message: expect.stringContaining('--model'),
  });
});

it('a head-only adapter finds its base model', async () => {
  const storeRoot = temporaryFolder();
  const [data, out] = [join(storeRoot, 'notes.csv'), join(storeRoot, 'run')];
  writeFileSync(data, ['text,label', ...Array.from({ length: 40 }, (_, row) => `case ${row},${row % 2}`)].join('\n'));
  const model = await writeTinyModel(join(storeRoot, 'tiny'));
  const chosen = trainSchema.parse({
    data,
    out,
    model,
    task: 'classification',
    text: 'text',
    label: 'label',
    adapter: 'head',
  });
  const options = resolveRunOptions('train', chosen, { cores: 1, storeRoot, given: ['adapter'] });
  for await (const _ of train(options, new AbortController().signal));
  const { checkpoint, sidecar } = await openAdapter({ adapter: out, model: null, weights: 'stored', storeRoot });
  expect(sidecar).toMatchObject({ adapter: 'head', baseModel: model, baseModelSha256: checkpoint.sha256() });
  checkpoint.close();
});
