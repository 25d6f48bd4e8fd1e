// Decides whether a study that has lost a hospital can be continued as a further study of the remaining ones.

import { minSecureSum } from '../../wire/aggregation-rule.ts';
import { decodeTerms } from './decode-terms.ts';
import type { OfficeView } from './office.ts';
import type { Ending } from './standing.ts';
import type { StudyTerms } from './stored-terms.ts';

/** The catalogue's `failures` have a message for each, which says what to do instead. */
export type ContinuationObstacle =
  | 'continueFlower'
  | 'continueSplit'
  | 'continueLinearOnly'
  | 'continueSparse'
  | 'continueNobodyLeft'
  | 'continueTooFew'
  | 'continueRunning'
  | 'continueNoModel'
  | 'continueComplete';

export type Continuation = {
  /** Null if the study can be continued. */
  readonly obstacle: ContinuationObstacle | null;
  readonly hospitals: readonly string[];
  readonly left: readonly string[];
  /** The fewest hospitals that the further study needs. A study that began with three or more never continues with secure sums of two. */
  readonly minimum: number;
  /** The rounds that remain. */
  readonly rounds: number;
};

/** Returns the obstacle that the terms alone show. */
export function obstacleInTerms(terms: StudyTerms): Exclude<ContinuationObstacle, 'continueTooFew'> | null {
  const { flower, mode, isLinearOnly, counts, recipe } = decodeTerms(terms);
  if (flower !== undefined) return 'continueFlower';
  if (mode === 'split') return 'continueSplit';
  if (isLinearOnly || counts?.given !== undefined) return 'continueLinearOnly';
  return recipe.sparse === undefined ? null : 'continueSparse';
}

/** @param roundsDone The complete rounds. @param ending Null while the study runs. */
export function continuationOf(
  terms: StudyTerms,
  view: OfficeView,
  { ending, roundsDone }: { readonly ending: Ending | null; readonly roundsDone: number },
): Continuation {
  const { isSecure, rounds: planned } = decodeTerms(terms);
  const trainers = view.hospitals.filter(({ validates }) => !validates);
  const left = trainers.flatMap(({ hospital, state }) => (state === 'left' ? hospital : []));
  const everyone = new Set([...terms.hospitals, ...trainers.map(({ hospital }) => hospital)]);
  const hospitals = [...everyone].filter((hospital) => !left.includes(hospital));
  const [minimum, rounds] = [isSecure ? minSecureSum(terms.hospitals.length, terms) : 2, planned - roundsDone];
  const obstacles: readonly (ContinuationObstacle | false | null)[] = [
    obstacleInTerms(terms),
    left.length === 0 && 'continueNobodyLeft',
    ending?.cause === 'completed' && 'continueComplete',
    hospitals.length < minimum && 'continueTooFew',
    view.hasModel === false && hospitals.length < terms.minimumHospitals && 'continueNoModel',
    ending === null && 'continueRunning',
    view.completed.at(-1)?.hasAdapter !== true && 'continueNoModel',
    rounds < 1 && 'continueComplete',
  ];
  return { obstacle: obstacles.find((one) => typeof one === 'string') ?? null, hospitals, left, minimum, rounds };
}
