// Returns the test rows that a model got wrong, most confident first, or a few generated texts, for the user to read in the app. Rows of a
// registered dataset are available only while the vault is open and the dataset is permitted for its study. The number of rows shown is
// written to the audit log.

import type { AuditLog } from '../../../security/ledger/audit-log.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { defaultMasked } from '../../../data/identifiers/default-redaction.ts';
import {
  maxMistakeCharacters,
  maxMistakes,
  type Mistakes,
  type TriedModel,
} from '../../../common/schemas/results/tried-models.ts';
import type { OpenDatasets } from '../../../data/registry/dataset-access.ts';
import { shownAnswers } from '../../../workflows/runs/evaluation/generated-examples.ts';
import { textsToAnswer } from '../../../workflows/runs/evaluation/score-generation.ts';
import { predictTexts } from '../../../workflows/runs/predict/predict-texts.ts';
import { openChosenData } from '../../../workflows/runs/run-data.ts';
import { isGenerative } from '../../../common/schemas/tasks/index.ts';
import { expectSupport } from '../../../common/schemas/tasks/expect-support.ts';
import type { OpenedModel } from './opened-models.ts';
import type { TestRows } from '../studies/study-rows.ts';
import { withVisibleBoundaries } from '../../../common/schemas/datasets/patient-notes.ts';

/** The maximum number of generated texts to show. Each takes seconds to generate. */
const maxGeneratedTexts = 8;

/** @throws Failure not-permitted, vault-locked, or any failure from reading the rows. */
export async function testRowsOfRun(
  { run, labels }: Pick<OpenedModel, 'run' | 'labels'>,
  openDataset: OpenDatasets,
): Promise<TestRows> {
  const { options } = expectDefined(run, 'run');
  const rows = await openChosenData(options, 'evaluate', openDataset, { labels, isForEvaluation: true });
  return { ...rows, isPublic: options.data === null && options.dataset === null, study: options.study };
}

/** @throws Failure option-invalid, cancelled, or any failure from reading the rows. */
export async function mistakesOf(
  model: OpenedModel,
  { id, from }: TriedModel,
  { readRows, log }: { readonly readRows: () => Promise<TestRows>; readonly log: AuditLog },
  signal: AbortSignal,
): Promise<Mistakes> {
  const { labels, task } = model;
  expectSupport(task, 'mistakes');
  const { dataset, registered, isPublic, study } = await readRows();
  const examples = dataset.examples.test;
  const logShown = (rows: number) =>
    log.append({
      action: 'rows.shown',
      role: registered === null ? 'researcher' : 'steward',
      outcome: 'done',
      ...(study === null ? {} : { study }),
      object: { kind: from, id },
      ids: { kind: 'mistakes', ...(registered === null ? {} : { dataset: registered.card.dataset }) },
      counts: { rows },
    });
  if (isGenerative(task)) {
    const { checkpoint, session } = model;
    const texts = await textsToAnswer(
      dataset,
      examples,
      { checkpoint, definition: session.definition },
      model,
      maxGeneratedTexts,
    );
    const written = await shownAnswers({ ...model, tokenizer: checkpoint.tokenizer() }, texts, isPublic, signal);
    await logShown(written.length);
    return { examples: examples.length, wrong: 0, rows: [], written };
  }
  // The texts were already redacted when they were read, so prediction must not redact them again.
  const cases = examples.map(({ first, second }) => ({ text: first, pair: second }));
  const wrong = (await predictTexts({ ...model, masking: null }, cases, signal)).flatMap((one, index) => {
    const example = expectDefined(examples[index], 'row');
    if (one.kind !== 'label' || one.label === example.label) return [];
    return [{ said: one.label, sure: one.probabilities[one.label] ?? 0, example }];
  });
  const shown = isPublic ? (text: string) => text : defaultMasked;
  const rows = wrong
    .toSorted((a, b) => b.sure - a.sure)
    .slice(0, maxMistakes)
    .map(({ said, sure, example: { first, second, label } }) => ({
      truth: labels[label ?? -1] ?? '',
      said: labels[said] ?? '',
      sure,
      text: shown(model.patientLevel ? withVisibleBoundaries(first) : first).slice(0, maxMistakeCharacters),
      pair: second === null ? null : shown(second).slice(0, maxMistakeCharacters),
      isCut: Math.max(first.length, second?.length ?? 0) > maxMistakeCharacters,
    }));
  await logShown(rows.length);
  return { examples: examples.length, wrong: wrong.length, rows };
}
