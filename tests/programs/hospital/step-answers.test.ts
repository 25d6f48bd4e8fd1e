import { expect, it } from 'vitest';
import { splitParameters } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { stepAnswers } from '../../../src-enclave/programs/hospital/synchronous-training.ts';
import { memoryJournal } from '../../federation/toy-federation.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { meanHead, someParameters, tinySession, tinyTexts } from '../../ml/training/tiny-models.ts';
import { logitEvaluatorOf } from '../../../src-enclave/ml/tasks/heads.ts';

it('computes a gradient from at least the terms’ minimum of rows, or from all rows if it has fewer', async () => {
  const head = meanHead();
  const session = tinySession('bert', head);
  const { definition } = session;
  const plan = { leastRows: 4, passes: 1, fitted: [], rates: {} };
  const of = async (rows: number, batch: number): Promise<number> => {
    const train = tinyTexts(head, rows);
    const { answer } = stepAnswers(
      {
        train,
        definition,
        session: () => session,
        heldOut: [],
        evaluator: logitEvaluatorOf(sampleTerms().recipe),
        frozen: () => Promise.reject(new Error('no head is fitted first')),
      },
      { terms: sampleTerms({ steps: plan }), hospital: 'ash' },
      { path: '', sums: memoryJournal(), linear: memoryJournal() },
    );
    const place = { round: 1, step: 1, steps: 1, before: 0, ahead: 0, part: 0, rate: 1 };
    const values = splitParameters(definition.layout, someParameters(definition));
    const answering = answer({ ...place, batch, values }, new AbortController().signal);
    for (;;) {
      const next = await answering.next();
      if (next.done === true) return next.value.examples;
    }
  };
  expect([await of(12, 1), await of(12, 6), await of(3, 3)]).toEqual([4, 6, 3]);
});
