// Provides a built-in sample as if the user had chosen it.

import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { assetPath } from '../../src-enclave/common/base/assets.ts';
import { writeFileAtomically } from '../../src-enclave/common/base/atomic-file.ts';
import { dataFolders } from '../../src-enclave/common/base/data-root.ts';
import { samples, type SampleName } from '../../src-enclave/common/schemas/datasets/samples.ts';

/** Returns the path of a copy for the run to own, so that it can resume after the installation has moved or been updated. */
export async function copySample(name: SampleName | 'forms', dataRoot: string): Promise<string> {
  const file = name === 'forms' ? 'sample-heart-letters.csv' : samples[name].file;
  const folder = join(dataFolders(dataRoot).downloads, 'samples');
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await writeFileAtomically(join(folder, file), await readFile(assetPath('samples', file)));
  return join(folder, file);
}
