// How many rows a model is judged on, and in which batches.

export const evaluationBatch = 16;
/** Validation rows that a hospital's own model is tried on in every round: enough to follow it, and quick. */
export const glanceRows = 64;
/** Test rows that each hospital's training alone is tried on: what is told is the mean over all hospitals, which is as sure with them. */
export const aloneRows = 300;
