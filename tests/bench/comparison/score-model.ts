// Scores a saved model on the comparison's test rows, for the paired intervals.

import { z } from 'zod';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { sumBy } from '../../../src-enclave/common/base/sums.ts';
import type { Example } from '../../../src-enclave/data/rows/task-data.ts';
import { encodeExamples, evaluatorOf } from '../../../src-enclave/ml/tasks/index.ts';
import { evaluationBatch, judgeModel } from '../../../src-enclave/ml/training/evaluation/evaluation.ts';
import { openPredictor } from '../../../src-enclave/workflows/runs/predict/predictor.ts';
import type { Dataset, Row } from './datasets.ts';
import { spansSchema } from './entity-rows.ts';
import { jackknifed, type Scored } from './jackknife.ts';

function exampleOf({ task, columns }: Dataset, labels: readonly string[], row: Row, place: number): Example {
  const cell = (flag: string): string | null => row[columns[flag] ?? ''] ?? null;
  const label = cell('label');
  const example = { row: place, first: cell('text') ?? '', second: cell('pair'), answer: cell('answer'), label: null };
  if (label === null) return example;
  if (task !== 'spans') return { ...example, label: labels.indexOf(label) };
  const spans = spansSchema.parse(JSON.parse(label));
  return { ...example, annotations: spans.map((span) => ({ ...span, label: labels.indexOf(span.label) })) };
}

type Saved = {
  readonly adapter: string;
  readonly model: string;
  readonly threads: number;
  /** True to score a generative model with a LoRA adapter of zeros, which is its base model. */
  readonly isUntrained?: boolean;
};

export async function scoreModel(saved: Saved, dataset: Dataset, test: readonly Row[]): Promise<Scored> {
  const computing = { weights: 'stored', engine: 'onnx', arithmetic: 'float32' } as const;
  const model = await openPredictor({ ...saved, ...computing, storeRoot: saved.adapter });
  try {
    const { checkpoint, session, labels, decision } = model;
    const examples = test.map((row, place) => exampleOf(dataset, labels, row, place));
    const { texts } = encodeExamples(examples, checkpoint.tokenizer(), checkpoint.config, model);
    const evaluator = evaluatorOf(model);
    const parameters = saved.isUntrained ? new Float32Array(model.parameters.length) : model.parameters;
    const { logits, losses } = await judgeModel(session, texts, evaluator, parameters, evaluationBatch);
    const articles = test.map((row) => row[dataset.group ?? dataset.columns.text]);
    return jackknifed(articles, (rows) => {
      const own = <T>(all: readonly T[]): T[] => rows.map((row) => expectDefined(all[row], 'row'));
      if (losses) return Math.exp(sumBy(own(losses), ({ sum }) => sum) / sumBy(own(losses), ({ targets }) => targets));
      return z.number().parse(evaluator.judge(own(logits), own(texts), decision).metrics[dataset.measure]);
    });
  } finally {
    await model.dispose();
  }
}
