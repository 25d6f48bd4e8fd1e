// Do proposals beat reading at random? CodiEsp's case reports lose their labels, and get them back one by one as a person would give them,
// in the order that the labelling screen would ask. Measured on CodiEsp's own test part, which the labelling never sees.
//
//   node tests/bench/labelling.ts DATA_FOLDER [--tasks cancer,rare,chapters] [--seeds 5] [--vectors FILE]
//
// --vectors keeps what the frozen model made of the texts, which takes longest.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/base/expect.ts';
import { createRandom } from '../../src-enclave/base/random.ts';
import { meanOf } from '../../src-enclave/base/sums.ts';
import { labellingTestShare } from '../../src-enclave/protocol/datasets/labelling.ts';
import { uncertaintyOf, fitLabelModel, gainOf, meanAuroc } from '../../src-enclave/runs/labelling/label-model.ts';
import { nextRow } from '../../src-enclave/runs/labelling/next-row.ts';
import { openTextReader } from '../../src-enclave/runs/labelling/text-reader.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    tasks: { type: 'string', default: 'cancer,rare,chapters' },
    seeds: { type: 'string', default: '5' },
    vectors: { type: 'string' },
  },
});
const say = (line: string): boolean => process.stdout.write(`${line}\n`);

const reportSchema = z.object({ text: z.string(), part: z.string(), labels: z.array(z.string()) });
const reports = readFileSync(join(expectDefined(positionals[0], 'DATA_FOLDER'), 'codiesp-en.jsonl'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => reportSchema.parse(JSON.parse(line)));

async function readAll() {
  if (values.vectors !== undefined && existsSync(values.vectors)) {
    const text = z.object({ vectors: z.instanceof(Float32Array), source: z.array(z.string()) });
    return z.object({ width: z.int(), texts: z.array(text) }).parse(deserialize(readFileSync(values.vectors)));
  }
  const reader = await openTextReader({ cores: availableParallelism(), storeRoot: join(tmpdir(), 'no-models') });
  const read = {
    width: reader.width,
    texts: await reader.read(reports.map(({ text }) => ({ first: text, second: null }))),
  };
  await reader.dispose();
  if (values.vectors !== undefined) writeFileSync(values.vectors, serialize(read));
  return read;
}
const { width, texts } = await readAll();

const has = (codes: readonly string[], chapter: string): boolean =>
  codes.some((code) => code.toUpperCase().startsWith(chapter));
/** By the first letters of the codes. One is a yes or no; several are labels of which any may apply. */
const chaptersOf: Readonly<Record<string, readonly string[]>> = {
  cancer: ['C'],
  rare: ['F'],
  chapters: ['C', 'E', 'I', 'K', 'N'],
};
const stops = [50, 100, 200];
/** Labels that a person gives while the model is fitted anew, at the most. */
const refitEvery = 5;

async function label(chapters: readonly string[], seed: number, proposes: boolean) {
  const isMultiLabel = chapters.length > 1;
  const shape = { width, classes: isMultiLabel ? chapters.length : 2, isMultiLabel };
  const all = reports.map(({ part, labels: codes }, row) => {
    const present = chapters.flatMap((chapter, at) => (has(codes, chapter) ? [at] : []));
    return {
      ...expectDefined(texts[row], 'text'),
      row,
      isTest: part === 'test',
      labels: isMultiLabel ? present : [present.length],
    };
  });
  const test = all.filter(({ isTest }) => isTest);
  const pool = createRandom(seed, 'labelling')
    .shuffle(all.filter(({ isTest }) => !isTest))
    .map((text, at, { length }) => ({
      ...text,
      part: at < labellingTestShare * length ? ('test' as const) : ('train' as const),
    }));
  const given = new Map<number, (typeof pool)[number]>();
  let doubts = new Map<number, number>();
  const results = [];
  while (given.size < Math.max(...stops)) {
    const { next } = expectDefined(nextRow(pool, given, doubts) ?? undefined, 'row');
    given.set(next.row, next);
    const isStop = stops.includes(given.size);
    if (!isStop && !(proposes && given.size % refitEvery === 0)) continue;
    const labelled = [...given.values()].filter(({ part }) => part === 'train');
    const aside = [...given.values()].filter(({ part }) => part === 'test');
    const before = process.cpuUsage();
    const model = await fitLabelModel(labelled, shape);
    if (proposes && model !== null) doubts = new Map(pool.map((text) => [text.row, uncertaintyOf(model(text))]));
    const seconds = process.cpuUsage(before).user / 1e6;
    if (!isStop) continue;
    const gain = model && (await gainOf(model, { labelled, aside }, shape));
    results.push({ auroc: (model && meanAuroc(model, test)) ?? 0.5, gain, seconds });
  }
  return results;
}

const spread = (numbers: readonly number[]): string => {
  const mean = meanOf(numbers);
  const deviation = Math.sqrt(numbers.reduce((sum, one) => sum + (one - mean) ** 2, 0) / (numbers.length - 1));
  return `${mean.toFixed(3)} ± ${deviation.toFixed(3)}`;
};

say('| task | labels | proposed | at random | seeds won | the screen says | seconds a fit |');
for (const task of values.tasks.split(',')) {
  const chapters = expectDefined(chaptersOf[task], task);
  const runs = [];
  for (let seed = 1; seed <= Number(values.seeds); seed++)
    runs.push({ proposed: await label(chapters, seed, true), random: await label(chapters, seed, false) });
  for (const [at, labels] of stops.entries()) {
    const proposed = runs.map((run) => expectDefined(run.proposed[at], 'result'));
    const random = runs.map((run) => expectDefined(run.random[at], 'result').auroc);
    const won = proposed.filter(({ auroc }, seed) => auroc > (random[seed] ?? 1)).length;
    const said = runs
      .map(({ proposed: { [at]: now, [at + 1]: later } }) =>
        now?.gain ? `${now.gain.verdict}${later ? ` (then ${(later.auroc - now.auroc).toFixed(3)} more)` : ''}` : '–',
      )
      .join(', ');
    const seconds = meanOf(proposed.map((one) => one.seconds)).toFixed(2);
    say(
      `| ${task} | ${labels} | ${spread(proposed.map(({ auroc }) => auroc))} | ${spread(random)} | ${won} | ${said} | ${seconds} |`,
    );
  }
}
