/** The maximum number of labels in a dataset, a run or a study (docs/train.md#multi-label-classification). */
export const maxLabels = 2000;
