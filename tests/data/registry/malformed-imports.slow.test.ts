// Sources that the readers refuse, taken through the whole import: it ends with a clear error, and nothing is registered. What
// each is refused with is tested beside the readers, and so are the large ones.

import { existsSync, statSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import { importAnswerSchemas } from '../../../src-enclave/common/schemas/datasets/import-steps.ts';
import { clinical } from '../readers/malformed-clinical.ts';
import { columnar, json } from '../readers/malformed-objects.ts';
import { formats, paths } from '../readers/malformed-paths.ts';
import { tables } from '../readers/malformed-tables.ts';
import { openStewardData, questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const cases = [...paths, ...formats, ...tables, ...json, ...columnar, ...clinical];
const largestBytes = 200_000;

it('no malformed source leaves a dataset behind', async () => {
  const data = await openStewardData(temporaryFolder());
  onTestFinished(() => data.close());
  const { task, minimise, identifiers } = questionAnswers();
  let tried = 0;
  for (const { name, make, options = {} } of cases) {
    const path = make(temporaryFolder());
    const sizeBytes = existsSync(path) ? statSync(path).size : 0;
    if (options.columns !== undefined || sizeBytes > largestBytes || path.endsWith('.gz')) continue;
    const source = importAnswerSchemas.source.parse(options);
    const importing = async (): Promise<void> => {
      const { id, facts } = await data.imports.begin(path, source);
      const names = facts.source?.columns.map((column) => column.name) ?? [];
      const columns = { [names[0] ?? '']: 'text', [names.at(-1) ?? '']: 'answer' };
      await data.imports.answer(id, 'task', { ...task, task: 'classification' });
      await data.imports.answer(id, 'fields', { columns });
      await data.imports.answer(id, 'minimise', minimise);
      await data.imports.answer(id, 'identifiers', identifiers);
      await data.imports.work(id);
      await data.imports.sign(id);
    };
    const error: unknown = await importing().catch((thrown: unknown) => thrown);
    expect(error, name).toBeInstanceOf(Failure);
    expect(data.datasets.names(), name).toEqual([]);
    tried++;
  }
  expect(tried).toBeGreaterThanOrEqual(60);
});
