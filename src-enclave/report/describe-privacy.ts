// What noise on a training means for a person in the data, for the terminal, in words that need no Greek letters; the letters follow for
// who wants them. Always against whom, and how much.

import { epsilonInTwo, usualGuesses } from '../protocol/dp/gaussian-noise.ts';
import { noiseCostOf } from '../protocol/dp/noise-costs.ts';
import { formatIn } from '../protocol/words/number-format.ts';
import { rightOfHundred, type DpSchedule, type PlannedPrivacy, type WantedPrivacy } from '../protocol/dp/dp-plan.ts';
import { plural } from './format.ts';
import { en, type ReportWords } from './words/en.ts';

const { epsilon: written } = formatIn('en');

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

function guessed({ epsilon, delta }: WantedPrivacy, whom: 'person' | 'row'): string {
  const right = rightOfHundred({ rightGuesses: usualGuesses(epsilon, delta) });
  return `can tell whether a given ${whom} was in the data about ${right} times in 100; a coin is right 50 times (ε ${written(epsilon)}, δ ${written(delta)})`;
}

/** Before it is known how each hospital trains. */
export function describeWanted(wanted: WantedPrivacy): string {
  return (
    'each hospital hides the people in its data with noise before anything leaves it. Whoever sees what it sends, the server too, ' +
    `${guessed(wanted, 'person')}. The number of examples has no noise. You can ask for more with --epsilon`
  );
}

/** Whom the ε of a study's terms does not cover. @param isOneSum All hospitals' parts are under one noise. */
export function describeUnit({ epsilon, delta }: WantedPrivacy, isOneSum: boolean): string {
  const twice = Math.ceil(10 * epsilonInTwo(epsilon, delta, isOneSum)) / 10;
  return (
    'where your data does not say whose a row is (--person), that holds for a row, and a person with several is hidden less. ' +
    `A patient of two hospitals counts as two people: for them ε is about ${written(twice)}`
  );
}

/** Of one hospital, once its rows are read. */
export function describeHidden(wanted: WantedPrivacy, isByPerson: boolean): string {
  const noise = `Noise: whoever gets the model ${guessed(wanted, isByPerson ? 'person' : 'row')}.`;
  return isByPerson ? noise : `${noise} ${en.people.onlyRows}`;
}

export function describeSchedule({ sampleRate, steps }: DpSchedule): string {
  return `${plural(steps, 'step', 'steps')} in all, each of which draws ${Math.round(100 * sampleRate)} in 100 people`;
}
