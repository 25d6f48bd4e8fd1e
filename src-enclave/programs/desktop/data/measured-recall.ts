// Loads the recall of the identifiers check, which is the share of annotated identifiers in public datasets that it redacts. The figures
// come from `node tests/bench/identifiers.ts --sets FOLDER --save`.

import { readFileSync } from 'node:fs';
import { assetPath } from '../../../common/base/assets.ts';
import { recallSchema, type Recall } from '../../../common/schemas/datasets/import-view.ts';

export function measuredRecall(): Recall {
  return recallSchema.parse(JSON.parse(readFileSync(assetPath('identifiers', 'recall.json'), 'utf8')));
}
