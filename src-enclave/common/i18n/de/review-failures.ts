// The German translation of ../en/review-failures.ts.

export const reviewFailures = {};
