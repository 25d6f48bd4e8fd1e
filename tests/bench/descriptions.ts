// Measures what a description and a few labels achieve, with the linear stage of `train` on texts that are encoded once. Each figure is
// averaged over a task's findings and the draws.
//
//   node tests/bench/descriptions.ts DATA_FOLDER [--tasks rare,cancer,letters,ade,unrelated] [--ways 0,10,30,all] [--draws 3] [--vectors FILE]
//
// Each draw splits the texts in half. A model learns from one half and is tested on the other, in both directions. The ways are no label,
// the first ten that the labelling screen proposes, 30 random ones of which four are positive, and all. `--without-keywords` fits the recipe of 0.5.0.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { parse } from 'csv-parse/sync';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { meanOf } from '../../src-enclave/common/base/sums.ts';
import { isMatch } from '../../src-enclave/common/notes/keyword-search.ts';
import { revisionFor } from '../../src-enclave/common/wire/linear-sums.ts';
import { poolWindows } from '../../src-enclave/ml/model/heads/window-pooling.ts';
import { plusWords } from '../../src-enclave/ml/model/heads/word-head.ts';
import { classTarget } from '../../src-enclave/ml/model/objectives/objective.ts';
import { decide } from '../../src-enclave/ml/tasks/single-label/decision.ts';
import { singleLabelEvaluator } from '../../src-enclave/ml/tasks/single-label/evaluator.ts';
import { binaryAuroc } from '../../src-enclave/ml/training/evaluation/metrics.ts';
import { windowLogits } from '../../src-enclave/ml/training/head-first/dense-head.ts';
import { fitLinearStage } from '../../src-enclave/ml/training/linear/fit-linear.ts';
import { LinearSite } from '../../src-enclave/ml/training/linear/text-site.ts';
import { fitDescribedModel } from '../../src-enclave/workflows/runs/labelling/described-model.ts';
import { Description, findingLabels } from '../../src-enclave/workflows/runs/labelling/description.ts';
import { ActiveLearner } from '../../src-enclave/workflows/runs/labelling/follower.ts';
import { samplePath } from '../../src-enclave/workflows/runs/run-data.ts';
import { readCodiEsp, readOnce } from './labelling-sessions.ts';
import { rareCodes } from './rare-codes.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    tasks: { type: 'string', default: 'rare,cancer,letters,ade,unrelated' },
    ways: { type: 'string', default: '0,10,30,all' },
    draws: { type: 'string', default: '3' },
    vectors: { type: 'string' },
    'without-keywords': { type: 'boolean', default: false },
  },
});
const folder = expectDefined(positionals[0], 'DATA_FOLDER');

type Row = { readonly row: number; readonly first: string; readonly hasFinding: boolean };
type Finding = { readonly description: string; readonly rows: readonly Row[] };

const ofCode = (code: string, description: string): Finding => ({
  description,
  rows: readCodiEsp(folder).map(({ text: first, labels }, row) => ({
    row,
    first,
    hasFinding: labels.some((label) => label.toUpperCase().startsWith(code)),
  })),
});

function ofTable(path: string, [text, label]: readonly [string, string], count: number, description: string): Finding {
  const all = z.array(z.record(z.string(), z.string())).parse(parse(readFileSync(path), { columns: true }));
  const rows = createRandom(1, 'rows').shuffle(all).slice(0, count);
  return {
    description,
    rows: rows.map((one, row) => ({ row, first: one[text] ?? '', hasFinding: one[label] === 'yes' })),
  };
}

const clots = 'deep vein thrombosis or pulmonary embolism';
const tasks: Readonly<Record<string, () => readonly Finding[]>> = {
  rare: () => Object.entries(rareCodes).map(([code, description]) => ofCode(code, description)),
  names: () => Object.entries(rareCodes).map(([code, description]) => ofCode(code, description.split(',')[0] ?? '')),
  cancer: () => [ofCode('C', 'cancer, malignant tumor, carcinoma, metastasis')],
  unrelated: () => ['J90', 'C'].map((code) => ofCode(code, 'dog bite, animal bite, dog attack')),
  letters: () => [ofTable(samplePath('letters'), ['letter', 'thrombosis'], 400, clots)],
  ade: () => [ofTable(join(folder, 'ade.csv'), ['sentence', 'adverse'], 1000, 'adverse effect caused by a drug')],
};
const chosen = values.tasks.split(',').map((name) => ({ name, findings: expectDefined(tasks[name], name)() }));
const everything = chosen.flatMap(({ findings }) => findings);
const { textOf, reader } = await readOnce(
  [...new Set(everything.flatMap(({ rows }) => rows.map(({ first }) => first)))],
  everything.map(({ description }) => description),
  values.vectors,
);
const shape = { width: reader.width, classes: 2 };

type Model = (row: Row) => { readonly score: number; readonly isFound: boolean };

async function described(text: string): Promise<Description> {
  const description = new Description(text);
  description.setHead(await reader.describe(text));
  return description;
}

async function withoutLabels(text: string): Promise<Model> {
  const description = await described(text);
  const { oddsOf } = await fitDescribedModel(expectDefined(description.start ?? undefined, 'start'), []);
  return ({ first }) => {
    const mention = description.search([first]);
    return { score: oddsOf(textOf(first)), isFound: mention !== undefined && isMatch(mention) };
  };
}

async function trained(text: string, rows: readonly Row[]): Promise<Model> {
  const { head, ...given } = expectDefined((await described(text)).start ?? undefined, 'start');
  const start = values['without-keywords'] ? undefined : given;
  const train = rows.map(({ row, first, hasFinding }) => ({
    ids: [row],
    typeIds: [],
    target: classTarget(Number(hasFinding)),
    source: [first],
    hasStatements: true as const,
  }));
  const space = { classes: 2, isMultiLabel: false, revision: revisionFor(findingLabels), start };
  const encoder = { ...shape, vectors: () => Promise.resolve(rows.map(({ first }) => textOf(first).vectors)) };
  const initial = new Map([
    ['weight', { shape: [2, shape.width], values: head.subarray(0, -2) }],
    ['bias', { shape: [2], values: head.subarray(-2) }],
  ]);
  const task = {
    ...singleLabelEvaluator(findingLabels),
    ...space,
    describedLabels: ['yes'],
    headTensors: [...initial.keys()],
  };
  const site = new LinearSite({ ...space, train, encoder, keepsIdentifiers: true });
  const { adapter, words, decision } = (await site.run(fitLinearStage(task, initial, true))).model;
  const fitted = Float64Array.from([...adapter.values()].flatMap((tensor) => [...tensor.values]));
  return ({ first }) => {
    const { logits } = poolWindows(windowLogits(shape, textOf(first).vectors, fitted), 2);
    const { probabilities, label } = decide(plusWords(logits, words, [{ note: first }]), decision);
    return { score: probabilities[1] ?? 0, isFound: label === 1 };
  };
}

async function proposed(description: string, rows: readonly Row[], count: number): Promise<readonly Row[]> {
  const given = new Map<number, Row>();
  const learner = new ActiveLearner({
    pool: rows.map((one) => ({ ...one, second: null, part: 'train' as const })),
    answered: given,
    labels: findingLabels,
    isMultiLabel: false,
    proposes: true,
    openReader: async () => await Promise.resolve(reader),
    onChanged: () => {},
  });
  learner.describe(description);
  while (given.size < count) {
    await learner.settled();
    const { next } = expectDefined(learner.next() ?? undefined, 'row');
    given.set(next.row, next);
    learner.follow(new Map([...given].map(([row, one]) => [row, [Number(one.hasFinding)]])));
  }
  await learner.end();
  return [...given.values()];
}

async function modelOf(way: string, description: string, pool: readonly Row[]): Promise<Model> {
  const some = (hasFinding: boolean, count: number) =>
    pool.filter((one) => one.hasFinding === hasFinding).slice(0, count);
  if (way === '0') return await withoutLabels(description);
  if (way === '30') return await trained(description, [...some(true, 4), ...some(false, 26)]);
  return await trained(description, way === 'all' ? pool : await proposed(description, pool, Number(way)));
}

async function measure(way: string, { description, rows }: Finding, draw: number) {
  const shuffled = createRandom(draw, 'halves').shuffle([...rows]);
  const halves = [0, 1].map((half) => shuffled.filter((_, at) => at % 2 === half));
  const [aurocs, counts] = [[] as number[], { right: 0, both: 0 }];
  for (const [half, test] of halves.entries()) {
    const said = test.map(await modelOf(way, description, halves[1 - half] ?? []));
    const truth = test.map(({ hasFinding }) => hasFinding);
    aurocs.push(
      binaryAuroc(
        said.map(({ score }) => score),
        truth,
      ) ?? 0.5,
    );
    counts.right += said.filter(({ isFound }, at) => isFound && truth[at]).length;
    counts.both += said.filter(({ isFound }) => isFound).length + truth.filter(Boolean).length;
  }
  return { f1: (2 * counts.right) / counts.both, auroc: meanOf(aurocs) };
}

const percent = (shares: readonly number[]): string => (100 * meanOf(shares)).toFixed(1);
process.stdout.write('| task | labels | F1 | of each draw | AUROC |\n');
for (const { name, findings } of chosen)
  for (const way of values.ways.split(',')) {
    const draws = [];
    for (let draw = 1; draw <= (way === '0' ? 1 : Number(values.draws)); draw++) {
      const results = [];
      for (const finding of findings) results.push(await measure(way, finding, draw));
      draws.push(results);
    }
    const each = draws.map((results) => percent(results.map(({ f1 }) => f1))).join(', ');
    const [f1, auroc] = [draws.flat().map((one) => one.f1), draws.flat().map((one) => one.auroc)].map(percent);
    process.stdout.write(`| ${name} | ${way} | ${f1} | ${each} | ${auroc} |\n`);
  }
