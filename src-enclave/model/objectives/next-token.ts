// Causal language modelling: each token of the completion is the label of the position before it.

import { expectDefined } from '../../base/expect.ts';
import { roundUp } from '../../base/round-up.ts';
import { padded, type Objective, type Targeted } from './objective.ts';

const labelledStep = 64;

/** 0 for a text without one. */
export const completionStart = ({ target }: Targeted): number => (target.kind === 'completion' ? target.start : 0);

export const nextToken: Objective = {
  count: (text) => Math.max(0, text.ids.length - Math.max(1, completionStart(text))),
  collate: (texts, { batch, tokens }) => {
    const [rows, labels]: [number[], number[]] = [[], []];
    for (const [row, text] of texts.entries())
      for (let position = Math.max(1, completionStart(text)); position < text.ids.length; position++) {
        rows.push(row * tokens + position - 1);
        labels.push(expectDefined(text.ids[position], 'id'));
      }
    const labelled = Math.min(roundUp(Math.max(rows.length, 1), labelledStep), batch * tokens);
    return { labelled, inputs: { labels: padded(labels, labelled), rows: padded(rows, labelled) } };
  },
  numbers: (target) => [-1, completionStart({ target })],
};
