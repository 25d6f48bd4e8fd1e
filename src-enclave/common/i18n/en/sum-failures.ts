// The English error messages about sums that could be subtracted from those of another study.

export const sumFailures = {} as const;
