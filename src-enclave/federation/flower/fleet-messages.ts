// Defines the messages of Flower's Fleet API that a node needs, with the names and field numbers of flwr 1.42 (flwr/proto/*.proto). 64-bit
// integers are represented as decimal strings.

import protobuf from 'protobufjs/light.js';
import { z } from 'zod';
import { orFail } from '../../common/base/failure.ts';
import { failureMessage } from '../../common/i18n/failure-messages.ts';

type Field = readonly [number: number, type: string, rule?: 'repeated' | 'optional'];

function messageType(fields: Readonly<Record<string, Field>>): protobuf.IType {
  const oneofs = Object.entries(fields).filter(([, field]) => field[2] === 'optional');
  return {
    ...(oneofs.length === 0
      ? {}
      : { oneofs: Object.fromEntries(oneofs.map(([name]) => [`_${name}`, { oneof: [name] }])) }),
    fields: Object.fromEntries(
      Object.entries(fields).map(([name, [id, type, rule]]) => [
        name,
        {
          id,
          type,
          ...(rule === 'repeated' ? { rule } : {}),
          ...(rule === 'optional' ? { options: { proto3_optional: true } } : {}),
        },
      ]),
    ),
  };
}

const number = {
  double: [1, 'double', 'optional'],
  sint64: [2, 'sint64', 'optional'],
  uint64: [3, 'uint64', 'optional'],
} as const;

const types = {
  Node: { node_id: [1, 'uint64'] },
  Error: { code: [1, 'sint64'], reason: [2, 'string'] },
  Metadata: {
    run_id: [1, 'uint64'],
    message_id: [2, 'string'],
    src_node_id: [3, 'uint64'],
    dst_node_id: [4, 'uint64'],
    reply_to_message_id: [5, 'string'],
    group_id: [6, 'string'],
    ttl: [7, 'double'],
    message_type: [8, 'string'],
    created_at: [9, 'double'],
    src_task_id: [10, 'uint64', 'optional'],
    dst_task_id: [11, 'uint64', 'optional'],
  },
  RecordDict: {},
  Message: { metadata: [1, 'Metadata'], content: [2, 'RecordDict'], error: [3, 'Error'] },
  ObjectTree: { object_id: [1, 'string'], children: [2, 'ObjectTree', 'repeated'] },
  Fab: { hash_str: [1, 'string'], content: [2, 'bytes'] },
  Run: { run_id: [1, 'uint64'], fab_hash: [5, 'string'] },
  MetricValue: number,
  MetricItem: { key: [1, 'string'], value: [2, 'MetricValue'] },
  MetricRecord: { items: [1, 'MetricItem', 'repeated'] },
  ConfigValue: { ...number, bool: [4, 'bool', 'optional'], string: [5, 'string', 'optional'] },
  ConfigItem: { key: [1, 'string'], value: [2, 'ConfigValue'] },
  ConfigRecord: { items: [1, 'ConfigItem', 'repeated'] },
  RegisterNodeFleetRequest: { public_key: [1, 'bytes'] },
  ActivateNodeRequest: { public_key: [1, 'bytes'], heartbeat_interval: [2, 'double'] },
  /** This type is also used to decode the response to a registration. */
  ActivateNodeResponse: { node_id: [1, 'uint64'] },
  DeactivateNodeRequest: { node_id: [1, 'uint64'] },
  SendNodeHeartbeatRequest: { node: [1, 'Node'], heartbeat_interval: [2, 'double'] },
  PullMessagesRequest: { node: [1, 'Node'] },
  PullMessagesResponse: {
    messages_list: [2, 'Message', 'repeated'],
    message_object_trees: [3, 'ObjectTree', 'repeated'],
  },
  PushMessagesRequest: {
    node: [1, 'Node'],
    messages_list: [2, 'Message', 'repeated'],
    message_object_trees: [3, 'ObjectTree', 'repeated'],
    clientapp_runtime_list: [4, 'double', 'repeated'],
  },
  PushMessagesResponse: { objects_to_push: [3, 'string', 'repeated'], session_id: [4, 'string'] },
  GetRunRequest: { node: [1, 'Node'], run_id: [2, 'uint64'] },
  GetRunResponse: { run: [1, 'Run'] },
  GetFabRequest: { node: [1, 'Node'], hash_str: [2, 'string'], run_id: [3, 'uint64'] },
  GetFabResponse: { fab: [1, 'Fab'] },
  PushObjectRequest: {
    node: [1, 'Node'],
    run_id: [2, 'uint64'],
    object_id: [3, 'string'],
    object_content: [4, 'bytes'],
    session_id: [5, 'string'],
  },
  PushObjectResponse: { stored: [1, 'bool'] },
  PullObjectRequest: { node: [1, 'Node'], run_id: [2, 'uint64'], object_id: [3, 'string'] },
  PullObjectResponse: { object_found: [1, 'bool'], object_available: [2, 'bool'], object_content: [3, 'bytes'] },
  ConfirmMessageReceivedRequest: { node: [1, 'Node'], run_id: [2, 'uint64'], message_object_id: [3, 'string'] },
  Empty: {},
} as const satisfies Readonly<Record<string, Readonly<Record<string, Field>>>>;
export type FleetType = keyof typeof types;

const root = protobuf.Root.fromJSON({
  nested: Object.fromEntries(Object.entries(types).map(([name, fields]) => [name, messageType(fields)])),
});

export function encodeFleet(type: FleetType, value: Readonly<Record<string, unknown>>): Uint8Array {
  const definition = root.lookupType(type);
  return new Uint8Array(definition.encode(definition.fromObject(value)).finish());
}

/** Decodes and validates a message. @throws Failure message-invalid if the bytes are not a valid message of this type. */
export function decodeFleet<T>(type: FleetType, schema: z.ZodType<T>, bytes: Uint8Array): T {
  const definition = root.lookupType(type);
  return orFail('message-invalid', failureMessage('flowerMessageInvalid', { type }), () => {
    const value = definition.toObject(definition.decode(bytes), { longs: String, defaults: true, arrays: true });
    return schema.parse(value);
  });
}

const id = z.string().regex(/^\d{1,20}$/);
const objectId = z.string().regex(/^[0-9a-f]{64}$/);
const seconds = z.number().min(0).max(1e15);

export const metadataSchema = z.object({
  run_id: id,
  message_id: z.string().max(200),
  src_node_id: id,
  dst_node_id: id,
  reply_to_message_id: z.string().max(200),
  group_id: z.string().max(1000),
  ttl: seconds,
  message_type: z.string().max(200),
  created_at: seconds,
  src_task_id: id.optional(),
  dst_task_id: id.optional(),
});
export type Metadata = z.infer<typeof metadataSchema>;

export type ObjectTree = { readonly object_id: string; readonly children: readonly ObjectTree[] };
export const treeSchema: z.ZodType<ObjectTree> = z.lazy(() =>
  z.object({ object_id: objectId, children: z.array(treeSchema).max(100_000) }),
);

export const answers = {
  node: z.object({ node_id: id }),
  nothing: z.object({}),
  messages: z.object({
    messages_list: z.array(z.object({ metadata: metadataSchema })).max(1),
    message_object_trees: z.array(treeSchema).max(1),
  }),
  toPush: z.object({ objects_to_push: z.array(objectId), session_id: z.string().max(1000) }),
  run: z.object({ run: z.object({ run_id: id, fab_hash: z.string().max(200) }) }),
  fab: z.object({ fab: z.object({ hash_str: z.string().max(200), content: z.instanceof(Uint8Array) }) }),
  pushed: z.object({ stored: z.boolean() }),
  object: z.object({
    object_found: z.boolean(),
    object_available: z.boolean(),
    object_content: z.instanceof(Uint8Array),
  }),
} as const;

const numberSchema = z.object({
  double: z.number().optional(),
  sint64: z.string().optional(),
  uint64: z.string().optional(),
});
export const configSchema = z.object({
  items: z
    .array(
      z.object({
        key: z.string().max(1000),
        value: numberSchema.extend({ bool: z.boolean().optional(), string: z.string().max(100_000).optional() }),
      }),
    )
    .max(1000),
});
