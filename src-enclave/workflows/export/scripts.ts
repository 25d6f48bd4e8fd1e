// The Python scripts with which an export reproduces Cloister's predictions.

import { readFileSync } from 'node:fs';
import { assetPath } from '../../common/base/assets.ts';
import type { AdapterSidecar } from '../../ml/model/adapters/adapter-files.ts';
import { codeBlock, fileOf, type ExportFile } from './export-parts.ts';

export const scriptFile = (name: string): ExportFile => fileOf(name, readFileSync(assetPath('export', name)));

/** Returns the scripts that apply a window head in transformers or PEFT. */
export const entityScripts = (): readonly ExportFile[] =>
  ['entities.py', 'classify.py', 'note_statements.py'].map(scriptFile);

export const entityUsage = (format: 'safetensors' | 'peft'): readonly string[] => [
  '`entities.py` finds the same entities as Cloister. Run it as a script or import it as a module:',
  ...codeBlock(
    'sh',
    `pip install torch transformers${format === 'peft' ? ' peft' : ''}`,
    `python entities.py "A text"${format === 'peft' ? ' BASE_MODEL_FOLDER' : ''}`,
  ),
];

type Loading = { readonly scripts: readonly ExportFile[]; readonly usage: readonly string[] };

function classifierLoading({ pooling, adapter }: AdapterSidecar, baseFolder: string): Loading {
  if ((pooling !== 'mean' && pooling !== 'first') || adapter === 'prompt') {
    const steps =
      'PEFT returns the logits of a single window. To reproduce Cloister’s predictions, also apply the windows, word features, calibration and threshold, as docs/output-formats.md describes.';
    return { scripts: [], usage: [steps] };
  }
  return {
    scripts: ['load_adapter.py', 'classify.py', 'note_statements.py', 'keyword_search.py'].map(scriptFile),
    usage: [
      '`load_adapter.py` predicts as Cloister does, whereas PEFT alone omits the windows, word features, calibration and threshold. Run this in the folder:',
      ...codeBlock('sh', 'pip install torch transformers peft "tokenizers<1"'),
      ...codeBlock(
        'python',
        'from load_adapter import load, predict',
        `label, probabilities = predict(*load("${baseFolder}", "."), "A text")`,
      ),
    ],
  };
}

/** Returns the scripts that accompany an adapter in PEFT's layout, and the instructions for its model card. */
export function adapterLoading(sidecar: AdapterSidecar | null, hasSparseDeltas: boolean): Loading {
  if (sidecar?.tagger !== undefined) return { scripts: entityScripts(), usage: entityUsage('peft') };
  const isClassifier = sidecar?.pooling && sidecar.pooling !== 'tokens' && sidecar.form === undefined;
  const baseFolder = hasSparseDeltas ? 'NEW_FOLDER' : 'BASE_MODEL_FOLDER';
  const { scripts, usage } = isClassifier ? classifierLoading(sidecar, baseFolder) : { scripts: [], usage: [] };
  if (!hasSparseDeltas) return { scripts, usage };
  return {
    scripts: [scriptFile('merge.py'), ...scripts],
    usage: [
      'PEFT ignores the weights that SPF has trained. Add them to a copy of the base model, and load the adapter on that copy:',
      ...codeBlock('sh', 'python merge.py BASE_MODEL_FOLDER . NEW_FOLDER'),
      ...usage,
    ],
  };
}
