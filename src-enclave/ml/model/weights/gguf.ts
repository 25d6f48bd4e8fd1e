// Opens a GGUF file and gives access to its metadata and tensors under their original names. A tensor of an unsupported type fails only
// when it is read, not when the file is opened. gguf-model.ts converts names and row order for each family.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { elementCount } from '../../../common/base/named-tensors.ts';
import { corrupt, filled, filledFromHalves, openByteSource, type ByteSource } from './byte-source.ts';
import { allocateFloats, type FloatMemory } from './float-buffer.ts';
import { dequantiseBlocks, isBlockFormat } from './gguf-blocks.ts';
import { readGgufHeader, type GgufHeader, type GgufTensor } from './gguf-header.ts';
import { storedRows } from './row-ranges.ts';
import { quote } from './strict-json.ts';
import type { RowRange, WeightFormat } from './weight-store.ts';

/** The number of blocks read at a time, so that a large tensor is never in memory twice. */
const PIECE_BLOCKS = 1 << 16;

export type GgufFile = GgufHeader & {
  readonly path: string;
  readonly name: string;
  /** Reads a tensor as float32, in the file's order. @throws Failure model-unsupported for an unsupported type; model-corrupt. */
  read(name: string, memory?: FloatMemory, rows?: RowRange): Float32Array;
  /** Reads a tensor's raw bytes. */
  readBytes(tensor: GgufTensor): Uint8Array;
  close(): void;
};

/** @throws Failure model-missing, model-corrupt. */
export function openGguf(path: string): GgufFile {
  const source = openByteSource(path);
  try {
    const header = readGgufHeader(source);
    return {
      ...header,
      path,
      name: source.name,
      read(name, memory = false, rows) {
        const tensor = header.tensors.get(name);
        if (tensor === undefined) throw corrupt(source.name, `it has no tensor ${quote(name)}`);
        return readTensor(source, storedRows(tensor, rows), memory);
      },
      readBytes(tensor) {
        const bytes = new Uint8Array(tensor.byteLength);
        source.readInto(bytes, tensor.offset);
        return bytes;
      },
      close: () => source.close(),
    };
  } catch (error) {
    source.close();
    throw error;
  }
}

const plainFormats = ['F32', 'F16', 'BF16', 'F64', 'I8', 'I16', 'I32', 'I64'] as const;
const numberArrays = { F64: Float64Array, I8: Int8Array, I16: Int16Array, I32: Int32Array } as const;

/** Returns the weight format for a GGML type, or null if tensors of that type cannot be read as float32. */
export function weightFormatOf(typeName: string): WeightFormat | null {
  return plainFormats.find((format) => format === typeName) ?? (isBlockFormat(typeName) ? typeName : null);
}

function readTensor(source: ByteSource, tensor: GgufTensor, memory: FloatMemory): Float32Array {
  const format = weightFormatOf(tensor.type.name);
  if (format === null)
    throw failureFor('model-unsupported', 'ggufTypeUnsupported', {
      name: source.name,
      tensor: quote(tensor.name),
      type: tensor.type.name,
    });
  const values = allocateFloats(elementCount(tensor.shape), memory);
  switch (format) {
    case 'F32':
      return filled(source, tensor.offset, values);
    case 'F16':
    case 'BF16':
      return filledFromHalves(source, tensor.offset, format, values);
    case 'F64':
    case 'I8':
    case 'I16':
    case 'I32':
      values.set(filled(source, tensor.offset, new numberArrays[format](values.length)));
      break;
    case 'I64':
      values.set(Array.from(filled(source, tensor.offset, new BigInt64Array(values.length)), Number));
      break;
    case 'INT8_ROWS':
    case 'INT4_GROUPS':
      throw new TypeError(`GGUF has no ${format}`);
    default:
      forEachPiece(source, tensor, values, (blocks, target) => dequantiseBlocks(format, blocks, target));
  }
  return values;
}

function forEachPiece(
  source: ByteSource,
  tensor: GgufTensor,
  values: Float32Array,
  dequantise: (blocks: Uint8Array, target: Float32Array) => void,
): void {
  const { blockLength, blockBytes } = tensor.type;
  const blockCount = values.length / blockLength;
  const piece = new Uint8Array(Math.min(PIECE_BLOCKS, blockCount) * blockBytes);
  for (let block = 0; block < blockCount; block += PIECE_BLOCKS) {
    const count = Math.min(PIECE_BLOCKS, blockCount - block);
    const blocks = piece.subarray(0, count * blockBytes);
    source.readInto(blocks, tensor.offset + block * blockBytes);
    dequantise(blocks, values.subarray(block * blockLength, (block + count) * blockLength));
  }
}
