// Measures what a description is worth for sixteen rare findings of CodiEsp: the positives found, the AUROC of the ranking, and the AUROC of
// a model fitted on the labels alone. Each figure is averaged over the findings, and then given as the mean and deviation over the seeds.
//
//   node tests/bench/labelling-description.ts DATA_FOLDER [--seeds 5] [--vectors FILE] [--starts none,description,unrelated]
//
// --vectors keeps the encoded texts for later runs.

import { parseArgs } from 'node:util';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { meanOf } from '../../src-enclave/common/base/sums.ts';
import { meanAndDeviation, meanAuroc, openCodiEsp, startSession } from './labelling-sessions.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seeds: { type: 'string', default: '5' },
    starts: { type: 'string', default: 'none,description,unrelated' },
    vectors: { type: 'string' },
  },
});
const say = (line: string): boolean => process.stdout.write(`${line}\n`);

/** ICD-10 codes that 2.5 to 4.6% of the reports have. The descriptions were written before any result was seen. */
const findings = {
  A15: 'tuberculosis',
  B19: 'viral hepatitis',
  C64: 'kidney cancer',
  E66: 'obesity',
  E78: 'hyperlipidemia',
  F10: 'alcohol abuse',
  F32: 'depression',
  G40: 'epilepsy',
  I25: 'ischemic heart disease',
  I48: 'atrial fibrillation',
  I82: 'venous thrombosis',
  J18: 'pneumonia',
  J90: 'pleural effusion',
  K56: 'intestinal obstruction',
  N17: 'acute kidney failure',
  R13: 'dysphagia',
};
const unrelated = 'dog bite';
const stops = [0, 30, 100];
const folder = expectDefined(positionals[0], 'DATA_FOLDER');
const codiEsp = await openCodiEsp(folder, [...Object.values(findings), unrelated], values.vectors);

async function label(code: string, seed: number, description: string | undefined) {
  const session = await startSession(codiEsp, { codes: [code], seed, description });
  const results = [];
  for (let labels = 0; labels <= Math.max(...stops); labels += 10) {
    if (labels > 0) await session.labelTen();
    if (!stops.includes(labels)) continue;
    const positives = [...session.labelled(), ...session.aside()].filter((one) => one.labels.includes(0)).length;
    const aurocOf = (model: Parameters<typeof meanAuroc>[0]): number =>
      expectDefined(meanAuroc(model, session.test) ?? undefined, 'AUROC');
    results.push({
      positives,
      ranking: aurocOf(session.ranker()),
      alone: aurocOf(session.learner.ranking.models.fitted),
    });
  }
  return results;
}

say('| start | labels | positives found | AUROC of the ranking | AUROC of the labels alone |');
for (const start of values.starts.split(',')) {
  const seeds: Awaited<ReturnType<typeof label>>[][] = [];
  for (let seed = 1; seed <= Number(values.seeds); seed++) {
    const runs = [];
    for (const [code, description] of Object.entries(findings))
      runs.push(await label(code, seed, { description, unrelated }[start]));
    seeds.push(runs);
  }
  for (const [at, labels] of stops.entries()) {
    const figure = (name: 'positives' | 'ranking' | 'alone', digits: number): string => {
      const means = seeds.map((runs) => meanOf(runs.map((run) => expectDefined(run[at], 'result')[name])));
      return meanAndDeviation(means, digits);
    };
    say(`| ${start} | ${labels} | ${figure('positives', 1)} | ${figure('ranking', 3)} | ${figure('alone', 3)} |`);
  }
}
