// Adds the rows of another file to a dataset. It shows what would change before anything is stored.

import { type ReactElement, useState } from 'react';
import {
  type ChosenFile,
  type DatasetEntry,
  type FailureRecord,
  noLabelFilter,
  isDoubt,
  sayAddition,
} from '../../../src-main/contract/index.ts';
import { type AdditionChoices, isFromFolder } from '../../../src-main/contract/dataset-files.ts';
import { type ConsentAnswer, consentReadingWords, awaitsSteward } from '../../../src-main/contract/consent-reading.ts';
import { ConsentReading } from '../dataset-import/consent-reading.tsx';
import { Button } from '../../components/button.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { toasts } from '../../components/toast.tsx';
import { IconButton } from '../../components/icon-button.tsx';
import { KeyFigures } from '../../components/key-figures.tsx';
import { LabelTableButton } from '../dataset-import/label-table-button.tsx';
import { SourceRefused, SourceTrigger } from '../dataset-import/source-choosing.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { go } from '../../app/places.ts';
import { useFileRelease } from '../../app/release-file.ts';
import { useSourceChoice } from '../../app/use-source-choice.ts';
import { Doubts } from '../dataset-import/reading-check.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { Loading } from '../frame/loading.tsx';
import { AdditionChoiceFields } from './addition-choices.tsx';
import { numberInUse } from './question-models.ts';
import { usePredictAdded } from './use-predict-added.ts';

/** `table` is the table of labels that the user has chosen for a folder. */
type Request = ChosenFile & { readonly table?: ChosenFile; readonly choices: AdditionChoices };

export function AddLetters({ entry }: { readonly entry: DatasetEntry }): ReactElement {
  const { t, format, language } = useTexts();
  const { card } = entry;
  const { dataset } = card;
  const [usualKind, otherKind] = isFromFolder(card) ? (['folder', 'file'] as const) : (['file', 'folder'] as const);
  const predict = usePredictAdded();
  const [request, setRequest] = useState<Request | null>(null);
  const [replacesTexts, setReplacesTexts] = useState(false);
  const [editedConsent, setEditedConsent] = useState<ConsentAnswer | null>(null);
  const [dismissed, setDismissed] = useState<FailureRecord | null>(null);
  const [confirmsReading, setConfirmsReading] = useState(false);
  const [isAdding, setAdding] = useState(false);
  useFileRelease(request?.ticket);
  useFileRelease(request?.table?.ticket);
  const choice = useSourceChoice(async (file) => {
    setReplacesTexts(false);
    setConfirmsReading(false);
    setEditedConsent(null);
    setRequest({ ...file, choices: {} });
  });
  // The file is read again after each answer, and its last summary stays on the screen meanwhile.
  const planned = useCallResult(
    async () =>
      request && {
        request,
        summary: await api.labels.planAddition({
          dataset,
          ticket: request.ticket,
          ...(request.table && { tableTicket: request.table.ticket }),
          ...request.choices,
        }),
      },
    JSON.stringify(request),
    true,
  );
  const failure = choice.failure ?? planned.failure;
  const isPlanning = failure === null && JSON.stringify(planned.answer?.request) !== JSON.stringify(request);
  const shown = planned.answer?.request.ticket === request?.ticket ? planned.answer?.summary : undefined;
  const add = async (): Promise<void> => {
    setAdding(true);
    const certificate = await attempt(api.labels.add({ dataset, replacesTexts }));
    // The dialog stays open until the next tab is known, so that it never replaces a tab that the user has opened since.
    const table =
      certificate === undefined
        ? undefined
        : await attempt(api.labels.page({ dataset, filter: noLabelFilter, page: 0 }));
    setAdding(false);
    setRequest(null);
    if (certificate === undefined || !shown) return;
    const counts = { added: format.count(shown.added), changed: format.count(shown.changed) };
    toasts.show({ message: t('question.add.done', { file: shown.fileName, ...counts }) });
    if (certificate !== null)
      toasts.show({ tone: 'caution', message: t('question.add.certified', { id: certificate }) });
    go({ kind: 'dataset', name: dataset, tab: table?.toReview ? 'review' : 'letters' });
    await predict(dataset);
  };
  // Until the reading is confirmed, the numbers of new and changed rows would include refused letters.
  const awaitsConsent = editedConsent !== null || awaitsSteward(shown?.consent);
  const blockedReason = (): string | undefined => {
    if (awaitsConsent) return consentReadingWords[language].blocked;
    if (shown?.otherPatients?.isOpen) return t('question.add.explainPatients');
    if (shown?.similarLetters?.isOpen) return t('question.add.explainSimilar');
    if (shown?.hasEffect === false) return t('question.add.nothing');
    const isOpen = [shown?.needsConfirmation && !replacesTexts, shown?.notes.some(isDoubt) && !confirmsReading];
    const count = isOpen.filter(Boolean).length;
    return count > 0 ? t('importing.signOff.blockedStatements', { count }) : undefined;
  };
  const remarks = shown?.notes.filter((note) => !isDoubt(note)) ?? [];
  const close = (): void => {
    setRequest(null);
    setDismissed(choice.failure);
  };
  return (
    <>
      <SourceTrigger choice={choice} kind={usualKind}>
        {(press) => (
          <Button icon="plus" variant={numberInUse(entry) === undefined ? undefined : 'primary'} {...press}>
            {t('question.add.open')}
          </Button>
        )}
      </SourceTrigger>
      <SourceTrigger choice={choice} kind={otherKind}>
        {(press) => (
          <IconButton
            icon={otherKind === 'folder' ? 'folder' : 'upload'}
            label={t(`question.add.from.${otherKind}`)}
            {...press}
          />
        )}
      </SourceTrigger>
      {(request !== null || (choice.failure !== null && choice.failure !== dismissed)) && (
        <Dialog
          title={shown ? t('question.add.titleOf', { file: shown.fileName }) : t('question.add.title')}
          onClose={close}
          actions={
            <>
              <Button onPress={close}>{t('common.cancel')}</Button>
              {shown && failure === null && (
                <Button
                  variant="primary"
                  isPending={isAdding || isPlanning}
                  blockedReason={blockedReason()}
                  onPress={() => void add()}
                >
                  {t('question.add.confirm')}
                </Button>
              )}
            </>
          }
        >
          <div className="stack loose">
            {isPlanning && !shown && <Loading shapes={['lines']} />}
            <SourceRefused failure={failure} />
            {request?.table && failure === null && (
              <p>{t('importing.source.join.chosen', { table: request.table.fileName })}</p>
            )}
            {request?.kind === 'folder' && card.source.kind === 'text-folder' && (
              <LabelTableButton onChosen={async (table) => setRequest({ ...request, table, choices: {} })} />
            )}
            {awaitsConsent && <p>{consentReadingWords[language].help}</p>}
            {shown && request && !awaitsConsent && (
              <>
                <KeyFigures
                  label={shown.fileName}
                  figures={(
                    ['added', 'changed', 'unchanged', ...(shown.retracted ? (['retracted'] as const) : [])] as const
                  ).map((id) => ({
                    id,
                    label: t(`question.add.${id}`),
                    figure: format.count(shown[id] ?? 0),
                  }))}
                />
                <div>
                  {[...sayAddition({ ...shown, notes: remarks }, language), t('question.add.help')].map((remark) => (
                    <p key={remark}>{remark}</p>
                  ))}
                </div>
                <Doubts notes={shown.notes} isConfirmed={confirmsReading} onConfirm={setConfirmsReading} />
                <AdditionChoiceFields
                  summary={shown}
                  choices={request.choices}
                  onChange={(choices) => setRequest({ ...request, choices })}
                />
                {shown.needsConfirmation && (
                  <Checkbox
                    isSelected={replacesTexts}
                    onChange={setReplacesTexts}
                    help={t('question.add.replacesHelp')}
                  >
                    {t('question.add.replaces')}
                  </Checkbox>
                )}
              </>
            )}
            {shown && request && (
              <ConsentReading
                isIdKindFixed
                dataset={dataset}
                columns={shown.consentColumns ?? []}
                findings={shown.consent}
                answer={editedConsent ?? request.choices}
                isCounted={editedConsent === null && !isPlanning && failure === null}
                isBusy={isPlanning}
                onChange={setEditedConsent}
                onSubmit={(answer) => {
                  setEditedConsent(null);
                  setRequest({ ...request, choices: { ...request.choices, ...answer } });
                }}
              />
            )}
          </div>
        </Dialog>
      )}
    </>
  );
}
