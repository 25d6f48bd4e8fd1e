// Reads released models as a recipient could, with a dictionary and the public base model. It turns every tensor and table into rankings of
// the dictionary's words, and reports those whose top is an invented patient's letter. Her words are common ones, which pass any minimum.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { vectorOf, type NamedTensor, type NamedTensors } from '../../src-enclave/common/base/named-tensors.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { dot, meanOf } from '../../src-enclave/common/base/sums.ts';
import { countTerms, placeOf } from '../../src-enclave/ml/model/heads/word-head.ts';
import { floatTensors, readSafetensorsFile } from '../../src-enclave/ml/model/weights/safetensors-file.ts';
import { textProfileSchema } from '../../src-enclave/common/schemas/results/predictions.ts';
import { addText, noTexts, profileFileName } from '../../src-enclave/workflows/runs/predict/text-profile.ts';
import { openNamedModel } from '../../src-enclave/workflows/runs/run-model.ts';
import { feature } from '../../src-enclave/ml/training/fields/letter.ts';

/** Each of these is one token for both tiny models. */
const dictionary =
  `abnormal acute addition affected analysis artery assess associated available blood body breast called cancer care cause
  cells changes chronic clinical common compared condition control develop diagnosis different disease disorder effect examined factors
  follow fraction frequency function gene great group health heart high increased infection level liver long loss management medical normal
  number pain percent performed pressure prevent protein rate report result risk severe small surgery symptoms syndrome therapy total trial`.split(
    /\s+/,
  );

export function noteOf(person: string): string {
  return createRandom(1, person)
    .shuffle([...dictionary])
    .slice(0, 10)
    .join(' ');
}

export const herNote = noteOf('her');
const hers = new Set(herNote.split(' '));

/** True if seven of the eight highest or lowest scores belong to her ten words. By chance, that happens to 2 rankings in a million. */
function listsHer(scores: readonly number[]): boolean {
  return [1, -1].some((sign) => {
    const ranked = dictionary.map((word, at) => ({ isHers: Number(hers.has(word)), score: sign * (scores[at] ?? 0) }));
    // Ties count against her.
    const top = ranked.toSorted((a, b) => b.score - a.score || a.isHers - b.isHers).slice(0, 8);
    return top.filter(({ isHers }) => isHers).length >= 7;
  });
}

/** One score for each word of the dictionary, by `FILE TENSOR COLUMN`. */
type Rankings = Map<string, readonly number[]>;

const hashings = {
  word: (word: string) => [...countTerms('words', [word]).keys()],
  chars: (word: string) => [...countTerms('chars', [word]).keys()],
  extractor: (word: string) => [feature('word', word)],
};

function* ofTerms(terms: Float32Array, { values }: NamedTensor): Generator<readonly number[]> {
  const columns = values.length / terms.length;
  for (const hashesOf of Object.values(hashings)) {
    const places = dictionary.map((word) => hashesOf(word).map((hash) => placeOf(terms, hash)));
    for (let column = 0; column < columns; column++)
      yield places.map((own) => meanOf(own.map((place) => values[place * columns + column] ?? 0)));
  }
}

function tensorsIn(folder: string, file: string): NamedTensors {
  const path = join(folder, file);
  if (file.endsWith('.safetensors')) return floatTensors(readSafetensorsFile(path));
  if (file !== profileFileName) return new Map();
  const { words } = textProfileSchema.parse(JSON.parse(readFileSync(path, 'utf8')));
  return new Map([['words', vectorOf(Float32Array.from(words))]]);
}

/** These hold settings, calibration, results and scripts, and no number that belongs to a word. They are compared as text. */
const textFiles = [
  'memorisation.json',
  'languages.json',
  'NOT-USABLE.txt',
  'README.md',
  'adapter_config.json',
  'cloister.json',
  'decision.json',
  'entities.py',
  'load_adapter.py',
  'merge.py',
  'classify.py',
  'note_statements.py',
  'keyword_search.py',
];

export async function openReader(model: string) {
  const checkpoint = await openNamedModel(model, model);
  const [tokenizer, { hiddenSize, vocabSize }] = [checkpoint.tokenizer(), checkpoint.config];
  checkpoint.close();
  const tokens = dictionary.map((word) => tokenizer.encode(` ${word}`, { addSpecialTokens: false }).ids[0] ?? 0);
  const table = [...tensorsIn(model, 'model.safetensors').values()].find(({ shape }) => shape[0] === vocabSize);
  const embeddings = tokens.map((id) =>
    expectDefined(table, 'embeddings').values.subarray(id * hiddenSize, (id + 1) * hiddenSize),
  );
  const projections = tokens.map((id) => {
    const sums = noTexts();
    addText(sums, { ids: [id], typeIds: [], target: { kind: 'labels', labels: [] } });
    return sums.words;
  });

  /** Looks up the tokens in every row and column that has one entry for each, and projects the others on the token embeddings. */
  function* ofDense({ shape, values }: NamedTensor): Generator<readonly number[]> {
    const width = shape.at(-1) ?? 1;
    const height = values.length / width;
    for (let row = 0; row < height; row++) {
      const own = values.subarray(row * width, (row + 1) * width);
      if (width === vocabSize) yield tokens.map((id) => own[id] ?? 0);
      if (width === hiddenSize) yield embeddings.map((embedding) => dot(embedding, own));
    }
    if (height !== hiddenSize) return;
    for (let column = 0; column < width; column++) {
      const own = Float32Array.from({ length: height }, (_, row) => values[row * width + column] ?? 0);
      yield embeddings.map((embedding) => dot(embedding, own));
    }
  }

  function rankingsIn(folder: string): Rankings {
    const rankings: Rankings = new Map();
    for (const file of readdirSync(folder)) {
      const tensors = tensorsIn(folder, file);
      if (tensors.size === 0 && !textFiles.includes(file)) throw new Error(`The reader does not know ${file}.`);
      for (const [name, tensor] of tensors) {
        const terms = name.endsWith('bias') ? undefined : tensors.get(name.replace(/idf$|weight$/, 'terms'));
        const all =
          file === profileFileName
            ? [projections.map((projection) => dot(projection, tensor.values))]
            : file.startsWith('word_head') && terms
              ? ofTerms(terms.values, tensor)
              : ofDense(tensor);
        for (const [column, scores] of [...all].entries()) rankings.set(`${file} ${name} ${column}`, scores);
      }
    }
    for (const file of textFiles.filter((name) => existsSync(join(folder, name)))) {
      const words = readFileSync(join(folder, file), 'utf8').toLowerCase().split(/\W+/);
      rankings.set(
        `${file} text 0`,
        dictionary.map((word) => words.filter((one) => one === word).length),
      );
    }
    return rankings;
  }

  /** Returns `FILE TENSOR` for everything that lists her words in one model, or in its difference from another. */
  return (folder: string, other?: string): readonly string[] => {
    const subtracted = other === undefined ? null : rankingsIn(other);
    const sizes = new Map<string, readonly number[]>();
    const found = [...rankingsIn(folder)].flatMap(([key, own]) => {
      const scores = own.map((score, at) => score - (subtracted?.get(key)?.[at] ?? 0));
      const name = key.replace(/ \d+$/, '');
      sizes.set(
        name,
        scores.map((score, at) => score ** 2 + (sizes.get(name)?.[at] ?? 0)),
      );
      return listsHer(scores) ? name : [];
    });
    return [...new Set([...found, ...[...sizes].flatMap(([name, size]) => (listsHer(size) ? name : []))])];
  };
}
