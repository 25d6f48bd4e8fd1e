/** The memory per parameter for each `--weights` value, most precise first. With int4, the embedding tables stay at 8 bits. */
export const bytesPerParameter = [
  ['stored', 4],
  ['int8', 1],
  ['int4', 0.7],
] as const;
