/** The maximum number of labels in a dataset, a run or a study (docs/reference/many-labels.md). */
export const maxLabels = 2000;
