import { join } from 'node:path';
import { fasterIntegers } from '../../src-enclave/ml/engine/choose-arithmetic.ts';

/** For data folders whose results are compared: each would find out for itself whether integers are faster. */
export async function inFloat32(home: string): Promise<void> {
  await fasterIntegers(join(home, 'models'), async () => await Promise.resolve({}));
}
