// What the identifiers check masks of what is marked in public sets, as `node tests/bench/identifiers.ts --sets FOLDER --save` measured it.

import { readFileSync } from 'node:fs';
import { assetPath } from '../../base/assets.ts';
import { recallSchema, type Recall } from '../../protocol/datasets/import-view.ts';

export function measuredRecall(): Recall {
  return recallSchema.parse(JSON.parse(readFileSync(assetPath('identifiers', 'recall.json'), 'utf8')));
}
