// Emits ONNX nodes that turn random bytes into a dropout mask, so that the runtime can do this on all its threads. Each byte is clipped to
// [threshold − 1, threshold] and then dequantised to 0 or the dropout scale.

import { dropoutScale, dropoutThreshold } from '../dropout.ts';
import type { NodeWriter } from './node-writer.ts';

export function addDropoutMask(
  { add, byte, float, provider }: NodeWriter,
  rate: number,
  draws: string,
  output: string,
): void {
  const threshold = dropoutThreshold(rate);
  const kept = Math.max(1, threshold);
  const [none, scale] = [byte(kept - 1), float(dropoutScale(threshold))];
  if (provider === 'webgpu') {
    // WebGPU cannot clip bytes, so the two operators change places.
    add('DequantizeLinear', [draws, scale, none], [`${output}_steps`]);
    return add('Clip', [`${output}_steps`, threshold === 0 ? scale : float(0), scale], [output]);
  }
  add('Clip', [draws, threshold === 0 ? byte(kept) : none, byte(kept)], [`${output}_kept`]);
  add('DequantizeLinear', [`${output}_kept`, scale, none], [output]);
}
