// The conditions for a real study on a server that is not attested. Its operator may run any software, so the terms may contain only what
// the hospitals can protect by their own checks. The conditions are part of the terms' schema: a hospital refuses an invitation that breaks
// one of them, whoever signed it.

import { trainsEmbeddings } from '../options/recorded.ts';
import { isSecure, minHospitalsInSum, type Aggregation } from '../wire/aggregation-rule.ts';
import type { CountTerms } from './count-terms.ts';
import { linearStageIn } from '../wire/linear-sums.ts';

/** What an invitation has in place of an attestation policy if its server is not attested, as on Flower. */
export const noPolicy = '{}';

type Server = { readonly unattested?: unknown; readonly flower?: unknown };

/** True if the server presents no attestation evidence, not even simulated evidence. */
export const lacksEvidence = ({ unattested, flower }: Server): boolean => (unattested ?? flower) !== undefined;

/**
 * True if the operator could learn about single texts by sending a model of its choice. Differential privacy covers training, but not the
 * counts of test results.
 */
export const allowsProbing = ({ counts }: Pick<Terms, 'counts'>, trainsWithNoise: boolean): boolean =>
  !trainsWithNoise || (counts?.results ?? counts?.given) !== undefined;

type Terms = Server & {
  readonly isSimulated: boolean;
  readonly attestsHospitals?: true | undefined;
  readonly mayAddHospitals?: true | undefined;
  readonly hospitals: readonly string[];
  readonly minimumHospitals: number;
  readonly aggregation: Aggregation;
  readonly recipe: Parameters<typeof trainsEmbeddings>[0] & { readonly split?: unknown; readonly privacy?: unknown };
  readonly steps?: { readonly linear?: { readonly words: boolean } | undefined } | undefined;
  readonly linear?: { readonly words: boolean } | undefined;
  readonly counts?: CountTerms | undefined;
};

/** Returns why the terms are not allowed on an unattested server. Returns null if they are, or if the study has another kind of server. */
export function unattestedProblem(terms: Terms): string | null {
  if (terms.unattested === undefined) return null;
  const { hospitals, minimumHospitals, aggregation, recipe, counts } = terms;
  const reasons = [
    terms.isSimulated && 'is a real study. Remove --simulated',
    terms.flower !== undefined && 'runs on Cloister’s own server. Remove --flower',
    terms.attestsHospitals &&
      'cannot require attested hospitals, because only the server checks their evidence. Remove --attested-hospitals',
    recipe.split !== undefined &&
      'cannot use split training, because the server could recover each hospital’s texts from their hidden states. Remove --cut',
    trainsEmbeddings(recipe) &&
      'cannot train the embeddings, because their changes would show the server which words the texts contain. Remove embeddings from --targets',
    hospitals.length < minHospitalsInSum &&
      `needs at least ${minHospitalsInSum} hospitals. With two, each could subtract its own update from the total and see the other’s`,
    !isSecure(aggregation) && 'needs secure aggregation, or the server would see each hospital’s update',
    aggregation !== 'fedavg' &&
      (aggregation.rule !== 'mean' || aggregation.adjustsLosses) &&
      'cannot use an aggregation rule that needs each hospital’s update or label counts. Change --aggregate',
    isSecure(aggregation) &&
      aggregation.mostRows !== undefined &&
      'cannot use most-rows, because a hospital could then change its rows without the others drawing new ones, which would expose the change. Change --aggregate',
    isSecure(aggregation) &&
      aggregation.clip !== undefined &&
      'cannot clip updates, because the server could choose a limit that affects only one hospital. Add unclipped to --aggregate',
    terms.mayAddHospitals &&
      'cannot add hospitals later, because the totals before and after would reveal the new hospital’s part',
    minimumHospitals < hospitals.length &&
      recipe.privacy === undefined &&
      'needs all hospitals in every sum, or the server could compare totals with and without a hospital. Remove --minimum, or add --epsilon',
    linearStageIn(terms)?.words &&
      'cannot use word counts, which the linear extractor needs, because the server could use them to look up a rare word such as a name. Use a generative --model for structured extraction',
    counts?.results === 'by-hospital' &&
      'cannot report results by hospital, because the server would see them. Use --results pooled',
    (counts?.validators?.length ?? Infinity) < minHospitalsInSum &&
      `needs at least ${minHospitalsInSum} validating hospitals or none, so that their results are hidden in a total. Change --validators`,
  ];
  const reason = reasons.find((one) => typeof one === 'string');
  return reason === undefined ? null : `A study with an unattested server ${reason}.`;
}
