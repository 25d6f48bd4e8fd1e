// The scripts that accompany an adapter in PEFT's layout. CLOISTER_PYTHON names a Python with transformers and PEFT, which .ci/peft installs.

import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { assetPath } from '../../../src-enclave/common/base/assets.ts';
import { exportAdapter } from '../../../src-enclave/workflows/export/export-adapter.ts';
import { predictTexts } from '../../../src-enclave/workflows/runs/predict/predict-texts.ts';
import { openPredictor } from '../../../src-enclave/workflows/runs/predict/predictor.ts';
import { emptyRecords } from '../../support/local-records.ts';
import { loaderEnvironment as env } from '../../support/manual-python.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { trainedModel, type Training } from './trained-models.ts';

const python = process.env['CLOISTER_PYTHON'];
const base = join(import.meta.dirname, '../../../assets/models/minilm-med');
const sparse = new Map([['bert.encoder.layer.0.attention.self.value', [0, 3, 7]]]);

async function exportedAdapter(training: Training) {
  const adapter = await trainedModel('bert', { base, pooling: 'mean', ...training });
  const folder = join(temporaryFolder(), 'out');
  const card = { title: 'Adapter', baseModel: 'minilm-med', tags: [], introduction: [], sections: [] };
  await exportAdapter({ adapter, out: folder, card }, emptyRecords());
  return { adapter, folder };
}

it.each<[string, Training]>([
  ['load_adapter.py', {}],
  ['merge.py', { sparse }],
])(
  'an export that needs %s includes it with the scripts that it imports, and its card says so',
  async (script, training) => {
    const { folder } = await exportedAdapter(training);
    const files = readdirSync(folder);
    const imported = files
      .filter((name) => name.endsWith('.py'))
      .flatMap((name) => [...readFileSync(join(folder, name), 'utf8').matchAll(/^(?:from|import) (\w+)/gm)])
      .map(([, module]) => `${module}.py`)
      .filter((name) => existsSync(assetPath('export', name)));
    expect(files).toEqual(expect.arrayContaining([script, 'classify.py', ...imported]));
    expect(readFileSync(join(folder, 'README.md'), 'utf8')).toContain(script);
    expect(existsSync(join(folder, 'merge.py'))).toBe(training.sparse !== undefined);
  },
);

const withPrefixedNames = `
import json, shutil, sys
from safetensors.torch import load_file, save_file
from load_adapter import load, predict
from merge import Path, merge
base, folder, work = map(Path, sys.argv[1:])
shutil.copytree(base, work / "base", ignore=shutil.ignore_patterns("model.safetensors"))
save_file({f"bert.{name}": rows for name, rows in load_file(base / "model.safetensors").items()}, work / "base/model.safetensors")
merge(work / "base", folder, work / "merged")
try: refusal = load(base, folder) and None
except ValueError as error: refusal = str(error)
print(json.dumps([refusal, predict(*load(work / "merged", folder), "No fever.")[1][1]]))`;

it.runIf(python)(
  'load_adapter.py predicts with SPF only after merge.py, and reads prefixed names',
  { timeout: 600_000 },
  async () => {
    const { adapter, folder } = await exportedAdapter({ sparse });
    const computing = { engine: 'auto', arithmetic: 'float32', threads: 1 } as const;
    const model = await openPredictor({ adapter, model: null, weights: 'stored', storeRoot: folder, ...computing });
    onTestFinished(model.dispose);
    const predicted = await predictTexts(model, [{ text: 'No fever.', pair: null }]);
    const [, yes = Number.NaN] = predicted.flatMap((one) => (one.kind === 'label' ? one.probabilities : []));
    const words = ['-c', withPrefixedNames, base, folder, temporaryFolder()];
    const printed = execFileSync(python ?? '', words, { cwd: folder, encoding: 'utf8' });
    expect(JSON.parse(printed)).toEqual([expect.stringContaining('merge.py'), expect.closeTo(yes, 4)]);
  },
);

const withShards = `
import json, sys, torch, transformers
from safetensors.torch import save_file
from merge import Path, merge
work, module = Path(sys.argv[1]), "model.layers.1.self_attn.q_proj"
config = transformers.LlamaConfig(vocab_size=64, hidden_size=16, intermediate_size=32, num_hidden_layers=2, num_attention_heads=2)
model = transformers.LlamaForCausalLM(config).to(torch.bfloat16)
model.save_pretrained(work / "base", max_shard_size=4000)
save_file({f"{module}.delta": torch.full((2, 16), 1e-5)}, work / "sparse_deltas.safetensors", {"rows": json.dumps({module: [1, 5]})})
merge(work / "base", work, work / "merged")
expected = {name: rows.float() for name, rows in model.state_dict().items()}
expected[f"{module}.weight"][[1, 5]] += torch.full((2, 16), 1e-5)
found = transformers.AutoModelForCausalLM.from_pretrained(work / "merged").state_dict()
print(json.dumps([len(list(work.glob("merged/*.safetensors"))) > 1, all(torch.equal(found[name], rows) for name, rows in expected.items())]))`;

it.runIf(python)('merge.py keeps small changes to a sharded base model in bfloat16', { timeout: 600_000 }, () => {
  const printed = execFileSync(python ?? '', ['-c', withShards, temporaryFolder()], { encoding: 'utf8', env });
  expect(JSON.parse(printed)).toEqual([true, true]);
});
