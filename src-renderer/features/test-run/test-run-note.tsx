// A note that marks a run as a test run and offers the next step, such as keeping its model or importing its file in full.

import type { ReactElement } from 'react';
import { responds, sampleOfFile, type RunSummary } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Note } from '../../components/note.tsx';
import { go } from '../../app/places.ts';
import { isLive } from '../../app/run-facts.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { KeepModelButton } from './keep-model-button.tsx';

export function TestRunNote({ run }: { readonly run: RunSummary }): ReactElement | null {
  const { t, format } = useTexts();
  if (run.trial === null) return null;
  const until = format.dateOf(run.trial.endsAtMs);
  const [dataset = ''] = run.trial.dataset?.split('@') ?? [];
  const isLabelled = run.task !== null && !responds(run.task);
  if (run.trial.dataset !== undefined)
    return (
      <Note
        tone="info"
        title={t(isLabelled ? 'labelling.trial.title' : 'trial.note.dataset')}
        action={
          <div className="row wrap">
            {run.state === 'finished' ? <KeepModelButton id={run.id} dataset={run.trial.dataset} /> : null}
            {isLabelled ? (
              <Button size="sm" onPress={() => go({ kind: 'review', dataset })}>
                {t('labelling.more')}
              </Button>
            ) : null}
            <Button size="sm" onPress={() => go({ kind: 'new-study', from: { dataset } })}>
              {t('labelling.study')}
            </Button>
          </div>
        }
      >
        {t('labelling.trial.text', { until })}
      </Note>
    );
  return (
    <Note
      tone="info"
      title={t(sampleOfFile(run.dataset) === null ? 'trial.note.title' : 'trial.note.sample')}
      action={
        isLive(run.state) ? undefined : (
          <Button size="sm" onPress={() => go({ kind: 'import-trial', run: run.id })}>
            {t('trial.note.import')}
          </Button>
        )
      }
    >
      {t('trial.note.text', { until })}
    </Note>
  );
}
