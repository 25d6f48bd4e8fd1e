// What a sentence asserts about one of its mentions, such as a finding or a number. Stored models rely on the order of these lists.

/** `hypothetical` covers goals, plans and risks. `other` is about another person, and `other-negated` is denied of one. */
export const assertions = [
  'affirmed',
  'negated',
  'uncertain',
  'hypothetical',
  'past',
  'other',
  'other-negated',
] as const;
export type Assertion = (typeof assertions)[number];

export const languages = ['english', 'german', 'foreign'] as const;

export type Judged = {
  /** The likeliest assertion. It means nothing if the language is foreign. */
  readonly assertion: Assertion;
  /** The probability of each of the `assertions`. */
  readonly probabilities: readonly number[];
  readonly language: (typeof languages)[number];
};

export const isDenial = (assertion: Assertion): boolean => assertion === 'negated' || assertion === 'other-negated';

/** The assertions of some words of a text, by the offset at which each word starts. */
export type WordAssertions = Readonly<Record<number, Assertion>>;
