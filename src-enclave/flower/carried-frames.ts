// Frames of a study in steps as Flower carries them: in one array, which to Flower is floats without meaning. Each frame has its length
// before it as a 32-bit integer, and is filled up to whole words.

import type { NamedTensors } from '../base/named-tensors.ts';
import { roundUp } from '../base/round-up.ts';

const arrayName = 'frames';
const word = 4;

export function packFrames(frames: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const packed = new Uint8Array(frames.reduce((sum, { length }) => sum + word + roundUp(length, word), 0));
  let offset = 0;
  for (const frame of frames) {
    new DataView(packed.buffer).setUint32(offset, frame.length, true);
    packed.set(frame, offset + word);
    offset += word + roundUp(frame.length, word);
  }
  return packed;
}

/** A frame that claims more than there is ends with the bytes, and is refused by whoever reads it. */
export function unpackFrames(packed: Uint8Array): Uint8Array[] {
  const view = new DataView(packed.buffer, packed.byteOffset, packed.byteLength);
  const frames: Uint8Array[] = [];
  for (let offset = 0; offset + word < packed.length;) {
    const length = view.getUint32(offset, true);
    if (length === 0) break;
    frames.push(packed.subarray(offset + word, offset + word + length));
    offset += word + roundUp(length, word);
  }
  return frames;
}

export function arraysOf(frames: readonly Uint8Array[]): NamedTensors {
  const values = new Float32Array(packFrames(frames).buffer);
  return new Map([[arrayName, { shape: [values.length], values }]]);
}

/** Null for a message of another app's kind. */
export function framesOf(arrays: NamedTensors | null): Uint8Array[] | null {
  const values = arrays?.get(arrayName)?.values;
  return values ? unpackFrames(new Uint8Array(values.buffer, values.byteOffset, values.byteLength)) : null;
}
