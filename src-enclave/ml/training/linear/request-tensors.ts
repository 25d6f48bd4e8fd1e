// Reads the tensors of a request for a sum, which a site must not trust.

import { Failure } from '../../../common/base/failure.ts';
import type { NamedTensor, NamedTensors } from '../../../common/base/named-tensors.ts';

export const malformed = (): Failure =>
  new Failure(
    'message-invalid',
    'The server requested statistics that do not match this study. Nothing was sent in response.',
  );

export function tensorIn(tensors: NamedTensors, name: string, length?: number): NamedTensor {
  const tensor = tensors.get(name);
  if (tensor === undefined || tensor.values.length !== (length ?? tensor.values.length)) throw malformed();
  return tensor;
}
