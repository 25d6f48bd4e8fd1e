// The button that leads from a result to the page on which its model is used.

import type { ReactElement } from 'react';
import type { OfficeRecord, StudyView, TriedModel } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { go } from '../../app/places.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { hasOwnAdapter, modelOfOffice } from './tried-choice.ts';
import { SwitchModel } from '../question/switch-model.tsx';
import { isSameModel, questionOf, useUsableModels } from '../question/question-models.ts';
import { useApp } from '../../app/use-app.ts';

export const goToModel = ({ id, from }: TriedModel): void =>
  go({ kind: 'try', runId: id, ...(from === 'study' && { isStudy: true }) });

type UseModelButtonProps = {
  readonly tried: TriedModel;
  /** Set it to false while the model is still being trained. */
  readonly isPrimary?: boolean;
};

/** The model in use can only be tried out. If the model's question has another one in use, the next step is to compare the two. */
export function UseModelButton({ tried, isPrimary = true }: UseModelButtonProps): ReactElement {
  const { t } = useTexts();
  const entry = useApp(({ registered }) => questionOf(registered, tried));
  const model = useUsableModels(entry).find((one) => isSameModel(one, tried));
  if (isSameModel(tried, entry?.modelInUse))
    return <Button onPress={() => goToModel(tried)}>{t('question.tryInUse')}</Button>;
  const offer = model && entry?.modelInUse && <SwitchModel entry={entry} model={model} isPrimary />;
  return (
    <>
      <Button variant={isPrimary && !offer ? 'primary' : 'secondary'} onPress={() => goToModel(tried)}>
        {t('results.use.title')}
      </Button>
      {offer}
    </>
  );
}

/** The button for a study's page. It shows nothing unless this hospital or the study office on this computer has the model. */
export function UseStudyModelButton({
  study,
  office,
}: {
  readonly study: StudyView | null;
  readonly office: OfficeRecord | null;
}): ReactElement | null {
  if (study !== null && hasOwnAdapter(study))
    return <UseModelButton tried={{ id: study.id, from: 'study' }} isPrimary={study.state === 'finished'} />;
  const model = office && modelOfOffice(office);
  return model && <UseModelButton tried={model.tried} />;
}
