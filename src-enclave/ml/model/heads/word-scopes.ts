// Splits a text into words, and sorts them into those that are affirmed, those that are denied or hypothetical, and those about a relative.
// The word model counts each group separately, so "no carcinoma" never earns the weight of "carcinoma". The method is that of ConText
// (Harkema et al. 2009): a cue governs the neighbouring words of its clause. It knows English cues and the commonest German and Spanish
// ones. These patterns are part of the adapter format, and assets/export/classify.py has them in Python.
//
// Rules mark the scopes instead of the encoder, because exported word features must work without it. Denied words are counted instead of
// dropped, so that a label such as "never smoked" can be learned.

import { statementsOf, withHeading } from '../../../common/notes/statements.ts';
import { remembering } from '../../../common/base/remembering.ts';

/** Chinese has no spaces, so each character counts as a word. */
const wordPattern = /[\u3400-\u9FFF]|(?:(?![\u3400-\u9FFF])[\p{L}\p{N}])+/gu;

export const splitWords = (text: string): readonly string[] => text.toLowerCase().match(wordPattern) ?? [];

/** A line that is followed by a lower-case letter was only wrapped. */
const sentenceEnd = /[.;!?](?![0-9])|\n(?! *[a-z])/;
const newClause =
  / (?=(?:but|however|although|except|despite|only|who|which|present(?:ed|s|ing)|admitted|aber|jedoch|pero|que) )/;

const relative =
  '(?:grand)?(?:mother|father|parent)s?|sisters?|brothers?|siblings?|aunts?|uncles?|cousins?|mutter|vater|madre|padre';
const family = `family history|fhx|familienanamnese|antecedentes familiares|${relative}`;
const before =
  'no|not|never|neither|nor|without|den(?:y|ies|ied)|negative for|free of|absence of|rather than|prevent|risk of|if|kein(?:e[mnrs]?)?|ohne|nicht|ausschluss|sin|niega';
const around =
  'ruled out|excluded|unlikely|prophylaxis|prevention|ausgeschlossen|(?:is|are|was|were) (?:absent|negative|not)';
/** Matches any cue. */
export const scopeCues = `${around}|${before}|${family}`;
const [earlier, later] = ['(?: [^ ]+){0,6}?', '(?: [^ ]+){0,10}'];
const scopes = new RegExp(
  `((?: (?:${before})(?! change | improvement )|${earlier} (?:${around}))(?= )${later})` +
    `|((?:${earlier} in (?:his|her|the) (?:family|${relative})| (?:${family}))(?= )${later})`,
);

export const scopeCount = 3;

const scopedWordsOf = remembering((sentence): readonly (readonly [word: string, scope: number])[] =>
  splitWords(sentence)
    .join(' ')
    .split(newClause)
    // Splitting also returns the pattern's two groups, of which one is undefined.
    .flatMap((clause): readonly (readonly [number, string | undefined])[] => [...` ${clause} `.split(scopes).entries()])
    .flatMap(([place, piece]) => (piece?.match(/[^ ]+/g) ?? []).map((word) => [word, place % scopeCount] as const)),
);

/** Returns three lists of words: the affirmed ones, the denied or hypothetical ones, and those about a relative. */
export function wordsByScope(text: string): readonly (readonly string[])[] {
  const found: string[][] = [[], [], []];
  for (const sentence of text.split(sentenceEnd))
    for (const [word, scope] of scopedWordsOf(sentence)) found[scope]?.push(word);
  return found;
}

/**
 * The words of a text without their order: for each list of `wordsByScope`, its words sorted and joined by spaces. If labels
 * have keywords, a fourth entry lists the features of ./keyword-head.ts that the text has.
 */
export type WordBag = readonly string[];

/** What the word models read: a text, a note that is read as statements, or a bag. A text and its bag of words have the same terms. */
export type WordSource = string | { readonly note: string } | WordBag;

type Row = {
  readonly source?: readonly string[] | undefined;
  readonly hasStatements?: true | undefined;
  readonly bags?: readonly WordBag[] | undefined;
};

/** Returns what the word models read of a row, if it has any words. Fitting, testing and prediction must all use it. */
export const wordSourcesOf = ({ source, hasStatements, bags }: Row): readonly WordSource[] | undefined =>
  hasStatements ? source?.map((note) => ({ note })) : (source ?? bags);

const isWordBag = (source: WordSource): source is WordBag => Array.isArray(source);

/** Returns null for a bag. */
export const textOfSource = (source: WordSource): string | null =>
  isWordBag(source) ? null : typeof source === 'string' ? source : source.note;

export const keywordsOfBag = (source: WordSource): readonly number[] =>
  (isWordBag(source) ? (source[scopeCount]?.match(/[0-9]+/g) ?? []) : []).map(Number);

/** Writes each statement as one sentence after its heading. The answer "no" moves to the front, where it governs the words of its item. */
function asSentences(note: string): string {
  return statementsOf(note)
    .map(({ heading, text }) =>
      withHeading({ heading, text: text.endsWith(': no') ? `no ${text.slice(0, -4)}` : text }),
    )
    .map((sentence) => sentence.replaceAll('.', ' '))
    .join('. ');
}

/** Returns the words of a source: one list for each scope, or a single list. */
export function wordLists(source: WordSource, isScoped: boolean): readonly (readonly string[])[] {
  if (isWordBag(source)) {
    const lists = source.slice(0, scopeCount).map(splitWords);
    return isScoped ? lists : [lists.flat()];
  }
  const text = typeof source === 'string' ? source : asSentences(source.note);
  return isScoped ? wordsByScope(text) : [splitWords(text)];
}

export const wordBagOf = (source: WordSource): WordBag =>
  wordLists(source, true).map((words) => words.toSorted().join(' '));

/** Identifiers are removed from the text as it was written, whose layout helps to find them. A bag was redacted by its hospital. */
export function redactedSource(source: WordSource, redact: (text: string) => string): WordSource {
  if (isWordBag(source)) return source;
  return typeof source === 'string' ? redact(source) : { note: redact(source.note) };
}
