// A dropout mask from random bytes, cut down to the threshold and the number below it and scaled from there to 0 and the scale: the
// runtime does it on all its threads.

import { dropoutScale, dropoutThreshold } from '../dropout.ts';
import type { NodeWriter } from './node-writer.ts';

export function addDropoutMask({ add, byte, float }: NodeWriter, rate: number, draws: string, output: string): void {
  const threshold = dropoutThreshold(rate);
  const kept = Math.max(1, threshold);
  const [none, scale] = [byte(kept - 1), float(dropoutScale(threshold))];
  add('Clip', [draws, threshold === 0 ? byte(kept) : none, byte(kept)], [`${output}_kept`]);
  add('DequantizeLinear', [`${output}_kept`, scale, none], [output]);
}
