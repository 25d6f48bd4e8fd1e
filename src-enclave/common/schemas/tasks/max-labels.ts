/** The maximum number of labels in a dataset, a run or a study (docs/many-labels.md). */
export const maxLabels = 2000;
