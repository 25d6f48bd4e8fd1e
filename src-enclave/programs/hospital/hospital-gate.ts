// Sets up the disclosure gate of a hospital that trains or validates in a study.

import { failureFor } from '../../common/i18n/failure-messages.ts';
import { DisclosureGate, type GateOptions } from './disclosure-gate.ts';
import { effectivePrivacy, plannedPrivacySpend } from './hospital-site.ts';
import type { Opened, ParentServices } from './open-study-resources.ts';
import type { SwapPause } from './swap-warning.ts';

/**
 * A file has no permission and no privacy budget, but its patients can withdraw. A dataset's withdrawals are watched by the parent process.
 * @throws Failure not-permitted.
 */
export async function expectFileUsable({ plainFile }: Opened['model']): Promise<void> {
  if (await plainFile?.hasLostPeople()) throw failureFor('not-permitted', 'fileStudyWithdrawn');
}

const checkOfFile = (model: Opened['model']): GateOptions['rows'] =>
  model.plainFile === undefined
    ? 'a file'
    : { expectPermitted: async () => await expectFileUsable(model), planned: null };

export function gateOf(
  opened: Opened,
  { data, log }: ParentServices & Pick<GateOptions, 'log'>,
  pause: SwapPause,
): DisclosureGate {
  const { invitation, job, folder, model } = opened;
  return new DisclosureGate({
    terms: invitation.terms,
    hospital: invitation.hospital,
    validates: invitation.validates,
    hasNoise: effectivePrivacy(invitation.terms, job) !== null,
    showsOwn: job.showsOwn === true,
    rows:
      job.data.dataset === null
        ? checkOfFile(model)
        : {
            expectPermitted: data.expectPermitted,
            planned: plannedPrivacySpend({ ...opened, folder: folder.path }),
          },
    rowsSha256: model.inputsSha256,
    journal: folder.responses,
    expectLabelsConfirmed: pause.expectConfirmed,
    log,
  });
}
