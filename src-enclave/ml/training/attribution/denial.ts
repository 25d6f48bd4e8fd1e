// Finds the passage for a label that says that a finding is absent. Most sentences of a letter speak for that label merely by being about
// something else, so the best window is no evidence. Instead, the model reads each denied or qualified window again without its cues. The
// passage is the window that would then have given the finding, and it is empty if there is none. A window that denies or doubts a keyword of
// the model's description takes precedence.

import { expectDefined } from '../../../common/base/expect.ts';
import { no } from '../../../common/notes/cues.ts';
import { affirmativeLabel } from '../../../common/schemas/results/decision.ts';
import { poolWindows } from '../../model/heads/window-pooling.ts';
import { plusWords } from '../../model/heads/word-head.ts';
import { scopeCues } from '../../model/heads/word-scopes.ts';
import { classTarget } from '../../model/objectives/objective.ts';
import type { Window } from '../batching/cut-windows.ts';
import { encodeLabelled, type EncodedText } from '../batching/encode.ts';
import { predictedClass } from '../evaluation/metrics.ts';
import { leadsOf, passageAt, scoredWindows, withWordLogits, type DecidingPassage, type Reader } from './passage.ts';
import { mentionReader } from '../../model/heads/keyword-head.ts';
import { strongestOf } from '../../../common/notes/keyword-search.ts';

const absentName = new RegExp(
  `^(?:${no}|0|0\\.0|falsch|neg|negative?|negativ|normal|(?:no|not|without|kein|keine|ohne|sin)[ _-].+)$`,
  'i',
);

/**
 * Returns the label that says that the finding is absent, or null if the labels are simply different classes. A rare "no" is itself the
 * finding, for which a letter has evidence.
 */
export function absentLabel(
  labels: readonly string[],
  decision: { readonly finding: { readonly label: number } | null } | null,
): number | null {
  const affirmative = affirmativeLabel(labels);
  const named = labels.flatMap((label, at) => (absentName.test(label.trim()) ? at : []));
  const [absent = null, ...others] = affirmative === null ? named : [1 - affirmative];
  return others.length > 0 || absent === decision?.finding?.label ? null : absent;
}

/** The cues of the word models are part of the adapter format, so further ones are listed here. */
const moreCues = [
  'no (?:evidence|signs?|history) (?:of|for)|kein(?:en)? (?:hinweis auf|nachweis|anhalt für)|sin (?:evidencia|signos) de',
  'negative|nil|none|absent|rules? out|excludes?|suspected|possible|risk|prophylactic|in case of',
  'negativ|nein|verdacht auf|prophylaxe|descartad[oa]|negativ[oa]|sospecha de|profilaxis',
].join('|');
const cues = new RegExp(`(?<![\\p{L}\\p{N}])(?:${moreCues}|${scopeCues})(?![\\p{L}\\p{N}]):?`, 'giu');

/** Returns a window's text without the words that deny it, doubt it or give it to a relative. It is null if there are none. */
function affirmedText({ source, wording = source }: Window): string | null {
  const text = wording.replaceAll(/\s+/g, ' ');
  const rest = text.replaceAll(cues, '');
  return rest !== text && /\p{L}/u.test(rest) ? rest.replaceAll(/ +/g, ' ').trim() : null;
}

type Model = {
  readonly reader: Reader;
  readonly absent: number;
  /** Returns the per-window logits of each text. */
  readonly windowLogitsOf: (texts: readonly EncodedText[]) => Promise<readonly Float32Array[]>;
  readonly labelOf: (logits: Float64Array) => number;
};

type Letter = { readonly text: string; readonly windowLogits: Float32Array };
type Affirmed = { readonly window: number; readonly text: string; readonly encoded: EncodedText };
type Scored = ReturnType<typeof scoredWindows>;

function affirmedWindows({ definition, tokenizer, reading }: Reader, { windows }: Scored): readonly Affirmed[] {
  const { whole: _whole, ...mayTruncate } = reading;
  return windows.flatMap((one, window) => {
    const text = affirmedText(one);
    if (text === null) return [];
    const example = { row: 0, first: text, second: null, label: null, answer: null };
    return {
      window,
      text,
      encoded: encodeLabelled(example, tokenizer, definition.config, mayTruncate, classTarget(0)),
    };
  });
}

/** Returns the window that speaks most for the finding once it is affirmed, if it would change the letter's label. */
function deniedWindow(
  { reader, absent, labelOf }: Model,
  letter: Letter,
  { windows, logits }: Scored,
  affirmed: readonly (Affirmed & { readonly logits: Float64Array })[],
): number | null {
  const { definition, reading } = reader;
  const classes = letter.windowLogits.length / windows.length;
  const sourceOf = (text: string) => (reading.statements ? { note: text } : text);
  const ofAffirmed = new Map(affirmed.map((one) => [one.window, one]));
  const changed = logits.map((own, window) => {
    const one = ofAffirmed.get(window);
    return one ? withWordLogits(one.logits, definition.words, sourceOf(one.text), windows.length) : own;
  });
  const best = ofAffirmed.get(predictedClass(leadsOf(changed, absent).map((lead) => -lead)));
  if (best === undefined) return null;
  const windowLogits = letter.windowLogits.slice();
  windowLogits.set(best.logits, best.window * classes);
  const pooled = poolWindows(windowLogits, classes).logits;
  const all = plusWords(pooled, definition.words, [sourceOf(`${letter.text}\n\n${best.text}`)]);
  return labelOf(all) === absent ? null : best.window;
}

/** Returns the first window that denies a keyword, doubts it or places it in the past. */
function keywordWindow({ definition: { words } }: Reader, { windows }: Scored): number | null {
  if (words?.keywords === undefined) return null;
  const read = mentionReader(words.keywords.descriptions);
  const statuses = windows.map(({ source, wording = source }) => strongestOf(read(wording).flat())?.status);
  const window = statuses.findIndex((status) => status !== undefined && status !== 'affirmed');
  return window < 0 ? null : window;
}

/** Returns the passage of each letter for which the model has predicted the label `absent`. The model is run once for all of them. */
export async function denyingPassages(model: Model, letters: readonly Letter[]): Promise<readonly DecidingPassage[]> {
  const { reader } = model;
  const all = letters.map((letter) => {
    const scored = scoredWindows(reader, { first: letter.text, second: null }, letter.windowLogits);
    const byKeyword = keywordWindow(reader, scored);
    return { letter, scored, byKeyword, affirmed: byKeyword === null ? affirmedWindows(reader, scored) : [] };
  });
  const texts = all.flatMap(({ affirmed }) => affirmed.map(({ encoded }) => encoded));
  const read = (texts.length === 0 ? [] : await model.windowLogitsOf(texts)).values();
  return all.map(({ letter, scored, byKeyword, affirmed }) => {
    const classes = letter.windowLogits.length / scored.windows.length;
    const withLogits = affirmed.map((one) => ({
      ...one,
      logits: poolWindows(expectDefined(read.next().value, 'logits'), classes).logits,
    }));
    const window = byKeyword ?? deniedWindow(model, letter, scored, withLogits);
    return window === null ? { window: 0, text: '' } : passageAt(reader, letter.text, scored.windows, window);
  });
}
