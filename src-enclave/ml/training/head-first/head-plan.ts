// Plans the head-only steps with which synchronous training fits the head first (federation/coordinators/head-steps.ts).

import { expectDefined } from '../../../common/base/expect.ts';
import type { HeadSteps } from '../../../common/schemas/recipe.ts';
import type { ModelSession } from '../model-session.ts';
import { classTarget } from '../../model/objectives/objective.ts';
import { classesOf, targetKindOf } from '../../model/model-definition.ts';

const steps = 60;
/**
 * The target change of a logit in one step. Adam moves each weight by about its learning rate, and so a logit by that rate times the
 * input's L1 norm.
 */
const logitsInStep = 2.5;
/**
 * The assumed product of the learning rate and the spread of the encoder's vectors around their mean, from which the L2 penalty is derived.
 * It is constant because the spread grows with the vectors' norm and the rate shrinks with it.
 */
const spreadTimesRate = 0.08;
const sampleTokens = 16;

/**
 * Returns the number of head-only steps, their learning rate and their L2 penalty. The rate is measured on synthetic tokens, not patient
 * data, and rounded so that every computer gets the same value.
 */
export async function planHeadSteps(session: ModelSession, initial: Float32Array): Promise<HeadSteps> {
  const { config, head, headParameterNames, virtualTokens } = session.definition;
  const length = Math.min(sampleTokens, config.maxPositions - virtualTokens);
  const ids = Array.from({ length }, (_, place) => Math.floor(((place + 0.5) * config.vocabSize) / length));
  const [vector] = await session.vectors([{ ids, typeIds: [], target: classTarget(0) }], initial);
  const norm = expectDefined(vector, 'vector').reduce((sum, value) => sum + Math.abs(value), 0);
  const rate = Math.min(0.1, 2 ** Math.round(Math.log2(logitsInStep / norm)));
  const [penalty, tensors] = [(spreadTimesRate / rate) ** 2, [...headParameterNames]];
  // In a multi-label task each label is a separate regression. The factor was tuned on held-out rows of CodiEsp.
  if (targetKindOf(head) === 'labels') return { steps, rate, penalty: 2 * penalty, tensors, isUnweighed: true };
  return { steps, rate, penalty: penalty / classesOf(head), tensors };
}
