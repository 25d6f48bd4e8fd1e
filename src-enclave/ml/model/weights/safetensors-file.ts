// Reads and writes whole safetensors files as typed arrays, for adapters and reference data. Model weights are instead read tensor by
// tensor (safetensors.ts). Written files are byte-identical to those of the Python library.

import { writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { elementCount, type NamedTensor, type NamedTensors } from '../../../common/base/named-tensors.ts';
import { filled, filledFromHalves, openStoredSource, type ByteSource } from './byte-source.ts';
import { bytesOf } from './float-buffer.ts';
import { readSafetensorsHeader, type SafetensorsEntry } from './safetensors-header.ts';
import { quote } from './strict-json.ts';

/** A tensor's values. 16-bit floats are converted to float32, and BOOL values are 0 or 1. */
type SafetensorsValues =
  | { readonly dtype: 'F32' | 'F16' | 'BF16'; readonly values: Float32Array }
  | { readonly dtype: 'F64'; readonly values: Float64Array }
  | { readonly dtype: 'I64'; readonly values: BigInt64Array }
  | { readonly dtype: 'I32'; readonly values: Int32Array }
  | { readonly dtype: 'I8'; readonly values: Int8Array }
  | { readonly dtype: 'U8' | 'BOOL'; readonly values: Uint8Array };

type SafetensorsTensor = SafetensorsValues & { readonly shape: readonly number[] };

export type SafetensorsFile = {
  readonly name: string;
  readonly metadata: ReadonlyMap<string, string>;
  readonly tensors: ReadonlyMap<string, SafetensorsTensor>;
};

/** @throws Failure model-corrupt, model-missing, or model-unsupported for a type outside SafetensorsValues. */
export function readSafetensorsFile(path: string): SafetensorsFile {
  const source = openStoredSource(path);
  try {
    const header = readSafetensorsHeader(source);
    const tensors = new Map<string, SafetensorsTensor>();
    for (const entry of header.entries.values())
      tensors.set(entry.name, { ...readValues(source, entry), shape: entry.shape });
    return { name: source.name, metadata: header.metadata, tensors };
  } finally {
    source.close();
  }
}

/** Returns a float32 or 16-bit float tensor from the file. @throws Failure model-corrupt if it is missing or has another type. */
export function floatTensor(file: SafetensorsFile, name: string): NamedTensor {
  const tensor = file.tensors.get(name);
  if (tensor?.dtype === 'F32' || tensor?.dtype === 'F16' || tensor?.dtype === 'BF16')
    return { shape: tensor.shape, values: tensor.values };
  throw failureFor('model-corrupt', 'floatTensorMissing', { name: file.name, tensor: quote(name) });
}

/** Returns all tensors of a file that contains only float tensors. @throws Failure model-corrupt. */
export function floatTensors(file: SafetensorsFile): Map<string, NamedTensor> {
  return new Map([...file.tensors.keys()].map((name) => [name, floatTensor(file, name)]));
}

/**
 * Writes float32 tensors to a file atomically. As in the Python library, names are sorted by their UTF-8 bytes and the header is padded to
 * a multiple of 8 bytes.
 */
export async function writeSafetensorsFile(
  path: string,
  tensors: NamedTensors,
  metadata: Readonly<Record<string, string>> = {},
  mode?: number,
): Promise<void> {
  const names = [...tensors.keys()].sort((left, right) => Buffer.compare(Buffer.from(left), Buffer.from(right)));
  const members: string[] = [];
  if (Object.keys(metadata).length > 0) members.push(`"__metadata__":${JSON.stringify(metadata)}`);
  const pieces: Uint8Array[] = [];
  let position = 0;
  for (const name of names) {
    const tensor = tensors.get(name);
    if (tensor === undefined) continue;
    if (elementCount(tensor.shape) !== tensor.values.length)
      throw new RangeError(`${name}: the number of values does not match the shape`);
    const end = position + tensor.values.byteLength;
    const entry = { dtype: 'F32', shape: tensor.shape, data_offsets: [position, end] };
    members.push(`${JSON.stringify(name)}:${JSON.stringify(entry)}`);
    pieces.push(bytesOf(tensor.values));
    position = end;
  }
  const header = Buffer.from(`{${members.join(',')}}`);
  const paddedBytes = Math.ceil(header.length / 8) * 8;
  const lengthField = Buffer.alloc(8);
  lengthField.writeBigUInt64LE(BigInt(paddedBytes));
  const padding = Buffer.alloc(paddedBytes - header.length, ' ');
  await writeFileAtomically(path, [lengthField, header, padding, ...pieces], mode);
}

function readValues(source: ByteSource, entry: SafetensorsEntry): SafetensorsValues {
  const elements = elementCount(entry.shape);
  const { dtype } = entry;
  switch (dtype) {
    case 'F32':
      return { dtype, values: filled(source, entry.offset, new Float32Array(elements)) };
    case 'F64':
      return { dtype, values: filled(source, entry.offset, new Float64Array(elements)) };
    case 'I64':
      return { dtype, values: filled(source, entry.offset, new BigInt64Array(elements)) };
    case 'I32':
      return { dtype, values: filled(source, entry.offset, new Int32Array(elements)) };
    case 'I8':
      return { dtype, values: filled(source, entry.offset, new Int8Array(elements)) };
    case 'U8':
    case 'BOOL':
      return { dtype, values: filled(source, entry.offset, new Uint8Array(elements)) };
    case 'F16':
    case 'BF16':
      return { dtype, values: filledFromHalves(source, entry.offset, dtype, new Float32Array(elements)) };
    default:
      throw failureFor('model-unsupported', 'tensorTypeUnsupported', {
        name: source.name,
        tensor: quote(entry.name),
        type: dtype,
      });
  }
}
