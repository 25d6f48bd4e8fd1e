// Reads the tensors of a request for a sum, which a site must not trust.

import type { Failure } from '../../../common/base/failure.ts';
import type { NamedTensor, NamedTensors } from '../../../common/base/named-tensors.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';

export const malformed = (): Failure => failureFor('message-invalid', 'statisticsRequestDiffers');

export function tensorIn(tensors: NamedTensors, name: string, length?: number): NamedTensor {
  const tensor = tensors.get(name);
  if (tensor === undefined || tensor.values.length !== (length ?? tensor.values.length)) throw malformed();
  return tensor;
}
