// An aggregation rule in words: for the terms of a study and the record of a run.

import { clauses, sentence, type Sentence } from '../words/sentence.ts';
import type { Aggregation } from './aggregation-rule.ts';

export function aggregationClauses(aggregation: Aggregation, together: 'steps' | 'rounds' = 'rounds'): Sentence {
  const {
    rule,
    hostile = 1,
    clip,
    mostRows,
    server,
    proximal,
    factors,
    adjustsLosses,
    secure,
  } = aggregation === 'fedavg' ? ({ rule: 'mean' } as const) : aggregation;
  const isInSteps = together === 'steps';
  // Under masks no single gradient is seen, so none is clipped.
  const clipped = isInSteps ? !secure && 'clipSteps' : secure ? 'ownClip' : 'clip';
  return clauses(
    isInSteps ? sentence('aggregation.steps') : sentence(`aggregation.rules.${rule}`, { hostile }),
    secure && sentence('aggregation.secure'),
    server && sentence(`aggregation.server.${server.kind}`),
    clip !== undefined && clipped && sentence(`aggregation.${clipped}`, { times: clip }),
    mostRows !== undefined && sentence('aggregation.mostRows', { rows: mostRows }),
    proximal !== undefined && sentence('aggregation.proximal'),
    factors && sentence(`aggregation.factors.${factors}`),
    adjustsLosses && sentence('aggregation.adjusted'),
  );
}
