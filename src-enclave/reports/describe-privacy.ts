// Explains in the terminal what differential privacy means for a person in the data. Plain language comes first and ε and δ follow. The
// text always says against whom the guarantee holds and how strong it is.

import { gaussianAttackAccuracy } from '../common/schemas/dp/gaussian-noise.ts';
import { formatIn } from '../common/i18n/number-format.ts';
import { messagesOf } from '../common/i18n/sentence.ts';
import { attackAccuracyPercent, type PlannedPrivacy, type WantedPrivacy } from '../common/schemas/dp/dp-plan.ts';
import type { ReportMessages } from './report-messages.ts';

const { epsilon: written } = formatIn('en');
// The hospital's process imports this file, and does not need the German report.
const english: ReportMessages['people'] = messagesOf('report').en.people;

/** Describes a run's guarantee. If the run starts from an earlier adapter (`from`), its ε alone does not cover the finished model. */
export function describePrivacy(privacy: PlannedPrivacy, from: string | undefined, say = english): string {
  const { epsilon, delta, isByPerson } = privacy;
  if (from !== undefined) return say.continues({ epsilon, delta, parent: from });
  const said = say.says({
    epsilon,
    delta,
    whom: isByPerson ? say.person : say.row,
    right: attackAccuracyPercent(privacy),
  });
  return isByPerson ? said : `${said} ${say.onlyRows}`;
}

function guessed({ epsilon, delta }: WantedPrivacy, whom: 'person' | 'row'): string {
  const right = attackAccuracyPercent({ rightGuesses: gaussianAttackAccuracy(epsilon, delta) });
  return `guesses whether a given ${whom} was in the data is right at most about ${right} times in 100; a coin is right 50 times (ε ${written(epsilon)}, δ ${written(delta)})`;
}

/** Describes one hospital's differential privacy guarantee, once it is known whether its rows have patient IDs. */
export function describeHospitalPrivacy(wanted: WantedPrivacy, isByPerson: boolean): string {
  const noise = `Differential privacy: an attacker who has the model and ${guessed(wanted, isByPerson ? 'person' : 'row')}.`;
  return isByPerson ? noise : `${noise} ${english.onlyRows}`;
}
