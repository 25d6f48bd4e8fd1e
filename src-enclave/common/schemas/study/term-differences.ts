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

/** `earlier` and `now` hold the topic's statements that only one of the two studies has. */
export type ChangedTopic = Pick<TermRow, 'topic'> & Readonly<Record<'earlier' | 'now', readonly string[]>>;

/** Returns what a hospital will read differently in the new terms. */
export function changedTopics(
  earlier: StudyTerms,
  now: StudyTerms,
  language: keyof typeof catalogues,
): readonly ChangedTopic[] {
  const rowsOf = (terms: StudyTerms) =>
    termRows(terms).map(({ topic, says }) => ({ topic, text: renderMessage(says, language) }));
  // Every unattested server has a key of its own.
  const before = rowsOf({ ...earlier, unattested: earlier.unattested && (now.unattested ?? earlier.unattested) });
  const after = rowsOf(now);
  const removed = before.filter(({ text }) => !after.some((row) => row.text === text));
  const added = after.filter(({ text }) => !before.some((row) => row.text === text));
  return [...new Set([...added, ...removed].map(({ topic }) => topic))].map((topic) => ({
    topic,
    earlier: removed.filter((row) => row.topic === topic).map(({ text }) => text),
    now: added.filter((row) => row.topic === topic).map(({ text }) => text),
  }));
}
