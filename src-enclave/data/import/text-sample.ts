// Draws a random sample of the rows as they will be stored, so that a data steward can check for missed identifiers. The same reading of
// the source always gives the same sample, which can therefore be fetched page by page.

import { createRandom } from '../../common/base/random.ts';
import { throwIfCancelled } from '../../common/base/failure.ts';
import type { SamplePage, SampleRequest } from '../../common/schemas/datasets/import-view.ts';
import type { FindingDecisions } from './finding-decisions.ts';
import type { StagedRow } from './staging.ts';
import { holdsValues } from '../../common/schemas/tasks/fields/index.ts';

const fields = ['first', 'second', 'outcome'] as const;
const maxTextLength = 20_000;

/**
 * Returns one page of the sample.
 * @param of The value of `facts.sample`, which seeds the sample and gives the number of rows.
 */
export async function sampleTexts(
  rows: AsyncIterable<StagedRow>,
  decisions: FindingDecisions,
  of: { readonly of: string; readonly texts: number },
  { after, most }: SampleRequest,
  signal?: AbortSignal,
): Promise<SamplePage> {
  const places = sampledPlaces(of, after + most).slice(after);
  const numbers = new Map(places.map((place, index) => [place, after + index]));
  const texts: SamplePage['texts'] = [];
  let [place, open] = [-1, numbers.size];
  if (open > 0)
    for await (const row of rows) {
      throwIfCancelled(signal);
      const number = numbers.get(++place);
      if (number === undefined) continue;
      for (const [field, name] of fields.entries()) {
        const { text, resumes } = decisions.shown(row, field);
        // A target (`outcome`) of up to 60 characters is taken to be a class label and is not shown. A longer one is free text, which the
        // steward should check too.
        if (text !== '' && (name !== 'outcome' || (text.length > 60 && !holdsValues(text))))
          texts.push({
            number,
            field: name,
            text: text.slice(0, maxTextLength),
            resumes: resumes.filter(([at]) => at <= maxTextLength),
            row: `${row.row}.${field}`,
            hash: decisions.hashOf(row, field),
          });
      }
      if (--open === 0) break;
    }
  return { texts: texts.toSorted((left, right) => left.number - right.number), size: of.texts };
}

/** Returns the positions of the first `count` sampled rows, without repeats, in the order in which the steward sees them. */
function sampledPlaces({ of, texts }: { readonly of: string; readonly texts: number }, count: number): number[] {
  const random = createRandom(Number.parseInt(of.slice(0, 12), 16), 'text-sample');
  const places = new Set<number>();
  while (places.size < Math.min(count, texts)) places.add(random.integer(texts));
  return [...places];
}
