// CLOISTER_PYTHON names a Python with transformers and PEFT, which .ci/peft installs.

import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { exportAdapter } from '../../../src-enclave/workflows/export/export-adapter.ts';
import { predictTexts } from '../../../src-enclave/workflows/runs/predict/predict-texts.ts';
import { openPredictor } from '../../../src-enclave/workflows/runs/predict/predictor.ts';
import { emptyRecords } from '../../support/local-records.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { exported, trainedModel, type Training } from './trained-models.ts';

const python = process.env['CLOISTER_PYTHON'];
const models = join(import.meta.dirname, '../../../assets/models');
const text =
  'Größe 3.5 µg_x; 发热。 No fever.\nProblems:\n- gout\n- chronic asthma\n\nShe has had breast cancer. '.repeat(3);
const prefix = { kind: 'prefix', virtualTokens: 4, projectionSize: null } as const;

type Format = 'safetensors' | 'peft';

async function exportedEntityModel(format: Format, family: string, training: Training = {}) {
  const sidecar = { maxTokens: 65_536, whole: true, window: 40, tagger: 'window' } as const;
  const adapter = await trainedModel(family, { ...training, pooling: 'tokens', sidecar });
  if (format === 'safetensors') return { adapter, folder: await exported(adapter, { format }) };
  const folder = join(temporaryFolder(), 'out');
  const card = { title: 'Entities', baseModel: family, tags: [], introduction: [], sections: [] };
  await exportAdapter({ adapter, out: folder, card }, emptyRecords());
  return { adapter, folder };
}

it.each(['safetensors', 'peft'] as const)(
  'a %s export includes entities.py, and warns that a standard token classifier is less accurate',
  async (format) => {
    const { folder } = await exportedEntityModel(format, 'bert');
    expect(readdirSync(folder)).toEqual(expect.arrayContaining(['entities.py', 'classify.py', 'note_statements.py']));
    expect(readFileSync(join(folder, 'README.md'), 'utf8')).toMatch(
      /python entities\.py[^]*standard token classifier, which is much less accurate/,
    );
  },
);

const script = `
import json, sys, transformers
given = json.load(sys.stdin.buffer)
sys.path.insert(0, given["cases"][0]["folder"])
from entities import EntityRecognizer
transformers.pipeline("token-classification", given["cases"][0]["folder"])("No fever.")
print(json.dumps([EntityRecognizer(case["folder"], case["base"])(given["text"]) for case in given["cases"]]))`;

it.runIf(python)('entities.py finds the entities that Cloister finds', { timeout: 600_000 }, async () => {
  const builtIn = join(models, 'minilm-med');
  const all: readonly (readonly [Format, string, Training?])[] = [
    ['safetensors', 'bert'],
    ['safetensors', 'distilbert'],
    ['safetensors', 'bert', { base: builtIn }],
    ['peft', 'bert'],
    ['peft', 'bert', { adapter: prefix }],
    ['peft', 'bert', { base: builtIn }],
    ['peft', 'bert', { base: join(models, 'minilm-clinical'), adapter: prefix }],
  ];
  const cases = [];
  for (const [format, family, training] of all) {
    const { adapter, folder } = await exportedEntityModel(format, family, training);
    const computing = { engine: 'auto', arithmetic: 'float32', threads: 1 } as const;
    const model = await openPredictor({ adapter, model: null, weights: 'stored', storeRoot: folder, ...computing });
    onTestFinished(model.dispose);
    const [predicted] = await predictTexts(model, [{ text, pair: null }]);
    const spans = predicted?.kind === 'spans' ? predicted.spans : [];
    expect(spans.length).toBeGreaterThan(3);
    cases.push({ folder, base: training?.base ? builtIn : model.checkpoint.path, spans });
  }
  const printed = execFileSync(python ?? '', ['-c', script], {
    input: JSON.stringify({ cases, text }),
    encoding: 'utf8',
  });
  const found: unknown[] = JSON.parse(printed);
  for (const [at, { spans }] of cases.entries())
    expect.soft(found[at], JSON.stringify(all[at])).toEqual({
      spans: spans.map(({ start, end, label, probability }) => ({
        start,
        end,
        label,
        probability: expect.closeTo(probability, 3),
      })),
    });
});
