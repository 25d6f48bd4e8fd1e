import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parseSimulateOptions, parseTrainOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { planStudy } from '../../../src-enclave/programs/cli/study/study-choices.ts';
import { defaultModel, modelForTask } from '../../../src-enclave/common/options/built-in-models.ts';
import { chosenOptions } from '../../../src-enclave/workflows/runs/plan/chosen-options.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { taskNames } from '../../../src-enclave/common/schemas/tasks/index.ts';

const machine = { cores: 1, storeRoot: '' };
const study = { title: 'Falls', office: 'Ash', purpose: 'Research', hospitals: 'ash,birch', simulated: true };

it.each([
  [{}, 'minilm-notes'],
  [{ adapter: 'head' }, 'minilm-notes'],
  [{ adapter: 'prefix' }, 'minilm-med'],
  [{ adapter: 'prompt' }, 'minilm-med'],
  [{ dora: true }, 'minilm-med'],
  [{ model: 'minilm-med' }, 'minilm-med'],
])('trains a classifier with %j on %s', async (flags, model) => {
  for (const parse of [parseTrainOptions, parseSimulateOptions])
    expect(parse({ sample: 'letters', ...flags }, machine).model).toBe(model);
  const { choices } = await planStudy({ ...study, task: 'classification', labels: 'no,yes', ...flags }, machine);
  expect(choices).toMatchObject({ model, licence: 'Apache-2.0' });
});

it('keeps minilm-med for other tasks and for Flower', () => {
  for (const task of ['pair', 'context', 'spans', 'fields'] as const)
    expect(modelForTask(task, 'minilm-notes')).toBe('minilm-med');
  expect(modelForTask('pair', 'added')).toBe('added');
  expect(taskNames.filter((task) => defaultModel(task) === 'minilm-notes')).toEqual(['classification', 'multi-label']);
  expect(defaultModel('multi-label', { flower: 'app.fab' })).toBe('minilm-med');
});

it('resumes a run on its own model with the flags of npm run simulate', async () => {
  const resume = temporaryFolder();
  writeFileSync(join(resume, 'options.json'), JSON.stringify(parseSimulateOptions({ model: 'added' }, machine)));
  const resumed = (flags = {}) => chosenOptions(parseSimulateOptions({ demo: true, ...flags, resume }, machine));
  expect((await resumed()).options.model).toBe('added');
  for (const model of ['minilm-med', 'minilm-notes'])
    await expect(resumed({ model })).rejects.toThrow(/--model differs/);
});
