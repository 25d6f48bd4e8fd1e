// Packs the frames of synchronous training into a single array, which Flower carries as opaque floats. Each frame is preceded by its length
// as a 32-bit integer, and padded to a multiple of four bytes.

import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { roundUp } from '../../common/base/round-up.ts';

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

/** Splits packed bytes into frames. A frame whose declared length exceeds the data is cut short, and its reader then rejects it. */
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

/** Returns the frames in a message's arrays, or null if the message comes from another kind of app and has no array of frames. */
export function framesOf(arrays: NamedTensors | null): Uint8Array[] | null {
  const values = arrays?.get(arrayName)?.values;
  return values ? unpackFrames(new Uint8Array(values.buffer, values.byteOffset, values.byteLength)) : null;
}
