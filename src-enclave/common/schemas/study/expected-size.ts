// The size of the data that the study office expects at each hospital. It serves only estimates, and limits no hospital.

export const maxExpected = { rows: 10_000_000, tokens: 100_000 } as const;

/** What estimates assume if the office states nothing. */
export const assumedSize = { rows: 1000, tokens: 500 } as const;
