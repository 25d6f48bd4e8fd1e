// GGUF against gguf-py: values bit for bit, metadata, and a whole Llama checkpoint under transformers' names.

import { afterAll, describe, expect, it } from 'vitest';
import { z } from 'zod';

import { openCheckpoint } from '../../src-enclave/ml/model/checkpoint.ts';
import type { GgufValue } from '../../src-enclave/ml/model/weights/gguf-header.ts';
import { transformersName } from '../../src-enclave/ml/model/weights/gguf-model.ts';
import { openGguf, weightFormatOf, type GgufFile } from '../../src-enclave/ml/model/weights/gguf.ts';
import { floatTensor, readSafetensorsFile } from '../../src-enclave/ml/model/weights/safetensors-file.ts';
import { goldenJson, goldenNames, goldenPath } from '../support/golden.ts';

const typesSchema = z.object({
  gguf_version: z.number(),
  kv: z.record(z.string(), z.json()),
  tensors: z.array(
    z.object({
      name: z.string(),
      type: z.string(),
      shape: z.array(z.number()),
      offset_in_file: z.number(),
      bytes: z.number(),
    }),
  ),
});

const checkpointSchema = z.object({ same_weights_as: z.string(), names: z.record(z.string(), z.string()) });

/** Cases of the kind "every tensor type": NAME.gguf with NAME.expected.safetensors. */
const typeCases = goldenNames('gguf')
  .filter((file) => file.endsWith('.expected.safetensors'))
  .map((file) => file.replace('.expected.safetensors', ''));

/** Cases of the kind "a checkpoint": NAME.gguf with a NAME.json that names the same model in safetensors. */
const checkpointCases = goldenNames('gguf')
  .filter((file) => file.endsWith('.gguf') && !typeCases.includes(file.replace('.gguf', '')))
  .map((file) => file.replace('.gguf', ''));

function bits(values: Float32Array): Uint32Array {
  return new Uint32Array(values.buffer, values.byteOffset, values.length);
}

// The reference writes integers beyond 2^53 as strings.
function asInJson(value: GgufValue): unknown {
  if (typeof value === 'bigint') return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
  return Array.isArray(value) ? value.map(asInJson) : value;
}

function withGguf<T>(name: string, use: (file: GgufFile) => T): T {
  const file = openGguf(goldenPath('gguf', `${name}.gguf`));
  try {
    return use(file);
  } finally {
    file.close();
  }
}

describe('GGUF fixtures', () => {
  it('include both tensor types and checkpoints', () => {
    expect(typeCases.length).toBeGreaterThan(0);
    expect(checkpointCases.length).toBeGreaterThan(0);
  });
});

describe.each(typeCases)('GGUF tensor types: %s', (name) => {
  const description = typesSchema.parse(goldenJson('gguf', `${name}.json`));
  const expected = readSafetensorsFile(goldenPath('gguf', `${name}.expected.safetensors`));

  it('gives the metadata and the tensor list', () => {
    withGguf(name, (file) => {
      expect(file.version).toBe(description.gguf_version);
      const metadata = Object.fromEntries([...file.metadata].map(([key, value]) => [key, asInJson(value)]));
      expect(metadata).toEqual(description.kv);
      const tensors = [...file.tensors.values()].map((tensor) => ({
        name: tensor.name,
        type: tensor.type.name,
        shape: tensor.shape,
        offset_in_file: tensor.offset,
        bytes: tensor.byteLength,
      }));
      expect(tensors).toEqual(description.tensors);
    });
  });

  const covered = description.tensors.filter((tensor) => weightFormatOf(tensor.type) !== null);
  const notCovered = description.tensors.filter((tensor) => weightFormatOf(tensor.type) === null);

  it.each(covered)('$name: $type bit for bit', (tensor) => {
    const values = withGguf(name, (file) => file.read(tensor.name));
    expect(bits(values)).toEqual(bits(floatTensor(expected, tensor.name).values));
  });

  // oxlint-disable-next-line vitest/no-disabled-tests -- what is not built is listed by name, never counted as passed
  it.skip.each(notCovered)('$name: the type $type is not covered', (tensor) => {
    expect(weightFormatOf(tensor.type)).not.toBeNull();
  });

  it.each(notCovered)('$name: refuses to read $type by name', (tensor) => {
    withGguf(name, (file) => {
      expect(() => file.read(tensor.name)).toThrow(
        expect.objectContaining({ code: 'model-unsupported', message: expect.stringContaining(tensor.type) }),
      );
    });
  });
});

describe.each(checkpointCases)('GGUF checkpoint: %s', (name) => {
  const description = checkpointSchema.parse(goldenJson('gguf', `${name}.json`));
  const reference = openCheckpoint(goldenPath(description.same_weights_as));
  const checkpoint = openCheckpoint(goldenPath('gguf', `${name}.gguf`));
  afterAll(() => {
    reference.close();
    checkpoint.close();
  });

  it('has the names of transformers', () => {
    for (const [ggufName, expectedName] of Object.entries(description.names))
      expect(transformersName(ggufName)).toBe(expectedName);
    expect([...checkpoint.weights.tensors.keys()].toSorted()).toEqual([...reference.weights.tensors.keys()].toSorted());
  });

  it('has the configuration of the safetensors model', () => {
    const { config } = reference;
    const { config: found } = checkpoint;
    if (config.architecture !== 'rotary' || found.architecture !== 'rotary') throw new Error('a Llama is expected');
    // GGUF stores the epsilon as float32, and these files no padding and end tokens.
    const { padTokenId, eosTokenIds } = found;
    expect(found).toEqual({ ...config, rmsNormEpsilon: Math.fround(config.rmsNormEpsilon), padTokenId, eosTokenIds });
  });

  it.each([...reference.weights.tensors.keys()])('has %s bit for bit', (tensor) => {
    expect(checkpoint.weights.tensors.get(tensor)?.shape).toEqual(reference.weights.tensors.get(tensor)?.shape);
    expect(bits(checkpoint.weights.read(tensor))).toEqual(bits(reference.weights.read(tensor)));
  });
});
