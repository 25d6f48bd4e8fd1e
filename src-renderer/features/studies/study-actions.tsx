// The buttons in the header of a study's page. The button for a step that the study is waiting for is in its status instead.

import { useState, type ReactElement } from 'react';
import { can, type StudyView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { ConfirmDialog } from '../../components/confirm-dialog.tsx';
import type { StudyRoles } from '../../app/study-roles.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { hasOwnAdapter } from '../models/tried-choice.ts';
import { UseStudyModelButton } from '../models/use-model-button.tsx';
import { OfficeMenu } from '../office/office-menu.tsx';
import { officeAccount } from '../office/office-status.ts';
import { ReportButton } from '../paper/report-button.tsx';
import { useQuestionUsing } from '../question/question-models.ts';
import { hospitalAccount } from '../study-page/next-steps.ts';
import { pauseStudy, removeStudy, resumeStudy } from './study-commands.ts';
import { askHowToExport } from '../frame/run-dialogs.tsx';

export function StudyActions({ roles: { study, office } }: { readonly roles: StudyRoles }): ReactElement {
  const ending = office && officeAccount(office).ending;
  return (
    <>
      {office && <OfficeMenu record={office} />}
      {study && <HospitalActions study={study} />}
      {office && ending && ending.cause !== 'cancelled' ? (
        <ReportButton subject={{ of: 'office', id: office.id }} isFinished />
      ) : (
        study && <ReportButton subject={{ of: 'study', id: study.id }} isFinished={study.state === 'finished'} />
      )}
      <UseStudyModelButton study={study} office={office} />
    </>
  );
}

function HospitalActions({ study }: { readonly study: StudyView }): ReactElement {
  const { t } = useTexts();
  const [{ id }, account] = [study, hospitalAccount(study)];
  const title = useQuestionUsing({ id, from: 'study' });
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      {can(account, 'pause') ? (
        <Button icon="pause" onPress={() => void pauseStudy(id)}>
          {t('common.pause')}
        </Button>
      ) : null}
      {hasOwnAdapter(study) && !study.terms.modelForOffice ? (
        <Button icon="download" onPress={() => askHowToExport('studies', id)}>
          {t('common.exportAdapter')}
        </Button>
      ) : null}
      {can(account, 'retry') ? (
        <Button variant="primary" icon="redo" onPress={() => void resumeStudy(id)}>
          {t('common.tryAgain')}
        </Button>
      ) : null}
      {can(account, 'remove') ? (
        <Button variant="quiet" onPress={() => (title === undefined ? removeStudy(study) : setAsking(true))}>
          {t('common.removeFromTheList')}
        </Button>
      ) : null}
      {isAsking && title !== undefined && (
        <ConfirmDialog
          isDanger
          title={t('question.deleteInUseTitle')}
          confirmLabel={t('common.removeFromTheList')}
          onConfirm={() => removeStudy(study)}
          onCancel={() => setAsking(false)}
        >
          {t('question.deleteInUse', { title })}
        </ConfirmDialog>
      )}
    </>
  );
}
