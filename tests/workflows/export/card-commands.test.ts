// Follows the model card of an ONNX export. CLOISTER_EMPTY_VENV names an empty Python environment, which .ci/export creates: in one that
// has other packages, their requirements would hide a wrong installation command.

import { exec } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { predictTexts } from '../../../src-enclave/workflows/runs/predict/predict-texts.ts';
import { openPredictor } from '../../../src-enclave/workflows/runs/predict/predictor.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { exported, trainedModel, type Training } from './trained-models.ts';

const root = join(import.meta.dirname, '../../..');
const venv = process.env['CLOISTER_EMPTY_VENV'];
const shell = promisify(exec);
const installCommandIn = (file: string): string => /^pip install .*$/m.exec(readFileSync(file, 'utf8'))?.[0] ?? '';
const disablesTelemetryFirst = /^os\.environ\["ORT_DISABLE_TELEMETRY"\] = "1"$[^]*^ *import .*onnxruntime/m;

it('the card and the guide ask for a supported tokenizers, and the script turns telemetry off', async () => {
  const folder = await exported(await trainedModel('bert', { pooling: 'mean' }), { format: 'onnx' });
  for (const page of [join(folder, 'README.md'), join(root, 'docs/predict-and-export.md')])
    expect(installCommandIn(page)).toBe('pip install onnxruntime "tokenizers<1" safetensors');
  expect(readFileSync(join(folder, 'classify.py'), 'utf8')).toMatch(disablesTelemetryFirst);
});

it.runIf(venv).each<[string, Training]>([
  ['truncated texts', {}],
  [
    'windows',
    { base: join(root, 'assets/models/minilm-med'), sidecar: { maxTokens: 65_536, whole: true, window: 128 } },
  ],
])(
  'classify.py, installed as its card says, predicts with %s as Cloister does and stores no device ID',
  async (_, training) => {
    const adapter = await trainedModel('bert', { ...training, pooling: 'mean' });
    const folder = await exported(adapter, { format: 'onnx' });
    // A script that would send telemetry is not run.
    expect(readFileSync(join(folder, 'classify.py'), 'utf8')).toMatch(disablesTelemetryFirst);
    const PATH = [join(venv ?? '', 'bin'), process.env['PATH']].join(delimiter);
    await shell(installCommandIn(join(folder, 'README.md')), { cwd: folder, env: { ...process.env, PATH } });
    const HOME = temporaryFolder();
    const { stdout } = await shell('python classify.py "No fever."', { cwd: folder, env: { PATH, HOME } });
    expect(readdirSync(HOME)).toEqual([]);

    const computing = { engine: 'auto', arithmetic: 'float32', threads: 1 } as const;
    const model = await openPredictor({ adapter, model: null, weights: 'stored', storeRoot: folder, ...computing });
    onTestFinished(model.dispose);
    const predicted = await predictTexts(model, [{ text: 'No fever.', pair: null }]);
    const [, yes = Number.NaN] = predicted.flatMap((one) => (one.kind === 'label' ? one.probabilities : []));
    expect(JSON.parse(stdout)).toMatchObject({ probabilities: { yes: expect.closeTo(yes, 4) } });
  },
  600_000,
);
