// Detects leakage between the training and test sets: test rows that duplicate a training text, or belong to a person who also has training
// rows. Such rows make a model look better than it is.

import { groupBy } from '../../base/group-by.ts';
import type { EncodedText } from '../../training/batching/encode.ts';
import type { RunWarning } from './run-warnings.ts';

type Texts = { readonly train: readonly EncodedText[]; readonly test: readonly EncodedText[] };

/** The share of test rows above which a warning is given. A smaller share does not noticeably change the result. */
const noticedShare = 0.02;

/** Returns a 32-bit hash of a text's tokens. Collisions are rare but possible. */
function tokenHash({ ids }: EncodedText): number {
  let mix = ids.length;
  for (const id of ids) mix = (Math.imul(mix, 31) + id) | 0;
  return mix;
}

function hasSameTokens({ ids: one }: EncodedText, { ids: other }: EncodedText): boolean {
  return one.length === other.length && Array.from(one).every((id, place) => id === other[place]);
}

/** Counts the test rows whose tokens are identical to those of a training row. */
export function countRepeated({ train, test }: Texts): number {
  const waiting = new Map(groupBy(test, tokenHash));
  let repeated = 0;
  for (const text of train) {
    const mix = tokenHash(text);
    const alike = waiting.get(mix);
    if (alike === undefined) continue;
    const others = alike.filter((one) => !hasSameTokens(one, text));
    repeated += alike.length - others.length;
    waiting.set(mix, others);
  }
  return repeated;
}

/** Counts the test rows that belong to a person who also has training rows. */
export function countOfKnownPeople({ train, test }: Texts): number {
  const people = new Set(train.flatMap(({ person }) => person ?? []));
  return test.filter(({ person }) => person !== undefined && people.has(person)).length;
}

export function leakageWarnings(texts: Texts): readonly RunWarning[] {
  const all = texts.test.length;
  const [repeated, known] = [countRepeated(texts), countOfKnownPeople(texts)];
  const isNoticed = (rows: number): boolean => rows > noticedShare * all;
  return [
    ...(isNoticed(repeated)
      ? [
          {
            code: 'test-rows-repeated',
            message: `${repeated} of ${all} test rows ${repeated === 1 ? 'duplicates' : 'duplicate'} a training row, so the result may overestimate performance on new data. Remove duplicate rows from the data.`,
          },
        ]
      : []),
    ...(isNoticed(known)
      ? [
          {
            code: 'test-people-known',
            message: `${known} of ${all} test rows ${known === 1 ? 'belongs' : 'belong'} to patients who are also in the training set, so the result may overestimate performance on new patients. Split the data by patient, as a split by ratio does.`,
          },
        ]
      : []),
  ];
}
