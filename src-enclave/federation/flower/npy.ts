// Reads and writes NumPy's .npy format (https://numpy.org/doc/stable/reference/generated/numpy.lib.format.html). Only float arrays are
// accepted, which rules out pickled objects that could run code.

import { elementCount, type NamedTensor } from '../../common/base/named-tensors.ts';
import { halfAt } from '../../common/base/half-floats.ts';

const magic = Buffer.from('\x93NUMPY', 'latin1');
const headerEnd = 64;

/** Writes a tensor in format version 1.0, as little-endian float32 in row-major order. */
export function writeNpy({ shape, values }: NamedTensor): Uint8Array {
  const sizes = shape.length === 1 ? `${shape[0]},` : shape.join(', ');
  const text = `{'descr': '<f4', 'fortran_order': False, 'shape': (${sizes}), }`;
  const length = Math.ceil((magic.length + 4 + text.length + 1) / headerEnd) * headerEnd;
  const header = Buffer.alloc(length, ' ');
  magic.copy(header);
  header.writeUInt16LE(1, 6);
  header.writeUInt16LE(length - 10, 8);
  header.write(text, 10, 'latin1');
  header.write('\n', length - 1, 'latin1');
  return new Uint8Array(Buffer.concat([header, Buffer.from(values.buffer, values.byteOffset, values.byteLength)]));
}

const headerPattern = /^\{'descr': '<f([248])', 'fortran_order': (True|False), 'shape': \(([\d, ]{0,200})\), \}\s*$/;

/** Reads an array as float32. @throws TypeError if the bytes are not a valid array of floats. */
export function readNpy(bytes: Uint8Array): NamedTensor {
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (file.length < 12 || !file.subarray(0, 6).equals(magic))
    throw new TypeError('an array is not in NumPy’s .npy format');
  const isFirst = file[6] === 1;
  const start = isFirst ? 10 : 12;
  const end = start + (isFirst ? file.readUInt16LE(8) : file.readUInt32LE(8));
  const header = headerPattern.exec(file.subarray(start, end).toString('latin1'));
  if (header === null) throw new TypeError('an array has an unsupported header (only float arrays are accepted)');
  const [, size = '4', order, sizes = ''] = header;
  const shape = sizes.split(',').flatMap((text) => (text.trim() === '' ? [] : [Number(text)]));
  const count = elementCount(shape);
  const width = Number(size);
  // The bytes are copied because their offset may not be aligned for a typed array.
  const data = new Uint8Array(file.subarray(end));
  if (data.length !== count * width) throw new TypeError('an array’s length does not match its shape');
  const values =
    width === 4
      ? new Float32Array(data.buffer)
      : width === 8
        ? Float32Array.from(new Float64Array(data.buffer))
        : Float32Array.from({ length: count }, (_, index) => halfAt(data, 2 * index));
  return { shape, values: order === 'True' ? toRowMajor(shape, values) : values };
}

/** Converts values from Fortran order, in which the first index varies fastest, to row-major order. */
function toRowMajor(shape: readonly number[], values: Float32Array): Float32Array {
  const result = new Float32Array(values.length);
  const index = shape.map(() => 0);
  for (const value of values) {
    result[index.reduce((offset, at, axis) => offset * (shape[axis] ?? 1) + at, 0)] = value;
    for (let axis = 0; axis < index.length; axis++) {
      const next = (index[axis] ?? 0) + 1;
      index[axis] = next === shape[axis] ? 0 : next;
      if (next !== shape[axis]) break;
    }
  }
  return result;
}
