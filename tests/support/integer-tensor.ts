// Integers of reference files.

import type { SafetensorsFile } from '../../src-enclave/ml/model/weights/safetensors-file.ts';

/** An I64 or I32 tensor as int32. @throws TypeError when it is not there or a value does not fit. */
export function integerTensor(
  file: SafetensorsFile,
  name: string,
): { readonly shape: readonly number[]; readonly values: Int32Array } {
  const tensor = file.tensors.get(name);
  if (tensor?.dtype === 'I32') return { shape: tensor.shape, values: tensor.values };
  if (tensor?.dtype === 'I64' && tensor.values.every((value) => BigInt.asIntN(32, value) === value))
    return { shape: tensor.shape, values: Int32Array.from(tensor.values, Number) };
  throw new TypeError(`${file.name} has no integer tensor ${name}`);
}
