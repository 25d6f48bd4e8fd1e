// The German short table of a study’s terms.

export const shortTerms = {};
