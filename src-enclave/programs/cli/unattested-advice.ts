// What `cloister study` recommends to the study office for a real study whose server is not attested.

import { sizeSentence } from '../../common/schemas/dp/noise-costs.ts';
import { decodeTerms, type StudyTerms } from '../../common/schemas/study/study.ts';
import { noisyStudy } from '../../common/schemas/study/term-rows.ts';
import { isUnattested, recommendedEpsilon as epsilon } from '../../common/schemas/study/unattested.ts';
import { renderMessage } from '../../common/i18n/sentence.ts';

export function unattestedAdvice(terms: StudyTerms): readonly string[] {
  if (!isUnattested(terms)) return [];
  const { flower, counts, privacy } = decodeTerms(terms);
  const run = { ...noisyStudy(terms), epsilon };
  return [
    `Give the server’s operator only ${flower ? 'the subfolder “flower”' : 'the server file'}, never this folder or the hospitals’ invitations.`,
    // A validation study trains nothing that differential privacy could cover.
    ...((privacy ?? counts?.given)
      ? []
      : [
          `Recommended: create this study with --epsilon ${epsilon}. Only differential privacy bounds what a dishonest server learns about a patient from training.`,
          `It lowered accuracy by 8 to 21 points in benchmarks with 500 to 1,000 patients, and costs more in rounds (docs/reference/accuracy.md). ${renderMessage(sizeSentence(run, null))} To measure the cost on your data, use cloister simulate --epsilon ${epsilon}.`,
        ]),
  ];
}
