// Explains in the terminal what differential privacy means for a person in the data. Plain language comes first and ε and δ follow. The
// text always says against whom the guarantee holds and how strong it is.

import { gaussianAttackAccuracy } from '../common/schemas/dp/gaussian-noise.ts';
import { formatIn } from '../common/i18n/number-format.ts';
import { attackAccuracyPercent, type PlannedPrivacy, type WantedPrivacy } from '../common/schemas/dp/dp-plan.ts';
import { en } from './words/en.ts';

const { epsilon: written } = formatIn('en');

/** Describes a run's guarantee. If the run starts from an earlier adapter (`from`), its ε alone does not cover the finished model. */
export const describePrivacy = (privacy: PlannedPrivacy, from: string | undefined, { people } = en): string =>
  from === undefined ? people.says(privacy) : people.continues(privacy, from);

function guessed({ epsilon, delta }: WantedPrivacy, whom: 'person' | 'row'): string {
  const right = attackAccuracyPercent({ rightGuesses: gaussianAttackAccuracy(epsilon, delta) });
  return `guesses whether a given ${whom} was in the data is right at most about ${right} times in 100; a coin is right 50 times (ε ${written(epsilon)}, δ ${written(delta)})`;
}

/** Describes one hospital's differential privacy guarantee, once it is known whether its rows have patient IDs. */
export function describeHospitalPrivacy(wanted: WantedPrivacy, isByPerson: boolean): string {
  const noise = `Differential privacy: an attacker who has the model and ${guessed(wanted, isByPerson ? 'person' : 'row')}.`;
  return isByPerson ? noise : `${noise} ${en.people.onlyRows}`;
}
