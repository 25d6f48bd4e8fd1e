// The English sentences about hospitals, patients and subgroups as units of analysis (see ../unit-messages.ts).

export const units = {
  meaning: 'The AUROC within hospitals compares only rows of the same hospital.',
  pooledHigher:
    'The pooled AUROC is {{pooled}}, but within hospitals it is only {{within}}. The pooled figures partly reflect differences between hospitals, and overstate what one hospital can expect.',
  pooledLower:
    'The pooled AUROC is {{pooled}}, but within hospitals it is {{within}}. The same score means different risks at different hospitals, so each should check its threshold.',
  lead: '{{name}}: the study’s model {{verdict}} (difference in AUROC within hospitals {{difference}}, 95% CI {{between}}).',
  verdicts: {
    better: 'is better',
    worse: 'is worse',
    same: 'shows no clear gain',
    trivial: 'scores higher, but the other model is no better than chance',
  },
  leftOut:
    'These results leave out {{rows}} test rows that share a patient or a text with their hospital’s training set.',
  leftOutBetween:
    'These results leave out {{min}} to {{max}} test rows that share a patient or a text with their hospital’s training set.',
  withheld: {
    auroc: 'The pooled AUROC is withheld, because the grouping of scores distorts it in test sets as small as these.',
    calibration: 'Calibration bins and curves are withheld, because the grouped scores are too far from the real ones.',
  },
  patients_one: 'The {{rows}} rows belong to {{count}} patient, and the intervals allow for that.',
  patients_other: 'The {{rows}} rows belong to {{count}} patients, and the intervals allow for that.',
  subgroups: 'Results by subgroup',
  subgroupsHelp:
    'Brackets show 95% confidence intervals. Subgroups are evaluated at the threshold from training, and small ones are not shown.',
  inSubgroup: 'Study model, subgroup {{group}}',
  subgroupRest:
    'The results by subgroup leave out {{rest}} of the {{rows}} rows, which have no listed subgroup or fall under the small-count rule at their hospital.',
  subgroup: 'Subgroup',
  positives: 'Positives',
} as const;
