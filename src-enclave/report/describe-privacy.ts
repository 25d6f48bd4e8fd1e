// What noise on a training means for a person in the data, for the terminal, in words that need no Greek letters; the letters follow for
// who wants them. Always against whom, and how much.

import { usualGuesses } from '../protocol/dp/gaussian-noise.ts';
import { noiseCostOf } from '../protocol/dp/noise-costs.ts';
import { formatIn } from '../protocol/words/number-format.ts';
import { rightOfHundred, type PlannedPrivacy, type WantedPrivacy } from '../protocol/dp/dp-plan.ts';
import { en, type ReportWords } from './words/en.ts';

export const describePrivacy = en.people.says;

/** @param answers Labels of the task; 0 where text is written. */
export function describeNoiseCost(
  { epsilon, parties }: PlannedPrivacy,
  answers: number,
  { cost, noCost }: Pick<ReportWords['people'], 'cost' | 'noCost'> = en.people,
): string {
  const people = Math.max(...Object.values(parties).map((party) => party.people));
  const like = noiseCostOf(epsilon, people, answers);
  return like === null ? noCost : cost(like);
}

/** Before it is known how each hospital trains. */
export function describeWanted({ epsilon, delta }: WantedPrivacy): string {
  const right = rightOfHundred({ rightGuesses: usualGuesses(epsilon, delta) });
  const { epsilon: written } = formatIn('en');
  return (
    'each hospital hides the people in its data with noise before anything leaves it. Whoever sees what it sends, the server too, can ' +
    `tell whether a given person was in the data about ${right} times in 100; a coin is right 50 times (ε ${written(epsilon)}, δ ${written(delta)}). ` +
    'You can ask for more with --epsilon'
  );
}
