// Encodes and decodes the content of Flower messages: adapters as arrays under their PEFT names, settings as a ConfigRecord and metrics as
// a MetricRecord. The records are named `arrays`, `config` and `metrics`, as in Flower's own strategies.

import { z } from 'zod';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import { configSchema, decodeFleet, encodeFleet, type Metadata } from './fleet-messages.ts';
import { readNpy, writeNpy } from './npy.ts';
import { makeObject, readNames, readObject, type FlowerObject } from './objects.ts';

/** Larger arrays are sent in chunks of this size (FLWR_PRIVATE_MAX_ARRAY_CHUNK_SIZE in flwr 1.42). */
const chunkBytes = 5 * 1024 * 1024;

const json = (value: unknown): Uint8Array => new Uint8Array(Buffer.from(JSON.stringify(value)));

function arrayObject(tensor: Parameters<typeof writeNpy>[0]): FlowerObject {
  const file = writeNpy(tensor);
  const chunks: FlowerObject[] = [];
  for (let start = 0; start < file.length; start += chunkBytes)
    chunks.push(makeObject('ArrayChunk', file.subarray(start, start + chunkBytes)));
  const ids = [...new Set(chunks.map(({ id }) => id))];
  const body = {
    dtype: 'float32',
    shape: tensor.shape,
    stype: 'numpy.ndarray',
    arraychunk_ids: chunks.map(({ id }) => ids.indexOf(id)),
  };
  return makeObject('Array', json(body), chunks);
}

function arraysObject(tensors: NamedTensors): FlowerObject {
  const arrays = new Map([...tensors].map(([name, tensor]) => [name, arrayObject(tensor)]));
  const names = Object.fromEntries([...arrays].map(([name, { id }]) => [name, id]));
  return makeObject('ArrayRecord', json(names), [...arrays.values()]);
}

/** Encodes the metrics whose keys are in `whole` as integers, and the others as doubles. */
function metricsObject(metrics: Readonly<Record<string, number>>, whole: ReadonlySet<string>): FlowerObject {
  const items = Object.entries(metrics).map(([key, value]) => ({
    key,
    value: whole.has(key) ? { sint64: String(value) } : { double: value },
  }));
  return makeObject('MetricRecord', encodeFleet('MetricRecord', { items }));
}

function configObject(config: Readonly<Record<string, string | number>>): FlowerObject {
  const items = Object.entries(config).map(([key, value]) => ({
    key,
    value:
      typeof value === 'string'
        ? { string: value }
        : Number.isInteger(value)
          ? { sint64: String(value) }
          : { double: value },
  }));
  return makeObject('ConfigRecord', encodeFleet('ConfigRecord', { items }));
}

export type Reply = {
  readonly arrays?: NamedTensors;
  readonly config?: Readonly<Record<string, string | number>>;
  /** Flower's strategies weight each reply by `num-examples`. */
  readonly metrics?: Readonly<Record<string, number>> & { readonly 'num-examples': number };
};
export type Refusal = { readonly code: number; readonly reason: string };

export function replyObject(metadata: Metadata, reply: Reply | { readonly refusal: Refusal }): FlowerObject {
  const body = { metadata: { ...metadata, message_id: '' } };
  if ('refusal' in reply) {
    const { code, reason } = reply.refusal;
    return makeObject('Message', encodeFleet('Message', { ...body, error: { code: String(code), reason } }));
  }
  const records = new Map<string, FlowerObject>();
  if (reply.arrays !== undefined) records.set('arrays', arraysObject(reply.arrays));
  if (reply.metrics !== undefined) records.set('metrics', metricsObject(reply.metrics, new Set(['num-examples'])));
  if (reply.config !== undefined) records.set('config', configObject(reply.config));
  const names = Object.fromEntries([...records].map(([name, { id }]) => [name, id]));
  const content = makeObject('RecordDict', json(names), [...records.values()]);
  return makeObject('Message', encodeFleet('Message', body), [content]);
}

export type ConfigValue = string | number | boolean;
export type RequestContent = {
  readonly arrays: NamedTensors | null;
  readonly config: ReadonlyMap<string, ConfigValue>;
};

const arraySchema = z.object({ stype: z.literal('numpy.ndarray'), arraychunk_ids: z.array(z.int().nonnegative()) });

function readArrays(contents: ReadonlyMap<string, Uint8Array>, id: string): NamedTensors {
  const names = readNames(contents, id, 'ArrayRecord');
  return new Map(
    [...names].map(([name, array]) => {
      const { children, body } = readObject(contents, array, 'Array');
      const chunks = arraySchema.parse(parseJsonBytes(body)).arraychunk_ids.map((index) => {
        const { body: bytes } = readObject(contents, children[index] ?? '', 'ArrayChunk');
        return bytes;
      });
      return [name, readNpy(new Uint8Array(Buffer.concat(chunks)))];
    }),
  );
}

function readConfig(contents: ReadonlyMap<string, Uint8Array>, id: string): ReadonlyMap<string, ConfigValue> {
  const { items } = decodeFleet('ConfigRecord', configSchema, readObject(contents, id, 'ConfigRecord').body);
  return new Map(
    items.flatMap(({ key, value: { bool, string, double, sint64, uint64 } }) => {
      const whole = sint64 ?? uint64;
      const value = bool ?? string ?? double ?? (whole === undefined ? undefined : Number(whole));
      return value === undefined ? [] : [[key, value] as const];
    }),
  );
}

/** Decodes a request's arrays and settings. @throws TypeError, SyntaxError, ZodError or Failure if the content is malformed. */
export function readRequestContent(contents: ReadonlyMap<string, Uint8Array>, messageId: string): RequestContent {
  const { children } = readObject(contents, messageId, 'Message');
  const records = readNames(contents, children[0] ?? '', 'RecordDict');
  const [arrays, config] = [records.get('arrays'), records.get('config')];
  return {
    arrays: arrays === undefined ? null : readArrays(contents, arrays),
    config: config === undefined ? new Map() : readConfig(contents, config),
  };
}
