// A model folder of any family with random weights: every tensor that its configuration asks for.

import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { NamedTensor } from '../../src-enclave/common/base/named-tensors.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { expectedTensors } from '../../src-enclave/ml/model/family-tensors.ts';
import { parseModelConfig } from '../../src-enclave/ml/model/parse-config.ts';
import { writeSafetensorsFile } from '../../src-enclave/ml/model/weights/safetensors-file.ts';

/** @param config As in config.json, of a family whose linears are stored [out, in]. */
export async function writeRandomModel(
  folder: string,
  config: Readonly<Record<string, unknown>>,
  tokenizer: unknown,
): Promise<void> {
  await mkdir(folder, { recursive: true });
  const tensors = expectedTensors(parseModelConfig(config, 'config.json')).map(
    ({ name, shape }): [string, NamedTensor] => {
      const random = createRandom(5, name);
      const isNorm = /norm\.weight$/i.test(name);
      const values = new Float32Array(shape.reduce((product, size) => product * size, 1));
      return [name, { shape, values: values.map(() => (isNorm ? 1 : 0.1 * random.normal())) }];
    },
  );
  await writeSafetensorsFile(join(folder, 'model.safetensors'), new Map(tensors), { format: 'pt' });
  await writeFile(join(folder, 'config.json'), JSON.stringify(config));
  await writeFile(join(folder, 'tokenizer.json'), JSON.stringify(tokenizer));
}
