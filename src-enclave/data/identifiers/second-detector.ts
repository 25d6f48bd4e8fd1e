// Adds the word labels of a language model to the findings of the rules. Names and places from a published model are dropped if the word
// lists know them as a disease, a drug or an ordinary word, because such models often mistake eponyms for people.

import { classOfLabel } from '../../common/schemas/datasets/identifier-labels.ts';
import { withinTurns } from '../rows/conversation.ts';
import type { Finding, IdentifierClass } from './identifier-class.ts';
import { inList, isEponymBit, isTermBit } from './tagger/lexicon.ts';
import { listsOf } from './detectors/tagged.ts';
import { settleOverlaps } from './settle-overlaps.ts';
import { isRegion } from './gazetteer/regions.ts';

/** The words of a text, in order, with the labels that the model predicted, such as B-PER. */
type WordLabels = readonly {
  readonly start: number;
  readonly end: number;
  readonly label: string;
  /**
   * True if the model was trained on what to redact. Everything that it marks then counts, regardless of the word lists and of the label's
   * name.
   */
  readonly isTaught?: boolean;
}[];

export type SecondDetector = {
  readonly label: (text: string, signal?: AbortSignal) => Promise<WordLabels>;
  readonly close: () => Promise<void>;
};

/** Maps the label names of published models to identifier classes, including those of CoNLL-2003 and of the i2b2 de-identification task. */
const classes: readonly (readonly [RegExp, IdentifierClass])[] = [
  [/PER|PATIENT|STAFF|DOCTOR|NAME|HCW/u, 'name'],
  [/LOC|GPE|HOSP|CITY|STREET|ADDRESS|ZIP|PATORG/u, 'place'],
  [/DATE/u, 'date'],
  [/PHONE/u, 'phone'],
  [/EMAIL/u, 'email'],
  [/(?:^|-)(?:ID|IDNUM|MEDICALRECORD)$/u, 'other-code'],
];

const classOf = (label: string, isTaught: boolean): IdentifierClass | undefined =>
  isTaught ? classOfLabel(label) : classes.find(([pattern]) => pattern.test(label.toUpperCase()))?.[1];

export function withLabels(text: string, found: readonly Finding[], labels: WordLabels): readonly Finding[] {
  const more: Finding[] = [];
  for (const { start, end, label, isTaught = false } of labels) {
    const identifierClass = classOf(label, isTaught) ?? (isTaught ? 'other-code' : undefined);
    if (identifierClass === undefined) continue;
    const last = more.at(-1);
    const isNameLike = identifierClass === 'name' || identifierClass === 'place';
    if (!isTaught && isNameLike && isKnownWord(text.slice(start, end))) continue;
    const joins =
      last !== undefined && last.class === identifierClass && /^[\s.,'’-]{0,2}$/u.test(text.slice(last.end, start));
    if (joins) more[more.length - 1] = { ...last, end };
    else more.push({ class: identifierClass, start, end, confidence: 0.4, detector: 'language model' });
  }
  const added = more.filter((finding) => /\p{L}{2}|\d/u.test(text.slice(finding.start, finding.end)));
  // The model's findings have a lower confidence than any rule's, so they only add to what the rules found.
  return added.length === 0 ? found : withinTurns(text, settleOverlaps(text, [...found, ...added]));
}

function isKnownWord(word: string): boolean {
  const key = word.toLowerCase();
  if (key === word || isRegion(key)) return true;
  const listed = listsOf({ key });
  const isName = (listed & (inList.given | inList.family | inList.town)) !== 0;
  return (
    (listed & (isEponymBit | isTermBit | inList.drug)) !== 0 ||
    (!isName && (listed & (inList.ordinary | inList.noun)) !== 0)
  );
}
