import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { readNpy, writeNpy } from '../../../src-enclave/federation/flower/npy.ts';
import { sha256Hex } from '../../../src-enclave/common/base/digest.ts';
import { allObjects, idsOf, treeOf } from '../../../src-enclave/federation/flower/objects.ts';
import { readRequestContent, replyObject } from '../../../src-enclave/federation/flower/records.ts';

type Dump = { readonly id: string; readonly objects: Readonly<Record<string, string>> };
const golden: { readonly asked: Dump; readonly reply: Dump; readonly npy: Readonly<Record<string, string>> } =
  JSON.parse(readFileSync('tests/fixtures/flower/objects.json', 'utf8'));
const bytesOf = (text: string): Uint8Array => new Uint8Array(Buffer.from(text, 'base64'));
const contentsOf = ({ objects }: Dump): Map<string, Uint8Array> =>
  new Map(Object.entries(objects).map(([id, content]) => [id, bytesOf(content)]));

const weight = { shape: [2, 3], values: Float32Array.from([0, 0.25, 0.5, 0.75, 1, 1.25]) };
const arrays = new Map([
  ['base_model.model.a.weight', weight],
  ['b', { shape: [3], values: Float32Array.from([1.5, -2, 0]) }],
]);
const metadata = {
  run_id: '12345678901234567890',
  message_id: '',
  src_node_id: '9999999999999999999',
  dst_node_id: '1',
  reply_to_message_id: 'cd'.repeat(32),
  group_id: 'g',
  ttl: 3500.25,
  message_type: 'train',
  created_at: 1766000100.25,
};

describe('objects of flwr 1.42', () => {
  it('reads what a ServerApp asks', () => {
    const { arrays: found, config } = readRequestContent(contentsOf(golden.asked), golden.asked.id);
    expect(found).toEqual(arrays);
    expect(Object.fromEntries(config)).toEqual({
      'server-round': 3,
      'cloister-terms': 'ab'.repeat(32),
      rate: 0.25,
      last: true,
    });
  });

  it('serialises a reply’s array chunks, metrics and metadata to the same bytes as flwr', () => {
    const reply = replyObject(metadata, { arrays, metrics: { 'num-examples': 40, loss: 0.5 } });
    const theirs = new Set(Object.values(golden.reply.objects));
    const ours = [...allObjects(reply).values()].map(({ content }) => Buffer.from(content));
    const kindOf = (content: Buffer): string => content.subarray(0, content.indexOf(' ')).toString();
    const alike = ours.filter((content) => theirs.has(content.toString('base64'))).map(kindOf);
    expect(alike.toSorted()).toEqual(['ArrayChunk', 'ArrayChunk', 'MetricRecord']);
    const bodyOf = (content: Buffer): Buffer => content.subarray(content.indexOf(0) + 1);
    const message = bytesOf(golden.reply.objects[golden.reply.id] ?? '');
    expect(bodyOf(Buffer.from(reply.content))).toEqual(bodyOf(Buffer.from(message)));
    expect(idsOf(treeOf(reply)).size).toBe(ours.length);
  });

  it('reads back its own reply with a very long array', () => {
    const long = new Map([['long', { shape: [1_400_000], values: new Float32Array(1_400_000).fill(0.5) }]]);
    const reply = replyObject(metadata, { arrays: long });
    const contents = new Map([...allObjects(reply)].map(([id, { content }]) => [id, content]));
    expect(readRequestContent(contents, reply.id).arrays).toEqual(long);
  });

  it('refuses an object whose content does not match its id', () => {
    const contents = contentsOf(golden.asked);
    for (const [id, content] of contents) {
      const changed = new Map(contents).set(id, Uint8Array.of(...content.subarray(0, -1), (content.at(-1) ?? 0) ^ 1));
      expect(() => readRequestContent(changed, golden.asked.id)).toThrow('does not match its id');
    }
    const renamed = new Map([...contents.values()].map((content) => [sha256Hex(content), content]));
    renamed.delete([...renamed.keys()][0] ?? '');
    expect(() => readRequestContent(renamed, golden.asked.id)).toThrow('object is missing');
  });
});

describe('NumPy arrays', () => {
  const read = (name: string) => readNpy(bytesOf(golden.npy[name] ?? ''));

  it('reads floats of every size and order', () => {
    expect(read('fortran-float64')).toEqual({ shape: [2, 3], values: Float32Array.from([0, 1, 2, 3, 4, 5]) });
    expect(read('float16')).toEqual({ shape: [2], values: Float32Array.from([0.5, -1.25]) });
    expect(read('scalar')).toEqual({ shape: [], values: Float32Array.from([2.5]) });
    expect(readNpy(writeNpy(weight))).toEqual(weight);
  });

  it('refuses integer arrays, truncated arrays and other formats', () => {
    expect(() => read('int64')).toThrow('only float arrays');
    expect(() => readNpy(writeNpy(weight).subarray(0, -4))).toThrow('length does not match its shape');
    expect(() => readNpy(Uint8Array.of(1, 2, 3))).toThrow('not in NumPy’s .npy format');
  });
});
