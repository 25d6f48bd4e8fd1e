// The English short table of a study’s terms.

export const shortTerms = {} as const;
