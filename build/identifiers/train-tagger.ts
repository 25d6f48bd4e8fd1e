// `node build/identifiers/train-tagger.ts LISTS TEXTS`: trains the tagger on made-up sentences and writes assets/identifiers. LISTS
// is the file that ./gather-words.ts makes; TEXTS holds English medical texts that name nobody, one a line.

import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';

import { z } from 'zod';

import { createRandom, restoreRandom, type Random } from '../../src-enclave/common/base/random.ts';
import { subjectOf, type Subject, type Word } from '../../src-enclave/data/identifiers/subject.ts';
import {
  contextFeatures,
  contextSize,
  shapeOf,
  tableSize,
  wordFeatures,
  type Beside,
  type Tag,
} from '../../src-enclave/data/identifiers/tagger/features.ts';
import {
  inLanguage,
  inList,
  isSpelledBit,
  Lexicon,
  lists as lexiconLists,
  packWords,
} from '../../src-enclave/data/identifiers/tagger/lexicon.ts';
import { weightStep } from '../../src-enclave/data/identifiers/tagger/tagger.ts';
import { listsSchema } from './lists.ts';
import { SentenceMaker, type Language, type Marked } from './make-sentences.ts';

const root = new URL('../../', import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8');
const languages = ['en', 'de', 'fr', 'es'] as const;

const lists = listsSchema.parse(JSON.parse(readFileSync(process.argv[2] ?? '', 'utf8')));
const filter = packWords(lexiconLists.map((list) => lists.words[list]));
const dictionary = packWords([lists.spelled]);
const lexicon = new Lexicon(filter, dictionary);
let random = createRandom(1, 'tagger');

const lettersOf = (language: Language): readonly string[] =>
  readdirSync(new URL('tests/data/identifiers/letters/', root))
    .filter((name) => name === 'seen.txt')
    .flatMap((name) => read(`tests/data/identifiers/letters/${name}`).split(/^### /mu).slice(1))
    .filter((letter) => letter.startsWith(language))
    .map((letter) => letter.slice(letter.indexOf('\n') + 1).trim());
const byLanguage = <Value>(of: (language: Language) => Value): Record<Language, Value> => ({
  en: of('en'),
  de: of('de'),
  fr: of('fr'),
  es: of('es'),
});

const makerOf = (from: Random): SentenceMaker =>
  new SentenceMaker(
    from,
    lists.pools,
    byLanguage((language) => read(`build/identifiers/sentences/${language}.txt`).trim().split('\n')),
    byLanguage(lettersOf),
    readFileSync(process.argv[3] ?? '', 'utf8')
      .split('\n')
      .filter((text) => text.length > 60 && !/\b(?:Dr|Mr|Mrs|Ms)\b/.test(text)),
  );

const weights = new Float32Array(2 * tableSize);
const squares = new Float32Array(2 * tableSize).fill(0.1);
const buffer = new Int32Array(contextSize);
const chosen = new Int32Array(512);

const known = new Map<string, Int32Array>();
/** Most words come many times. */
function featuresOf(word: Word, listed: number, language: Subject['language']): Int32Array {
  const key = `${language} ${listed} ${word.text}`;
  const before = known.get(key);
  if (before !== undefined) return before;
  const features = Int32Array.from(wordFeatures(word, listed, language)).slice(0, 400);
  if (known.size > 200_000) known.clear();
  known.set(key, features);
  return features;
}

/** Of the features a quarter is left out each time, so that none is relied on alone. Asked 200 million times: a plain xorshift. */
let noise = 0x2545f491;
function isKept(): boolean {
  noise ^= noise << 13;
  noise ^= noise >>> 17;
  noise ^= noise << 5;
  return (noise & 3) !== 0;
}

/** Some of what the lists say is kept back, so that words that no list has are learned from their letters and their place. */
function forgetful(): (word: string) => number {
  const kept = new Map<string, number>();
  return (word) => {
    const before = kept.get(word);
    if (before !== undefined) return before;
    let listed = lexicon.listsOf(word);
    const chance = random.uniform();
    if (chance < 0.15) listed &= ~(inList.given | inList.family | inList.town | inList.village);
    else if (chance < 0.2) listed &= ~(inList.given | inList.family);
    else if (chance < 0.27) listed &= ~(inList.ordinary | inList.noun | inList.drug | isSpelledBit);
    else if (chance < 0.32) listed &= ~isSpelledBit;
    kept.set(word, listed);
    return listed;
  };
}

function learn({ text, spans }: Marked, rate: number): void {
  const subject = subjectOf(text);
  const { words, language } = subject;
  const listsOf = forgetful();
  const listed = words.map((word) => inLanguage(listsOf(word.key.replaceAll('’', "'")), language));
  let previous: Beside | null = null;
  for (const [index, word] of words.entries()) {
    const own = listed[index] ?? 0;
    const span = spans.find(({ start, end }) => start < word.end && word.start < end);
    const gold: Tag = span?.tag ?? 0;
    const next = words[index + 1];
    const following =
      next !== undefined && next.start - word.end < 4 ? { listed: listed[index + 1] ?? 0, shape: shapeOf(next) } : null;
    const last = words[index - 1];
    const count = contextFeatures(
      text,
      word,
      own,
      language,
      last !== undefined && word.start - last.end < 4 ? previous : null,
      following,
      buffer,
    );
    let features = 0;
    for (const feature of featuresOf(word, own, language)) if (isKept()) chosen[features++] = feature;
    for (let at = 0; at < count; at++) if (isKept()) chosen[features++] = buffer[at] ?? 0;
    let [name, place] = [0, 0];
    for (let order = 0; order < features; order++) {
      const feature = chosen[order] ?? 0;
      name += weights[feature] ?? 0;
      place += weights[feature + tableSize] ?? 0;
    }
    const top = Math.max(0, name, place);
    const [none, forName, forPlace] = [Math.exp(-top), Math.exp(name - top), Math.exp(place - top)];
    const sum = none + forName + forPlace;
    const errors =
      span?.tag === null ? [] : [forName / sum - (gold === 1 ? 1 : 0), forPlace / sum - (gold === 2 ? 1 : 0)];
    for (const [tag, error] of errors.entries()) {
      if (Math.abs(error) < 0.01) continue;
      for (let order = 0; order < features; order++) {
        const at = (chosen[order] ?? 0) + tag * tableSize;
        const gradient = error + 1e-5 * (weights[at] ?? 0);
        squares[at] = (squares[at] ?? 0) + gradient * gradient;
        weights[at] = (weights[at] ?? 0) - (rate * gradient) / Math.sqrt(squares[at] ?? 1);
      }
    }
    const guess: Tag = name <= 0 && place <= 0 ? 0 : name >= place ? 1 : 2;
    previous = { listed: own, shape: shapeOf(word), tag: random.uniform() < 0.5 ? gold : guess };
  }
}

const texts = 100_000;
/** Of the weights in the second half of the training: steadier than the last ones. */
const mean = new Float32Array(2 * tableSize);
const rounds = 20;
const together = texts / (2 * rounds);

/** What a training that was stopped goes on from, to the same result. */
const stateFile = `${process.argv[2] ?? ''}.training`;
const stateSchema = z.object({ count: z.int(), random: z.array(z.int()), noise: z.int() });
const arrays = [weights, squares, mean];
let count = 0;
if (existsSync(stateFile)) {
  const bytes = readFileSync(stateFile);
  const values = new Float32Array(bytes.buffer, bytes.byteOffset, arrays.length * mean.length);
  for (const [index, array] of arrays.entries())
    array.set(values.subarray(index * mean.length, (index + 1) * mean.length));
  const saved = stateSchema.parse(JSON.parse(bytes.subarray(values.byteLength).toString()));
  count = saved.count;
  noise = saved.noise;
  random = restoreRandom(saved.random);
}
const maker = makerOf(random);

while (count < texts) {
  learn(maker.make(languages[count % 4] ?? 'en'), 0.1 * (1 - 0.9 * (count / texts)));
  count++;
  if (count % together !== 0) continue;
  const taken = count / together - rounds;
  if (taken > 0)
    for (let at = 0; at < mean.length; at++)
      mean[at] = (mean[at] ?? 0) + ((weights[at] ?? 0) - (mean[at] ?? 0)) / taken;
  const state = JSON.stringify({ count, random: random.state(), noise });
  writeFileSync(stateFile, Buffer.concat([...arrays.map((array) => Buffer.from(array.buffer)), Buffer.from(state)]));
}
rmSync(stateFile, { force: true });

const packed = Int8Array.from(mean, (weight) => Math.max(-127, Math.min(127, Math.round(weight / weightStep))));
writeFileSync(new URL('assets/identifiers/tagger.bin', root), packed);
writeFileSync(new URL('assets/identifiers/lexicon.bin', root), filter);
writeFileSync(new URL('assets/identifiers/dictionary.bin', root), dictionary);
process.stdout.write(
  `${packed.filter((weight) => weight !== 0).length} weights of ${packed.length}; largest ${mean.reduce((most, weight) => Math.max(most, Math.abs(weight)), 0).toFixed(2)}\n`,
);
