// How hospitals that train together step by step fit the head first (federation/head-steps.ts).

import { expectDefined } from '../../base/expect.ts';
import type { HeadSteps } from '../../protocol/results/run-events.ts';
import type { ModelSession } from '../model-session.ts';
import { classTarget } from '../../model/objectives/objective.ts';
import { classesOf, targetKindOf } from '../../model/model-definition.ts';

const steps = 60;
/** Adam moves every weight by about its rate, and so a logit by the rate times the L1 norm of a vector: by this much. */
const logitsInStep = 2.5;
/** How far vectors lie from their mean, for the penalty: it goes with their norm, so inversely with the rate. */
const spreadTimesRate = 0.08;
const sampleTokens = 16;

/** The rate is measured on tokens that are nobody's text, and rounded so that every computer finds the same. */
export async function planHeadSteps(session: ModelSession, initial: Float32Array): Promise<HeadSteps> {
  const { config, head, headParameterNames, virtualTokens } = session.definition;
  const length = Math.min(sampleTokens, config.maxPositions - virtualTokens);
  const ids = Array.from({ length }, (_, place) => Math.floor(((place + 0.5) * config.vocabSize) / length));
  const [vector] = await session.vectors([{ ids, typeIds: [], target: classTarget(0) }], initial);
  const norm = expectDefined(vector, 'vector').reduce((sum, value) => sum + Math.abs(value), 0);
  const rate = Math.min(0.1, 2 ** Math.round(Math.log2(logitsInStep / norm)));
  const [penalty, tensors] = [(spreadTimesRate / rate) ** 2, [...headParameterNames]];
  // Each of several labels is a regression of its own; held-out rows of CodiEsp chose the factor.
  if (targetKindOf(head) === 'labels') return { steps, rate, penalty: 2 * penalty, tensors, isUnweighed: true };
  return { steps, rate, penalty: penalty / classesOf(head), tensors };
}
