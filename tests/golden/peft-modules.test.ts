// A PEFT adapter that trained whole modules of the base beside its classifier (`modules_to_save`): they take the place of the base's own.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { joinParameters, sharedFloats } from '../../src-enclave/ml/engine/parameter-layout.ts';
import { loadAdapter, saveAdapter } from '../../src-enclave/ml/model/adapters/adapter-files.ts';
import { withChangedTensors } from '../../src-enclave/ml/model/weights/changed-store.ts';
import { readSafetensorsFile } from '../../src-enclave/ml/model/weights/safetensors-file.ts';
import { goldenPath } from '../support/golden.ts';
import {
  defaultPositions,
  floats,
  goldenIo,
  goldenTexts,
  largestDifference,
  makeExecutor,
  openGolden,
  runOnce,
} from '../support/golden-models.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const folder = goldenPath('peft', 'roberta', 'seqcls_modules');

it.runIf(existsSync(folder))('gives PEFT’s logits, and is saved with those modules', async () => {
  const checkpoint = openGolden('roberta');
  const loaded = loadAdapter(folder, checkpoint.config, checkpoint.weights);
  const { definition, parameters, changed } = loaded;
  expect([...changed.keys()].toSorted()).toEqual(
    ['LayerNorm.bias', 'LayerNorm.weight', 'dense.bias', 'dense.weight'].map(
      (name) => `roberta.encoder.layer.1.output.${name}`,
    ),
  );
  const texts = goldenTexts(goldenIo('roberta'));
  const executor = makeExecutor('onnx', { ...checkpoint, weights: withChangedTensors(checkpoint.weights, changed) });
  const flat = sharedFloats(definition.layout.length);
  joinParameters(definition.layout, parameters, flat);
  const { ids, mask, typeIds } = texts;
  const inputs = { ids, mask, typeIds, positions: defaultPositions(texts) };
  const { outputs } = await runOnce(executor, definition.inspection(texts), inputs, flat);
  await executor.dispose();
  const expected = floats(readSafetensorsFile(join(folder, 'out.safetensors')), 'logits');
  expect(largestDifference(outputs.get('logits'), expected)).toBeLessThan(1e-4);

  const target = temporaryFolder();
  await saveAdapter(target, { ...loaded, prefixTable: null, baseModel: 'models/roberta' });
  const file = 'adapter_model.safetensors';
  expect(readFileSync(join(target, file)).equals(readFileSync(join(folder, file)))).toBe(true);
});
