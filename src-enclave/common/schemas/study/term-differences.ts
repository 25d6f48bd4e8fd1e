// Compares the terms of a repeated study with the earlier ones. It reads the terms rather than their options, so that it also finds what
// no option controls, such as a default that a later release changed.

import { renderMessage, type catalogues } from '../../i18n/sentence.ts';
import type { StudyTerms } from './stored-terms.ts';
import { termRows, type TermRow } from './term-rows.ts';

const ownFields = new Set([
  // These are new in every study, or say how it was stored.
  'id',
  'title',
  'unattested.serverKey',
  'release',
  'consortium',
  'signedAs',
  'isRetired',
  // These are computed from the others with a rounding that depends on the computer.
  'initialAdapter',
  'recipe.dpSgd.sharedDirection',
  // These only record how other fields were chosen.
  'recipe.headFirst',
  'recipe.rateFactor',
]);

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

const asSet = (list: object): string => [...new Set(Object.values(list).map(String))].toSorted().join();

/** Returns the paths of the stored fields that differ, such as `recipe.privacy.delta`. */
export function changedFields(earlier: unknown, now: unknown, path: readonly string[] = []): readonly string[] {
  const name = path.join('.');
  if (ownFields.has(name)) return [];
  if (!isRecord(earlier) || !isRecord(now)) return earlier === now ? [] : [name];
  // The fitted hyperparameters are a set.
  if (name === 'recipe.federation.steps.fitted') return asSet(earlier) === asSet(now) ? [] : [name];
  const changed = Object.keys({ ...earlier, ...now }).flatMap((key) =>
    changedFields(earlier[key], now[key], [...path, key]),
  );
  const isList = Array.isArray(now) || name === 'stepping.rates';
  return isList && changed.length > 0 ? [name] : changed;
}

/** Returns the rows of the full terms that only one of two studies has. */
export function differingRows(earlier: readonly TermRow[], now: readonly TermRow[]) {
  const keyOf = ({ topic, says }: TermRow): string => `${topic} ${renderMessage(says)}`;
  const [before, after] = [new Set(earlier.map(keyOf)), new Set(now.map(keyOf))];
  return {
    added: now.filter((row) => !before.has(keyOf(row))),
    removed: earlier.filter((row) => !after.has(keyOf(row))),
  };
}

/** `earlier` and `now` hold the topic's statements that only one of the two studies has. */
export type ChangedTopic = Pick<TermRow, 'topic'> & Readonly<Record<'earlier' | 'now', readonly string[]>>;

/** Returns what a hospital will read differently in the new terms. */
export function changedTopics(
  earlier: StudyTerms,
  now: StudyTerms,
  language: keyof typeof catalogues,
): readonly ChangedTopic[] {
  // Every unattested server has a key of its own.
  const before = termRows({ ...earlier, unattested: earlier.unattested && (now.unattested ?? earlier.unattested) });
  const { added, removed } = differingRows(before, termRows(now));
  const textsOf = (rows: readonly TermRow[], topic: TermRow['topic']): string[] =>
    rows.filter((row) => row.topic === topic).map(({ says }) => renderMessage(says, language));
  return [...new Set([...added, ...removed].map(({ topic }) => topic))].map((topic) => ({
    topic,
    earlier: textsOf(removed, topic),
    now: textsOf(added, topic),
  }));
}
