// Fills in the state of the safeguards that a checkpoint lacks if an earlier release wrote it.

const withDefaults =
  (defaults: object) =>
  (stored: unknown): unknown =>
    typeof stored === 'object' && stored !== null ? { ...defaults, ...stored } : stored;

/** The watch for a collapse did not always follow the gradients' norms. */
export const migrateWatch = withDefaults({ firstNorm: 0, normSum: 0 });

/** Early stopping did not always record the score of the checkpoint that it kept. */
export const migrateEarlyStopping = withDefaults({ kept: null });
