// Opens model weights in safetensors or PyTorch format (torch-file.ts) from one file, several files or a folder, which may be sharded.
// Headers are read on opening, and tensors on demand. Integer buffers such as position_ids are not weights and are skipped.

import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { z } from 'zod';

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { elementCount } from '../../../common/base/named-tensors.ts';
import { weightFilesAmong } from '../../../common/base/weight-files.ts';
import { dequantiseRows, type Int8Rows } from '../../engine/int8-rows.ts';
import { corrupt, filled, filledFromHalves, openByteSource, type ByteSource } from './byte-source.ts';
import { allocateFloats, type FloatMemory } from './float-buffer.ts';
import { copiedRows, storedRows } from './row-ranges.ts';
import { readSafetensorsHeader, type SafetensorsEntry } from './safetensors-header.ts';
import { quote } from './strict-json.ts';
import { gatherStrided, readTorchEntries, type TensorEntry } from './torch-file.ts';
import type { RowRange, WeightFormat, WeightInfo, WeightStore } from './weight-store.ts';

const SCALE_SUFFIX = '_scale';
const MAX_INDEX_BYTES = 64_000_000;
const MAX_SHARD_COUNT = 4096;

type Stored = {
  readonly source: ByteSource;
  readonly entry: TensorEntry;
  readonly scale: SafetensorsEntry | null;
};

const quantizationSchema = z.object({
  quantization: z.object({ scheme: z.literal('int8-row-symmetric'), scale_suffix: z.literal(SCALE_SUFFIX) }),
});

const indexSchema = z.object({ weight_map: z.record(z.string(), z.string()) });

/**
 * Opens a file, a list of files, or a folder that contains one of `weightFileNames`. If the folder's config.json declares the scheme
 * int8-row-symmetric, an I8 tensor NAME and its NAME_scale (F32, one per row) form one weight of format INT8_ROWS.
 * @throws Failure model-missing, model-corrupt.
 */
export function openSafetensors(pathOrPaths: string | readonly string[]): WeightStore {
  const isFolder = typeof pathOrPaths === 'string' && existsSync(pathOrPaths) && statSync(pathOrPaths).isDirectory();
  const hasInt8Rows = isFolder && announcesInt8Rows(pathOrPaths);
  const sources: ByteSource[] = [];
  const close = (): void => {
    for (const source of sources) source.close();
  };
  try {
    const stored = new Map<string, Stored>();
    for (const path of isFolder ? weightFilesOf(pathOrPaths) : [pathOrPaths].flat()) {
      const source = openByteSource(path);
      sources.push(source);
      addTensors(stored, source, hasInt8Rows);
    }
    return makeStore(stored, close);
  } catch (error) {
    close();
    throw error;
  }
}

/** Returns a folder's weight files in reading order. @throws Failure model-missing, model-corrupt. */
export function weightFilesOf(folder: string): readonly string[] {
  const names = weightFilesAmong((name) => existsSync(join(folder, name)));
  if (names === undefined) throw failureFor('model-missing', 'modelWithoutWeights', { folder: basename(folder) });
  if (existsSync(join(folder, names.whole))) return [join(folder, names.whole)];
  const indexPath = join(folder, names.index);
  const index = indexSchema.safeParse(readSmallJson(indexPath));
  if (!index.success) throw corrupt(basename(indexPath), 'it has no valid weight_map');
  const shards = [...new Set(Object.values(index.data.weight_map))].sort();
  if (shards.length > MAX_SHARD_COUNT) throw corrupt(basename(indexPath), 'it lists too many files');
  for (const shard of shards)
    if (shard !== basename(shard) || !shard.endsWith(names.ending))
      throw corrupt(
        basename(indexPath),
        `it lists ${quote(shard)}, which is not a ${names.ending} file in this folder`,
      );
  return shards.map((shard) => join(folder, shard));
}

function addTensors(stored: Map<string, Stored>, source: ByteSource, hasInt8Rows: boolean): void {
  const entries = source.name.endsWith('.bin') ? readTorchEntries(source) : readSafetensorsHeader(source).entries;
  for (const entry of entries.values()) {
    if (hasInt8Rows && isScale(entries, entry)) continue;
    const scale = hasInt8Rows && entry.dtype === 'I8' ? scaleOf(source, entries, entry) : null;
    if (formatOf(entry, scale) === null) continue;
    if (stored.has(entry.name)) throw corrupt(source.name, `tensor ${quote(entry.name)} is also in another file`);
    stored.set(entry.name, { source, entry, scale });
  }
}

function isScale(entries: ReadonlyMap<string, SafetensorsEntry>, entry: SafetensorsEntry): boolean {
  return entry.name.endsWith(SCALE_SUFFIX) && entries.get(entry.name.slice(0, -SCALE_SUFFIX.length))?.dtype === 'I8';
}

function scaleOf(
  source: ByteSource,
  entries: ReadonlyMap<string, SafetensorsEntry>,
  entry: SafetensorsEntry,
): SafetensorsEntry {
  const scale = entries.get(entry.name + SCALE_SUFFIX);
  const [rows] = entry.shape;
  if (scale?.dtype !== 'F32' || scale.shape.length !== 1 || entry.shape.length !== 2 || scale.shape[0] !== rows)
    throw corrupt(source.name, `int8 tensor ${quote(entry.name)} has no matching ${SCALE_SUFFIX} tensor`);
  return scale;
}

function formatOf(entry: SafetensorsEntry, scale: SafetensorsEntry | null): WeightFormat | null {
  switch (entry.dtype) {
    case 'F32':
    case 'F16':
    case 'BF16':
    case 'F64':
      return entry.dtype;
    case 'I8':
      return scale === null ? null : 'INT8_ROWS';
    default:
      return null;
  }
}

function makeStore(stored: ReadonlyMap<string, Stored>, close: () => void): WeightStore {
  const tensors = new Map<string, WeightInfo>();
  for (const [name, { source, entry, scale }] of stored) {
    const format = formatOf(entry, scale);
    if (format === null) continue;
    // Memory-mapping requires the floats to be aligned to 4 bytes.
    const isMappable = format === 'F32' && entry.offset % 4 === 0 && entry.strides === undefined;
    const region = isMappable ? { path: source.path, offset: entry.offset, byteLength: entry.byteLength } : null;
    tensors.set(name, { name, shape: entry.shape, format, region });
  }
  return {
    tensors,
    read(name, memory = false, rows) {
      const found = stored.get(name);
      if (found === undefined) throw failureFor('model-corrupt', 'tensorMissing', { tensor: quote(name) });
      if (found.entry.strides === undefined) return readFloats(narrowed(found, rows), memory);
      return copiedRows(readFloats(found, memory), found.entry.shape, rows, memory);
    },
    int8Rows(name, rows) {
      const found = stored.get(name);
      return found?.scale ? readInt8Rows(narrowed(found, rows), storedRows(found.scale, rows)) : null;
    },
    close,
  };
}

const narrowed = ({ source, entry, scale }: Stored, rows: RowRange | undefined): Stored => ({
  source,
  entry: storedRows(entry, rows),
  scale: scale && storedRows(scale, rows),
});

function readFloats(stored: Stored, memory: FloatMemory): Float32Array {
  const { source, entry, scale } = stored;
  const values = allocateFloats(elementCount(entry.shape), memory);
  if (entry.strides !== undefined) {
    const { strides: _, ...plain } = entry;
    const length = entry.byteLength / ({ F32: 4, F64: 8 }[entry.dtype] ?? 2);
    gatherStrided(readFloats({ ...stored, entry: { ...plain, shape: [length] } }, false), entry, values);
  } else if (entry.dtype === 'F32') filled(source, entry.offset, values);
  else if (entry.dtype === 'F64') values.set(filled(source, entry.offset, new Float64Array(values.length)));
  else if (scale === null) filledFromHalves(source, entry.offset, entry.dtype, values);
  else dequantiseRows(readInt8Rows(stored, scale), values);
  return values;
}

function readInt8Rows({ source, entry }: Stored, scale: SafetensorsEntry): Int8Rows {
  return {
    values: filled(source, entry.offset, new Int8Array(entry.byteLength)),
    scales: filled(source, scale.offset, new Float32Array(scale.byteLength / 4)),
  };
}

function announcesInt8Rows(folder: string): boolean {
  const path = join(folder, 'config.json');
  return existsSync(path) && quantizationSchema.safeParse(readSmallJson(path)).success;
}

function readSmallJson(path: string): unknown {
  const name = basename(path);
  if (statSync(path).size > MAX_INDEX_BYTES) throw corrupt(name, 'it is too large');
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch (error) {
    if (error instanceof SyntaxError) throw corrupt(name, 'it is not valid JSON');
    throw error;
  }
}
