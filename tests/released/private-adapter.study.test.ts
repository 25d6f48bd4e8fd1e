// Release 6ebedaf trained LoRA under --epsilon, so scripts hand the folder to PEFT. tests/ml/model/python-in-docs.test.ts loads it there.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { adapterHash } from '../../src-enclave/federation/shared/adapter-hash.ts';
import { openAdapter } from '../../src-enclave/workflows/runs/open-adapter.ts';
import { floatTensors, readSafetensorsFile } from '../../src-enclave/ml/model/weights/safetensors-file.ts';
import { storedAdapterHash } from '../../src-enclave/workflows/runs/provenance/read-lineage.ts';
import { cliHere } from '../support/cli-here.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';

async function train(...moreRows: string[]) {
  const folder = temporaryFolder();
  const rows = Array.from({ length: 40 }, (_, at) => `N-${at},Day ${at}: ${at % 2 ? 'she fell,yes' : 'she slept,no'}`);
  writeFileSync(join(folder, 'notes.csv'), ['patient,note,fell', ...rows, ...moreRows].join('\n'));
  const model = await writeTinyModel(join(folder, 'tiny'));
  const data = '--data notes.csv --task classification --text note --label fell --person patient';
  const words = `train ${data} --epsilon 8 --epochs 1 --max-tokens 16 --threads 1 --arithmetic float32 --out run`;
  const { exitCode, lines } = await cliHere([...words.split(' '), '--model', model], folder, join(folder, 'home'));
  return { exitCode, last: lines.at(-1), adapter: join(folder, 'run/adapter'), storeRoot: folder };
}

it('train --epsilon writes a LoRA folder in which only the head depends on the data', async () => {
  const { exitCode, adapter, storeRoot } = await train();
  expect(exitCode).toBe(0);
  expect(readdirSync(adapter).toSorted()).toEqual([
    'adapter_config.json',
    'adapter_model.safetensors',
    'cloister.json',
  ]);
  const module = 'encoder.layer.0.attention.self.query';
  expect(JSON.parse(readFileSync(join(adapter, 'adapter_config.json'), 'utf8'))).toMatchObject({
    peft_type: 'LORA',
    r: 1,
    target_modules: [module],
  });
  const tensors = floatTensors(readSafetensorsFile(join(adapter, 'adapter_model.safetensors')));
  expect(Object.fromEntries([...tensors].map(([name, { values }]) => [name, values.some(Boolean)]))).toEqual({
    'base_model.model.classifier.weight': true,
    'base_model.model.classifier.bias': true,
    [`base_model.model.${module}.lora_A.weight`]: false,
    [`base_model.model.${module}.lora_B.weight`]: false,
  });

  // Cloister still reads a head, and withdrawals find it by the hash that a run with --from records.
  const { definition, parameters, checkpoint } = await openAdapter({
    adapter,
    model: null,
    weights: 'stored',
    storeRoot,
  });
  checkpoint.close();
  expect(definition.adapterConfig).toEqual({ kind: 'head' });
  expect(storedAdapterHash(adapter)).toBe(adapterHash(parameters));
});

it('train --epsilon asks for --labels if a label could reveal a few people', async () => {
  const { exitCode, last, adapter } = await train('N-900,Unclear.,unsure', 'N-901,Nobody saw it.,unsure');
  expect(exitCode).toBe(2);
  expect(last).toContain('--labels');
  expect(existsSync(adapter)).toBe(false);
});
