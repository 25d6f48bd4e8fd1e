// Everything that can be done with one model: predicting the rest of its dataset, a file or a typed text, moving its threshold and exporting it.

import { useState, type ReactElement } from 'react';
import {
  hasFields,
  isUnusable,
  responds,
  verdictMessages,
  withLabelWords,
  type RunSummary,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { showSavedToast } from '../../app/saved-toast.ts';
import { useApp } from '../../app/use-app.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { VaultUnlock } from '../data/vault-forms.tsx';
import { ReviewOffer } from '../forms/review-offer.tsx';
import { askHowToExport } from '../frame/run-dialogs.tsx';
import { ChatCard } from '../generate/chat-card.tsx';
import { StudyOffer } from '../runs/study-offer.tsx';
import { TestRunNote } from '../test-run/test-run-note.tsx';
import { FailureNote } from './failure-text.tsx';
import { PredictFile } from './predict-file.tsx';
import { ThresholdCard } from './threshold-card.tsx';
import type { TriedChoice } from './tried-choice.ts';
import { TryForm } from './try-form.tsx';
import { useLabelNames } from './use-answer-words.ts';
import { usePrediction } from './use-prediction.ts';
import { reviewForms } from '../review/review-store.ts';
import { putInUse } from '../question/question-models.ts';

type ModelUsesProps = {
  readonly choice: TriedChoice;
  /** True if a run is training, during which no model can be used. */
  readonly isTraining: boolean;
};

export function ModelUses({ choice, isTraining }: ModelUsesProps): ReactElement {
  const { language, t } = useTexts();
  const { tried, office } = choice;
  const run = useApp(({ runs }) => runs?.find(({ id }) => tried.from === 'run' && id === tried.id));
  const isForOffice = useApp(({ studies }) =>
    studies?.some(({ id, terms }) => tried.from === 'study' && id === tried.id && terms.modelForOffice),
  );
  const vaultState = useApp(({ vault }) => vault?.state ?? '');
  const { answer: rest, failure } = useCallResult(
    async () => (office === undefined ? await api.models.rest(tried) : null),
    vaultState,
  );
  const isForm = choice.task !== null && hasFields(choice.task);
  const isChat = choice.task !== null && responds(choice.task);
  const test = withLabelWords(choice.test, useLabelNames(choice));
  const [draft, setDraft] = useState<number | null>(null);
  const latest = usePrediction();
  const isWorking = latest?.state === 'working';
  const isOwn = latest?.tried.id === tried.id && latest.tried.from === tried.from;
  const busy = isTraining ? t('models.adapters.tryBusy') : isWorking ? t('results.cases.busy') : undefined;
  const unsaved = draft === null ? undefined : t('results.threshold.unsaved');
  const blockedReason = busy ?? unsaved;
  const unusable = isUnusable(choice.test) ? verdictMessages[language].unusable : undefined;
  const exportModel = (): void => {
    if (office === undefined) return askHowToExport(tried.from === 'run' ? 'runs' : 'studies', tried.id);
    void attempt(api.office.save({ id: office, what: 'results' })).then((saved) =>
      showSavedToast(saved, 'common.savedTo'),
    );
  };
  return (
    <>
      {unusable === undefined ? null : <Note tone="danger">{unusable}</Note>}
      {run?.trial ? (
        <Note tone="caution" title={t('results.use.testRunTitle')}>
          {t('results.use.testRun')}
        </Note>
      ) : (
        <Note tone="caution" title={t('models.trying.researchTitle')}>
          {t('models.trying.research')}
        </Note>
      )}
      {failure === null ? null : failure.code === 'vault-locked' ? <VaultUnlock /> : <FailureNote failure={failure} />}
      {rest === null ? null : (
        <Card title={rest.title} help={t('labels.model.help')}>
          <Button
            variant="primary"
            icon="play"
            blockedReason={unusable ?? blockedReason}
            onPress={() => void putInUse(tried, rest.dataset)}
          >
            {t('labels.model.start')}
          </Button>
        </Card>
      )}
      {isForm ? <ReviewOffer blockedReason={busy} onReview={(dataset) => reviewForms(dataset, tried)} /> : null}
      {isChat ? <ChatCard tried={tried} blockedReason={busy} /> : null}
      <PredictFile
        choice={choice}
        prediction={isWorking || (isOwn && latest.fileName !== null) ? latest : null}
        blockedReason={unusable ?? blockedReason}
      />
      {isForm || isChat ? null : (
        <ThresholdCard
          tried={tried}
          test={test}
          isAtOffice={office !== undefined}
          draft={draft}
          onDraft={setDraft}
          isActivelySampled={rest?.isActivelySampled ?? false}
          blockedReason={busy}
        />
      )}
      {isChat ? null : <TryForm choice={choice} blockedReason={blockedReason} />}
      <Card title={t('results.use.export')}>
        {run?.trial ? (
          <TestRunExport run={run} />
        ) : isForOffice ? (
          <p className="t2">{t('results.use.officeOnly')}</p>
        ) : (
          <div className="row wrap">
            <Button icon="save" blockedReason={unusable ?? unsaved} onPress={exportModel}>
              {t(office === undefined ? 'common.exportAdapter' : 'results.use.saveResults')}
            </Button>
          </div>
        )}
      </Card>
      {run === undefined ? null : <StudyOffer run={run} />}
    </>
  );
}

function TestRunExport({ run }: { readonly run: RunSummary }): ReactElement {
  const { t } = useTexts();
  return (
    <div className="stack">
      <p className="t2">{t(run.trial?.dataset === undefined ? 'results.keep.ofFile' : 'results.keep.ofLabels')}</p>
      <TestRunNote run={run} />
    </div>
  );
}
