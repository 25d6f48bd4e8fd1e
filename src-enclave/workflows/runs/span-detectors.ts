// Uses entity recognition adapters, trained locally or in a study, as second detectors for the identifier check.

import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expectDefined } from '../../common/base/expect.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { namesIdentifiers } from '../../common/schemas/datasets/identifier-labels.ts';
import type { SecondDetector } from '../../data/identifiers/second-detector.ts';
import { readSidecar } from '../../ml/model/adapters/adapter-files.ts';
import { hasOffsets } from '../../common/schemas/tasks/index.ts';
import { adapterFolder } from '../../ml/model/adapters/adapter-folder.ts';
import { givenSpans } from './predict/found-spans.ts';
import { predictTexts } from './predict/predict-texts.ts';
import { openPredictor } from './predict/predictor.ts';
import { expectUsable } from '../../ml/model/adapters/unusable-mark.ts';

function findsIdentifiers(path: string): boolean {
  try {
    const sidecar = readSidecar(adapterFolder(path));
    return sidecar !== null && hasOffsets(sidecar.task) && sidecar.labels.some(namesIdentifiers);
  } catch {
    return false;
  }
}

/** Lists the runs and studies in a data folder whose adapters find identifiers, as `runs/NAME` and `studies/NAME`. */
export async function listSpanDetectors(dataRoot: string): Promise<readonly string[]> {
  const names: string[] = [];
  for (const kind of ['runs', 'studies'])
    for (const name of await readdir(join(dataRoot, kind)).catch(() => []))
      if (findsIdentifiers(join(dataRoot, kind, name))) names.push(`${kind}/${name}`);
  return names;
}

/** @param adapter The folder of a run, a study or an adapter. @throws Failure model-unsupported, and as `openPredictor` does. */
export async function openSpanDetector(adapter: string, storeRoot: string, threads: number): Promise<SecondDetector> {
  if (!findsIdentifiers(adapter)) throw failureFor('model-unsupported', 'notADetector');
  expectUsable(adapter);
  const computing = { weights: 'stored', engine: 'auto', arithmetic: 'auto' } as const;
  const trained = await openPredictor({ adapter, model: null, storeRoot, threads, ...computing });
  // The detector must see the whole text, without redaction or truncation.
  const window = trained.window ?? trained.maxTokens;
  const model = { ...trained, masking: null, window, maxTokens: Number.MAX_SAFE_INTEGER };
  return {
    label: async (text, signal) => {
      const [prediction] = await predictTexts(model, [{ text, pair: null }], signal);
      return givenSpans(expectDefined(prediction, 'prediction')).map((span) => ({ ...span, isTaught: true }));
    },
    close: trained.dispose,
  };
}
