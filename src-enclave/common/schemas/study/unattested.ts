// The conditions for a real study on a server that is not attested. Its operator may run any software, so the terms may contain only what
// the hospitals can protect by their own checks. The conditions are part of the terms' schema: a hospital refuses an invitation that breaks
// one of them, whoever signed it. On Flower the same conditions set the defaults, and terms that break one carry a caution.

import { trainsEmbeddings } from '../../options/recorded.ts';
import { isSecure, minHospitalsInSum } from '../../wire/aggregation-rule.ts';
import { decodeTerms, summedStageOf } from './decode-terms.ts';
import type { StudyTerms } from './stored-terms.ts';
import { sentence, type Sentence } from '../../i18n/message.ts';

/** What an invitation has in place of an attestation policy if its server is not attested, as on Flower. */
export const noPolicy = '{}';

type Server = { readonly unattested?: unknown; readonly flower?: unknown; readonly isSimulated?: boolean };

/** True if the server presents no attestation evidence, not even simulated evidence. */
export const lacksEvidence = ({ unattested, flower }: Server): boolean => (unattested ?? flower) !== undefined;

/** True for a real study whose server is not attested, be it Cloister's own or Flower's. It selects the rules, defaults and cautions. */
export const isUnattested = (server: Server): boolean => lacksEvidence(server) && server.isSimulated !== true;

/**
 * True if every hospital contributes rows to every synchronous step. Flower terms without `officeKey` predate this rule, and their studies
 * must resume with the same batches.
 */
export const drawsFromAll = (
  server: Server & { readonly flower?: { readonly officeKey?: string | undefined } | undefined },
): boolean => isUnattested(server) && (server.unattested ?? server.flower?.officeKey) !== undefined;

/**
 * True if the operator could learn about single texts by sending a model of its choice. Differential privacy covers training, but not the
 * counts of test results.
 */
export const allowsProbing = ({ counts }: Pick<StudyTerms, 'counts'>, trainsWithNoise: boolean): boolean =>
  !trainsWithNoise || (counts?.results ?? counts?.given) !== undefined;

/** Returns, for each condition that the terms of either kind of server can break, whether they do. */
function risksOf(terms: StudyTerms) {
  const { hospitals, minimumHospitals, aggregation, recipe, privacy } = decodeTerms(terms);
  // Without secure aggregation the server has no need to subtract totals.
  const hasSums = isSecure(aggregation);
  return {
    updates: !hasSums,
    embeddings: trainsEmbeddings(recipe),
    mostRows: hasSums && aggregation.mostRows !== undefined,
    added: hasSums && terms.mayAddHospitals === true,
    minimum: hasSums && minimumHospitals < hospitals.length && privacy === undefined,
    words: summedStageOf(terms)?.words === true,
  };
}

/** Returns a caution for each condition that the terms break. Only terms on Flower can do so and still be valid. */
export function unattestedCautions(terms: StudyTerms): Sentence[] {
  if (!isUnattested(terms)) return [];
  const risks = risksOf(terms);
  return (['updates', 'embeddings', 'mostRows', 'added', 'minimum', 'words'] as const)
    .filter((risk) => risks[risk])
    .map((risk) => sentence('terms.unattested.exception', { risk: sentence(`terms.unattested.risks.${risk}`) }));
}

/** Returns why the terms are not allowed with `--unattested`. Returns null if they are, or if the study has another kind of server. */
export function unattestedProblem(terms: StudyTerms): string | null {
  if (terms.unattested === undefined) return null;
  const { mode, hospitals, aggregation, counts } = decodeTerms(terms);
  const risks = risksOf(terms);
  const reasons = [
    terms.isSimulated && 'is a real study. Remove --simulated',
    terms.flower !== undefined && 'runs on Cloister’s own server. Remove --flower',
    terms.attestsHospitals &&
      'cannot require attested hospitals, because only the server checks their evidence. Remove --attested-hospitals',
    mode === 'split' &&
      'cannot use split training, because the server could recover each hospital’s texts from their hidden states. Remove --cut',
    risks.embeddings &&
      'cannot train the embeddings, because their changes would show the server which words the texts contain. Remove embeddings from --targets',
    hospitals.length < minHospitalsInSum &&
      `needs at least ${minHospitalsInSum} hospitals. With two, each could subtract its own update from the total and see the other’s`,
    risks.updates && 'needs secure aggregation, or the server would see each hospital’s update',
    aggregation !== 'fedavg' &&
      (aggregation.rule !== 'mean' || aggregation.adjustsLosses) &&
      'cannot use an aggregation rule that needs each hospital’s update or label counts. Change --aggregate',
    risks.mostRows &&
      'cannot use most-rows, because a hospital could then change its rows without the others drawing new ones, which would expose the change. Change --aggregate',
    isSecure(aggregation) &&
      aggregation.clip !== undefined &&
      'cannot clip updates, because the server could choose a limit that affects only one hospital. Add unclipped to --aggregate',
    risks.added &&
      'cannot add hospitals later, because the totals before and after would reveal the new hospital’s part',
    risks.minimum &&
      'needs all hospitals in every sum, or the server could compare totals with and without a hospital. Remove --minimum, or add --epsilon',
    risks.words &&
      'cannot use word counts, which the linear extractor needs, because the server could use them to look up a rare word such as a name. Use a generative --model for structured extraction',
    counts?.results === 'by-hospital' &&
      'cannot report results by hospital, because the server would see them. Use --results pooled',
    (counts?.validators?.length ?? Infinity) < minHospitalsInSum &&
      `needs at least ${minHospitalsInSum} validating hospitals or none, so that their results are hidden in a total. Change --validators`,
  ];
  const reason = reasons.find((one) => typeof one === 'string');
  return reason === undefined ? null : `A study with an unattested server ${reason}.`;
}
