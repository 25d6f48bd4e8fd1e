// `node build/identifiers/group-words.ts PACKAGES`: puts frequent words of the four languages into groups of like meaning ("daughter",
// "Tochter", "fille"), by the word vectors of a multilingual model, and writes assets/identifiers/groups.bin. The tagger then knows
// what stands beside a name also where its training had another word for it.

import { closeSync, openSync, readFileSync, readSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { z } from 'zod';

import { createRandom } from '../../src-enclave/common/base/random.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { groupCount, packGroups } from '../../src-enclave/data/identifiers/tagger/word-groups.ts';

const folder = join(process.argv[2] ?? '', 'paraphrase-multilingual-MiniLM-L12-v2');
const tensor = z.object({
  dtype: z.literal('F32'),
  shape: z.tuple([z.int(), z.int()]),
  data_offsets: z.tuple([z.int(), z.int()]),
});
const vocabulary = z.object({ model: z.object({ vocab: z.array(z.tuple([z.string(), z.number()])) }) });

const rounds = 8;
const mostFrequent = 30_000;

/** Words that are one piece to the model, the most frequent first, with their vectors of length 1 around the mean. */
function wordVectors(): { readonly words: readonly string[]; readonly vectors: Float32Array; readonly width: number } {
  const { model } = vocabulary.parse(JSON.parse(readFileSync(join(folder, 'tokenizer.json'), 'utf8')));
  const idOf = new Map(model.vocab.map(([piece], id) => [piece, id]));
  const file = openSync(join(folder, 'model.safetensors'), 'r');
  const length = Buffer.alloc(8);
  readSync(file, length, 0, 8, 0);
  const header = Buffer.alloc(Number(length.readBigUInt64LE()));
  readSync(file, header, 0, header.length, 8);
  const named = z.record(z.string(), z.unknown()).parse(JSON.parse(header.toString()));
  const { shape, data_offsets: offsets } = tensor.parse(named['embeddings.word_embeddings.weight']);
  const [, width] = shape;
  const seen = new Map<string, number>();
  const lines = readFileSync(join(process.argv[2] ?? '', 'wordfreq.txt'), 'utf8')
    .trim()
    .split('\n');
  for (const language of ['en', 'de', 'fr', 'es'])
    for (const line of lines.filter((each) => each.startsWith(language)).slice(0, mostFrequent)) {
      const word = line.slice(3);
      const id = idOf.get(`▁${word}`) ?? idOf.get(`▁${word.charAt(0).toUpperCase()}${word.slice(1)}`);
      if (id !== undefined) seen.set(word, id);
    }
  const words = [...seen.keys()];
  const vectors = new Float32Array(words.length * width);
  const row = Buffer.alloc(width * 4);
  for (const [index, id] of [...seen.values()].entries()) {
    readSync(file, row, 0, row.length, 8 + header.length + offsets[0] + id * row.length);
    vectors.set(new Float32Array(row.buffer, row.byteOffset, width), index * width);
  }
  closeSync(file);
  const mean = new Float32Array(width);
  for (let at = 0; at < vectors.length; at++)
    mean[at % width] = (mean[at % width] ?? 0) + (vectors[at] ?? 0) / words.length;
  for (let at = 0; at < vectors.length; at++) vectors[at] = (vectors[at] ?? 0) - (mean[at % width] ?? 0);
  for (let index = 0; index < words.length; index++) toLengthOne(vectors.subarray(index * width, (index + 1) * width));
  return { words, vectors, width };
}

function toLengthOne(vector: Float32Array): void {
  const length = Math.sqrt(vector.reduce((sum, value) => sum + value * value, 0)) + 1e-9;
  for (let at = 0; at < vector.length; at++) vector[at] = (vector[at] ?? 0) / length;
}

/** Spherical k-means: the group of each word. */
function groupsOf(vectors: Float32Array, width: number): Uint16Array {
  const count = vectors.length / width;
  const random = createRandom(1, 'groups');
  const centres = new Float32Array(groupCount * width);
  for (let group = 0; group < groupCount; group++) {
    const from = random.integer(count) * width;
    centres.set(vectors.subarray(from, from + width), group * width);
  }
  const groups = new Uint16Array(count);
  for (let round = 0; round < rounds; round++) {
    for (let index = 0; index < count; index++) groups[index] = nearest(vectors, index * width, centres, width);
    centres.fill(0);
    for (const [index, group] of groups.entries())
      for (let at = 0; at < width; at++)
        centres[group * width + at] = (centres[group * width + at] ?? 0) + (vectors[index * width + at] ?? 0);
    for (let group = 0; group < groupCount; group++) toLengthOne(centres.subarray(group * width, (group + 1) * width));
  }
  return groups;
}

function nearest(vectors: Float32Array, from: number, centres: Float32Array, width: number): number {
  let [best, most] = [0, Number.NEGATIVE_INFINITY];
  for (let group = 0; group < groupCount; group++) {
    let sum = 0;
    const centre = group * width;
    for (let at = 0; at < width; at++) sum += (vectors[from + at] ?? 0) * (centres[centre + at] ?? 0);
    if (sum > most) [best, most] = [group, sum];
  }
  return best;
}

const { words, vectors, width } = wordVectors();
const groups = groupsOf(vectors, width);
const packed = packGroups(words.map((word, index) => [word, expectDefined(groups[index], 'group')]));
writeFileSync(new URL('../../assets/identifiers/groups.bin', import.meta.url), packed);
const shown = (word: string): string => {
  const group = groups[words.indexOf(word)];
  return words
    .filter((_, index) => groups[index] === group)
    .slice(0, 12)
    .join(' ');
};
process.stdout.write(`${words.length} words\n${['daughter', 'lives', 'nurse', 'syndrome'].map(shown).join('\n')}\n`);
