// Writes the first stage of the patient flow, which states the patients' consent under the small-count rule. It gives one count for all
// reasons and none of their documents, so the later stages must omit these documents too.

import { sayConsent } from '../../common/i18n/consent-share-messages.ts';
import type { ConsentShare } from '../../common/schemas/datasets/consent-share.ts';
import { isSmallCount, minShownCount } from '../../common/schemas/study/count-terms.ts';
import type { Flow } from './flow-diagram.ts';
import type { Wording } from './wording.ts';

export function consentStage(share: ConsentShare | undefined, wording: Wording): Flow['stages'][number] {
  const { flow } = wording.say;
  const { usable = 0, patients = 0, isRecorded = false } = share ?? {};
  const without = patients - usable;
  const shown = (count: number) => (isSmallCount(count) ? `< ${minShownCount}` : count);
  // A small count would follow from the total and the other count.
  const hidesTotal = isRecorded && [usable, without].some(isSmallCount);
  return {
    box: [flow.atStart, hidesTotal ? flow.consenting({ count: shown(usable) }) : sayConsent(share, wording.language)],
    excluded: without === 0 ? null : [flow.withoutConsent, flow.patients({ count: shown(without) })],
  };
}
