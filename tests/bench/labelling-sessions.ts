// Simulates labelling sessions on CodiEsp's case reports with the product's active learner. The reports get their labels one by one, in the
// order that the labelling screen would ask for them. Models are measured on CodiEsp's own test part, which the sessions never see.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { meanOf } from '../../src-enclave/common/base/sums.ts';
import { labellingTestShare } from '../../src-enclave/common/schemas/datasets/labelling.ts';
import { ActiveLearner } from '../../src-enclave/workflows/runs/labelling/follower.ts';
import type { LabelledText, LabelModel } from '../../src-enclave/workflows/runs/labelling/label-model.ts';
import { openTextReader, type TextReader } from '../../src-enclave/workflows/runs/labelling/text-reader.ts';
import { binaryAuroc } from '../../src-enclave/ml/training/evaluation/metrics.ts';
import { notesModel } from '../../src-enclave/common/options/built-in-models.ts';

const reportSchema = z.object({ text: z.string(), part: z.string(), labels: z.array(z.string()) });
const textSchema = z.object({ vectors: z.instanceof(Float32Array), source: z.array(z.string()) });

/** Encodes texts once, and returns a reader that knows them. @param cache A file that keeps the encoded texts for later runs. */
export async function readOnce(all: readonly string[], descriptions: readonly string[], cache: string | undefined) {
  const isCached = cache !== undefined && existsSync(cache);
  const texts = z.map(z.string(), textSchema).parse(isCached ? deserialize(readFileSync(cache)) : new Map());
  const { size } = texts;
  const real = await openTextReader(
    { cores: availableParallelism(), storeRoot: join(tmpdir(), 'no-models') },
    notesModel,
  );
  for (const first of all.filter((text) => !texts.has(text)))
    texts.set(first, textSchema.parse((await real.read([{ first, second: null }]))[0]));
  for (const description of descriptions.filter((text) => !texts.has(text)))
    texts.set(description, { vectors: new Float32Array(await real.describe(description)), source: [] });
  await real.dispose();
  if (cache !== undefined && texts.size > size) writeFileSync(cache, serialize(texts));
  const textOf = (text: string) => expectDefined(texts.get(text), 'text');
  const reader: TextReader = {
    width: real.width,
    read: async (rows) => await Promise.resolve(rows.map(({ first }) => textOf(first))),
    describe: async (description) => await Promise.resolve(textOf(description).vectors),
    dispose: async () => undefined,
  };
  return { textOf, reader };
}

export const readCodiEsp = (folder: string) =>
  readFileSync(join(folder, 'codiesp-en.jsonl'), 'utf8')
    .trim()
    .split('\n')
    .map((line) => reportSchema.parse(JSON.parse(line)));

export async function openCodiEsp(folder: string, cache: string | undefined) {
  const reports = readCodiEsp(folder);
  const texts = reports.map(({ text }) => text);
  return { reports, ...(await readOnce(texts, [], cache)) };
}

type Task = {
  /** The beginnings of ICD-10 codes. One makes a yes/no task, and several make a multi-label task. */
  readonly codes: readonly string[];
  readonly seed: number;
  readonly proposes?: boolean;
};

export async function startSession(
  { reports, textOf, reader }: Awaited<ReturnType<typeof openCodiEsp>>,
  { codes, seed, proposes = true }: Task,
) {
  const isMultiLabel = codes.length > 1;
  const all = reports.map(({ text, part, labels: own }, row) => {
    const present = codes.flatMap((code, at) => (own.some((one) => one.toUpperCase().startsWith(code)) ? [at] : []));
    const labels = isMultiLabel ? present : [1 - present.length];
    return { ...textOf(text), row, first: text, second: null, isTest: part === 'test', labels };
  });
  const pool = createRandom(seed, 'labelling')
    .shuffle(all.filter(({ isTest }) => !isTest))
    .map((text, at, { length }) => ({
      ...text,
      part: at < labellingTestShare * length ? ('test' as const) : ('train' as const),
    }));
  const [given, labels] = [new Map<number, (typeof pool)[number]>(), isMultiLabel ? codes : ['yes', 'no']];
  const openReader = async () => await Promise.resolve(reader);
  const learner = new ActiveLearner({
    pool,
    answered: given,
    labels,
    isMultiLabel,
    proposes,
    openReader,
    onChanged: () => {},
  });
  learner.describe(null);
  await learner.settled();
  const inPart = (wanted: string) => [...given.values()].filter(({ part }) => part === wanted);
  return {
    learner,
    shape: { width: reader.width, classes: labels.length, isMultiLabel, names: labels },
    test: all.filter(({ isTest }) => isTest),
    pool,
    ranker: (): LabelModel | null => learner.ranking.models.fitted,
    labelled: () => inPart('train'),
    aside: () => inPart('test'),
    /** Labels ten more rows and then lets the model catch up, as it would for a very fast annotator. */
    labelTen: async (): Promise<void> => {
      for (let count = 0; count < 10; count++) {
        const { next } = expectDefined(learner.next() ?? undefined, 'row');
        given.set(next.row, next);
        learner.follow(new Map([...given].map(([row, one]) => [row, one.labels])));
      }
      await learner.settled();
      if (learner.hasFailed) throw new Error('The active learner failed.');
    },
  };
}

/** Returns the mean AUROC over the labels that have enough positives and negatives, or null if none has. No model counts as chance. */
export function meanAuroc(model: LabelModel | null, texts: readonly LabelledText[], minCases = 1): number | null {
  if (model === null) return 0.5;
  const odds = texts.map(model);
  const areas = (odds[0] ?? []).flatMap((_, label) => {
    const truth = texts.map(({ labels }) => labels.includes(label));
    const cases = truth.filter(Boolean).length;
    const scores = odds.map((own) => own[label] ?? 0);
    return Math.min(cases, texts.length - cases) < minCases ? [] : (binaryAuroc(scores, truth) ?? []);
  });
  return areas.length === 0 ? null : meanOf(areas);
}

export function meanAndDeviation(numbers: readonly number[], digits: number): string {
  const mean = meanOf(numbers);
  const deviation = Math.sqrt(numbers.reduce((sum, one) => sum + (one - mean) ** 2, 0) / (numbers.length - 1));
  return `${mean.toFixed(digits)} ± ${deviation.toFixed(digits)}`;
}
