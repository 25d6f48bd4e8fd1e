// Builds the cautions in a study's terms about what secure aggregation does not protect, and the warnings that a hospital gets about its
// own part in the sums before it trains.

import type { WantedPrivacy } from '../dp/dp-plan.ts';
import { labelsWholeTexts } from '../tasks/index.ts';
import { minRowsInSum } from '../../wire/masked-steps.ts';
import { sentence, type Sentence } from '../../i18n/message.ts';
import { isUnattestedAndNeedsAll, minContributors, needsAllHospitals } from './contributors.ts';
import { countsAlone, minTestRows, minShownCount as smallest, namedFor } from './count-terms.ts';
import { decodeTerms, summedStageOf, type StudyTerms } from './study.ts';

type Reader = { readonly hospital?: string | undefined; readonly validates?: true | undefined };

const given = <Item>(items: readonly (Item | false | undefined)[]): Item[] =>
  items.filter((item): item is Item => item !== false && item !== undefined);

const trainsIn = ({ counts }: StudyTerms, { validates }: Reader): boolean => !validates && !counts?.given;

const hasTrainingSums = (terms: StudyTerms): boolean =>
  terms.hospitals.length > 1 && (decodeTerms(terms).isSecure || summedStageOf(terms) !== undefined);

/**
 * Returns the cautions about a study's sums.
 * @param privacy The hospital's own ε if it has one, otherwise that of the terms.
 */
export function sumCautions(terms: StudyTerms, privacy: WantedPrivacy | undefined, reader: Reader): Sentence[] {
  const { mode, counts, recipe, isSecure, hasValidationSums, privacy: required } = decodeTerms(terms);
  const trains = trainsIn(terms, reader);
  const topic = trains ? 'results' : 'validation';
  const hasResults = counts?.results !== undefined;
  const isAlone = hasResults && countsAlone(terms, topic, reader.hospital ?? terms.hospitals[0] ?? '');
  const hasFeasibility = trains && counts?.feasibility === true;
  const hasCountSums = hasFeasibility || (hasResults && !isAlone);
  const hasSums = trains && (hasTrainingSums(terms) || (hasValidationSums && terms.hospitals.length > 1));
  const hasScores = hasResults && labelsWholeTexts(recipe.task);
  const hides = counts?.hidesSmallCounts === true;
  // On an unattested server the hospitals always bind their masks to the list of members (secagg/sum-hospital.ts).
  const needsAll = isUnattestedAndNeedsAll(terms);
  return given([
    (hasSums || hasCountSums) && sentence(terms.ownKeys ? 'contributors.ownKeys' : 'contributors.office'),
    (hasSums || (trains && hasCountSums)) &&
      terms.ownKeys &&
      !needsAllHospitals(terms) &&
      sentence('contributors.laterKeys'),
    hasSums && mode === 'steps' && required && sentence('contributors.noise'),
    ((hasSums && mode === 'rounds' && isSecure && !needsAll) || (hasCountSums && !terms.unattested)) &&
      sentence(terms.ownKeys ? 'contributors.member' : 'contributors.invitation'),
    trains && !needsAll && (hasSums || hasCountSums) && sentence('contributors.difference'),
    hasFeasibility && sentence(hides ? 'counts.terms.rounded' : 'counts.terms.exact', { smallest }),
    hasScores && sentence(hides ? 'counts.terms.grouped' : 'counts.terms.listsRows', { smallest }),
    hasScores && counts.countsUnits && !isAlone && sentence('counts.terms.weights'),
    hides &&
      counts.results === 'by-hospital' &&
      !isAlone &&
      sentence('counts.terms.named', { smallest, fewest: minContributors(terms, topic) }),
    hides && isAlone && recipe.labels.length > 0 && sentence('counts.terms.rareLabels', { smallest }),
    trains && privacy !== undefined && countsOutsideOwnEpsilon(terms),
  ]);
}

/** Returns the caution that a hospital's own ε does not cover the counts, or false if the terms already say so or have no counts. */
export const countsOutsideOwnEpsilon = (terms: StudyTerms): Sentence | false =>
  terms.counts !== undefined && decodeTerms(terms).privacy === undefined && sentence('contributors.ownEpsilon');

type Place = Reader & {
  readonly hospital: string;
  readonly trainRows: number;
  readonly testRows: number;
  readonly hasOwnEpsilon: boolean;
};

type HospitalWarning = { readonly code: 'hospital-too-small' | 'counts-outside-epsilon'; readonly says: Sentence };

/** Returns the warnings that a hospital sees before training, on the command line and in the app. */
export function hospitalWarnings(terms: StudyTerms, place: Place): HospitalWarning[] {
  const { hospital, trainRows, testRows, hasOwnEpsilon } = place;
  const trains = trainsIn(terms, place);
  const topic = trains ? 'results' : 'validation';
  const [needed, fewest] = [minTestRows(terms, topic, hospital), minContributors(terms, topic)];
  const small = given([
    trains &&
      hasTrainingSums(terms) &&
      trainRows < minRowsInSum &&
      sentence('contributors.fewTrainingRows', {
        rows: trainRows,
        needed: minRowsInSum,
        fewest: minContributors(terms, 'training'),
      }),
    terms.counts?.results !== undefined &&
      testRows < needed &&
      sentence('contributors.fewTestRows', {
        rows: testRows,
        needed,
        consequence:
          !countsAlone(terms, topic, hospital) &&
          sentence(namedFor(terms, topic).length > fewest ? 'contributors.othersNeeded' : 'contributors.othersTooFew', {
            fewest,
          }),
      }),
  ]);
  const outside = trains && hasOwnEpsilon && countsOutsideOwnEpsilon(terms);
  return [
    ...small.map((says) => ({ code: 'hospital-too-small', says }) as const),
    ...(outside ? [{ code: 'counts-outside-epsilon', says: outside } as const] : []),
  ];
}
