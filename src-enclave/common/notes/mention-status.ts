// Decides what a statement says about a mention in it, by the cues of ConText (Harkema et al. 2009): a cue governs the words of its clause.
// It knows English cues and the commonest German and Spanish ones. These patterns are part of the adapter format, and
// assets/export/keyword_search.py has them in Python.

/** From the strongest evidence for a finding to the weakest. `denied` includes hypothetical mentions, and those about a relative. */
export const mentionStatuses = ['affirmed', 'past', 'uncertain', 'denied'] as const;
export type MentionStatus = (typeof mentionStatuses)[number];

const anyOf = (...patterns: readonly string[]): string => `(?:${patterns.join('|')})`;

const clauseStart = anyOf(
  ';|, with|but|however|although|though|except|despite|only|who|which|because|due to|secondary to',
  'present(?:ed|s|ing)|admitted|and (?:has|had|is|was)|there (?:is|are|was|were)|aber|jedoch|pero|que',
);
const relative = anyOf(
  '(?:grand)?(?:mother|father|parent)s?|(?:sister|brother|sibling|aunt|uncle|cousin|relative)s?',
  'family (?:history|members?|has|have)|fhx?|mutter|vater|familienanamnese|madre|padre|familiares',
);
const denial = anyOf(
  'no|never|neither|nor|den(?:y|ies|ied)|negative for|free of|clear of|absence of|resolution of|rather than',
  'rul(?:e|es|ed|ing) out|r o|exclude[ds]?|kein(?:e[mnrs]?)?|ausschluss|niega',
  'if|risks|risk (?:of|for)|prevent(?:ion|ive)?|prophyla(?:xis|ctic)|protect|can (?:cause|lead)|warn(?:ed|ing)',
  '(?:evaluate|assess|monitor|watch) for|indication|question(?! of)|fragestellung|ddx|advice',
  relative,
);
/** These reach across a comma only in a list with "or", unlike in "without allergies, hypertensive". */
const shortDenial = anyOf('not|without|ohne|nicht|sin');
const laterDenial = anyOf(
  'ruled out|excluded|unlikely|negative|resolved|absent|prophylaxis|prevention|ausgeschlossen|descartad[oa]',
  'not (?:seen|identified|present|found|detected|observed|visible|evident|confirmed|demonstrated|appreciated)',
  `(?:no|none|nil)(?= $)|in (?:his|her|your|the|a) (?:[^ ]+ ){0,2}(?:family|${relative})`,
);
const hedge = anyOf(
  'possibl[ey]|suspected|suspicio(?:n|us)|concern(?:ing)? for|question(?:able)?|query|differential|may|might|could',
  '[?]|verdacht|sospecha',
);
const past = anyOf('history of|pmhx?|past|previous|prior|background|status post|s p|z n|antecedentes');

const wordIn = (pattern: string): RegExp => new RegExp(` ${pattern} `);
const before = { denial: wordIn(denial), short: wordIn(shortDenial), hedge: wordIn(hedge), past: wordIn(past) };
const after = {
  denial: new RegExp(`^(?:(?: [^ ]+){0,8} (?:and|or))?(?: [^ ,]+){0,4} ${laterDenial} `),
  hedge: /^(?: [^ ,]+){0,3} (?:suspected|possible|[?]) /,
  past: / (?:ago|in (?:19|20)[0-9][0-9]) /,
};
const clauseBoundary = new RegExp(` ${clauseStart}(?= )`);

/** Rewrites the phrases that look like a denial but are none, such as "no change in" and "cannot be excluded". */
const withoutFalseDenials = (words: readonly string[]): string =>
  ['', ...words, '']
    .join(' ')
    .replaceAll(/ (?:cannot|not) (?:[^ ]+ ){0,2}?(?:excluded?|ruled? out)(?= )/g, ' possible')
    .replaceAll(/ (?:no|not|without) (?:[^ ]+ ){0,2}?(?:changed?|improvement)(?= )/g, '');

/** The number of words on each side of a mention that are read. */
export const cueReach = 30;

/** @param earlier The words and punctuation before the mention, in lower case and without accents. `later` has those after it. */
export function statusOf(earlier: readonly string[], later: readonly string[]): MentionStatus {
  const left = withoutFalseDenials(earlier).split(clauseBoundary).at(-1) ?? '';
  const right = `${withoutFalseDenials(later).split(clauseBoundary)[0]?.trimEnd()} `;
  const near = / n?or /.test(left + right) ? left : (left.split(',').at(-1) ?? '');
  if (before.denial.test(left) || before.short.test(near) || after.denial.test(right)) return 'denied';
  if (before.hedge.test(left) || after.hedge.test(right)) return 'uncertain';
  return before.past.test(left) || after.past.test(right) ? 'past' : 'affirmed';
}
