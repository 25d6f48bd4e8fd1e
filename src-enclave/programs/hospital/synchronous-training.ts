// Sets up a real hospital's part in synchronous training. Gradients are not stored, because after a crash the server asks again and the
// recomputed gradient is bit-identical.

import { expectDefined } from '../../common/base/expect.ts';
import type { MaskingOptions } from '../../federation/participants/secure-fedsgd-participant.ts';
import type { Stepping } from '../../federation/participants/fedsgd-participant.ts';
import type { HospitalEvent, WorkEvent } from '../../common/schemas/study/hospital-events.ts';
import { decodeTerms, type InvitationBody } from '../../common/schemas/study/study.ts';
import type { HospitalFolder } from './hospital-folder.ts';
import type { HospitalModel } from './hospital-model.ts';
import { stepTrainer } from '../../federation/local/trainer.ts';
import { hospitalSite, linearHostOf } from './hospital-site.ts';

type StepEvent = Extract<HospitalEvent, { kind: 'step' | 'status' | 'warning' }>;

export function stepAnswers(
  model: Pick<HospitalModel, 'train' | 'heldOut' | 'definition' | 'session' | 'evaluator' | 'frozen'>,
  invitation: Pick<InvitationBody, 'terms' | 'hospital' | 'membership'>,
  folder: Pick<HospitalFolder, 'path' | 'sums' | 'linear' | 'samplingSecret'>,
  onProgress?: (event: WorkEvent) => void,
  onMemberRows?: MaskingOptions['onMemberRows'],
): Stepping<StepEvent> {
  const { train, session, frozen } = model;
  const { recipe, steps, restarts } = decodeTerms(invitation.terms);
  const plan = expectDefined(steps, 'steps');
  // In synchronous training the hospitals add DP noise jointly, so only the terms determine it.
  const site = hospitalSite({ invitation, job: {}, model, folder: folder.path });
  return stepTrainer<StepEvent>(site, {
    session,
    frozen: plan.head && frozen,
    minRows: plan.leastRows,
    isCompressed: recipe.isCompressed,
    samplingSecret: folder.samplingSecret,
    onMemberRows,
    sendsLabelCounts: restarts > 0,
    membership: invitation.membership,
    journal: folder.sums,
    linear: linearHostOf(model, invitation.terms, folder, onProgress),
    report: (step, rows) => [{ kind: 'step', ...step, ...(site.noise === null && { passes: rows / train.length }) }],
  });
}
