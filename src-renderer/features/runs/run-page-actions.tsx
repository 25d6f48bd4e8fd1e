// The actions for a run that is not active: resume it, use its model, export its adapter or report, rename it or delete it.

import type { ReactElement } from 'react';
import type { RunSummary } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { MenuButton } from '../../components/menu-button.tsx';
import { canDelete, canExportAdapter, canResume } from '../../app/run-facts.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { resumeRun } from '../frame/run-commands.ts';
import { askHowToExport, askToDelete, askToRename } from '../frame/run-dialogs.tsx';
import { runsToTry } from '../models/model-facts.ts';
import { UseModelButton } from '../models/use-model-button.tsx';
import { ReportButton } from '../paper/report-button.tsx';

export function RunPageActions({ run }: { readonly run: RunSummary }): ReactElement {
  const { t } = useTexts();
  const { id, state } = run;
  return (
    <>
      {/* A failed run offers Resume in its error panel instead. */}
      {canResume(state) && state !== 'failed' ? (
        <Button variant="primary" icon="play" onPress={() => void resumeRun(id)}>
          {t('runs.detail.resume')}
        </Button>
      ) : null}
      {runsToTry([run]).length === 0 ? null : (
        <UseModelButton tried={{ id, from: 'run' }} isPrimary={state === 'finished'} />
      )}
      <ReportButton subject={{ of: 'run', id }} isFinished={state === 'finished'} />
      {run.trial === null ? (
        <Button
          icon="save"
          blockedReason={
            canExportAdapter(run)
              ? undefined
              : t(run.kind === 'train' ? 'runs.detail.notFinished' : 'runs.detail.nothingToExport')
          }
          reasonPlacement="hidden"
          onPress={() => askHowToExport('runs', id)}
        >
          {t('common.exportAdapter')}
        </Button>
      ) : null}
      <MenuButton
        label={t('common.more')}
        icon="more"
        items={[
          { id: 'rename', label: t('runs.detail.rename') },
          { id: 'delete', label: t('runs.detail.delete'), isDisabled: !canDelete(state) },
        ]}
        onAction={(action) => (action === 'rename' ? askToRename(id) : askToDelete(id))}
      />
    </>
  );
}
