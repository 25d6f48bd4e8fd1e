// A study whose hospitals have letterheads, different prevalences, several letters of a patient, and test rows that repeat training rows.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { pointAtSensitivity } from '../../src-enclave/common/schemas/results/decision.ts';
import { termsSchema } from '../../src-enclave/common/schemas/study/study.ts';
import { factsOfOffice } from '../../src-enclave/reports/journal/facts-of-study.ts';
import { generatedTexts } from '../../src-enclave/reports/journal/generated-texts.ts';
import { wordingIn } from '../../src-enclave/reports/journal/wording.ts';
import { thresholdOf } from '../../src-enclave/workflows/runs/evaluation/move-threshold.ts';
import { cliHere } from '../support/cli-here.ts';
import { runStudyHere } from '../support/federation/study-here.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { wordsOf } from '../support/command-words.ts';

/** Writes 60 training rows, and 50 test rows of which the last ten are training rows again. */
function writeHospital(folder: string, name: string, tenths: number): readonly string[] {
  const rows = Array.from({ length: 110 }, (_, at) => {
    const [row, patient] = [at % 100, Math.floor((at % 100) / 2)];
    const isCase = patient % 10 < tenths;
    const text = `Clinic ${name}. Scan ${row} showed ${isCase === row % 7 > 0 ? 'a clot' : 'healthy veins'}.`;
    return JSON.stringify({ patient: `${name}${patient}`, text, label: isCase ? 'yes' : 'no' });
  });
  const places = [...rows.keys()];
  writeFileSync(join(folder, `${name}.jsonl`), rows.join('\n'));
  writeFileSync(join(folder, 'split.json'), JSON.stringify({ train: places.slice(0, 60), test: places.slice(60) }));
  return wordsOf(`--data ${name}.jsonl --split split.json --text text --label label --person patient`);
}

const terms = '--task classification --model ./tiny --licence MIT --target-sensitivity 95';

async function predicted(folder: string, adapter: string, flags = '') {
  await cliHere(
    wordsOf(
      `predict --adapter ${adapter} --model ./tiny --data ash.jsonl --text text --out out.csv --overwrite --allow-unusable${flags}`,
    ),
    folder,
    join(folder, 'store'),
  );
  return z
    .array(z.object({ label: z.string(), 'p(yes)': z.coerce.number() }))
    .parse(parse(readFileSync(join(folder, 'out.csv')), { columns: true, bom: true }));
}

async function expectStatistics(mode: string, method: RegExp): Promise<void> {
  const folder = temporaryFolder();
  await writeTinyModel(join(folder, 'tiny'));
  const hospitals = {
    ash: writeHospital(folder, 'ash', 1),
    birch: writeHospital(folder, 'birch', 2),
    cedar: writeHospital(folder, 'cedar', 6),
  };
  const study = wordsOf(`${terms} --labels no,yes --compare-alone ${mode}`.replace('./tiny', join(folder, 'tiny')));
  const { view, events, saved } = await runStudyHere({ folder, study, hospitals });
  const { model, alone } = expectDefined(view.counts?.[0]?.pooled, 'results');
  expect(model).toMatchObject({ examples: 120, patients: 60, leftOut: { min: 30, max: 30 }, finding: { cases: 36 } });
  expect(alone?.withinHospitals?.lead?.difference).toBeCloseTo(
    (model.withinHospitals?.auroc ?? 0) - (alone?.withinHospitals?.auroc ?? 0),
    9,
  );
  expect(events.get('ash')?.find(({ kind }) => kind === 'compared')).toMatchObject({
    together: { examples: 40 },
    alone: { examples: 40 },
  });

  const stored = termsSchema.parse(JSON.parse(readFileSync(join(folder, 'study/study.json'), 'utf8')));
  const texts = generatedTexts(factsOfOffice({ terms: stored, view, threshold: null }), wordingIn('en'));
  for (const said of [
    method,
    /Training used 1[5-8]\d documents/,
    'Each hospital left out',
    'Platt scaling',
    'sensitivity of 95%',
  ])
    expect(texts.model).toMatch(said);
  expect(texts.analysis).toMatch(/patient was the sampling unit.*AUROC within hospitals/);

  const adapter = expectDefined(saved.at(-1), 'model');
  const { finding, rows } = thresholdOf(join(folder, adapter));
  expect(finding.threshold).toBeLessThanOrEqual(pointAtSensitivity(finding.points, finding.cases, 95)?.threshold ?? 0);
  const [plain, rare] = [await predicted(folder, adapter), await predicted(folder, adapter, ' --prevalence 10')];
  const [before = 0, after = 0] = [plain, rare].map(([first]) => 1 / (1 / (first?.['p(yes)'] ?? 0) - 1));
  expect(rare.map(({ label }) => label)).toEqual(plain.map(({ label }) => label));
  expect(after / before).toBeCloseTo((rows - finding.cases) / finding.cases / 9, 1);
}

it.each([['--cut 1 --rounds 2 --epochs 1', /split learning/]])(
  '%s reports on independent rows, by hospital and patient, at the target sensitivity',
  expectStatistics,
);
it.each([
  ['--adapter head --together steps --secure-aggregation', /L-BFGS(?!.*FedSGD)/],
  ['--rounds 2 --epochs 1', /FedAvg/],
])(
  '%s reports on independent rows, by hospital and patient, at the target sensitivity',
  { tags: ['release'] },
  expectStatistics,
);

it.each([
  ['--labels a,b,c', 'needs a classifier with two labels'],
  ['--labels no,yes --learning-rate 0.001', 'needs a linear stage'],
])('refuses a target sensitivity with %s', async (flags, reason) => {
  const folder = temporaryFolder();
  await writeTinyModel(join(folder, 'tiny'));
  const { lines } = await cliHere(
    wordsOf(`study study --title T --office O --purpose P --hospitals a,b,c --simulated ${terms} ${flags}`),
    folder,
    join(folder, 'store'),
  );
  expect(lines.at(-1)).toContain(reason);
});
