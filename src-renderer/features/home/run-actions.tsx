// The Pause, Resume and Stop buttons of an active or paused run.

import type { ReactElement } from 'react';
import type { RunSummary } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { canStop } from '../../app/run-facts.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { pauseRun, resumeRun } from '../frame/run-commands.ts';
import { askToStop } from '../frame/run-dialogs.tsx';

export function RunActions({ run }: { readonly run: RunSummary }): ReactElement | null {
  const { t } = useTexts();
  if (!canStop(run.state)) return null;
  return (
    <>
      {run.state === 'paused' || run.state === 'pausing' ? (
        <Button icon="play" onPress={() => void resumeRun(run.id)}>
          {t('home.actions.resume')}
        </Button>
      ) : (
        <Button icon="pause" onPress={() => void pauseRun(run.id)}>
          {t(run.kind === 'train' ? 'home.actions.pauseHere' : 'home.actions.pause')}
        </Button>
      )}
      <Button icon="stop" onPress={() => askToStop(run.id)}>
        {t('home.actions.stop')}
      </Button>
    </>
  );
}
