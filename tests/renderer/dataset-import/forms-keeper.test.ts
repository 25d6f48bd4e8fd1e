import { expect, it } from 'vitest';
import { formsOf } from '../../../src-renderer/features/dataset-import/import-forms.ts';
import { FormsKeeper } from '../../../src-renderer/features/dataset-import/forms-keeper.ts';
import { importView } from '../../support/screens/data-samples.ts';

const formsWith = (title: string) => {
  const forms = formsOf(importView({}, {}), '');
  return { ...forms, task: { ...forms.task, title } };
};

it('sends the first edit at once and then only the newest, and sendNow flushes a pending edit', async () => {
  const sent: string[] = [];
  const arrivals: (() => void)[] = [];
  const keeper = new FormsKeeper<ReturnType<typeof formsOf>>(async ({ task }) => {
    sent.push(task.title);
    await new Promise<void>((resolve) => arrivals.push(resolve));
  });
  for (const title of ['L', 'Le', 'Let']) keeper.keep(formsWith(title));
  expect(sent).toEqual(['L']);
  arrivals.shift()?.();
  await expect.poll(() => sent).toEqual(['L', 'Let']);
  keeper.keep(formsWith('Lett'));
  keeper.sendNow();
  expect(sent).toEqual(['L', 'Let', 'Lett']);
  keeper.sendNow();
  for (const arrive of arrivals.splice(0)) arrive();
  await Promise.resolve();
  expect(sent).toEqual(['L', 'Let', 'Lett']);
});
