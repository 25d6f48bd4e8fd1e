// Inspects the first rows of a file of new texts, and suggests which columns hold the model's input, the row id and the true label. It
// returns only names, never cell values.

import { basename } from 'node:path';
import { readOptionsOf } from '../../../data/import/read-source.ts';
import { suggestAnswers } from '../../../data/import/suggest.ts';
import { readFirst } from '../../../data/readers/read-first.ts';
import { importAnswerSchemas } from '../../../common/schemas/datasets/import-steps.ts';
import type { FileColumns } from '../../../common/schemas/results/predictions.ts';
import type { TestRunReading } from '../../../common/schemas/results/test-run.ts';
import type { ModelFacts } from '../../../common/schemas/results/tried-models.ts';
import { sourceFacts } from '../../../data/registry/source-facts.ts';
import { LabelVotes } from '../../../workflows/runs/predict/new-rows.ts';
import { hasPair } from '../../../common/schemas/tasks/index.ts';

const maxInspectedRows = 500;
const idName = /(?:^|[\s_.-])(?:id|nr|no|number|key)\.?$|nummer$|^file$/i;

/** @throws Failure from inspecting the file. */
export async function fileColumns(path: string, reading: TestRunReading, model: ModelFacts): Promise<FileColumns> {
  const answer = importAnswerSchemas.source.parse(reading);
  const source = await sourceFacts(path, answer);
  const records = await readFirst(path, readOptionsOf(answer), maxInspectedRows);
  const names = source.columns.map(({ name }) => name);
  const labelled = names.filter((name) => {
    const votes = new LabelVotes(model);
    for (const { fields } of records) votes.add(fields.get(name) ?? '');
    return votes.areKnown;
  });
  const uses = suggestAnswers(source, basename(path)).fields?.columns ?? {};
  const usedAs = (use: string): string | undefined => names.find((name) => uses[name] === use);
  const longest = source.columns.toSorted((a, b) => b.averageCharacters - a.averageCharacters).map(({ name }) => name);
  const text = usedAs('text') ?? longest[0] ?? null;
  const pair = hasPair(model.task) ? (usedAs('pair') ?? longest.find((name) => name !== text) ?? null) : null;
  const free = source.columns.filter(({ name }) => name !== text && name !== pair);
  const rowId =
    free.find(({ name, distinct }) => idName.test(name) && distinct === source.rowsSampled)?.name ??
    usedAs('person') ??
    free.find(({ name }) => idName.test(name))?.name ??
    null;
  // A patient-level model joins the rows that share an ID, so a note's own ID must not be suggested.
  const id = model.patientLevel ? (usedAs('person') ?? null) : rowId;
  // Many columns contain yes and no, so one is suggested as the label only if an import would also choose it.
  const label = labelled.find((name) => name === usedAs('answer')) ?? null;
  return { names, labelled, suggested: { text, pair, id, label }, sheets: source.sheets };
}
