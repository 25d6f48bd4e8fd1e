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
  'a %s export includes entities.py, and names it where the usual loading code looks for the task',
  async (format) => {
    const { folder } = await exportedEntityModel(format, 'bert');
    expect(readdirSync(folder)).toEqual(expect.arrayContaining(['entities.py', 'classify.py', 'note_statements.py']));
    expect(readFileSync(join(folder, 'README.md'), 'utf8')).toMatch(/python entities\.py[^]*By itself, \w+ refuses/);
    const config = readFileSync(join(folder, format === 'peft' ? 'adapter_config.json' : 'config.json'), 'utf8');
    expect(config).toMatch(/"(?:task|problem)_type": "[^"]*entities\.py/);
  },
);

const script = `
import json, sys
given = json.load(sys.stdin.buffer)
sys.path.insert(0, given["cases"][0]["folder"])
from entities import EntityRecognizer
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

const usualCode = `
import json, sys, peft, transformers
merged, adapter, base = sys.argv[1:]
def failure(load):
    try: load()
    except Exception as error: return str(error)
auto = transformers.AutoModelForTokenClassification
print(json.dumps([failure(load) for load in [
    lambda: transformers.pipeline("token-classification", merged),
    lambda: auto.from_pretrained(merged),
    lambda: transformers.BertForTokenClassification.from_pretrained(merged),
    lambda: peft.AutoPeftModelForTokenClassification.from_pretrained(adapter, num_labels=5),
    lambda: peft.PeftModel.from_pretrained(auto.from_pretrained(base, num_labels=5), adapter),
]]))`;

it.runIf(python)('the usual loading code fails, and names entities.py', { timeout: 600_000 }, async () => {
  const base = join(models, 'minilm-med');
  const { adapter, folder } = await exportedEntityModel('safetensors', 'bert', { base });
  const printed = execFileSync(python ?? '', ['-c', usualCode, folder, adapter, base], { encoding: 'utf8' });
  expect(JSON.parse(printed)).toEqual(Array.from({ length: 5 }, () => expect.stringContaining('entities.py')));
});
