// The server of a split study refuses to start if the layers after the cut do not fit into its memory.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { elementCount } from '../../../src-enclave/common/base/named-tensors.ts';
import { studyFiles } from '../../../src-enclave/common/schemas/study/study.ts';
import { floatTensor, readSafetensorsFile } from '../../../src-enclave/ml/model/weights/safetensors-file.ts';
import { programBytes } from '../../../src-enclave/ml/training/batching/step-memory.ts';
import { makeStudyOnDisk, smallRecipe } from '../../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

function tensorBytes(path: string): number {
  const file = readSafetensorsFile(path);
  return [...file.tensors.keys()].reduce((sum, name) => sum + 4 * elementCount(floatTensor(file, name).shape), 0);
}

it('needs memory for training the layers after the cut, but not for the hospitals’ layers', async () => {
  const folder = temporaryFolder();
  const split = { cut: 1, format: 'fp32', noise: 0 } as const;
  const { terms, study } = await makeStudyOnDisk(folder, { recipe: { ...smallRecipe, split } });
  const module = new URL('../../../src-enclave/workflows/runs/split/server-layers-training.ts', import.meta.url);
  const computer = { storeRoot: join(folder, 'store'), threads: 1, folder: temporaryFolder() };
  // A process reads its memory limit only once.
  const openWith = (limitBytes: number): string => {
    const program = `
      process.constrainedMemory = () => ${limitBytes};
      const { openServerLayers } = await import(${JSON.stringify(module)});
      await openServerLayers(${JSON.stringify(terms)}, ${JSON.stringify(computer)}).then(
        (layers) => layers.close().then(() => console.log('opened')),
        (error) => console.log(error.code, error.message),
      );`;
    return execFileSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8' }).trim();
  };
  // The tiny model has two layers, and training keeps seven copies of the adapter.
  const weights = tensorBytes(join(folder, 'tiny/model.safetensors')) / 2;
  const needed = Math.round(programBytes + weights + 7 * tensorBytes(join(study, studyFiles.initialAdapter)));

  expect(openWith(needed + 1000)).toBe('opened');
  const refusal = openWith(needed - 1000);
  expect(refusal).toMatch(/^option-invalid The layers after the cut need at least .* but this server has /);
  // The server's operator has neither of these flags, and only the office can change the terms.
  expect(refusal).not.toMatch(/--weights|--arithmetic/);
  expect(refusal).toContain('a smaller model in new terms from the study office');
});
