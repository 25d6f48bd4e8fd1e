// A restore undoes neither a refusal that two questions share, nor a redaction.

import { expect, it } from 'vitest';
import { askQuestion } from '../../../src-enclave/data/registry/questions/ask-question.ts';
import { redactEverywhere } from '../../../src-enclave/data/registry/questions/redact-everywhere.ts';
import { DatasetTable } from '../../../src-enclave/data/registry/table/dataset-table.ts';
import { patients, Site } from '../../support/restored-site.ts';

async function firstWords({ data }: Site, dataset: string): Promise<string[]> {
  const words: string[] = [];
  for await (const { source } of new DatasetTable(data, dataset, Date.now).rows())
    words.push(source.first.split(' ')[0] ?? '');
  return words;
}

it('keeps a refusal and a redacted identifier out of both questions', async () => {
  const site = await Site.create();
  const question = { title: 'Smoking', task: 'classification' as const, labels: ['yes', 'no'] };
  await askQuestion(new DatasetTable(site.data, 'letters', Date.now), question, { path: undefined }, Date.now());
  const backup = await site.backUp();
  await site.withdraw({ scope: 'person', keys: ['dill'], dataset: 'letters' });
  await redactEverywhere(site.data, 'smoking', 'kale', Date.now());
  expect(await firstWords(site, 'letters')).toContain('[NAME]');
  await site.restore(backup);
  const left = patients.filter((patient) => patient !== 'dill' && patient !== 'kale');
  for (const dataset of ['letters', 'smoking']) expect(await firstWords(site, dataset)).toEqual(left);
});
