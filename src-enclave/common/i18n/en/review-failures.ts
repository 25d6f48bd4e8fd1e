// The English messages for reviewing letters, and for questions that share their letters.

export const reviewFailures = {};
