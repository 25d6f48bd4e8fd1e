// Causal language modelling: each token of the completion is the label of the position before it.

import { expectDefined } from '../../../common/base/expect.ts';
import { roundUp } from '../../../common/base/round-up.ts';
import { collateCorruptions } from './corruption-loss.ts';
import { padded, type Completion, type Objective, type Targeted, type TargetedText } from './objective.ts';

const labelledStep = 64;

/** Returns the index of the completion's first token, or 0 if the text has no completion. */
export const completionStart = ({ target }: Targeted): number => (target.kind === 'completion' ? target.start : 0);

type Learned = TargetedText & { readonly windows?: readonly number[] };

/** Returns the token spans that the loss counts. Token 0 is never counted, because no position precedes it. */
export function learnedSpans({ ids, target }: Learned): NonNullable<Completion['learned']> {
  return (target.kind === 'completion' && target.learned) || [[Math.max(1, completionStart({ target })), ids.length]];
}

/** Plain text is one span over all its windows, so the first token of each later window must be subtracted. */
const uncounted = ({ target, windows }: Learned): number =>
  target.kind === 'completion' && target.learned ? 0 : (windows?.length ?? 1) - 1;

export const nextToken: Objective = {
  count: (text: Learned) =>
    learnedSpans(text).reduce((sum, [start, end]) => sum + Math.max(0, end - start), 0) - uncounted(text),
  collate: (texts, { batch, tokens }) => {
    const [rows, labels]: [number[], number[]] = [[], []];
    for (const [row, text] of texts.entries())
      for (const [start, end] of learnedSpans(text))
        for (let position = start; position < end; position++) {
          rows.push(row * tokens + position - 1);
          labels.push(expectDefined(text.ids[position], 'id'));
        }
    const labelled = Math.min(roundUp(Math.max(rows.length, 1), labelledStep), batch * tokens);
    const corrupted = collateCorruptions(texts, tokens, rows, labelled);
    const inputs = { labels: padded(labels, labelled), rows: padded(rows, labelled), ...corrupted?.inputs };
    return { labelled, ...corrupted, inputs };
  },
  numbers: (target) => [
    -1,
    completionStart({ target }),
    ...((target.kind === 'completion' && target.learned?.flat()) || []),
  ],
};
