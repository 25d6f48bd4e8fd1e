// The limits on how many rows are evaluated.

/** The number of validation rows for quick checks, such as of a hospital's local model in every round. It is enough to follow progress. */
export const quickCheckRows = 64;
/**
 * The number of test rows for each local-only model. Only the mean over all hospitals is reported, and this many make it precise enough.
 */
export const localOnlyTestRows = 300;
