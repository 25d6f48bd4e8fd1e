// A hospital's local-only model has the safeguards of `train`, also if it is stopped and resumed.

import { expect, it } from 'vitest';
import type { HospitalEvent } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import { classOf, classTarget } from '../../../src-enclave/ml/model/objectives/objective.ts';
import { logitEvaluatorOf } from '../../../src-enclave/ml/tasks/heads.ts';
import type { TuningInputs } from '../../../src-enclave/ml/training/head-first/head-first.ts';
import { planTuning } from '../../../src-enclave/ml/training/linear/tuning-plan.ts';
import { evaluateModel } from '../../../src-enclave/ml/training/evaluation/evaluation.ts';
import { openJournal } from '../../../src-enclave/common/base/journal.ts';
import { journalledTuning } from '../../../src-enclave/programs/hospital/local-only-training.ts';
import { meanHead, someParameters, tinySession, tinyTexts } from '../../ml/training/tiny-models.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const evaluator = logitEvaluatorOf({ task: 'classification', labels: ['a', 'b', 'c'] });
const train = tinyTexts(meanHead(), 12);

function openTraining(learningRate: number, epochs: number, validation: TuningInputs['validation']) {
  const session = tinySession('bert', meanHead());
  const model = { session: () => session, evaluator, inputsSha256: '0'.repeat(64) };
  const numbers = () => ({ batch: 4, epochs, learningRate, headLearningRate: learningRate });
  /** The process ends after each of the given numbers of events, and then resumes. */
  const run = async (stops: readonly number[] = []) => {
    const journal = await openJournal(temporaryFolder(), 'training');
    const tune = journalledTuning({ seed: 1, stream: 0, numbers }, model, journal, new AbortController().signal);
    const plan = planTuning({ mode: 'local-only', restarts: 1 }, null);
    const inputs = { plan, train, validation, start: someParameters(session.definition) };
    const events: HospitalEvent[] = [];
    for (const stop of stops) for await (const event of tune(inputs)) if (events.push(event) === stop) break;
    const running = tune(inputs);
    let next = await running.next();
    for (; next.done !== true; next = await running.next()) events.push(next.value);
    return { parameters: [...next.value], events };
  };
  return { session, run };
}

it('restarts after a collapse', async () => {
  const { run } = openTraining(30, 34, []);
  const { events, parameters } = await run();
  expect(events.slice(99, 102)).toMatchObject([{ step: 100 }, { code: 'local-only-restarted' }, { step: 1 }]);
  expect((await run([70, 102, 130])).parameters).toEqual(parameters);
});

it('keeps a clearly better earlier epoch', async () => {
  // The validation rows contradict the training rows, so training makes the model worse.
  const contradicting = train.map((text) => ({ ...text, target: classTarget((classOf(text) + 1) % 3) }));
  const { session, run } = openTraining(0.03, 12, contradicting);
  const accuracyOf = async (parameters: readonly number[]) =>
    (await evaluateModel(session, contradicting, evaluator, Float32Array.from(parameters), 12)).metrics.accuracy;
  const { parameters } = await run();
  expect(await accuracyOf(parameters)).toBeGreaterThanOrEqual(0.25);
  expect((await run([30])).parameters).toEqual(parameters);
});
