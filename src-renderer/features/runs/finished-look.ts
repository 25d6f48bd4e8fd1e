// Chooses the colour and icon of a finished run or study according to its result.

import { isNoSuccess, type Finding } from '../../../src-main/contract/index.ts';
import type { NoteTone } from '../../components/note.tsx';
import type { TagTone } from '../../components/tag.tsx';
import type { VerdictKind } from '../../components/verdict-shape.tsx';

/** The tone of the note that reports each kind of result. */
export const findingTones: Readonly<Record<Finding['kind'], NoteTone>> = {
  none: 'neutral',
  few: 'neutral',
  guessing: 'caution',
  gain: 'info',
  noGain: 'neutral',
  worse: 'caution',
  measured: 'info',
  perplexity: 'info',
  worsePerplexity: 'caution',
  unlearned: 'caution',
};

/** Returns the tag style of a result. A finished run gets no green tick if its result is poor, missing or based on too few test rows. */
export function finishedLook(finding: Pick<Finding, 'kind' | 'written'>): {
  readonly tone: TagTone;
  readonly verdict?: VerdictKind;
} {
  const { kind } = finding;
  if (isNoSuccess(finding)) return { tone: 'caution', verdict: 'caution' };
  return kind === 'few' || kind === 'none' ? { tone: 'neutral' } : { tone: 'proved', verdict: 'proved' };
}
