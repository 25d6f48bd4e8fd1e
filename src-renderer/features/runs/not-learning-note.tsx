// Warns during a run that there is no sign of learning yet: the global model's latest validation is no better than guessing or, for a
// generative model, than before training.

import type { ReactElement } from 'react';
import {
  findingOf,
  learningAdvice,
  sayCases,
  type RunPoint,
  type RunRecord,
} from '../../../src-main/contract/index.ts';
import { Note } from '../../components/note.tsx';
import { useResultMessages } from '../../app/result-messages.ts';
import { isLive } from '../../app/run-facts.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export function NotLearningNote({ points, summary }: Pick<RunRecord, 'points' | 'summary'>): ReactElement | null {
  const { t, format, language } = useTexts();
  const results = useResultMessages();
  if (!isLive(summary.state)) return null;
  const validated = ({ hospital, split, setting }: RunPoint): boolean =>
    hospital === null && split === 'validation' && (summary.kind === 'train' || setting === 'federated');
  // Round 0 is the evaluation before any training.
  const latest = points.findLast((point) => validated(point) && point.round !== 0)?.metrics;
  if (latest?.perplexity !== undefined) {
    const untrained = points.find((point) => validated(point) && point.round === 0)?.metrics.perplexity;
    const besideUntrained = untrained === undefined ? undefined : { trained: latest.perplexity, untrained };
    const finding = findingOf({ test: { ...latest, besideUntrained } });
    if (finding.kind !== 'unlearned') return null;
    return (
      <Note tone="caution" title={t('runs.learning.title')}>
        {t('runs.learning.earlyWriter', {
          perplexity: results.perplexity(finding.perplexity),
          untrained: results.perplexity(finding.untrained),
        })}{' '}
        {learningAdvice(language, finding)}
      </Note>
    );
  }
  const finding = findingOf({ test: latest });
  if (finding.kind !== 'guessing' || finding.ranked !== null || finding.labelled !== undefined) return null;
  const { measured, commonest, cases } = finding;
  return (
    <Note tone="caution" title={t('runs.learning.title')}>
      {cases !== undefined
        ? t('runs.learning.earlyCases', { cases: sayCases(cases, language) })
        : t('runs.learning.early', {
            accuracy: format.percent(measured.share),
            commonest: format.percent(commonest),
            examples: format.count(measured.examples),
          })}{' '}
      {learningAdvice(language, finding)}
    </Note>
  );
}
