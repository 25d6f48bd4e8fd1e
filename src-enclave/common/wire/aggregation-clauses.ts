// Describes an aggregation rule in words, for a study's terms and a run's record.

import { clauses, sentence, type Sentence } from '../i18n/sentence.ts';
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
  // With secure aggregation the server sees no individual gradient, so it cannot clip any.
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
