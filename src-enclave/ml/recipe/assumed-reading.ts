// What estimates assume about the passages in which a model reads a text, before any text is known.

/** The assumed share of a classifier's window that is filled. A passage takes at most half of it, and ends with a sentence. */
const windowFill = 0.4;
/** The assumed tokens of a statement with its heading. The sample letters average 15, and CodiEsp's case reports 29. */
const statementTokens = 20;

/** Returns the assumed tokens of a classifier's passage, and the most tokens of a text that is read as a single passage. */
export const assumedPassages = (window: number, hasStatements: boolean) =>
  hasStatements
    ? { passage: statementTokens, maxWhole: 2 * statementTokens }
    : { passage: windowFill * window, maxWhole: window };

/** Returns the assumed tokens that a question adds to each window: twelve of the chat template, and one for every four characters. */
export const promptTokens = (question: string | undefined): number =>
  question === undefined ? 0 : 12 + Math.ceil(question.length / 4);
