import { expect, it } from 'vitest';
import { planStudy } from '../../../src-enclave/programs/cli/study/study-choices.ts';
import { specOf, supports, taskNames, isGenerative } from '../../../src-enclave/common/schemas/tasks/index.ts';
import { fakeContext } from './support/fake-context.ts';

const study = { title: 'T', office: 'O', purpose: 'P', hospitals: 'ash,birch' };

it.each(taskNames.filter((task) => supports(task, 'fine-tuning')))(
  'a study of the task %s has that task’s defaults',
  async (task) => {
    const { recipe } = (await planStudy({ ...study, task, labels: 'a,b' }, fakeContext())).choices;
    const { batch, learningRate, targets = isGenerative(task) ? 'all' : ['q', 'v'] } = specOf(task).defaults;
    // The clinical encoder's LoRA has twice the learning rate after the linear stage.
    const factor = task === 'classification' || task === 'multi-label' ? 2 : 1;
    expect(recipe).toMatchObject({ task, batch, learningRate: factor * learningRate, targets });
    // Hospitals tell how many rows have each label for these alone.
    expect(recipe.restarts !== null).toBe(supports(task, 'restarts'));
  },
);

it('records the meanings of labels, and refuses a meaning for an unknown label', async () => {
  const choose = async (meanings: string) =>
    (await planStudy({ ...study, task: 'pair', labels: 'yes,no', meanings }, fakeContext())).choices;
  expect((await choose('yes=CAM = positive, any day; no=never;')).meanings).toEqual({
    yes: 'CAM = positive, any day',
    no: 'never',
  });
  await expect(choose('maybe=unsure')).rejects.toThrow('The labels are yes, no');
});
