// The English messages about who contributes to a study's sums: cautions in its terms and warnings for a hospital
// (protocol/study/sum-cautions.ts), and the status of a study with too few hospitals (protocol/study/shortage.ts).

export const contributors = {
  office:
    'secure aggregation does not protect you if the study office colludes with the server. The office issues the hospitals’ keys, so it could pose as the other hospitals in a sum',
  officeAndNoise:
    'differential privacy (ε) and secure aggregation do not protect you if the study office colludes with the server. The office issues the hospitals’ keys, so it could pose as the other hospitals and leave out their noise. Your share of the noise relies only on the hospitals that these terms name',
  invitation:
    'secure aggregation of counts, and of adapters when training in rounds, does not protect you if the server colludes with the study office or with anyone who has an invitation. Together they could pose as the other hospitals',
  difference:
    'if a hospital is in one sum of the study and missing from another, the difference between the totals can show how many rows it has, and how many with each label',
  ownEpsilon:
    'Your own differential privacy setting (ε) covers only the training. The counts that this study adds up have no noise and are not covered',
  fewTrainingRows:
    'This hospital is too small to help protect the others in secure aggregation: it has {{rows}} training rows and needs at least {{needed}}. It would still count as one of the {{fewest}} hospitals that a sum needs. Add rows, or tell the study office',
  fewTestRows:
    'This hospital is too small to contribute to the study’s results: it has {{rows}} test rows and needs at least {{needed}}. {{consequence}}Add rows, or tell the study office',
  othersNeeded: 'There will be pooled results only if {{fewest}} other hospitals contribute. ',
  shortage: {
    needs: 'The study cannot continue, because it needs {{minimum}} hospitals and has {{available}}',
    left_one: '{{names, list}} has left the study',
    left_other: '{{names, list}} have left the study',
    away_one: '{{names, list}} is offline and can reconnect',
    away_other: '{{names, list}} are offline and can reconnect',
    remedy: 'The study office can invite another hospital if the terms allow that, or end the study',
  },
} as const;
